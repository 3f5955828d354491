import type { Share } from '../../../../preload/contract/evidence.ts'

// These limits are stated in main/explain/diagnosis/thresholds.md.
const shareMin = 0.1
const spanMinMs = 60_000
const relapsesMin = 4
/** The share covers the current period and the one before. A period needs both its time and its calls. */
const periodMs = 60_000
const periodCalls = 30
/** A recovery needs this long without a failure, and the calls among which `recoveryFailures` were to be expected. */
const recoveryMs = 20_000
const recoveryFailures = 6
const recoveryCalls = { min: 10, max: 40 }

interface Counts {
  failed: number
  total: number
}

/** Counts the attempts at one call from a first failure until it has recovered. */
export class FailureShare {
  readonly since: number
  /** The last success before `since`. */
  readonly workedAt: number | undefined
  failures = 0
  #earlier: Counts = { failed: 0, total: 0 }
  #current: Counts = { failed: 0, total: 0 }
  #periodAt: number
  #failedAt: number
  #relapses = 0
  #successesInRow = 0
  #successesNeeded = recoveryCalls.min

  constructor(now: number, workedAt: number | undefined) {
    this.since = this.#periodAt = this.#failedAt = now
    this.workedAt = workedAt
  }

  failed(now: number): void {
    if (this.#successesInRow > 0) this.#relapses++
    this.#successesInRow = 0
    this.#failedAt = now
    this.failures++
    this.#count(now, 1)
    const { failed, total } = this.#counts()
    const expected = Math.ceil((recoveryFailures * total) / failed)
    this.#successesNeeded = Math.min(Math.max(expected, recoveryCalls.min), recoveryCalls.max)
  }

  /** `isOwn` is false if it went to another backend or came from another replica, and so shows no recovery. */
  succeeded(now: number, isOwn: boolean): void {
    if (isOwn) this.#successesInRow++
    this.#count(now, 0)
  }

  hasRecovered(now: number): boolean {
    return this.#successesInRow >= this.#successesNeeded && now - this.#failedAt >= recoveryMs
  }

  /** Undefined if nearly every attempt fails. */
  view(): Share | undefined {
    const { failed, total } = this.#counts()
    if (total - failed < Math.max(2, total * shareMin)) return undefined
    const isPattern = this.#relapses >= relapsesMin && this.#failedAt - this.since >= spanMinMs
    return { failed, total, isIntermittent: isPattern && failed >= total * shareMin }
  }

  #count(now: number, failed: number): void {
    if (this.#current.total >= periodCalls && now - this.#periodAt >= periodMs) {
      this.#earlier = this.#current
      this.#current = { failed: 0, total: 0 }
      this.#periodAt = now
    }
    this.#current.failed += failed
    this.#current.total++
  }

  #counts(): Counts {
    return { failed: this.#earlier.failed + this.#current.failed, total: this.#earlier.total + this.#current.total }
  }
}
