export type EvictionSignal = 'memory.available' | 'nodefs.available' | 'imagefs.available' | 'pid.available'

/** The state of a kubelet's eviction manager. Amounts are bytes, or a number of processes. */
export interface EvictionView {
  readonly signals: Readonly<Record<EvictionSignal, { readonly available: number; readonly capacity: number }>>
  readonly thresholds: readonly ThresholdView[]
  /** Such as `MemoryPressure`. A condition outlasts its threshold by the transition period. */
  readonly conditions: readonly string[]
  /** The signal that is being reclaimed, or else memory. */
  readonly rankedBy: EvictionSignal
  /** The active pods in eviction order. The kubelet skips the critical ones. */
  readonly ranking: readonly RankedPod[]
}

export interface ThresholdView {
  readonly signal: EvictionSignal
  /** Met when less than this is available. */
  readonly amount: number
  /** 0 for a hard threshold. */
  readonly graceMs: number
  readonly metSince: number | undefined
}

export interface RankedPod {
  readonly namespace: string
  readonly name: string
  readonly uid: string
  readonly qosClass: string
  readonly priority: number
  readonly critical: boolean
  /** Of the resource that the pods are ranked by. */
  readonly used: number
  readonly requested: number
  readonly exceeds: boolean
  readonly memoryBytes: number
}
