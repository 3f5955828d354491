import type { TrafficCause } from './traffic.ts'

export const scenarioNames = [
  'rolling-restart',
  'delete-pod',
  'scale-down',
  'drain',
  'node-failure',
  'zone-failure',
  'upgrade',
] as const

export type ScenarioName = (typeof scenarioNames)[number]

export const scenarioTitles: Readonly<Record<ScenarioName, string>> = {
  'rolling-restart': 'Rolling restart',
  'delete-pod': 'Deleted pod',
  'scale-down': 'Scale-down',
  drain: 'Drain',
  'node-failure': 'Node failure',
  'zone-failure': 'Zone failure',
  upgrade: 'Upgrade',
}

export const workloadKinds = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'Pod'] as const

/** Input past a limit is refused before any run starts. */
export const rehearsalLimits = {
  objectsMax: 2_000,
  workloadsMax: 50,
  /** The sum of all workloads' replicas. */
  podsMax: 300,
  seedsMax: 200,
  nodesMax: 30,
  /** The limit on each assumed duration. */
  secondsMax: 600,
  waiversMax: 1_000,
} as const

/** A rendered Kubernetes object. One without a namespace goes into the input's. Helm hooks keep their annotations. */
export interface RehearsalObject {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: {
    readonly name?: string
    readonly namespace?: string
    readonly labels?: Readonly<Record<string, string>>
    readonly annotations?: Readonly<Record<string, string>>
    readonly [field: string]: unknown
  }
  readonly [field: string]: unknown
}

/**
 * What an application does on SIGTERM. `exit`: exits at once. `finish`: stops listening, finishes the requests in flight
 * and exits. `serve`: keeps serving for `shutdownSeconds`, then as `finish`. `ignore`: serves until it is killed.
 */
export const sigtermBehaviors = ['exit', 'finish', 'serve', 'ignore'] as const

export type SigtermBehavior = (typeof sigtermBehaviors)[number]

/** How the placeholder that stands for an application behaves. */
export interface AppAssumptions {
  /** From the container's start until it listens. */
  readonly startupSeconds: number
  readonly requestSeconds: number
  readonly sigterm: SigtermBehavior
  /** Used only with `sigterm: 'serve'`. */
  readonly shutdownSeconds: number
}

export interface Assumptions extends AppAssumptions {
  /** How long an endpoint change takes to reach kube-proxy and other proxies. Each seed picks delays in this range. */
  readonly propagationSeconds: { readonly min: number; readonly max: number }
  /** Overrides. A key is a workload's `name`, `Kind/name` or `namespace/Kind/name`. */
  readonly workloads: Readonly<Record<string, Partial<AppAssumptions>>>
}

export const defaultAssumptions: Assumptions = {
  startupSeconds: 5,
  requestSeconds: 0.1,
  sigterm: 'exit',
  shutdownSeconds: 10,
  propagationSeconds: { min: 1, max: 3 },
  workloads: {},
}

export const defaultSeeds: readonly number[] = [1, 2, 3, 4, 5]

export interface ClusterShape {
  /** Workers, spread evenly over the zones. */
  readonly nodes: number
  readonly zones: number
  /** Each worker's capacity. */
  readonly cpu: number
  readonly memoryGiB: number
  /** Such as `1.35`. Absent for the default release. */
  readonly kubernetesVersion?: string
}

export interface RehearsalInput {
  readonly objects: readonly RehearsalObject[]
  /** The previous release, which the scenario `upgrade` installs first. */
  readonly from?: readonly RehearsalObject[]
  /** Default `default`. */
  readonly namespace?: string
  readonly assumptions?: Partial<Assumptions>
  /** Default: all, and `upgrade` only with `from`. */
  readonly scenarios?: readonly ScenarioName[]
  /** Whole numbers below 2^32. */
  readonly seeds?: readonly number[]
  /** Default: three workers in three zones, large enough for the workloads' requests. */
  readonly cluster?: Partial<ClusterShape>
  /** Whether to run again with the usual fixes. Default true. */
  readonly fixes?: boolean
  /** The release's workloads that are not installed. Their Services are listed as not tested. */
  readonly unchosen?: readonly RehearsalObject[]
  /** The lowest severity that fails the rehearsal. Default `minor`. */
  readonly failOn?: Severity
  readonly waivers?: readonly Waiver[]
}

