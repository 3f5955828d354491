import type { Prose } from '../../main/text/marked-text.ts'
import type { ObjectDelta } from './object-delta.ts'
import type { GateName, SentEvents } from './topics/api-server.ts'
import type { Comparison } from './topics/controllers.ts'

export type StageName = GateName | 'etcd' | 'Watchers'

export interface LabelledDelta extends ObjectDelta {
  readonly label: string
}

export interface RequestStage {
  readonly name: StageName
  readonly outcome: 'passed' | 'failed' | 'skipped'
  readonly summary: string
  readonly facts: readonly (readonly [string, string])[]
  readonly deltas: readonly LabelledDelta[]
}

export interface RequestSummary {
  readonly spanId: number
  /** The API server's process id. */
  readonly server: string
  readonly time: number
  /** The user's command, or a component's name. */
  readonly client: string
  readonly isUsers: boolean
  readonly verb: string
  /** With its subresource; the path for a non-resource request. */
  readonly resource: string
  readonly name: string
  /** 0 until the response begins. */
  readonly code: number
}

export interface RequestDetail {
  readonly summary: RequestSummary
  /** The key of the object that it wrote. */
  readonly key: string
  /** The first clients whose watches received its change, each with its number of watches. */
  readonly watchers: readonly { readonly name: string; readonly count: number }[]
  /** For an EndpointSlice: the pods that became ready endpoints, and those that ceased to be. */
  readonly endpoints?: { readonly added: readonly string[]; readonly removed: readonly string[] }
  /** Method and path. */
  readonly title: string
  readonly code: number
  /** Absent while the request is in flight. */
  readonly durationMs?: number
  readonly stages: readonly RequestStage[]
  /** What it did to that object. */
  readonly effect?: 'created' | 'updated' | 'terminating' | 'deleted'
  /** Where it was passed on to, such as `the kubelet on worker-1`. */
  readonly relay?: string
  /** Set if that was a kubelet. */
  readonly relayNode?: string
  /** Of the process of an exec or attach. */
  readonly exitCode?: number
  /** Set for a watch of the user's that has begun. */
  readonly events?: SentEvents
  /** The history has dropped the object versions, so deltas have only their labels. */
  readonly diffsDropped?: true
  /** The error that the client received, in the response or inside its stream. */
  readonly error: string
}

export interface ReconcileWrite {
  readonly spanId: number
  /** Verb and resource, such as `create pods`. */
  readonly title: string
  readonly error: string
}

/** A controller, the scheduler, a kubelet or kube-proxy that a write woke. */
export interface WokenLoop {
  readonly name: string
  readonly spanId: number
}

export type WriteAction = 'create' | 'update' | 'scale' | 'status' | 'delete'

/** The write whose watch event queued a key. */
export interface ObservedWrite {
  readonly spanId: number
  readonly client: string
  readonly isUsers: boolean
  readonly action: WriteAction
  readonly kind: string
  readonly name: string
  /** Before and after scaling. */
  readonly replicas?: readonly [number, number]
}

/** The writes of one reconcile that did the same to objects of one kind, for one reason. */
export interface WriteGroup {
  readonly action: WriteAction
  readonly group: string
  readonly kind: string
  /** The first 500 of `count`, each as `Kind/namespace/name`. */
  readonly objects: readonly `${string}/${string}`[]
  /** The UIDs of those objects, if they are pods. A StatefulSet gives a new pod the name of an old one. */
  readonly podUids?: Readonly<Record<string, string | undefined>>
  readonly count: number
  /** Before and after scaling the first. */
  readonly replicas?: readonly [number, number]
  /** The controller's own, as a clause. */
  readonly reason: Prose | undefined
  /** The spans of the first 500 requests. */
  readonly spanIds: readonly number[]
  readonly woke: readonly WokenLoop[]
}

export interface ObservedReconcile {
  readonly spanId: number
  /** When it began, and made its comparison. */
  readonly time: number
  readonly controller: string
  readonly key: string
  /** Of the object that the key names, if that is known. */
  readonly kind: string | undefined
  /** There is none after a start, a retry or a timer. */
  readonly trigger: ObservedWrite | undefined
  /** The debugger ran it as a step. */
  readonly stepped: boolean
  readonly comparison: Comparison | undefined
  readonly writes: readonly WriteGroup[]
  /** More writes may follow. */
  readonly isRunning: boolean
  readonly error: string
}

/** Gauges and cumulative counters at one virtual time. */
export interface MetricSample {
  readonly time: number
  readonly values: Readonly<Record<string, number>>
}

export interface DashboardStreams {
  /** One API request by its span. Ends with `not-found` when it has expired. */
  'observe.request': { readonly argument: { readonly spanId: number }; readonly event: RequestDetail }
  /** The write requests of each reconcile, by its span. An expired reconcile has no entry. */
  'observe.reconcileWrites': {
    readonly argument: { readonly spanIds: readonly number[] }
    readonly event: Readonly<Record<number, readonly ReconcileWrite[]>>
  }
  /** Recent samples, oldest first. The source is a process id, or `network` for the sum over all nodes. */
  'observe.metrics': { readonly argument: { readonly source: string }; readonly event: readonly MetricSample[] }
}
