import { noHints, type Hint, type HintState } from '../../../preload/contract/hints.ts'
import type { Assumed } from '../../node/runtime/placeholder-assumptions.ts'
import type { Snapshot } from '../diagnosis/snapshot.ts'
import type { HintedCluster } from './hinted-cluster.ts'
import { logLines, type FinishedLine } from './line-log.ts'
import { mayNeedHint } from './needs-hint.ts'

const recentMax = 50
/** A hint shares the cluster's thread, so it waits until the next prompt has been sent. */
const promptFirstMs = 50

/** Works out hints between the kernel's events, while a window listens. */
export class HintFeed {
  readonly #cluster: HintedCluster
  readonly #snapshot: () => Snapshot
  readonly #listeners = new Set<(state: HintState) => void>()
  #state = noHints
  #stop: (() => void) | undefined
  #nextId = 1
  #lineCount = 0
  /** The latest records of what simulated programs ignore. */
  #records: readonly Assumed['record'][] = []
  /** One hint at a time, so that they arrive in order. */
  #working: Promise<void> = Promise.resolve()

  constructor(cluster: HintedCluster, snapshot: () => Snapshot) {
    this.#snapshot = snapshot
    this.#cluster = cluster
  }

  listen(emit: (state: HintState) => void): () => void {
    this.#listeners.add(emit)
    this.#stop ??= logLines(
      this.#cluster,
      () => this.#started(),
      (line) => this.#ended(line),
      (records) => this.#noted(records),
    )
    emit(this.#state)
    return () => {
      this.#listeners.delete(emit)
      if (this.#listeners.size > 0) return
      this.#stop?.()
      this.#stop = undefined
      this.#state = { ...this.#state, currentId: undefined }
    }
  }

  /** Withdraws the current hint. Without one it sends nothing, because a message would delay the command's output. */
  #started(): void {
    this.#lineCount++
    if (this.#state.currentId !== undefined) this.#publish({ recent: this.#state.recent })
  }

  #ended(line: FinishedLine): void {
    if (!mayNeedHint(line, this.#cluster)) return
    this.#later(async (lineNumber) => {
      const { findHint } = await import('./find-hint.ts')
      const found = await findHint(this.#cluster, line, this.#snapshot())
      if (found) this.#add({ ...found, id: this.#nextId++ }, lineNumber)
    })
  }

  /** Shows what a simulated program ignores, unless that would replace a hint about a mistake. */
  #noted(records: readonly Assumed['record'][]): void {
    this.#records = records
    this.#later(async (lineNumber) => {
      if (this.#records !== records) return
      const { imitationHint } = await import('./imitation.ts')
      const found = imitationHint(records, this.#snapshot())
      const current = this.#state.recent.find(({ id }) => id === this.#state.currentId)
      if (found && (!current || current.topic === 'effect')) this.#add({ ...found, id: this.#nextId++ }, lineNumber)
    })
  }

  #later(work: (lineNumber: number) => Promise<void>): void {
    const lineNumber = this.#lineCount
    const promptSent = new Promise((resolve) => setTimeout(resolve, promptFirstMs).unref())
    this.#working = this.#working
      .then(() => promptSent)
      .then(() => work(lineNumber))
      // A hint is optional, so a fault in a rule must not stop the lab.
      .catch((error: unknown) => this.#cluster.options.warn?.(`A hint failed: ${String(error)}`))
  }

  #add(hint: Hint, lineNumber: number): void {
    const currentId = lineNumber === this.#lineCount ? hint.id : this.#state.currentId
    this.#publish({ recent: [...this.#state.recent, hint].slice(-recentMax), currentId })
  }

  #publish(state: HintState): void {
    this.#state = state
    for (const emit of this.#listeners) emit(state)
  }
}
