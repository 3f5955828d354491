/** Holds, steps, watch delays and breakpoints. Times are virtual ms since the epoch. */

import type { Decision, PodTrial, TrialRequest } from './topics/scheduler.ts'

export type TargetComponent = 'scheduler' | 'controllers' | 'cloud' | 'kubelet' | 'kube-proxy'

/**
 * One loop, whichever replica runs it: `scheduler`, a controller as its dashboard names it (`replicaset-controller`),
 * `kubelet/NODE` or `kube-proxy/NODE`.
 */
export type TargetId = string

export interface Target {
  readonly id: TargetId
  readonly component: TargetComponent
  /** The controller or the node; '' for the scheduler. */
  readonly name: string
  /** Follows "the": `ReplicaSet controller`, `kubelet on worker-1`. */
  readonly title: string
}

export function targetId(component: TargetComponent, name = ''): TargetId {
  if (component === 'scheduler') return component
  return component === 'kubelet' || component === 'kube-proxy' ? `${component}/${name}` : name
}

export const watchDelayMaxMs = 3_600_000
/** A lab refuses further breakpoints. */
export const breakpointsMax = 50

export interface ObjectRef {
  readonly group: string
  readonly kind: string
  /** '' for a cluster-scoped object. */
  readonly namespace: string
  readonly name: string
}

/** Why an item was queued. */
export interface Wake {
  /** `runtime` and `probe` are the kubelet's. `earlier`: it was queued before the hold. */
  readonly type: 'added' | 'modified' | 'deleted' | 'timer' | 'retry' | 'runtime' | 'probe' | 'earlier'
  /** A watch event's object, and the client that wrote it if that is known. */
  readonly object?: ObjectRef
  readonly writer?: string
  /** Such as `Pod web-1 deleted by kubectl delete`. */
  readonly text: string
}

export interface WorkItem {
  /** The loop's own key, usually `namespace/name`. */
  readonly key: string
  /** Absent if the key names no object, as for a periodic check of all nodes. */
  readonly object?: ObjectRef
  /** The first and the latest, five at most. */
  readonly wokenBy: readonly Wake[]
  readonly since: number
  /** It follows from a user's request. */
  readonly byUser: boolean
}

export interface Hold {
  readonly target: Target
  readonly since: number
  /** False while no process runs the loop. The hold applies to the next one. */
  readonly running: boolean
  readonly length: number
  /** The first 20, in the order in which steps take them: the user's, other changes, then periodic resyncs. */
  readonly items: readonly WorkItem[]
}

/** The objects of one kind that a step read. */
export interface StepRead {
  readonly group: string
  readonly kind: string
  readonly source: 'cache' | 'api'
  readonly count: number
  /** The first eight. `stale`: the API server had another version, or none. */
  readonly objects: readonly (ObjectRef & { readonly resourceVersion: string; readonly stale: boolean })[]
}

/** Values are short JSON, and absent where the field is. */
export interface FieldChange {
  readonly path: string
  readonly before?: string
  readonly after?: string
}

export interface StepWrite {
  /** The request's span, for `observe.request`. */
  readonly spanId: number
  readonly verb: string
  readonly object: ObjectRef
  readonly subresource: string
  /** 0 until the response. */
  readonly code: number
  readonly error: string
  /** The first 12. Empty for a creation or a removal. */
  readonly changes: readonly FieldChange[]
}

export interface StepEffect {
  readonly type: 'cri' | 'rules'
  readonly text: string
  readonly error?: string
}

export interface StepReport {
  readonly id: number
  readonly target: Target
  readonly item: WorkItem
  readonly time: number
  /** The root span, for `observe.trace`. */
  readonly traceId: number
  readonly read: readonly StepRead[]
  /** What it decided and why; '' if the controller gives no reason. */
  readonly reason: string
  /** The first 30 of `writeCount`, without Events. */
  readonly wrote: readonly StepWrite[]
  readonly writeCount: number
  readonly effects: readonly StepEffect[]
  /** `running`: it still waits, as for an image or a volume. After `conflict` and `failed`, the item is retried. */
  readonly outcome: 'running' | 'done' | 'conflict' | 'failed'
  readonly error: string
  /** Set if the loop asked to see the item again. */
  readonly requeueAfterMs?: number
}

export interface WatchDelay {
  readonly target: Target
  readonly since: number
  readonly delayMs: number
  readonly undelivered: number
}

export type ChangeType = 'created' | 'changed' | 'deleted'

