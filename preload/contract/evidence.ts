/** What a lab saw fail and change. API objects do not show it, so a real cluster and the past have none. */
import type { ObjectId } from './api-object.ts'
import type { ObjectFailure } from './object-failure.ts'
import type { Obstacle } from './topics/node-network.ts'
import type { TrafficCause, TrafficTarget } from './traffic.ts'
import type { Refusal } from '../../main/api/machinery/refusal.ts'
import type {
  BalancerHop,
  NamedRoute,
  ObjectField,
  ProxyBackend,
  ProxyDecision,
} from '../../main/kernel/network/hop.ts'

export interface PodName {
  readonly namespace: string
  readonly name: string
}

export type Caller =
  | {
      readonly type: 'pod'
      readonly pod: PodName
      /** Its `workloadKey`. */
      readonly workload: string
      readonly container?: string | undefined
      /** Made by a command of `kubectl exec`, not by the application. */
      readonly isSession: boolean
    }
  /** A component or a person, known by its user name. */
  | { readonly type: 'client'; readonly user: string; readonly program: string }
  | TrafficCaller
  | MachineCaller

/** A program on a node, or on the user's computer. Its calls have a story, and are never in the ledger. */
export interface MachineCaller {
  readonly type: 'machine'
  /** Absent for the user's computer. */
  readonly node: string | undefined
  /** As the destination saw it. */
  readonly address: string
  readonly program: string
}

/** A client of live traffic. */
export interface TrafficCaller {
  readonly type: 'traffic'
  readonly target: TrafficTarget
  readonly cause: TrafficCause
  readonly address: string
  /** Where it runs, or enters the cluster. */
  readonly node: string
  /** What NetworkPolicies take it for. Absent outside the cluster. */
  readonly client?: { readonly namespace: string; readonly labels: Readonly<Record<string, string>> } | undefined
}

export interface Address {
  readonly address: string
  readonly port: number
}

/** Where a call was sent. */
export interface CallRoute {
  readonly protocol: string
  readonly dialed: Address
  /** After all address translation. */
  readonly destination: Address
  /** The pod that has the destination's address. */
  readonly target?: PodName | undefined
  /** The Service's session affinity chose that pod, among several. */
  readonly isPinned?: boolean | undefined
  /** The node whose Service rule chose the destination, if kube-proxy was not running there. */
  readonly staleRuleOn?: string | undefined
  /** The caller dialed a node port. */
  readonly isNodePort?: boolean | undefined
  readonly balancerRefusal?: BalancerHop['refusal']
  /** The source address that a node put in place of the caller's. */
  readonly masqueradedAs?: string | undefined
  /** The Service from which DNS answered, if no Service rule applied afterwards. */
  readonly namedBy?: PodName | undefined
  /** The name that the hosts file resolved, so that DNS was not asked. */
  readonly hostsEntry?: string | undefined
  /** A port forward took it into the target. */
  readonly isForwarded?: boolean | undefined
}

export interface Socket extends Address {
  readonly protocol: string
}

export interface ConnectionFailure extends CallRoute {
  readonly type: 'connection'
  readonly obstacle: Obstacle
  readonly backend?: Pick<ProxyBackend, 'service' | 'port'> | undefined
  /** The sockets that the destination had open. Absent if nothing has its address. */
  readonly listening?: readonly Socket[] | undefined
}

export interface NameFailure {
  readonly type: 'name'
  readonly name: string
  /** `TIMEOUT` if no name server answered. */
  readonly status: 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'REFUSED' | 'TIMEOUT'
  /** The name that a CNAME record led to. */
  readonly alias?: string | undefined
  /** The name server that answered, if it is not the cluster's. */
  readonly foreignServer?: string | undefined
  /** What the name server logged. */
  readonly error?: string | undefined
}

