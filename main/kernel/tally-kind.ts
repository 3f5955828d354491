/** What a component counts. Its declaration in `preload/contract/topics` serves both the component and the window. */
export interface TallyKind<Label extends string = string, Name extends string = string> {
  readonly id: string
  /** Labels with few values, such as a verb. /metrics has a total for each set of them. */
  readonly labels: readonly Label[]
  /** Labels with any number of values, such as a pod's name. A full tally folds them into `foldedValue`. */
  readonly names: readonly Name[]
  /** The upper bounds of a histogram of the amounts. */
  readonly bounds?: readonly number[]
}

export type Labels<Label extends string = string> = Readonly<Record<Label, string>>

/** Stands for all the values of a label that were counted together. */
export const foldedValue = '…'

export const minuteMs = 60_000
export const trendStepMs = 15_000
export const trendMs = 600_000

export interface TallyQuery {
  readonly kind: string
  /** Without one, every place counts. */
  readonly place?: string | undefined
  /** Without one, the present. */
  readonly at?: number | undefined
  /** The trend counts only work whose labels have one of these values. */
  readonly trendOf?: Readonly<Partial<Record<string, readonly string[]>>> | undefined
}

export interface Amount {
  readonly count: number
  readonly sum: number
}

/** The work of one minute that had the same labels. */
export interface TallyRow<Label extends string = string> extends Amount {
  readonly place: string
  readonly labels: Labels<Label>
  /** The second of the last one. */
  readonly lastAt: number
  /** The span of the last one, or 0. */
  readonly spanId: number
}

export interface TrendStep extends Amount {
  /** For how much of the step something counted. */
  readonly countedMs: number
}

/** The 60 whole seconds from `from` until just before `to`. */
export interface TallyView<Label extends string = string> {
  readonly from: number
  readonly to: number
  /** For how long each place counted in that time. A place that is missing has a gap, which is not a count of zero. */
  readonly countedMs: Readonly<Partial<Record<string, number>>>
  readonly rows: readonly TallyRow<Label>[]
  /** How much of the rows' work the trend counts. The newest of it is in no step yet. */
  readonly trendCount: number
  /** When the trend's last step ends. */
  readonly trendTo: number
  /** Oldest first. A gap is null. */
  readonly trend: readonly (TrendStep | null)[]
}

export function folded(labels: Labels, names: readonly string[]): Labels {
  return { ...labels, ...Object.fromEntries(names.map((name) => [name, foldedValue])) }
}

export function keyOf(labels: Labels, names: readonly string[]): string {
  let key = ''
  for (const name of names) key += `${labels[name]}\0`
  return key
}
