import type { SeenCall, SeenFailure, SeenRoute } from '../../../../preload/contract/evidence.ts'
import type { Connection } from '../../../kernel/network/connection.ts'

/** A route's rate and share of failures cover these buckets, or a slow caller's last interval. */
const bucketMs = 5_000
const buckets = 6
const windowMs = bucketMs * buckets
/** A route expires after this many of its caller's pauses, within the two bounds. See docs/limits.md. */
const silentPauses = 2.5
export const silenceMinMs = 2 * 60_000
export const silenceMaxMs = 60 * 60_000
/** A CronJob's first run does not show when the next will come. */
export const jobSilenceMs = 25 * 60 * 60_000
/** A longer gap ends a burst of calls. */
const pauseMinMs = 10_000
const longLivedMs = 5_000
const unansweredMax = 1_024
/** This many failures in the window are a pattern, which lasts for `patternGaps` of their mean interval. */
const patternMin = 3
const patternGaps = 5

const sum = (counts: readonly number[]): number => counts.reduce((total, each) => total + each, 0)

/** Counts the calls on one route over a sliding window. */
export class CallTally {
  /** That of the last call. */
  route: SeenRoute
  lastAt = -Infinity
  readonly id: string
  readonly #now: () => number
  readonly #used: () => void
  /** The newest bucket is the last, and holds `lastAt`. */
  readonly #counts = new Array<number>(buckets).fill(0)
  readonly #failures = new Array<number>(buckets).fill(0)
  #total = 0
  #expiresAt = -Infinity
  #burstAt = 0
  #burstCount = 0
  /** From the start of the last burst to that of this one. */
  #cyclePerSecond = 0
  #workedAt: number | undefined
  #failure: SeenCall['failure']
  #failureGapMs = 0
  /** Connections that were counted, and whose first answer therefore is not. */
  #unanswered = 0
  #getsAnswers = false
  #connections: { readonly connection: Pick<Connection, 'closed'>; readonly since: number }[] = []
  #pruneAt = 8

  constructor(id: string, route: SeenRoute, now: () => number, used: () => void) {
    this.id = id
    this.route = route
    this.#now = now
    this.#used = used
  }

  get failure(): SeenCall['failure'] {
    return this.#failure
  }

  get connectionsHeld(): number {
    return this.#connections.length
  }

  /** A whole call. */
  count(failure: SeenFailure | undefined): void {
    this.#advance(1)
    this.#end(failure)
  }

  connected(): void {
    this.#advance(1)
    if (this.#unanswered < unansweredMax) this.#unanswered++
    if (!this.#getsAnswers) this.#workedAt = this.lastAt
  }

  /** The end of a request or a login on a connection. */
  answered(failure: SeenFailure | undefined): void {
    if (!this.#getsAnswers) this.#workedAt = undefined
    this.#getsAnswers = true
    // A slow answer may come after its connection has left the window.
    const isCounted = this.#unanswered > 0 && this.#now() - this.lastAt < windowMs - bucketMs
    if (this.#unanswered > 0) this.#unanswered--
    this.#advance(isCounted ? 0 : 1)
    this.#end(failure)
  }

  /** The route stays in use while the connection is open. */
  hold(connection: Pick<Connection, 'closed'>): void {
    if (this.#connections.length >= this.#pruneAt) this.dropClosed()
    this.#connections.push({ connection, since: this.lastAt })
  }

  /** A closed connection still refers to the processes at its ends, and through them to their pods. */
  dropClosed(): void {
    this.#connections = this.#connections.filter(({ connection }) => !connection.closed)
    this.#pruneAt = 2 * this.#connections.length + 8
  }

  /** Ends the route, whose calls have turned out to belong to another. */
  expire(): void {
    this.#expiresAt = -Infinity
  }

  isCurrent(): boolean {
    return this.#now() <= this.#expiresAt || this.#isOpen()
  }

  /** The least is dropped first, so that a scan cannot displace a route that is used again and again. */
  weight(): number {
    if (this.#isOpen()) return Infinity
    return this.#now() <= this.#expiresAt ? this.#total : 0
  }

  view(): SeenCall {
    const count = sum(this.#counts)
    const failure = this.#failure
    return {
      ...this.route,
      id: this.id,
      perSecond: Number(this.#rate().toPrecision(2)),
      count,
      failed: Math.min(sum(this.#failures), count),
      lastAt: this.lastAt,
      workedAt: this.#workedAt,
      isOpen: this.#isOpen(),
      // The pattern has ended, so any success since the last failure counts.
      failure: failure && this.#now() > failure.until ? { ...failure, until: failure.at } : failure,
    }
  }

  #rate(): number {
    const now = this.#now()
    if (this.#cyclePerSecond > 0 && this.lastAt - this.#burstAt < pauseMinMs && this.#burstCount < 20)
      return now <= this.#expiresAt ? this.#cyclePerSecond : 0
    const bucket = Math.floor(now / bucketMs)
    const count = sum(this.#counts.slice(bucket - Math.floor(this.lastAt / bucketMs)))
    const windowAt = (bucket - buckets + 1) * bucketMs
    // The first call of a burst only starts the clock.
    if (this.#burstAt >= windowAt) return (this.#burstCount - 1) / Math.max((now - this.#burstAt) / 1_000, 1)
    return count / ((now - windowAt) / 1_000)
  }

  #advance(calls: number): void {
    const now = this.#now()
    const gapMs = now - this.lastAt
    const passed = Math.min(Math.floor(now / bucketMs) - Math.floor(this.lastAt / bucketMs), buckets)
    if (passed > 0)
      for (const counts of [this.#counts, this.#failures]) counts.copyWithin(0, passed).fill(0, buckets - passed)
    const isJob = this.route.from.type === 'pod' && this.route.from.workload.includes('/Job/')
    const silenceMaxOwnMs = isJob ? jobSilenceMs : silenceMaxMs
    const isRepeated = gapMs <= silenceMaxOwnMs
    if (calls > 0 && gapMs >= pauseMinMs) {
      this.#cyclePerSecond = isRepeated ? this.#burstCount / ((now - this.#burstAt) / 1_000) : 0
      this.#burstAt = now
      this.#burstCount = 0
    }
    if (now > this.#expiresAt) this.#used()
    const silenceMs = isJob ? jobSilenceMs : Math.max(isRepeated ? silentPauses * gapMs : 0, silenceMinMs)
    this.#expiresAt = Math.max(this.#expiresAt, now + Math.min(silenceMs, silenceMaxOwnMs))
    this.lastAt = now
    this.#counts[buckets - 1]! += calls
    this.#burstCount += calls
    this.#total += calls
  }

  #end(failure: SeenFailure | undefined): void {
    const now = this.lastAt
    if (!failure) return void (this.#workedAt = now)
    this.#failures[buckets - 1]!++
    const gapMs = Math.min(now - (this.#failure?.at ?? now), windowMs)
    this.#failureGapMs += (gapMs - this.#failureGapMs) / 4
    const lastsMs = sum(this.#failures) >= patternMin ? Math.min(patternGaps * this.#failureGapMs, windowMs) : 0
    this.#failure = { place: failure.place, cause: failure.cause, call: failure.call, at: now, until: now + lastsMs }
  }

  #isOpen(): boolean {
    if (this.#connections[0]?.connection.closed) this.dropClosed()
    const [oldest] = this.#connections
    return oldest !== undefined && this.#now() - oldest.since >= longLivedMs
  }
}