/** What an Ingress or Gateway proxy did with a request. */
export interface Proxied {
  /** As in `ProxyDecision`, such as `forwarded` or `no-route`. */
  readonly outcome: string
  /** A clause. Absent if the backend answered. */
  readonly reason?: string | undefined
  readonly route?: (PodName & { readonly kind: string }) | undefined
  readonly service?: PodName | undefined
  /** If no rule matched: the one that came nearest. */
  readonly nearest?: ProxyDecision['nearest']
  /** If no rule matched: a route for this host that the controller left out. */
  readonly omitted?: ProxyDecision['omitted']
  /** The request came to a Gateway's listener. */
  readonly isGateway?: boolean | undefined
  /** The path that it sent to the backend. */
  readonly sentPath?: string | undefined
  /** The field that made it use TLS, if the backend speaks plain HTTP. */
  readonly tlsSource?: ObjectField | undefined
  /** The last pod that it tried. */
  readonly backend?: PodName | undefined
}

export interface HttpFailure extends CallRoute {
  readonly type: 'http'
  /** From the Host header or the TLS server name, without a port. */
  readonly host?: string | undefined
  readonly proxied?: Proxied | undefined
  /** The IDs of the failing calls that servers made for this request. */
  readonly inner?: readonly string[] | undefined
  readonly path: string
  /** A status of 400 or more, why the TLS handshake failed, or that the answer did not come or was cut off. */
  readonly outcome: number | 'no-answer' | 'cut' | 'untrusted' | 'not-tls' | 'tls-refused'
  /** For `cut`: the client stopped reading. */
  readonly hasGivenUp?: true
  /** The server's own words for its error answer. */
  readonly serverError?: string | undefined
  /** The runtime refused the server a file for this request. */
  readonly refusal?: { readonly container: string; readonly refusal: Refusal } | undefined
  /** For a failed TLS handshake. `route` is the proxy's route for the name in it. */
  readonly handshake?:
    | { readonly error: string; readonly isDefaultCertificate: boolean; readonly route?: NamedRoute | undefined }
    | undefined
}

export interface LoginFailure {
  readonly type: 'login'
  readonly target: PodName
  readonly reason: 'no-password' | 'wrong-password' | 'unknown-user' | 'unknown-database' | 'not-http'
  /** The user, or the database if that is unknown. */
  readonly name?: string | undefined
}

/** A client could not read the URL that it was given, and so made no call. The URL may hold a password, and is not kept. */
export interface UrlFailure {
  readonly type: 'url'
  readonly program: string
  readonly isEmpty: boolean
  /** Set if the URL starts with a scheme that the client does not know. */
  readonly scheme?: string | undefined
  /** The client's usual scheme. */
  readonly expected: string
}

export interface ApiFailure {
  readonly type: 'api'
  readonly reason: 'Unauthorized' | 'Forbidden' | 'NotFound'
  /** Absent if the credentials were refused. */
  readonly user?: { readonly name: string; readonly groups: readonly string[] } | undefined
  readonly request: {
    readonly verb: string
    readonly isResource: boolean
    readonly group: string
    readonly resource: string
    readonly subresource: string
    readonly namespace: string
    readonly name: string
    readonly path: string
  }
}

export interface WebhookFailure {
  readonly type: 'webhook'
  readonly configuration: ObjectId
  readonly webhook: string
  readonly reason: 'unreachable' | 'untrusted' | 'not-tls' | 'timeout' | 'bad-status' | 'bad-response'
  /** The error as the client got it, for display only. */
  readonly error: string
}

export interface EvictionFailure {
  readonly type: 'eviction'
  readonly pod: PodName
  /** The PodDisruptionBudgets that select the pod. More than one refuses every eviction. */
  readonly budgets: readonly string[]
}

export type CallFailure =
  | ConnectionFailure
  | NameFailure
  | HttpFailure
  | LoginFailure
  | UrlFailure
  | ApiFailure
  | WebhookFailure
  | EvictionFailure

