/** A command's traces, condensed to a few steps. */

/** A message between two processes, each `process@machine`. The user's client is `NAME@outside`. */
export interface Hop {
  readonly from: string
  readonly to: string
  readonly label: string
  readonly kind: 'read' | 'write' | 'watch' | 'storage' | 'node'
}

/** The net effect of a step on one object. Long strings are shortened and managedFields is left out. */
export interface ObjectDelta {
  /** Absent when the step created it. */
  readonly before?: unknown
  /** Absent when the step deleted it. */
  readonly after?: unknown
}

export interface ExplainStep {
  /** Stable while the trace grows. */
  readonly key: string
  /** The component that acted, such as `ReplicaSet controller`. */
  readonly actor: string
  /** A summary, such as `3 × Pod created`. */
  readonly title: string
  readonly sentence: string
  /** For a request that RBAC refused. It is a diagnosis, which a lesson may hide. */
  readonly nearestRule?: string
  readonly failed: boolean
  /** Virtual ms since the command's first request. */
  readonly offsetMs: number
  readonly spanId: number
  readonly hops: readonly Hop[]
  /** Label and value pairs that describe the step's first occurrence. */
  readonly facts: readonly (readonly [string, string])[]
  /** The first 30 objects. */
  readonly deltas: readonly ObjectDelta[]
}

export interface Explanation {
  readonly steps: readonly ExplainStep[]
  /** Spans or object versions were dropped, so steps may be missing and counts low. */
  readonly partial: boolean
}
