import type { Scope } from './scope.ts'
import { TallyHistory, keptLabels } from './tally-history.ts'
import { keyOf, type Labels, type TallyKind } from './tally-kind.ts'
import type { Trace } from './trace.ts'

/** Everything with these labels since the tally was opened. */
export interface Total<Label extends string = string> {
  readonly labels: Labels<Label>
  count: number
  sum: number
  /** How many amounts fell under each of the kind's `bounds`, and not under an earlier one. */
  readonly buckets: number[]
}

/** A client can choose a label's value, as it does with the resource in a path. */
const totalsMax = 5_000

/** Counts one kind of work for one process. /metrics reads its totals, and a dashboard its last minutes. */
export class Tally<Label extends string = string, Name extends string = string> {
  readonly #kind: TallyKind<Label, Name>
  readonly #trace: Trace
  readonly #history: TallyHistory | undefined
  readonly #totals = new Map<string, Total<Label>>()

  constructor(kind: TallyKind<Label, Name>, trace: Trace, history: TallyHistory | undefined) {
    this.#kind = kind
    this.#trace = trace
    this.#history = history
  }

  /** Counts one piece of work. `amount` is its size, such as bytes or milliseconds. */
  add(labels: Labels<Label | Name>, amount = 0, spanId: number = this.#trace.current): void {
    const key = keyOf(labels, this.#kind.labels)
    this.#history?.add(key + keyOf(labels, this.#kind.names), labels, amount, spanId)
    const total = this.#totals.get(key) ?? this.#newTotal(labels)
    if (!total) return
    total.count++
    total.sum += amount
    const bucket = this.#kind.bounds?.findIndex((bound) => amount <= bound) ?? -1
    if (bucket >= 0) total.buckets[bucket]!++
  }

  totals(): Iterable<Readonly<Total<Label>>> {
    return this.#totals.values()
  }

  #newTotal(all: Labels<Label>): Total<Label> | undefined {
    if (this.#totals.size >= totalsMax) return undefined
    const { labels, bounds = [] } = this.#kind
    const total = { labels: keptLabels(all, labels), count: 0, sum: 0, buckets: bounds.map(() => 0) }
    this.#totals.set(keyOf(all, labels), total)
    return total
  }
}

export type TallyOf<Kind extends TallyKind> = Tally<Kind['labels'][number], Kind['names'][number]>

/** A run's tallies. Their histories outlive the processes, so the time between two processes is known as a gap. */
export class Tallies {
  readonly #now: () => number
  readonly #trace: Trace
  readonly #histories = new Map<string, Map<string, TallyHistory>>()

  constructor(now: () => number, trace: Trace) {
    this.#now = now
    this.#trace = trace
  }

  /** Begins to count at `place`, which is usually a machine's name, until `scope` closes. */
  open<Label extends string, Name extends string>(
    kind: TallyKind<Label, Name>,
    place: string,
    scope: Scope,
  ): Tally<Label, Name> {
    if (!this.#trace.keepsHistory) return new Tally(kind, this.#trace, undefined)
    const places = this.#histories.get(kind.id) ?? new Map<string, TallyHistory>()
    const history = places.get(place) ?? new TallyHistory(kind, place, this.#now)
    this.#histories.set(kind.id, places.set(place, history))
    scope.onClose(history.beginRun())
    return new Tally(kind, this.#trace, history)
  }

  histories(kindId: string): TallyHistory[] {
    return [...(this.#histories.get(kindId)?.values() ?? [])]
  }
}
