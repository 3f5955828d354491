import type { Scope } from '../scope.ts'

/** The search of a client that asks again after a query fails. So it has failed only once the client stops asking. */
export class RetryingSearch {
  readonly name: string
  readonly candidates: readonly string[]
  readonly #client: Scope | undefined
  readonly #waiting: (() => void)[] = []
  #forgetClient: (() => void) | undefined
  #isOver = false

  /** It also ends when `client` closes, since a program that is killed never resumes. */
  constructor(name: string, candidates: readonly string[], client?: Scope) {
    this.name = name
    this.candidates = candidates
    this.#client = client
  }

  /** Calls `callback` when the client stops asking, or at once if it has. */
  whenOver(callback: () => void): void {
    if (this.#isOver) return callback()
    this.#waiting.push(callback)
    this.#forgetClient ??= this.#client?.onClose(() => this.end())
  }

  end(): void {
    this.#isOver = true
    this.#forgetClient?.()
    for (const callback of this.#waiting.splice(0)) callback()
  }
}
