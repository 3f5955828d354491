import { tallyKind } from '../tally.ts'

/** In the order in which a request passes them. */
export type GateName =
  'Authentication' | 'Flow control' | 'Authorization' | 'Mutating admission' | 'Validation' | 'Validating admission'

/**
 * Finished requests, with their duration in ms. The labels up to `code` are upstream's, so `verb` is such as LIST, POST
 * or APPLY. `sender` is `user`, `kubelet`, `controllers` or '', and `gate` is the one that refused the request, or ''.
 * `within` is the namespace, or the first part of a path that is not a resource's. `cause` is the gate again,
 * for the sentence that explains a refusal, which a lesson can withhold.
 */
export const requestTally = tallyKind({
  id: 'api-requests',
  labels: ['verb', 'group', 'version', 'resource', 'subresource', 'scope', 'dryRun', 'code', 'sender', 'gate'],
  names: ['client', 'within', 'cause'],
  bounds: [
    5, 25, 50, 100, 200, 400, 600, 800, 1000, 1250, 1500, 2000, 3000, 4000, 5000, 6000, 8000, 10_000, 15_000, 20_000,
    30_000, 45_000, 60_000,
  ],
})

export interface RequestsView {
  /** Oldest first. */
  readonly recent: readonly LoggedRequest[]
  readonly inflight: { readonly reads: number; readonly writes: number }
  readonly watches: number
  readonly counts: readonly { readonly verb: string; readonly resource: string; readonly count: number }[]
  /** Absent if API Priority and Fairness is disabled. */
  readonly priorityLevels?: readonly PriorityLevelView[]
  readonly admission?: readonly AdmissionPluginView[]
}

export interface WatchingClient {
  /** Such as `kube-scheduler` or `kubelet worker-1`. Clients with one name count as one. */
  readonly name: string
  /** The user's own client opened one of the watches. */
  readonly isUsers: boolean
  readonly watchesPods: boolean
}

export interface LoggedRequest {
  readonly id: number
  readonly spanId: number
  readonly auditId: string
  readonly method: string
  readonly path: string
  readonly verb: string
  readonly group: string
  readonly version: string
  readonly resource: string
  readonly subresource: string
  readonly namespace: string
  readonly scope: '' | 'cluster' | 'namespace' | 'resource'
  readonly agent: string
  readonly source: string
  readonly startedAt: number
  /** Whether the user's own client sent it. */
  readonly byUser: boolean
  readonly dryRun: boolean
  /** A server-side apply. */
  readonly isApply: boolean
  user: string
  /** HTTP status; 0 while the request is in flight, or if the client disconnected first. */
  code: number
  /** Virtual ms; undefined while the request is in flight. */
  durationMs: number | undefined
  refusedAt?: GateName | undefined
}

/** A priority level as the window shows it: the same numbers as `/metrics`. */
export interface PriorityLevelView {
  readonly name: string
  readonly exempt: boolean
  /** Seats in use, followed by the limit. An exempt level's limit is its nominal share, and is not enforced. */
  readonly seats: number
  readonly limit: number
  readonly executing: number
  readonly waiting: number
  readonly dispatched: number
  readonly rejected: number
  /** The flow schemas that sent requests to this level, busiest first. */
  readonly schemas: readonly { readonly name: string; readonly dispatched: number }[]
}

export interface AdmissionPluginView {
  readonly name: string
  readonly type: 'admit' | 'validate'
  readonly asked: number
  readonly rejected: number
  readonly meanMs: number
}

/** What a watch has sent. */
export interface SentEvents {
  readonly count: number
  /** Such as `ADDED web`, oldest first. */
  readonly last: readonly string[]
}