/** The recent attempts at a call, some of which succeed. */
export interface Share {
  readonly failed: number
  readonly total: number
  /** The same caller and backend fail and succeed by turns, so one success does not end the failure. */
  readonly isIntermittent: boolean
}

/** The pods at one end of a call, where it fails with some and has only worked with others. */
export interface Split {
  readonly end: 'caller' | 'server'
  /** In both, the latest comes last. */
  readonly failing: readonly PodName[]
  readonly working: readonly PodName[]
}

/** Attempts at one call that failed with no success between them, or by turns with some. A workload's pods count together. */
export interface FailingCall<F extends CallFailure = CallFailure> {
  readonly id: string
  /** The caller and the failure are those of the last attempt. */
  readonly caller: Caller
  readonly failure: F
  readonly count: number
  readonly since: number
  readonly lastAt: number
  /** Without another attempt by then, the caller has stopped trying. */
  readonly expiresAt: number
  /** The last success before `since`. */
  readonly workedAt?: number | undefined
  /** As of `lastAt`. Absent if nearly every attempt fails. */
  readonly share?: Share | undefined
  readonly split?: Split | undefined
}

interface PodEnd {
  readonly type: 'pod'
  /** The last of the workload's pods that took part. */
  readonly pod: PodName
  /** Its `workloadKey`. */
  readonly workload: string
}

/** An Ingress or a Gateway. */
interface EntryEnd {
  readonly type: 'entry'
  readonly entry: { readonly kind: string; readonly namespace: string; readonly name: string }
  readonly proxy: PodEnd
}

export type SeenCaller =
  | PodEnd
  | EntryEnd
  /** `node` is a command on a node. */
  | { readonly type: 'outside' | 'node' }
  /** A client that has a pod's address and labels, and no Pod. */
  | { readonly type: 'live-traffic'; readonly namespace: string; readonly labels: Readonly<Record<string, string>> }

export type SeenTarget =
  | PodEnd
  | EntryEnd
  /** The call reached no pod. `SeenRoute.service` or `dialed` says what it was for. */
  | { readonly type: 'address' }
  /** A name that did not resolve, or a host on the internet. */
  | { readonly type: 'name'; readonly name: string }

export interface SeenRoute {
  readonly from: SeenCaller
  readonly to: SeenTarget
  readonly protocol: string
  /** Absent for a lookup, and at an entry. */
  readonly dialed?: Address | undefined
  /** The Service whose rule or endpoints chose the pod. An entry also knows its port. */
  readonly service?: (PodName & { readonly port?: number | string }) | undefined
  /** After all address translation. */
  readonly targetPort?: number | undefined
}

export type SeenCause =
  | ConnectionFailure
  | NameFailure
  | HttpFailure
  | LoginFailure
  | { readonly type: 'no-answer' | 'no-dns' | 'no-internet' }
  /** The proxy answered by itself. `text` is a clause. */
  | { readonly type: 'proxy'; readonly status: number; readonly text: string }

export interface SeenFailure {
  readonly place: 'caller' | 'way' | 'server'
  /** Absent while a lesson hides diagnoses. */
  readonly cause?: SeenCause | undefined
  /** The attempt as Problems knows it, if a pod made it. */
  readonly call?: FailingCall | undefined
}

/** The recent calls on one route, good and bad. A connection and its first request count once. */
export interface SeenCall extends SeenRoute {
  readonly id: string
  /** 0 after a single call, or once the caller has paused. */
  readonly perSecond: number
  /** Both count the window that ends at `lastAt`. */
  readonly count: number
  readonly failed: number
  readonly lastAt: number
  readonly workedAt: number | undefined
  /** A connection has been open for a while. */
  readonly isOpen: boolean
  /** The last failure. Only a success after `until` shows that it is over, since some calls may work meanwhile. */
  readonly failure: (SeenFailure & { readonly at: number; readonly until: number }) | undefined
}

/** A pod that was Ready for a while, or succeeded. */
export interface GoodPod {
  readonly createdAt: number
  /** The hash of its template. */
  readonly template: string | undefined
  /** Its longest time as Ready. */
  readonly readyMs: number
}

