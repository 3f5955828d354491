import { copyText } from './short-text.ts'
import { folded, foldedValue, keyOf, minuteMs, trendMs, type Labels, type TallyKind } from './tally-kind.ts'

/** The work of one second. */
export interface Bucket {
  readonly at: number
  count: number
  sum: number
  spanId: number
}

/** The work that had one set of labels, oldest first. A second without work has no bucket. */
export interface Series {
  readonly labels: Labels
  buckets: Bucket[]
}

export const retentionMs = trendMs + minuteMs
export const seriesMax = 1_000
const valueLengthMax = 320

/** Copies the values, which may be slices of a long request. */
export function keptLabels<Label extends string>(labels: Labels<Label>, names: readonly Label[]): Labels<Label> {
  return Object.fromEntries(
    names.map((name) => [name, copyText(labels[name].slice(0, valueLengthMax))]),
  ) as Labels<Label>
}

/**
 * The last minutes of one kind of work at one place. When it is full, series lose their names, and then their other
 * labels, so its size is bounded and its sum stays exact.
 */
export class TallyHistory {
  readonly kind: TallyKind
  readonly place: string
  readonly #now: () => number
  readonly #allLabels: readonly string[]
  readonly #named = new Map<string, Series>()
  readonly #folded = new Map<string, Series>()
  #runs: { readonly from: number; to: number }[] = []
  #sweptAt = -Infinity

  constructor(kind: TallyKind, place: string, now: () => number) {
    this.kind = kind
    this.place = place
    this.#now = now
    this.#allLabels = [...kind.labels, ...kind.names]
  }

  /** Returns a function that ends the run. */
  beginRun(): () => void {
    const run = { from: this.#now(), to: Infinity }
    this.#runs = [...this.#runs.filter(({ to }) => to > run.from - retentionMs), run]
    return () => void (run.to = this.#now())
  }

  /** For how long it counted between two times, as far as it remembers. */
  countedMs(from: number, to: number): number {
    if (from < this.#now() - retentionMs) return 0
    let [total, reached] = [0, from]
    for (const run of this.#runs) {
      const [start, end] = [Math.max(run.from, reached), Math.min(run.to, to)]
      if (end > start) [total, reached] = [total + end - start, end]
    }
    return total
  }

  add(key: string, labels: Labels, amount: number, spanId: number): void {
    const at = Math.floor(this.#now() / 1_000) * 1_000
    const series = this.#named.get(key) ?? this.#newSeries(key, labels, at)
    const last = series.buckets.at(-1)
    if (last?.at === at) {
      last.count++
      last.sum += amount
      last.spanId = spanId
      return
    }
    series.buckets.push({ at, count: 1, sum: amount, spanId })
    // Old buckets go a minute at a time.
    if (series.buckets[0]!.at < at - retentionMs - minuteMs) series.buckets = remembered(series.buckets, at)
  }

  series(): Series[] {
    return [...this.#named.values(), ...this.#folded.values()]
  }

  #newSeries(key: string, labels: Labels, at: number): Series {
    if (this.#named.size >= seriesMax && at > this.#sweptAt) this.#sweep(at)
    if (this.#named.size >= seriesMax) return this.#foldedSeries(labels)
    const series = { labels: keptLabels(labels, this.#allLabels), buckets: [] }
    // A value that was cut is not the key's.
    if (keyOf(series.labels, this.#allLabels) !== key) return this.#foldedSeries(labels)
    this.#named.set(key, series)
    return series
  }

  #foldedSeries(labels: Labels): Series {
    // A full tally comes here for each piece of work.
    const known = this.#folded.get(keyOf(labels, this.kind.labels) + `${foldedValue}\0`.repeat(this.kind.names.length))
    if (known) return known
    const nameless = keptLabels(folded(labels, this.kind.names), this.#allLabels)
    const hasRoom = this.#folded.size < seriesMax || this.#folded.has(keyOf(nameless, this.#allLabels))
    const kept = hasRoom ? nameless : folded(nameless, this.kind.labels)
    const key = keyOf(kept, this.#allLabels)
    const series = this.#folded.get(key) ?? { labels: kept, buckets: [] }
    this.#folded.set(key, series)
    return series
  }

  /** Makes room for the names of the present, by folding those that the last minute does not have. */
  #sweep(at: number): void {
    this.#sweptAt = at
    for (const [key, { buckets }] of this.#folded) if (buckets.at(-1)!.at < at - retentionMs) this.#folded.delete(key)
    for (const [key, { labels, buckets }] of this.#named) {
      if (buckets.at(-1)!.at >= at - minuteMs) continue
      this.#named.delete(key)
      const kept = remembered(buckets, at)
      if (kept.length > 0) merge(this.#foldedSeries(labels), kept)
    }
  }
}

const remembered = (buckets: Bucket[], now: number): Bucket[] => buckets.filter(({ at }) => at >= now - retentionMs)

function merge({ buckets }: Series, others: readonly Bucket[]): void {
  for (const other of others) {
    const index = buckets.findLastIndex(({ at }) => at <= other.at)
    const bucket = buckets[index]
    if (bucket?.at !== other.at) {
      buckets.splice(index + 1, 0, other)
      continue
    }
    bucket.count += other.count
    bucket.sum += other.sum
  }
}
