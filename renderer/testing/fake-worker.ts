import { Checker } from '../../main/explain/problems/worker/checker.ts'
import type { Answer, Update } from '../../main/explain/problems/worker/messages.ts'

export class FakeWorker {
  onmessage: ((event: { data: Answer }) => void) | undefined
  readonly #checker: Checker

  constructor(checker = new Checker(() => 0)) {
    this.#checker = checker
  }

  postMessage(update: Update): void {
    const copy = structuredClone(update)
    void Promise.resolve().then(() => this.onmessage?.({ data: structuredClone(this.#checker.receive(copy)) }))
  }

  terminate(): void {
    this.onmessage = undefined
  }
}

/** happy-dom has no workers, so the `Checker` runs in the test's thread, on copies of the messages. */
export const startWorker = (): FakeWorker => new FakeWorker()