/** A write must match every field that is given. It needs a `kind` or a `writer`. */
export interface BreakpointSpec {
  readonly group?: string
  readonly kind?: string
  readonly namespace?: string
  readonly name?: string
  /** Default: all. Marking an object for deletion is both `changed` and `deleted`. */
  readonly on?: readonly ChangeType[]
  /** Such as `spec.replicas`, `spec.containers[0].image` or `metadata.labels["app.kubernetes.io/name"]`. */
  readonly field?: string
  /** A target, or a component for all of its targets. Without `kind`, Events and heartbeats do not count. */
  readonly writer?: string
}

export interface Breakpoint extends BreakpointSpec {
  readonly id: number
  /** Follows "Pause when": `any Pod is created`. */
  readonly title: string
  readonly hits: number
}

export interface Cause {
  readonly spanId: number
  readonly time: number
  readonly actor: string
  readonly text: string
}

export interface BreakpointHit {
  /** Counts the lab's hits. */
  readonly id: number
  readonly breakpoint: Breakpoint
  readonly time: number
  readonly writer: string
  readonly verb: string
  readonly subresource: string
  readonly type: ChangeType
  readonly object: ObjectRef
  /** With long strings shortened, and without managedFields. */
  readonly before?: unknown
  readonly after?: unknown
  readonly changes: readonly FieldChange[]
  /** Root first; the last is this write. */
  readonly causes: readonly Cause[]
  readonly traceId: number
}

/** An object whose next change waits for a held loop or a delayed watch. */
export interface Wait {
  readonly object: ObjectRef
  readonly target: Target
  readonly type: 'hold' | 'delay'
  readonly since: number
}

export interface DebuggerState {
  /** False in an exam, where everything else is empty and every call fails. */
  readonly available: boolean
  /** The names for `targetId`. */
  readonly targets: Readonly<Record<TargetComponent, readonly string[]>>
  readonly holds: readonly Hold[]
  /** Newest first: at most five for each target. They outlast the hold. */
  readonly steps: readonly StepReport[]
  readonly delays: readonly WatchDelay[]
  /** At most 500. */
  readonly waits: readonly Wait[]
  readonly breakpoints: readonly Breakpoint[]
  /** Set while the clock stands at a breakpoint. `time.resume` continues. */
  readonly hit: BreakpointHit | null
}

export const noDebugger: DebuggerState = {
  available: false,
  targets: { scheduler: [], controllers: [], cloud: [], kubelet: [], 'kube-proxy': [] },
  holds: [],
  steps: [],
  delays: [],
  waits: [],
  breakpoints: [],
  hit: null,
}

/** An unknown target is `not-found`, with the valid names. Repeating a hold or a release is no error. */
export interface DebuggerCalls {
  'debugger.get': { readonly argument: null; readonly result: DebuggerState }
  'debugger.hold': { readonly argument: { readonly target: TargetId }; readonly result: null }
  'debugger.release': { readonly argument: { readonly target: TargetId }; readonly result: null }
  /** Ends every hold and delay. Breakpoints stay. */
  'debugger.releaseAll': { readonly argument: null; readonly result: null }
  /**
   * Does the first item, or the one with `key`. Resolves when it is done, at a breakpoint, or after ten virtual
   * seconds. A paused clock advances that far and stays paused. `invalid` if the target is not held or nothing waits.
   */
  'debugger.step': {
    readonly argument: { readonly target: TargetId; readonly key?: string }
    readonly result: StepReport
  }
  /** 0 ends the delay, and delivers what waits. */
  'debugger.delayWatch': {
    readonly argument: { readonly target: TargetId; readonly delayMs: number }
    readonly result: null
  }
  /** Returns the existing breakpoint if there is an equal one. */
  'debugger.addBreakpoint': { readonly argument: BreakpointSpec; readonly result: Breakpoint }
  'debugger.removeBreakpoint': { readonly argument: { readonly id: number }; readonly result: null }
  /**
   * What the scheduler would decide now for a pod in its queue, without preemption. Of nodes with equal scores it names
   * the first, where the scheduler picks at random. `not-found` once the pod is bound.
   */
  'debugger.previewPlacement': {
    readonly argument: { readonly namespace: string; readonly name: string }
    readonly result: Decision
  }
  /** Leaves out pods that no running scheduler knows. It changes nothing, and does not preempt. */
  'debugger.tryPods': { readonly argument: TrialRequest; readonly result: readonly PodTrial[] }
}

export interface DebuggerStreams {
  /** Emits immediately and after each call, and polls for other changes. */
  'debugger.state': { readonly argument: null; readonly event: DebuggerState }
}
