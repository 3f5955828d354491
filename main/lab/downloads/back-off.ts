import type { StoredResponse } from './cache.ts'

const defaultDelayMs = 30_000
const doubledDelayMsMax = 15 * 60_000
const retryAfterMsMax = 6 * 3_600_000
const keysMax = 200

/** Failures to repeat for a while instead of asking their server again. It counts real time, as the server does. */
export class BackOff<Failure> {
  readonly #entries = new Map<string, { until: number; delayMs: number; failure: Failure }>()

  /** The last failure, until its delay has passed. */
  current(key: string): Failure | undefined {
    const entry = this.#entries.get(key)
    return entry && Date.now() < entry.until ? entry.failure : undefined
  }

  has(key: string): boolean {
    return this.#entries.has(key)
  }

  /** Waits for `askedMs` or the default, and at least twice as long as after the previous failure. */
  add(key: string, failure: Failure, askedMs = defaultDelayMs): void {
    const previous = this.#entries.get(key)
    // Requests that were in flight together count as one failure.
    const factor = this.current(key) === undefined ? 2 : 1
    const delayMs = Math.max(askedMs, Math.min(doubledDelayMsMax, (previous?.delayMs ?? 0) * factor))
    this.#entries.delete(key)
    this.#entries.set(key, { until: Math.max(previous?.until ?? 0, Date.now() + delayMs), delayMs, failure })
    if (this.#entries.size > keysMax) this.#entries.delete(this.#entries.keys().next().value!)
  }

  reset(key: string): void {
    if (this.current(key) === undefined) this.#entries.delete(key)
  }
}

/** Retry-After is a number of seconds or a date. A date is compared with the server's clock, since ours may be wrong. */
export function retryAfterMs({ headers }: StoredResponse): number | undefined {
  const text = headers['retry-after']?.trim() ?? ''
  const dateMs = / GMT$/.test(text) ? Date.parse(text) - (Date.parse(headers.date ?? '') || Date.now()) : NaN
  const ms = /^\d+$/.test(text) ? Number(text) * 1_000 : dateMs
  return Number.isNaN(ms) ? undefined : Math.min(retryAfterMsMax, Math.max(1_000, ms))
}