/** Accepts the findings that match all of its fields. Objects are named as in `Assumptions`. */
export interface Waiver {
  readonly reason: string
  readonly id?: string
  readonly workload?: string
  /** A Service or route. */
  readonly target?: string
  readonly scenario?: ScenarioName
  readonly kind?: FindingKind
}

export interface RehearsalProgress {
  readonly phase: 'scenarios' | 'fixes'
  /** Runs of this phase. The total of `fixes` grows while further fixes are tried. */
  readonly done: number
  readonly total: number
}

export interface ObjectId {
  readonly kind: string
  readonly namespace: string
  readonly name: string
}

/** Everything that decides one run. `describeRun` makes it, and `checkRun` validates one from a file. */
export interface RehearsalRun {
  readonly objects: readonly RehearsalObject[]
  /** Only for `upgrade`. */
  readonly from?: readonly RehearsalObject[]
  readonly namespace: string
  readonly assumptions: Assumptions
  readonly cluster: ClusterShape
  readonly scenario: ScenarioName
  readonly seed: number
}

/** A moment of one of a report's runs. */
export interface ReplayPoint {
  readonly scenario: ScenarioName
  readonly seed: number
  /**
   * Virtual ms after the run's start time: just before the first failed request was sent, where a drain or rollout is
   * stuck, or else just before the scenario's first action.
   */
  readonly pauseAtMs: number
  /** What happens next, in a sentence. */
  readonly text: string
}

/** Worst first, within a severity. */
export const findingKinds = [
  'lasting-outage',
  'no-backend',
  'missing-object',
  'port-conflict',
  'rollout-stuck',
  'drain-blocked',
  'unschedulable',
  'undeclared-port',
  'single-location',
  'downtime',
  'lost-requests',
] as const

export type FindingKind = (typeof findingKinds)[number]

/** `critical` lasts until someone acts, `major` is an outage that ends, and `minor` a loss while other replicas serve. */
export const severities = ['critical', 'major', 'minor'] as const

export type Severity = (typeof severities)[number]

/** A Service's port, or a route's backend. */
export interface TargetId extends ObjectId {
  /** Such as `port 80` or `shop.example/api to api:80`. Empty if the object has none. */
  readonly part: string
}

export interface RehearsedTarget extends TargetId {
  /** `finding`: it leads nowhere, uses an undeclared port, or still fails at the end of a run. */
  readonly status: 'measured' | 'finding' | 'not-tested' | 'skipped'
  readonly by?: 'requests' | 'endpoints'
  /** The most time without a ready endpoint in one run. */
  readonly downtimeSeconds?: number
  readonly reason?: string
  /** It was not tested and may be broken, so the outcome is not `clean`. */
  readonly blocksPass?: boolean
  readonly waiver?: string
}

/** What became of a target, in a sentence or two. */
export function targetResultText({ status, by, downtimeSeconds, reason, waiver }: RehearsedTarget): string {
  if (by === 'requests') return 'measured with requests.'
  if (by)
    return `measured by its ready endpoints; ${downtimeSeconds ? `up to ${downtimeSeconds} s` : 'never'} without one.`
  const result = status === 'finding' ? 'a finding' : status === 'skipped' ? 'does not apply' : 'not tested'
  return `${result}${waiver ? ' (waived)' : ''}. ${reason}`
}

/** Sums over a scenario's seeds. */
export interface RunFigures {
  readonly runs: number
  /** The runs in which the finding occurred. */
  readonly affectedRuns: number
  readonly requests: number
  /** Lost requests that a manifest could have prevented. */
  readonly lost: number
}

export interface ObjectPatch {
  readonly target: ObjectId & { readonly apiVersion: string }
  /** `patch`: `body` is a strategic merge patch of the target. `create`: `body` is a new object. */
  readonly action: 'patch' | 'create'
  readonly body: Readonly<Record<string, unknown>>
  /** How the rehearsed kustomization names the object, before its own prefix, suffix and namespace apply. */
  readonly inKustomization?: { readonly name: string; readonly namespace?: string }
}

/** A change that was run on the same seeds, and helped. */
export interface RehearsalFix {
  /** Such as `Add a readiness probe and a preStop sleep of 5 s`. */
  readonly title: string
  readonly patches: readonly ObjectPatch[]
  readonly before: RunFigures
  readonly after: RunFigures
  /** What the change may break that a placeholder cannot show. */
  readonly risks?: readonly string[]
}

