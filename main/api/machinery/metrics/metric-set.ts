import { compareBytes } from '../go-text.ts'
import { memoize } from '../memoize.ts'
import { Buckets } from './buckets.ts'
import type { Histogram, Labels, MetricsPage, MetricType } from './page.ts'

export type Stability = 'STABLE' | 'BETA' | 'ALPHA' | ''

export interface MetricFamily {
  readonly name: string
  writeTo(page: MetricsPage): void
}

/** A counter per label set. A series appears once it is incremented; an unlabelled counter starts at 0. */
export interface Counter {
  add(labels?: Labels, by?: number): void
}

export interface HistogramFamily {
  observe(value: number, labels?: Labels): void
}

export type Sample<V = number> = readonly [labels: Labels, value: V]

/** A registry for one subsystem's metrics. As in Prometheus clients, a family without samples is not exported. */
export class MetricSet {
  readonly #families: MetricFamily[] = []

  get families(): readonly MetricFamily[] {
    return this.#families
  }

  /** A `labelled` counter has one series per label set. */
  counter(name: string, stability: Stability, help: string, labelled = true): Counter {
    const family = new CounterFamily(name, 'counter', stability, help)
    if (!labelled) family.add(noLabels, 0)
    this.#families.push(family)
    return family
  }

  /** `read` is called on each scrape. */
  gauge(name: string, stability: Stability, help: string, read: () => Iterable<Sample>): void {
    this.#families.push(new CollectedFamily(name, 'gauge', stability, help, read))
  }

  /** A counter whose values are kept elsewhere. `read` is called on each scrape. */
  count(name: string, stability: Stability, help: string, read: () => Iterable<Sample>): void {
    this.#families.push(new CollectedFamily(name, 'counter', stability, help, read))
  }

  /** A histogram whose values are kept elsewhere. `read` is called on each scrape. */
  distribution(name: string, stability: Stability, help: string, read: () => Iterable<Sample<Histogram>>): void {
    this.#families.push(new CollectedFamily(name, 'histogram', stability, help, read))
  }

  histogram(
    name: string,
    stability: Stability,
    help: string,
    bounds: readonly number[],
    labelled = true,
  ): HistogramFamily {
    const family = new BucketsFamily(name, stability, help, bounds)
    if (!labelled) family.bucketsOf(noLabels)
    this.#families.push(family)
    return family
  }
}

/** Counts items per label set. */
export function tally<T>(items: Iterable<T>, labelsOf: (item: T) => Labels | undefined): Sample[] {
  const counts = new Map<string, number>()
  for (const item of items) {
    const labels = labelsOf(item)
    const key = labels && keyOf(labels)
    if (key) counts.set(key, (counts.get(key) ?? 0) + 1)
  }
  return samplesOf(counts)
}

const noLabels: Labels = {}

// Classes rather than closures, and maps only once used: every kubelet of a large lab has dozens of families.
abstract class Family<V extends number | Histogram> implements MetricFamily {
  readonly name: string
  readonly #type: MetricType
  readonly #stability: Stability
  readonly #help: string

  constructor(name: string, type: MetricType, stability: Stability, help: string) {
    this.name = name
    this.#type = type
    this.#stability = stability
    this.#help = help
  }

  protected abstract samples(): readonly (readonly [Labels, V])[]

  writeTo(page: MetricsPage): void {
    const samples = this.samples()
    if (samples.length === 0) return
    page.family(this.name, this.#type, this.#stability, this.#help)
    for (const [labels, value] of samples) {
      if (typeof value === 'number') page.sample(this.name, labels, value)
      else page.histogram(this.name, labels, value)
    }
  }
}

class CounterFamily extends Family<number> implements Counter {
  #values: Map<string, number> | undefined

  add(labels: Labels = noLabels, by = 1): void {
    const key = keyOf(labels)
    this.#values ??= new Map()
    this.#values.set(key, (this.#values.get(key) ?? 0) + by)
  }

  protected samples(): Sample[] {
    return samplesOf(this.#values)
  }
}

class BucketsFamily extends Family<Buckets> implements HistogramFamily {
  readonly #bounds: readonly number[]
  #values: Map<string, Buckets> | undefined

  constructor(name: string, stability: Stability, help: string, bounds: readonly number[]) {
    super(name, 'histogram', stability, help)
    this.#bounds = bounds
  }

  bucketsOf(labels: Labels): Buckets {
    const key = keyOf(labels)
    let buckets = this.#values?.get(key)
    if (!buckets) (this.#values ??= new Map()).set(key, (buckets = new Buckets(this.#bounds)))
    return buckets
  }

  observe(value: number, labels: Labels = noLabels): void {
    this.bucketsOf(labels).add(value)
  }

  protected samples(): (readonly [Labels, Buckets])[] {
    return samplesOf(this.#values)
  }
}

class CollectedFamily<V extends number | Histogram> extends Family<V> {
  readonly #read: () => Iterable<Sample<V>>

  constructor(name: string, type: MetricType, stability: Stability, help: string, read: () => Iterable<Sample<V>>) {
    super(name, type, stability, help)
    this.#read = read
  }

  protected samples(): Sample<V>[] {
    return [...this.#read()].map(([labels, value]) => [sorted(labels), value])
  }
}

const sortedKey = memoize((key) => JSON.stringify(sorted(JSON.parse(key) as Labels)), 1_000)

function keyOf(labels: Labels): string {
  return sortedKey(JSON.stringify(labels))
}

/** Sorted by labels, as in Prometheus clients. */
function samplesOf<V>(values: ReadonlyMap<string, V> | undefined): (readonly [Labels, V])[] {
  return [...(values ?? [])]
    .sort(([a], [b]) => compareBytes(a, b))
    .map(([key, value]) => [JSON.parse(key) as Labels, value])
}

/** Sorts labels by name, as Prometheus clients do. */
function sorted(labels: Labels): Labels {
  const names = Object.keys(labels)
  return names.length < 2 ? labels : Object.fromEntries(names.sort().map((name) => [name, labels[name]!]))
}
