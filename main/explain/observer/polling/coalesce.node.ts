/** After a flush, the thread is left to the cluster for this many times as long as the flush took. */
const restFactor = 4
const restMaxMs = 8_000

/**
 * Calls `flush` soon after the first `poke`, at most once per `periodMs` of wall time. No timer runs while it is idle.
 */
export class Coalescer {
  readonly #periodMs: number
  readonly #flush: () => void
  #timer: ReturnType<typeof setTimeout> | undefined
  #pendingPeriodMs = 0
  #liveUntil = 0
  #last = 0
  #restUntil = 0
  #stopped = false

  constructor(periodMs: number, flush: () => void) {
    this.#periodMs = periodMs
    this.#flush = flush
  }

  readonly poke = (): void => this.pokeWithin(this.#periodMs)

  /** Keeps `isLive` true for at least this much wall time. */
  stayLive(forMs: number): void {
    this.#liveUntil = Math.max(this.#liveUntil, Date.now() + forMs)
  }

  get isLive(): boolean {
    return Date.now() < this.#liveUntil
  }

  /** Like `poke`, with another period. The shortest requested period wins. */
  pokeWithin(periodMs: number): void {
    if (this.#stopped || (this.#timer && this.#pendingPeriodMs <= periodMs)) return
    clearTimeout(this.#timer)
    this.#pendingPeriodMs = periodMs
    const wait = Math.max(0, Math.max(this.#last + periodMs, this.#restUntil) - Date.now())
    this.#timer = setTimeout(() => {
      this.#timer = undefined
      this.#last = Date.now()
      this.#flush()
      this.#restUntil = Date.now() + Math.min(restFactor * (Date.now() - this.#last), restMaxMs)
    }, wait)
  }

  stop(): void {
    this.#stopped = true
    clearTimeout(this.#timer)
  }
}

/** Coalesces several listeners on one timer, so that all that were poked flush at the same instant. */
export class CoalescerGroup {
  readonly #due = new Set<() => void>()
  readonly #coalescer: Coalescer

  constructor(periodMs: number) {
    this.#coalescer = new Coalescer(periodMs, () => {
      for (const flush of [...this.#due]) if (this.#due.delete(flush)) flush()
    })
  }

  poke(flush: () => void): void {
    this.#due.add(flush)
    this.#coalescer.poke()
  }

  cancel(flush: () => void): void {
    this.#due.delete(flush)
  }
}
