import type { Amounts, UsageReading, UsageSample } from '../../../preload/contract/topics/usage.ts'
import type { Retention } from './version-store.ts'

/** The APIService through which `kubectl top` reaches metrics-server. */
export const metricsService = 'v1beta1.metrics.k8s.io'
export const usageRetention: Retention = { ageMs: 30 * 60_000, bytes: 16 * 1_048_576 }
/** The estimated memory overhead of one round. */
const overheadBytes = 300
/** A round is late by up to a scrape's timeout. After this many periods, one is missing. */
const periodsMax = 1.9

/** Shares of throttled periods, by a pod's key and then by container. */
export type Throttling = ReadonlyMap<string, ReadonlyMap<string, number>>

interface Round {
  readonly time: number
  readonly staleAt: number
  /** The CPU and the memory of each column, plus one, so that 0 means no reading. */
  readonly values: Uint32Array | Float64Array
  readonly throttling: Throttling | undefined
}

/** The place of one container or node in each round. */
interface Column {
  readonly container: string
  readonly index: number
  lastAt: number
}

const bytesOf = ({ values, throttling }: Round): number =>
  values.byteLength + overheadBytes * (1 + (throttling?.size ?? 0))

/** The recent answers of the metrics API, at 8 or 16 bytes for each reading. Times must not decrease. */
export class UsageLog {
  bytes = 0
  readonly #retention: Retention
  readonly #rounds: Round[] = []
  readonly #columns = new Map<string, Column[]>()
  readonly #freeIndexes: number[] = []
  #width = 0

  constructor(retention = usageRetention) {
    this.#retention = retention
  }

  /** The number of pods and nodes that it remembers. */
  get size(): number {
    return this.#columns.size
  }

  record(time: number, periodMs: number, readings: Iterable<UsageReading>, throttling?: Throttling): void {
    const all = new Array<number>(2 * this.#width).fill(0)
    for (const { key, container, cpu, memory } of readings) {
      const column = this.#findColumn(key, container)
      column.lastAt = time
      all[2 * column.index] = cpu + 1
      all[2 * column.index + 1] = memory + 1
    }
    const values = all.every((value) => value >>> 0 === value) ? new Uint32Array(all) : new Float64Array(all)
    const round = { time, staleAt: time + periodsMax * periodMs, values, throttling }
    this.#rounds.push(round)
    this.bytes += bytesOf(round)
    this.#trim(time)
  }

  /** Tells whether the metrics API was answering at an instant. */
  isFresh(at: number): boolean {
    return this.#findRound(at) !== undefined
  }

  /** Reads what each pod or node used at an instant. Those without a reading are left out. */
  read(keys: readonly string[], at: number): [key: string, Amounts][] {
    const round = this.#findRound(at)
    return keys.flatMap((key): [string, Amounts][] => {
      const sum = round && this.#sum(round, [key], undefined)
      return sum?.count ? [[key, { cpu: sum.cpu, memory: sum.memory }]] : []
    })
  }

  /** Adds up, for each round between two instants, the pods or nodes that `keysAt` names for its time. */
  samples(keysAt: (time: number) => readonly string[], from: number, at: number, container?: string): UsageSample[] {
    const samples: UsageSample[] = []
    let staleAt = -Infinity
    for (const round of this.#rounds) {
      if (round.time < from || round.time > at) continue
      const sum = this.#sum(round, keysAt(round.time), container)
      if (sum.count > 0) samples.push({ time: round.time, ...sum, followsGap: round.time > staleAt })
      staleAt = sum.count > 0 ? round.staleAt : -Infinity
    }
    return samples
  }

  #findRound(at: number): Round | undefined {
    const round = this.#rounds.findLast(({ time }) => time <= at)
    return round && at <= round.staleAt ? round : undefined
  }

  #sum(round: Round, keys: readonly string[], only: string | undefined): Omit<UsageSample, 'time' | 'followsGap'> {
    const sum = { cpu: 0, memory: 0, count: 0, throttled: 0 }
    for (const key of keys) {
      let isMeasured = false
      for (const { container, index } of this.#columns.get(key) ?? []) {
        if (!round.values[2 * index] || (only !== undefined && container !== only)) continue
        isMeasured = true
        sum.cpu += round.values[2 * index]! - 1
        sum.memory += round.values[2 * index + 1]! - 1
        sum.throttled = Math.max(sum.throttled, round.throttling?.get(key)?.get(container) ?? 0)
      }
      if (isMeasured) sum.count++
    }
    return sum
  }

  #findColumn(key: string, container: string): Column {
    const columns = this.#columns.get(key) ?? []
    let column = columns.find((each) => each.container === container)
    if (!column) {
      // The name is copied, because a slice of a scrape would keep the whole text in memory.
      column = { container: [...container].join(''), index: this.#freeIndexes.pop() ?? this.#width++, lastAt: 0 }
      this.#columns.set(key, columns.concat(column))
    }
    return column
  }

  #trim(now: number): void {
    const { ageMs, bytes } = this.#retention
    const rounds = this.#rounds
    while (rounds.length > 1 && (this.bytes > bytes || rounds[0]!.time < now - ageMs))
      this.bytes -= bytesOf(rounds.shift()!)
    const isExpired = ({ lastAt }: Column): boolean => lastAt < rounds[0]!.time
    for (const [key, columns] of this.#columns) {
      if (!columns.some(isExpired)) continue
      this.#freeIndexes.push(...columns.filter(isExpired).map(({ index }) => index))
      const kept = columns.filter((column) => !isExpired(column))
      if (kept.length > 0) this.#columns.set(key, kept)
      else this.#columns.delete(key)
    }
  }
}
