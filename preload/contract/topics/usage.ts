/** CPU and memory over time, as the metrics API reported them. Times are in ms. */

export interface Amounts {
  /** In nanocores. */
  readonly cpu: number
  /** In bytes. */
  readonly memory: number
}

export interface UsageReading extends Amounts {
  /** A pod's `namespace/name`, or a node's name. */
  readonly key: string
  /** '' for a node. */
  readonly container: string
}

/** The span event of a metrics-server that has stored a round of scrapes. */
export interface MetricsRound {
  readonly name: 'metrics-round'
  /** The name of its pod. */
  readonly source: string
  readonly periodMs: number
  /** Lists what its API serves from now on. */
  readings(): Iterable<UsageReading>
}

export interface UsageQuery {
  readonly group: string
  readonly kind: string
  readonly namespace: string
  readonly name: string
  /** A workload's label selector. */
  readonly selector?: string | undefined
  /** One container of a pod. */
  readonly container?: string | undefined
  /** The present if absent. */
  readonly at?: number | undefined
}

export interface UsageSample extends Amounts {
  readonly time: number
  /** The number of pods or nodes in the sum. */
  readonly count: number
  /** The highest share of periods in which one of the containers was throttled, or 0 if none is notable. */
  readonly throttled: number
  readonly followsGap: boolean
}

/** What was in force from `time` on. A node's limit is its allocatable amount. 0 means none. */
export interface UsageBounds {
  readonly time: number
  readonly request: Amounts
  readonly limit: Amounts
}

export interface UsageMark {
  readonly time: number
  readonly kind: 'killed' | 'ended' | 'evicted' | 'scaled'
  readonly label: string
  readonly text: string
}

/** Each list is in order of time. */
export interface UsageChart {
  /** The earliest instant that is known. */
  readonly from: number
  readonly at: number
  /** `silent`: the metrics API is registered, and reports nothing. `unsampled`: it reports only other things. */
  readonly state: 'measured' | 'unsampled' | 'stopped' | 'gone' | 'silent' | 'no-api'
  readonly samples: readonly UsageSample[]
  readonly bounds: readonly UsageBounds[]
  readonly marks: readonly UsageMark[]
}
