import { Refusal } from './refusal.ts'

export const defaultLimits = {
  bytes: 64 * 2 ** 20,
  /** Until a response begins, and until it ends. */
  responseMs: 20_000,
  totalMs: 120_000,
  redirects: 10,
  /** Further requests wait, and fail once the queue is full. */
  concurrent: 6,
  queued: 200,
  /** A pod that polls in a fast lab must not flood a real server. */
  perMinute: 600,
}

export type Limits = typeof defaultLimits

/** Bounds how many requests run at once, wait, and start in a minute. */
export class RequestSlots {
  readonly #limits: Limits
  readonly #queue: (() => void)[] = []
  #running = 0
  #starts: number[] = []

  constructor(limits: Limits) {
    this.#limits = limits
  }

  /** With `waitUntil`, a request past the limit of a minute waits for its turn, or for that signal. */
  async run<T>(origin: string, work: () => Promise<T>, waitUntil?: AbortSignal): Promise<T> {
    const { concurrent, queued, perMinute } = this.#limits
    while (this.#recentStarts() >= perMinute) {
      if (!waitUntil || waitUntil.aborted)
        throw new Refusal('busy', origin, `a lab makes at most ${perMinute} requests a minute; try again shortly`)
      await new Promise((resolve) => setTimeout(resolve, 250))
    }
    if (this.#queue.length >= queued)
      throw new Refusal('busy', origin, `${queued} downloads are already queued; try again shortly`)
    this.#starts.push(performance.now())
    if (this.#running < concurrent) this.#running++
    else await new Promise<void>((resolve) => this.#queue.push(resolve))
    try {
      return await work()
    } finally {
      const next = this.#queue.shift()
      if (next) next()
      else this.#running--
    }
  }

  #recentStarts(): number {
    const now = performance.now()
    this.#starts = this.#starts.filter((at) => now - at < 60_000)
    return this.#starts.length
  }
}