export interface FindingCause {
  readonly cause: TrafficCause
  /** Lost requests, over all runs. */
  readonly count: number
  /** Such as `refused: sent to a pod before it listened on port 80`. */
  readonly text: string
  /** What happened to the first such request, step by step. */
  readonly trace: readonly string[]
}

export interface Finding extends RunFigures {
  /** Unique in a report, and safe as a file name: `default.deployment.web.drain.lost-requests`. */
  readonly id: string
  readonly kind: FindingKind
  readonly severity: Severity
  /** The reason of the waiver that accepts it. */
  readonly waiver?: string
  /** For a target that leads nowhere, the workload that it most likely means. */
  readonly workload: ObjectId
  readonly target?: TargetId
  readonly scenario: ScenarioName
  /** One line, without the workload and scenario: `Lost 57 of 1,200 requests`. */
  readonly title: string
  /** The main cause, in a sentence. */
  readonly cause: string
  /** For lost requests: what `cause` says beside the first of `causes`. It may be empty. */
  readonly circumstances?: string
  /** For lost requests, most frequent first. */
  readonly causes: readonly FindingCause[]
  /** An assumption that may be the only reason for the finding. */
  readonly caveat?: string
  readonly seeds: readonly number[]
  readonly replay: ReplayPoint
  readonly fix?: RehearsalFix
}

/** `skipped`: the scenario does not apply, as a scale-down of one replica. It is neither a pass nor a failure. */
export type CellStatus = 'clear' | 'findings' | 'not-tested' | 'skipped'

/** One workload in one scenario, over all seeds. */
export interface RehearsalCell {
  readonly workload: ObjectId
  readonly scenario: ScenarioName
  readonly status: CellStatus
  /** Why it was not tested or skipped. */
  readonly reason?: string
  /** Set if it has findings, and a run could not test it. */
  readonly notTested?: boolean
  readonly runs: number
  readonly requests: number
  readonly lost: number
  /** Lost requests that no manifest can prevent, as in the first seconds of a node failure. Not part of `lost`. */
  readonly unavoidable: number
  /** The most time in one run that a port which gets no requests had no ready endpoint. Absent without such ports. */
  readonly downtimeSeconds?: number
  /** Ids of findings. A broken reference is in each cell that it affects. */
  readonly findings: readonly string[]
  /** Absent if nothing ran. */
  readonly replay?: ReplayPoint
}

export interface RehearsedWorkload extends ObjectId {
  /** The URLs that received traffic. */
  readonly targets: readonly string[]
  readonly assumptions: AppAssumptions
  /** Set if no scenario could test it. */
  readonly notTested?: string
}

/** A Job, or a pod that runs to completion, whose placeholders never got to succeed. */
export interface UnfinishedJob extends ObjectId {
  readonly reason: string
}

export interface RehearsalNote {
  readonly feature: string
  readonly instead: string
}

/** Has no wall-clock time or host detail: the same input gives the same JSON. */
export interface RehearsalReport {
  /** `findings` if any reaches `failOn` without a waiver, else `not-tested` for such a cell or target, or an error. */
  readonly outcome: 'clean' | 'findings' | 'not-tested'
  readonly scenarios: readonly ScenarioName[]
  readonly seeds: readonly number[]
  readonly cluster: ClusterShape
  readonly assumptions: Assumptions
  /** What else was assumed for this input, a sentence each: `Secret db is not in the input, and is assumed to exist.` */
  readonly assumed: readonly string[]
  /** Objects that the API server refused, a sentence each. */
  readonly errors: readonly string[]
  readonly workloads: readonly RehearsedWorkload[]
  /** Absent if all finished. They do not change the outcome. */
  readonly unfinishedJobs?: readonly UnfinishedJob[]
  /** By workload, then scenario. */
  readonly cells: readonly RehearsalCell[]
  /** Worst first. */
  readonly findings: readonly Finding[]
  /** Every Service port and route. */
  readonly targets: readonly RehearsedTarget[]
  readonly failOn: Severity
  readonly waivers: readonly (Waiver & { readonly matches: number })[]
  /** What the runs used that is not simulated. */
  readonly notes: readonly RehearsalNote[]
}
