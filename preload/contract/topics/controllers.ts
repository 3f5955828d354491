import { tallyKind } from '../tally.ts'

/** Finished reconciles, with their ms. `result` is `done`, `conflict` or `failed`, and `cause` is a failure's error. */
export const controllerReconciles = tallyKind({
  id: 'controller-reconciles',
  labels: ['controller', 'result'],
  names: ['key', 'cause'],
})

/** The controllers' writes that got an answer. `verb` is `create`, `update` or `delete`, and `code` the HTTP status. */
export const controllerWrites = tallyKind({
  id: 'controller-writes',
  labels: ['controller', 'verb', 'resource', 'subresource', 'code'],
  names: ['object'],
})

/** A controller's state for its dashboard. Its size is bounded. */
export interface ControllerView {
  readonly name: string
  readonly noun: string
  readonly workers: number
  readonly running: boolean
  readonly queue: WorkQueueMetrics
  /** The kinds whose informers it uses. */
  readonly watches: readonly string[]
  /** The first keys that are ready for a worker. */
  readonly queued: readonly string[]
  readonly reconciles: number
  readonly failures: number
  /** The failures that were only a write from a stale cache, which a retry resolves. */
  readonly conflicts: number
  /** Newest first. */
  readonly lastReconciles: readonly Reconcile[]
  readonly lastErrors: readonly Reconcile[]
}

/** The counts that a workload controller compared in one reconcile. */
export interface Comparison {
  /** What it counts, in the singular. */
  readonly unit: string
  readonly desired: number
  readonly actual: number
  /**
   * Set for a Deployment, whose controller counts no pods. `actual` is then `spec.replicas` of the ReplicaSet with the
   * current template, and `outdated` is the sum for the others.
   */
  readonly replicaSets?: { readonly hasCurrent: boolean; readonly outdated: number }
  /** The names of the first actual pods. */
  readonly pods?: readonly string[]
}

export interface Reconcile {
  readonly key: string
  /** Virtual ms since the epoch. */
  readonly at: number
  readonly durationMs: number
  /** The trace span of the reconcile. */
  readonly span: number
  readonly error?: string
}

/** Counters named like client-go's workqueue metrics. Times in ms. */
export interface WorkQueueMetrics {
  readonly name: string
  readonly depth: number
  readonly processing: number
  readonly waiting: number
  readonly adds: number
  readonly retries: number
  /** Time from add to the start of processing. */
  readonly queueDuration: DurationHistogram
  readonly workDuration: DurationHistogram
  /** The total processing time so far of all keys in progress. */
  readonly unfinishedMs: number
  readonly longestRunningMs: number
}

export interface DurationHistogram {
  readonly count: number
  readonly sum: number
  readonly max: number
  /** The count for each bucket of `durationBoundsSeconds`, without the +Inf bucket. */
  readonly counts: readonly number[]
}

export interface ElectionView {
  readonly isLeader: boolean
  /** `<machine>_<uuid>`; '' until a leader is observed. */
  readonly leader: string
  readonly lease: LeaseSpecView | null
}

export interface LeaseSpecView {
  readonly holderIdentity?: string
  readonly acquireTime?: string
  readonly leaseDurationSeconds?: number
  readonly leaseTransitions?: number
}
