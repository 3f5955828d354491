/** Rates are requests per second of the lab's time. */
export const trafficLimits = {
  rateMin: 1,
  rateMax: 500,
  /** The limit on the sum over all active runs. */
  totalRateMax: 1_000,
  /** Counts active and stopped runs. A new run replaces the oldest stopped one. */
  runsMax: 8,
  /** Seconds with results that a run keeps. Its totals also cover older ones. */
  secondsKept: 3_600,
  /** A request without a response fails after this long. */
  timeoutMs: 5_000,
} as const

export const trafficKinds = ['Service', 'Ingress', 'HTTPRoute'] as const

export interface TrafficTarget {
  readonly kind: (typeof trafficKinds)[number]
  readonly namespace: string
  readonly name: string
}

export interface TrafficRequest {
  readonly target: TrafficTarget
  readonly rate: number
  /** The Service port. Default: its first TCP port. */
  readonly port?: number
  /** The Host header for an Ingress or HTTPRoute. Default: that of its first rule. */
  readonly host?: string
  /** Default: the first rule's path, or `/`. */
  readonly path?: string
  /**
   * The namespace and labels by which NetworkPolicies match a Service's clients. Default: the Service's namespace, and
   * no labels.
   */
  readonly client?: { readonly namespace?: string; readonly labels?: Readonly<Record<string, string>> }
}

/** An incident's reference solution starts this long after the traffic, as if the diagnosis took that time. */
export const referenceDelaySeconds = 60

/** The current score of an incident's traffic. The counts stop once the repair is stable. */
export interface TrafficScore {
  readonly lost: number
  readonly requests: number
  /** Seconds since the last lost request, capped at the time for which the repair must be stable. */
  readonly cleanSeconds: number
  /** The repair is stable. Until then the run cannot be changed, stopped or removed. */
  readonly final: boolean
  readonly lostAfter: number
}

export interface TrafficRun {
  /** 1, 2, … in order of start. A branch has the same ids for runs that began before the split. */
  readonly id: number
  readonly target: TrafficTarget
  readonly rate: number
  /** The URL that the clients request, such as `http://web.default:80/`. */
  readonly url: string
  /** The lab's time, like every time here. */
  readonly startedAt: number
  readonly stoppedAt?: number
  readonly score?: TrafficScore
}

export interface TrafficCounts {
  readonly ok: number
  /** Requests with no response, or a status of 400 or more. */
  readonly failed: number
}

/** Latency of successful requests, in ms, accurate to about 5 %. */
export interface TrafficLatency {
  readonly p50: number
  readonly p90: number
  readonly p99: number
}

/**
 * Requests that were sent to one pod. Requests that reached no pod, as when there are no endpoints, are not counted
 * here.
 */
export interface TrafficPod extends TrafficCounts {
  readonly namespace: string
  readonly name: string
  readonly node: string
  /** The workload's revision and image: `web rev 2 (nginx:1.27)`. */
  readonly version: string
}

export interface TrafficShare extends TrafficCounts {
  readonly name: string
}

/** Requests that took the same path through the cluster. */
export interface TrafficPath extends TrafficCounts {
  /** The client's node, or '' for a client outside the cluster. */
  readonly from: string
  /** The ingress or Gateway pod that proxied them. */
  readonly proxy?: { readonly namespace: string; readonly name: string; readonly node: string }
  /** The Ingress or HTTPRoute that routed them, if it is not the run's target: a canary, or a closer match. */
  readonly route?: TrafficTarget
  /** The backend Service, as `namespace/name`. */
  readonly service?: string
  readonly pod?: { readonly namespace: string; readonly name: string; readonly node: string }
}

export type TrafficCause =
  | 'not-listening'
  | 'exited'
  | 'killed-in-flight'
  | 'no-endpoints'
  | 'node-down'
  | 'partition'
  | 'policy-drop'
  | 'dns'
  | 'wrong-port'
  | 'app-error'
  | 'proxy-error'
  | 'proxy-timeout'
  | 'no-route'
  | 'forbidden'
  | 'unauthorized'
  | 'rate-limited'
  | 'body-too-large'
  | 'redirect'
  | 'not-simulated'
  | 'slow'
  | 'wrong-answer'
  | 'unknown'

