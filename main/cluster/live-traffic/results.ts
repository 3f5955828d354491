import { trafficLimits, type TrafficSecond, type TrafficSummary } from '../../../preload/contract/traffic.ts'
import { latencyBin, percentiles } from './latency.ts'
import { routeKey, shares, summarize, type Outcome, type Tally } from './summary.ts'

/** The most distinct paths and causes that a run tracks. Further ones are counted without their pod. */
const outcomesMax = 5_000
/** A second in which more pods took part has no results for each pod. */
const podsPerSecondMax = 20

type Counts = Map<number, number>

/** The results of one second. Each array holds alternating keys and counts. */
interface Bucket {
  readonly time: number
  readonly outcomes: Uint16Array
  readonly latencies: Uint16Array
}

export const secondOf = (time: number): number => Math.floor(time / 1000) * 1000

/** The results of one run in bounded memory: totals, and a bucket for each recent second. Reading changes nothing. */
export class Results {
  readonly #startedAt: number
  readonly #ids = new Map<string, number>()
  readonly #totals: Tally[] = []
  readonly #totalLatencies: Counts = new Map()
  readonly #buckets: Bucket[] = []
  #open = { time: 0, outcomes: new Map() as Counts, latencies: new Map() as Counts }
  #keptFrom: number
  /** The window asks for nearly the same seconds again and again. */
  #lastRead = new Map<Bucket, TrafficSecond>()

  constructor(startedAt: number) {
    this.#startedAt = this.#keptFrom = secondOf(startedAt)
  }

  add(now: number, outcome: Outcome, latencyMs: number): void {
    const time = secondOf(now)
    if (time !== this.#open.time) this.#startSecond(time)
    const id = this.#idOf(outcome, time)
    const total = this.#totals[id]!
    total.count++
    total.lastAt = time
    increase(this.#open.outcomes, id, 1)
    if (outcome.failure) return
    const bin = latencyBin(latencyMs)
    increase(this.#open.latencies, bin, 1)
    increase(this.#totalLatencies, bin, 1)
  }

  /**
   * Summarizes the seconds that start in [from, to). A summary of the whole run includes seconds whose buckets were
   * dropped.
   */
  summary(from: number, to: number): TrafficSummary {
    const end = Math.ceil(to / 1000) * 1000
    if (from <= this.#startedAt && to > this.#open.time)
      return summarize(this.#startedAt, Math.max(end, this.#startedAt), this.#totals, this.#totalLatencies)
    if (from <= this.#startedAt && to === this.#open.time) return this.#beforeOpenSecond()
    const tallies = new Map<number, Tally>()
    const latencies: Counts = new Map()
    for (const { time, outcomes, latencies: bins } of this.#between(from, to)) {
      for (const [id, count] of pairs(outcomes)) {
        const tally = tallies.get(id) ?? { outcome: this.#totals[id]!.outcome, count: 0, firstAt: time, lastAt: time }
        tally.count += count
        tally.lastAt = time
        tallies.set(id, tally)
      }
      for (const [bin, count] of pairs(bins)) increase(latencies, bin, count)
    }
    const start = Math.max(this.#keptFrom, Math.ceil(from / 1000) * 1000)
    return summarize(start, Math.max(start, end), [...tallies.values()], latencies)
  }

  seconds(from: number, to: number): TrafficSecond[] {
    const known = this.#lastRead
    this.#lastRead = new Map(this.#between(from, to).map((each) => [each, known.get(each) ?? this.#secondOf(each)]))
    return [...this.#lastRead.values()]
  }

  #secondOf({ time, outcomes, latencies }: Bucket): TrafficSecond {
    const tallies = pairs(outcomes).map(([id, count]) => ({ outcome: this.#totals[id]!.outcome, count }))
    const sum = (failed: boolean): number =>
      tallies.reduce((all, { outcome, count }) => all + (!!outcome.failure === failed ? count : 0), 0)
    const pods = shares(tallies, ({ name }) => name)
    const latency = percentiles(new Map(pairs(latencies)))
    return {
      time,
      ok: sum(false),
      failed: sum(true),
      ...(latency && { latency }),
      versions: shares(tallies, ({ version }) => version),
      pods: pods.length > podsPerSecondMax ? [] : pods,
    }
  }

  #beforeOpenSecond(): TrafficSummary {
    const { time, outcomes, latencies } = this.#open
    const tallies = this.#totals
      .map((tally, id) => ({
        ...tally,
        count: tally.count - (outcomes.get(id) ?? 0),
        lastAt: Math.min(tally.lastAt, time - 1000),
      }))
      .filter(({ count }) => count > 0)
    const bins = new Map([...this.#totalLatencies].map(([bin, count]) => [bin, count - (latencies.get(bin) ?? 0)]))
    return summarize(this.#startedAt, Math.max(time, this.#startedAt), tallies, bins)
  }

  #between(from: number, to: number): Bucket[] {
    const covers = ({ time }: { time: number }): boolean => time >= from && time < to
    const open = covers(this.#open) && this.#open.outcomes.size > 0 ? [this.#packed()] : []
    return [...this.#buckets.filter(covers), ...open]
  }

  #packed(): Bucket {
    const { time, outcomes, latencies } = this.#open
    return {
      time,
      outcomes: Uint16Array.from([...outcomes].flat()),
      latencies: Uint16Array.from([...latencies].flat()),
    }
  }

  #startSecond(time: number): void {
    if (this.#open.outcomes.size > 0) this.#buckets.push(this.#packed())
    if (this.#buckets.length >= trafficLimits.secondsKept) this.#keptFrom = this.#buckets.shift()!.time + 1000
    this.#open = { time, outcomes: new Map(), latencies: new Map() }
  }

  #idOf(given: Outcome, time: number): number {
    const known = this.#ids.get(keyOf(given))
    if (known !== undefined) return known
    const outcome = this.#totals.length < outcomesMax ? given : withoutDetail(given)
    const key = keyOf(outcome)
    if (!this.#ids.has(key))
      this.#ids.set(key, this.#totals.push({ outcome, count: 0, firstAt: time, lastAt: time }) - 1)
    return this.#ids.get(key)!
  }
}

function keyOf(outcome: Outcome): string {
  const { from, proxy, service, pod, failure } = outcome
  const path = `${from} ${proxy?.uid} ${service} ${pod?.uid} ${pod?.version} ${routeKey(outcome)}`
  return failure
    ? `${path} ${failure.verb} ${failure.cause} ${failure.chosenOn} ${failure.call} ${failure.reason}`
    : path
}

function withoutDetail({ failure }: Outcome): Outcome {
  if (!failure) return { from: '' }
  const reason = `${failure.cause}, with no details because this run has seen too many pods`
  return { from: '', failure: { cause: failure.cause, verb: 'failed', reason, fix: 'Start a new run.', trace: [] } }
}

function increase(counts: Counts, key: number, by: number): void {
  counts.set(key, (counts.get(key) ?? 0) + by)
}

function pairs(packed: Uint16Array): [number, number][] {
  const all: [number, number][] = []
  for (let at = 0; at < packed.length; at += 2) all.push([packed[at]!, packed[at + 1]!])
  return all
}
