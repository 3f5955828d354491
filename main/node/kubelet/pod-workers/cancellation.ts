import type { Clock } from '../../../kernel/clock.ts'

export class Cancelled extends Error {
  constructor() {
    super('context canceled')
  }
}

/** Cancels waits, like a Go context, so that a terminating pod does not wait for images or volumes. */
export class Cancellation {
  readonly #clock: Clock
  readonly #waiting = new Set<() => void>()
  #cancelled = false

  constructor(clock: Clock) {
    this.#clock = clock
  }

  get cancelled(): boolean {
    return this.#cancelled
  }

  cancel(): void {
    if (this.#cancelled) return
    this.#cancelled = true
    for (const wake of [...this.#waiting]) this.#clock.after(0, wake)
    this.#waiting.clear()
  }

  /** Sleeps; rejects with Cancelled at once when cancelled. */
  sleep(delayMs: number): Promise<void> {
    return this.race(this.#clock.sleep(delayMs))
  }

  /** Settles with `work`, or rejects with Cancelled first. The work itself is not stopped. */
  race<T>(work: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      if (this.#cancelled) {
        work.catch(() => {})
        reject(new Cancelled())
        return
      }
      const giveUp = (): void => reject(new Cancelled())
      this.#waiting.add(giveUp)
      const forget = (): void => void this.#waiting.delete(giveUp)
      work.then(
        (value) => {
          forget()
          resolve(value)
        },
        (error: unknown) => {
          forget()
          reject(error as Error)
        },
      )
    })
  }
}