/** Failed requests with the same cause. */
export interface TrafficFailure {
  /** Stable for the life of the run. */
  readonly key: string
  readonly cause: TrafficCause
  readonly count: number
  /**
   * A description that starts with the count: `12 refused: sent to web-abc after it exited and before kube-proxy on
   * worker-2 removed it.`
   */
  readonly text: string
  /**
   * How to avoid such a loss while pods come and go, or ''. While a fault lasts, `traffic.results` gives its finding's
   * cause and fix instead.
   */
  readonly fix: string
  /** The `id` of the failing call that Problems judges. */
  readonly call?: string
  readonly pod?: { readonly namespace: string; readonly name: string }
  /** The nodes that the text names. */
  readonly nodes?: readonly string[]
  /** The first and last second in which one was counted. */
  readonly firstAt: number
  readonly lastAt: number
  /** What happened to the first such request, step by step. */
  readonly trace: readonly string[]
}

/** A request counts in the second in which it ended, so a past second never changes. */
export interface TrafficSecond extends TrafficCounts {
  /** Its start, a multiple of 1000. */
  readonly time: number
  readonly latency?: TrafficLatency
  readonly versions: readonly TrafficShare[]
  /** Empty in a second with more than 20 pods. */
  readonly pods: readonly TrafficShare[]
}

export interface TrafficSummary extends TrafficCounts {
  /** The interval that is covered, in whole seconds. */
  readonly from: number
  readonly to: number
  /** Absent without a successful request. */
  readonly latency?: TrafficLatency
  /** Each sorted by name. */
  readonly pods: readonly TrafficPod[]
  readonly versions: readonly TrafficShare[]
  readonly nodes: readonly TrafficShare[]
  readonly paths: readonly TrafficPath[]
  /** Most frequent first. */
  readonly failures: readonly TrafficFailure[]
}

/** The seconds that start in [from, to). Defaults: the start of the run, and now. */
export interface TrafficQuery {
  /** Default: every run. */
  readonly id?: number
  readonly from?: number
  readonly to?: number
}

export interface TrafficResults {
  readonly run: TrafficRun
  readonly summary: TrafficSummary
  /** Oldest first. Seconds in which no request ended are left out. */
  readonly seconds: readonly TrafficSecond[]
}

/** Requests with one result that were sent in a row, `stepMs` apart. An `open` request has not ended yet. */
export interface SentStretch {
  /** When the first was sent. */
  readonly from: number
  readonly stepMs: number
  readonly count: number
  readonly result: 'ok' | 'failed' | 'open'
}

/** A run, as a story reads it. */
export interface SentTraffic extends Pick<TrafficResults, 'run' | 'summary'> {
  /** Lists the requests that were sent in [from, until), oldest first. */
  readonly sentIn: (from: number, until: number) => readonly SentStretch[]
}

export interface TrafficRunState {
  readonly run: TrafficRun
  /** From the start to the last whole second. */
  readonly total: TrafficSummary
  /** The last 3 whole seconds: where requests go now. */
  readonly recent: TrafficSummary
  /** The last 120 whole seconds, or the last 120 before the run stopped. */
  readonly seconds: readonly TrafficSecond[]
  /** At a past instant: a request that was sent within a second of it has failed, however much later. */
  readonly wasFailing?: boolean
}

/** Commands and faults to mark beside the results are in `time.timeline`. */
export interface TrafficState {
  readonly now: number
  readonly runs: readonly TrafficRunState[]
}

/** Start, change, stop and remove are recorded inputs, and also resolve while the lab is paused. */
export interface TrafficCalls {
  /** `not-found`: no such target. `invalid`: past a limit, or nothing to send to. The message is for the user. */
  'traffic.start': { readonly argument: TrafficRequest; readonly result: TrafficRun }
  'traffic.change': { readonly argument: { readonly id: number; readonly rate: number }; readonly result: TrafficRun }
  /** The results stay. Requests in flight still end and count. */
  'traffic.stop': { readonly argument: { readonly id: number }; readonly result: TrafficRun }
  /** Stops the run and deletes its results. */
  'traffic.remove': { readonly argument: { readonly id: number }; readonly result: null }
  /** The state at a past instant, to the second. Read-only. */
  'traffic.stateAt': { readonly argument: { readonly at: number }; readonly result: TrafficState }
  /** Read-only. */
  'traffic.results': { readonly argument: TrafficQuery; readonly result: readonly TrafficResults[] }
}

export interface TrafficStreams {
  /** Emits immediately, then on changes, at most twice a second. */
  'traffic.state': { readonly argument: null; readonly event: TrafficState }
}

/** The name of the pods that send live traffic to a Service. They are not API objects. */
export const trafficClientName = 'traffic-client'