/** The last time that a pod of a workload was Ready for a while, or succeeded. */
export interface GoodRun {
  /** When the first such pod was created, and the last. */
  readonly since: number
  readonly createdAt: number
  readonly until: number
  /** The last few. */
  readonly pods: readonly GoodPod[]
}

/** What a mutating webhook or admission policy has set in the pods of one workload. */
export interface PodMutation {
  /** Its `workloadKey`. */
  readonly workload: string
  /** The webhook's configuration, or the policy. */
  readonly source: ObjectId
  readonly webhook?: string | undefined
  /** When it last changed a pod. */
  readonly time: number
  /** The last value of each field that it has ever set. */
  readonly fields: readonly { readonly path: readonly (string | number)[]; readonly value: string }[]
}

/** A user's write that admission or validation refused, and that no later write of the object has replaced. */
export interface RefusedWrite {
  readonly object: ObjectId
  readonly apiVersion: string
  readonly time: number
  readonly user: string
  readonly program: string
  readonly error: string
}

export interface Writer {
  readonly user: string
  readonly program: string
  readonly isUser: boolean
  /** The `workloadKey` of a pod that wrote. */
  readonly workload?: string | undefined
}

/** A field that `first` set, and `second` set back. A value is absent if it is not set, or is secret. */
export interface Overwrite {
  readonly object: ObjectId
  readonly field: string
  readonly first: Writer & { readonly value: string | undefined }
  readonly second: Writer & { readonly value: string | undefined }
  readonly count: number
  readonly since: number
  readonly lastAt: number
}

/** A lab lists no more than this many closed endpoints. */
export const closedEndpointsMax = 200

/** A ready endpoint of a Service at which nothing accepts TCP connections. */
export interface ClosedEndpoint extends Address {
  /** In the pod's namespace. */
  readonly service: string
  readonly pod: PodName
  readonly listening: readonly Socket[]
  readonly since: number
  /** Another pod of the Service, which does listen on the port. */
  readonly openIn: string | undefined
}

export interface LabEvidence {
  /** When the lab started, and the records begin. They do not survive a restart. */
  readonly since: number
  readonly calls: readonly FailingCall[]
  readonly failures: readonly ObjectFailure[]
  readonly closedEndpoints: readonly ClosedEndpoint[]
  readonly mutations: readonly PodMutation[]
  readonly refusedWrites: readonly RefusedWrite[]
  readonly overwrites: readonly Overwrite[]
  /** The UIDs of the pods that a restart of the lab failed. This record survives later restarts. */
  readonly interruptedPods?: readonly string[]
  /** The CNI type of each node that does not use the lab's built-in network. */
  readonly networkPlugins?: Readonly<Record<string, string>>
  /** Only runs that have ended, by `workloadKey`. */
  readonly goodRuns: Readonly<Record<string, GoodRun>>
}

/** A write by a user or an operator. Both versions lack `status` and `managedFields`. */
export interface ObjectWrite {
  readonly object: ObjectId
  readonly verb: 'created' | 'changed' | 'deleted'
  readonly time: number
  readonly user: string
  /** Such as `kubectl edit`, or else the user agent's name. */
  readonly program: string
  /** Set if a workload wrote it, such as `Pod default/rotate`. */
  readonly workload?: string
  /** Absent for a creation, and for a very large object. */
  readonly before?: object | undefined
  readonly after?: object | undefined
}

/** Each is sent at once, and then on changes, at most once a second. */
export interface EvidenceStreams {
  'observe.evidence': { readonly argument: null; readonly event: LabEvidence }
  /** Apart from the evidence, so that good calls are no reason to diagnose again. */
  'observe.calls': { readonly argument: null; readonly event: readonly SeenCall[] }
  /** Oldest first. */
  'observe.writes': { readonly argument: null; readonly event: readonly ObjectWrite[] }
}
