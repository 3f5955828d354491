/** Each option but `addons` is the `orrery serve` flag of the same name. */
export interface StartLabOptions {
  /** `standard`, `single`, `ha` or the path of a spec file. */
  readonly spec?: string
  readonly nodes?: number
  /** A release such as `'1.37'`, or a patch version. */
  readonly kubernetesVersion?: string
  readonly seed?: number
  readonly speed?: number | 'max'
  readonly cloud?: boolean
  /** Origins that the lab may download from, such as `'https://k8s.io'`. */
  readonly allowDownloads?: readonly string[]
  /** Origins beyond this computer that webhooks, OIDC and aggregated APIs may send data to. */
  readonly allowCalls?: readonly string[]
  /** `--mirror`: base URLs by the origin that they serve. */
  readonly mirrors?: Readonly<Record<string, string>>
  /** `'placeholder'` runs images that are neither built in nor downloaded as placeholders. */
  readonly unknownImages?: 'ask' | 'placeholder' | 'fail'
  /** Add-ons that are available when the lab resolves, such as `'ingress'`. */
  readonly addons?: readonly string[]
  /** The API's port also accepts credentials that others could know, such as those of a token file or of OIDC. */
  readonly trust?: boolean
}

export interface BranchOptions {
  /** Cancels the replay. */
  readonly signal?: AbortSignal
  /** Called during the replay with a number from 0 to 1. */
  readonly onProgress?: (fraction: number) => void
}

export interface TrafficOptions {
  /** The namespace is `default` unless given. */
  readonly target: {
    readonly kind: 'Service' | 'Ingress' | 'HTTPRoute'
    readonly namespace?: string
    readonly name: string
  }
  /** Requests a second, from 1 to 500. */
  readonly rate: number
  readonly port?: number
  readonly host?: string
  readonly path?: string
  /** The pod that NetworkPolicies take a Service's clients for. */
  readonly client?: { readonly namespace?: string; readonly labels?: Readonly<Record<string, string>> }
}

export interface TrafficCounts {
  readonly ok: number
  readonly failed: number
}

export interface TrafficResults extends TrafficCounts {
  /** Of successful requests, in milliseconds. */
  readonly latency?: { readonly p50: number; readonly p90: number; readonly p99: number }
  readonly pods: readonly (TrafficCounts & { readonly name: string; readonly node: string; readonly version: string })[]
  readonly versions: readonly (TrafficCounts & { readonly name: string })[]
  readonly nodes: readonly (TrafficCounts & { readonly name: string })[]
  /** Most frequent first. */
  readonly failures: readonly {
    readonly cause: string
    readonly count: number
    readonly text: string
    readonly fix: string
  }[]
}

export interface TestTraffic {
  /** Starts clients and returns the run's id, which also works on later branches. */
  start(options: TrafficOptions): Promise<number>
  change(id: number, rate: number): Promise<void>
  /** Requests in flight still count when they end, within 5 seconds of the lab's time. */
  stop(id: number): Promise<void>
  /** Of the whole run, or of the seconds between two times as from `lab.now()`. */
  results(id: number, interval?: { readonly from?: number; readonly to?: number }): Promise<TrafficResults>
}

export interface MachineState {
  readonly name: string
  readonly poweredOn: boolean
  /** The names that `kill` takes, such as `kubelet`. */
  readonly processes: readonly string[]
  readonly partitionedFrom: readonly string[]
}

/** Each call resolves when the fault is in effect, and rejects a name that the lab does not have. */
export interface TestFaults {
  machines(): Promise<readonly MachineState[]>
  /** Cuts a machine's power, without a shutdown. */
  powerOff(machine: string): Promise<void>
  powerOn(machine: string): Promise<void>
  /** Drops all packets between a machine and the given ones. Default: all others. */
  partition(machine: string, from?: string | readonly string[]): Promise<void>
  heal(machine: string, from?: string | readonly string[]): Promise<void>
  /** Sends SIGKILL to a process. Its supervisor restarts it. */
  kill(machine: string, process: string): Promise<void>
  /** Sends SIGSTOP to a process, and `thaw` SIGCONT. */
  freeze(machine: string, process: string): Promise<void>
  thaw(machine: string, process: string): Promise<void>
  /** Terminates a cloud instance for good. To have it back, branch from an earlier time. */
  terminateInstance(instance: string): Promise<void>
  /** Delays each call of the cloud's API, by up to 600,000 ms, and fails a share of them, from 0 to 1. */
  degradeCloudApi(fault: { readonly latencyMs?: number; readonly errorRate?: number }): Promise<void>
  restoreCloudApi(): Promise<void>
  /** Powers every machine on, thaws every process, heals every partition and restores the cloud's API. */
  healAll(): Promise<void>
}

export type ObjectName = Readonly<Record<'group' | 'kind' | 'namespace' | 'name', string>>

export interface QueueItem {
  readonly key: string
  readonly object?: ObjectName
  readonly wokenBy: readonly { readonly type: string; readonly writer?: string; readonly text: string }[]
}

export interface ObjectWrite {
  readonly verb: string
  readonly object: ObjectName
  readonly subresource: string
  /** Up to 12 fields of an update, with their values as short JSON. */
  readonly changes: readonly { readonly path: string; readonly before?: string; readonly after?: string }[]
}

export interface StepResult {
  readonly item: QueueItem
  readonly read: readonly {
    readonly kind: string
    readonly count: number
    readonly objects: readonly (ObjectName & { readonly resourceVersion: string; readonly stale: boolean })[]
  }[]
  readonly reason: string
  readonly wrote: readonly (ObjectWrite & { readonly code: number })[]
  /** CRI calls and changed rules. */
  readonly effects: readonly { readonly text: string; readonly error?: string }[]
  /** `running` if it takes more than ten seconds of the lab's time. */
  readonly outcome: 'running' | 'done' | 'conflict' | 'failed'
  readonly error: string
}

/** A write must match all that is given. It needs `kind` or `writer`. */
export interface BreakpointOptions extends Partial<ObjectName> {
  readonly on?: readonly ('created' | 'changed' | 'deleted')[]
  /** Such as `'spec.replicas'`. */
  readonly field?: string
  /** A target. */
  readonly writer?: string
}

export interface BreakpointResult extends ObjectWrite {
  readonly breakpoint: { readonly id: number }
  readonly writer: string
  readonly before?: unknown
  readonly after?: unknown
  /** Root first. */
  readonly causes: readonly { readonly actor: string; readonly text: string }[]
}

/** A target is `scheduler`, a controller such as `job-controller`, `kubelet/NODE` or `kube-proxy/NODE`. */
export interface TestDebugger {
  targets(): Promise<readonly string[]>
  state(): Promise<{
    readonly holds: readonly {
      readonly target: { readonly id: string }
      readonly length: number
      readonly items: readonly QueueItem[]
    }[]
    readonly delays: readonly {
      readonly target: { readonly id: string }
      readonly delayMs: number
      readonly undelivered: number
    }[]
    readonly breakpoints: readonly { readonly id: number; readonly title: string; readonly hits: number }[]
    readonly hit: BreakpointResult | null
  }>
  hold(target: string): Promise<void>
  release(target: string): Promise<void>
  /** Ends delays too. */
  releaseAll(): Promise<void>
  /** Does the first item, or the one with this key or name. Rejects if none comes within five seconds of the lab's time. */
  step(target: string, key?: string): Promise<StepResult>
  /** Takes milliseconds or a duration, up to an hour. 0 ends the delay. */
  delayWatch(target: string, delay: number | string): Promise<void>
  addBreakpoint(options: BreakpointOptions): Promise<number>
  removeBreakpoint(id: number): Promise<void>
  /** Advances until the lab stands at a breakpoint, where it stays until `resume`. Rejects after `limit`: default 5m. */
  runToBreakpoint(limit?: number | string): Promise<BreakpointResult>
  resume(): Promise<void>
}

export interface AddonState {
  readonly name: string
  readonly title: string
  readonly summary: string
  /** `installed`: from your own manifest or chart. `unavailable`: the summary says why. */
  readonly status: 'disabled' | 'starting' | 'enabled' | 'installed' | 'unavailable'
}

export interface TestAddons {
  list(): Promise<readonly AddonState[]>
  /** Advances the lab until the add-on's pods are available. */
  enable(name: string): Promise<void>
  disable(name: string): Promise<void>
}

/** A limit of the simulation that a lab has met. */
export interface NotSimulatedNote {
  readonly feature: string
  /** What happens instead. */
  readonly instead: string
  /** A page in the package's `docs` folder, with an optional anchor. */
  readonly manual: string
  /** The first five places where it was used, such as `node worker-1`. */
  readonly places: readonly string[]
  readonly morePlaces: boolean
  readonly count: number
  /** Times as from `lab.now()`. */
  readonly firstAt: number
  readonly lastAt: number
}

export type Scenario =
  'rolling-restart' | 'delete-pod' | 'scale-down' | 'drain' | 'node-failure' | 'zone-failure' | 'upgrade'

/** How the placeholder that stands for an application behaves. */
export interface AppAssumptions {
  readonly startupSeconds: number
  readonly requestSeconds: number
  readonly sigterm: 'exit' | 'finish' | 'serve' | 'ignore'
  /** How long it keeps serving with `sigterm: 'serve'`. */
  readonly shutdownSeconds: number
}

export interface Assumptions extends AppAssumptions {
  /** How long an endpoint change takes to reach the proxies. */
  readonly propagationSeconds: { readonly min: number; readonly max: number }
  /** By `name`, `Kind/name` or `namespace/Kind/name`. */
  readonly workloads: Readonly<Record<string, Partial<AppAssumptions>>>
}

export interface ClusterShape {
  readonly nodes: number
  readonly zones: number
  /** Of each worker. */
  readonly cpu: number
  readonly memoryGiB: number
  readonly kubernetesVersion?: string
}

export type Severity = 'critical' | 'major' | 'minor'

/** Accepts the findings that match all of its fields. */
export interface Waiver {
  readonly reason: string
  readonly id?: string
  readonly workload?: string
  /** Such as `'Service/web'`. */
  readonly target?: string
  readonly scenario?: Scenario
  readonly kind?: RehearseFinding['kind']
}

export interface RehearseRunOptions {
  /** The lowest severity that makes the outcome `findings`. Default `minor`. */
  readonly failOn?: Severity
  readonly waivers?: readonly Waiver[]
  /** Default: all, and `upgrade` only with `from`. */
  readonly scenarios?: readonly Scenario[]
  /** Default: 1 to 5. */
  readonly seeds?: readonly number[]
  readonly assumptions?: Partial<Assumptions>
  readonly cluster?: Partial<ClusterShape>
  /** Whether to run again with the usual fixes. Default true. */
  readonly fixes?: boolean
  readonly signal?: AbortSignal
  readonly onProgress?: (progress: {
    readonly phase: 'scenarios' | 'fixes'
    readonly done: number
    readonly total: number
  }) => void
}

export interface RehearseSource {
  /** Manifest files and folders, kustomizations and charts. */
  readonly paths?: readonly string[]
  readonly objects?: readonly object[]
  /** Files with a chart's values. */
  readonly values?: readonly string[]
  /** Such as `'replicaCount=3'`. */
  readonly set?: readonly string[]
  readonly setString?: readonly string[]
}

/** The flags of `orrery rehearse`. */
export interface RehearseOptions extends RehearseSource, RehearseRunOptions {
  /** The previous release, for the scenario `upgrade`. */
  readonly from?: RehearseSource
  readonly releaseName?: string
  readonly namespace?: string
  /** Installs only these, named as in `Assumptions`. */
  readonly workloads?: readonly string[]
  readonly assumptionsFile?: string
  readonly waiversFile?: string
  readonly skipUnknownKinds?: boolean
  readonly ignoreUnknownFields?: boolean
}

/** Without `workload` or `release`, every workload of the namespace. */
export interface LabRehearseOptions extends RehearseRunOptions {
  /** Default `default`. */
  readonly namespace?: string
  /** Such as `'Deployment/web'`. */
  readonly workload?: string
  /** The name of a Helm release. */
  readonly release?: string
}

export interface ObjectId {
  readonly kind: string
  readonly namespace: string
  readonly name: string
}

/** Sums over a scenario's seeds. */
export interface RunFigures {
  readonly runs: number
  readonly affectedRuns: number
  readonly requests: number
  /** Lost requests that a manifest could have prevented. */
  readonly lost: number
}

export interface RehearseFinding extends RunFigures {
  readonly id: string
  readonly kind:
    | 'lost-requests'
    | 'drain-blocked'
    | 'rollout-stuck'
    | 'unschedulable'
    | 'single-location'
    | 'lasting-outage'
    | 'no-backend'
    | 'missing-object'
    | 'undeclared-port'
    | 'port-conflict'
    | 'downtime'
  readonly severity: Severity
  /** The reason of the waiver that accepts it. */
  readonly waiver?: string
  readonly target?: ObjectId & { readonly part: string }
  readonly workload: ObjectId
  readonly scenario: Scenario
  readonly title: string
  readonly cause: string
  /** For lost requests: what `cause` says beside the first of `causes`. It may be empty. */
  readonly circumstances?: string
  /** An assumption that may be the only reason for the finding. */
  readonly caveat?: string
  /** Of lost requests, most frequent first. */
  readonly causes: readonly {
    readonly cause: string
    readonly count: number
    readonly text: string
    readonly trace: readonly string[]
  }[]
  /** The seeds on which it occurred. */
  readonly seeds: readonly number[]
  /** Present only if the runs were better with it. */
  readonly fix?: {
    readonly title: string
    readonly patches: readonly {
      readonly target: ObjectId & { readonly apiVersion: string }
      /** `body` is a strategic merge patch, or a new object. */
      readonly action: 'patch' | 'create'
      readonly body: Readonly<Record<string, unknown>>
    }[]
    readonly before: RunFigures
    readonly after: RunFigures
    /** What the change may break that the runs cannot show. */
    readonly risks?: readonly string[]
  }
}

/** One workload in one scenario, over all seeds. */
export interface RehearseCell {
  readonly workload: ObjectId
  readonly scenario: Scenario
  readonly status: 'clear' | 'findings' | 'not-tested' | 'skipped'
  /** Why it was not tested or skipped. */
  readonly reason?: string
  readonly runs: number
  readonly requests: number
  readonly lost: number
  /** Lost requests that no manifest can prevent. Not part of `lost`. */
  readonly unavoidable: number
  /** The most time in one run that a port which gets no requests had no ready endpoint. */
  readonly downtimeSeconds?: number
  /** Ids of findings. */
  readonly findings: readonly string[]
}

/** What `orrery rehearse -o json` prints. */
export interface RehearseReport {
  readonly version: 1
  /** Of Orrery. */
  readonly release: string
  readonly outcome: 'clean' | 'findings' | 'not-tested'
  readonly summary: {
    /** The text report's result line. */
    readonly result: string
    /** What was not tested, waived, or accepted as a loss that no manifest can prevent. */
    readonly items: readonly {
      readonly type: 'not-tested' | 'waived' | 'accepted'
      readonly workload: ObjectId
      readonly title: string
      readonly detail: string
    }[]
  }
  readonly scenarios: readonly Scenario[]
  readonly seeds: readonly number[]
  readonly cluster: ClusterShape
  readonly assumptions: Assumptions
  /** What else was assumed for this input. */
  readonly assumed: readonly string[]
  /** Objects that the API server refused. */
  readonly errors: readonly string[]
  readonly workloads: readonly (ObjectId & {
    /** Its file and line, inside the path that was given. */
    readonly source?: string
    /** The URLs that received traffic. */
    readonly targets: readonly string[]
    readonly assumptions: AppAssumptions
    readonly notTested?: string
  })[]
  /** Jobs, hooks and one-off pods that could not finish. Absent if there are none. */
  readonly unfinishedJobs?: readonly (ObjectId & { readonly reason: string })[]
  readonly cells: readonly RehearseCell[]
  /** Worst first. */
  readonly findings: readonly RehearseFinding[]
  /** Every Service port and route. */
  readonly targets: readonly (ObjectId & {
    /** Such as `port 80`. */
    readonly part: string
    readonly status: 'measured' | 'finding' | 'not-tested' | 'skipped'
    readonly by?: 'requests' | 'endpoints'
    readonly downtimeSeconds?: number
    readonly reason?: string
    /** It was not tested and may be broken, so the outcome is not `clean`. */
    readonly blocksPass?: boolean
    readonly waiver?: string
  })[]
  readonly failOn: Severity
  readonly waivers: readonly (Waiver & { readonly matches: number })[]
  /** What the runs used that is not simulated. */
  readonly notes: readonly { readonly feature: string; readonly instead: string }[]
  /** Objects and fields of the input that were left out. */
  readonly omitted: readonly { readonly object: string; readonly source: string; readonly reason: string }[]
}

export interface ProblemsOptions {
  /** Leaves out the problems that concern only other namespaces. Rejects if it does not exist. */
  readonly namespace?: string
  /** Does not mask the values of Secrets, or withhold the commands that hold them. */
  readonly showSecrets?: boolean
  /** Searches branches of the lab for the change behind each of the first five problems. The lab does not change. */
  readonly bisect?: boolean
  /** Cancels the search. */
  readonly signal?: AbortSignal
}

export interface ProblemObject {
  readonly group: string
  readonly kind: string
  /** `''` if the kind is not namespaced. */
  readonly namespace: string
  readonly name: string
}

/** An object, or a file on a node. */
export type ProblemTarget = ProblemObject | { readonly machine: string; readonly path: string }

export interface ProblemField {
  readonly target: ProblemTarget
  /** A path such as `spec.ports[0].port`, or a flag. Absent if the whole target is at fault, or is missing. */
  readonly field?: string | undefined
  /** Absent if the field is not set, or is secret. */
  readonly value?: string | undefined
}

export interface ProblemChange {
  readonly target: ProblemTarget
  readonly verb: 'created' | 'changed' | 'deleted'
  /** Lab time, in milliseconds since 1970. */
  readonly time: number
  readonly author: string
  readonly fields: readonly {
    readonly path: string
    readonly before?: string | undefined
    readonly after?: string | undefined
  }[]
}

/** A command, a file edit or an injected fault. */
export interface SearchedChange {
  /** Lab time, in milliseconds since 1970. */
  readonly time: number
  /** The command line, or a few words. */
  readonly title: string
  /** The first five objects and files that it changed. */
  readonly effects: readonly Pick<ProblemChange, 'target' | 'verb' | 'fields'>[]
}

export interface ProblemSearch {
  /** Only `found` is confirmed by an undo. `unconfirmed`: it broke after `change`. `never-worked`: `change` created what
   *  fails. `older`: it fails without any recorded change, as after a restart. `passing`: it ended without an undo. */
  readonly state: 'found' | 'unconfirmed' | 'never-worked' | 'older' | 'passing' | 'refused'
  readonly verdict: string
  readonly detail: string
  readonly change?: SearchedChange | undefined
  /** `exposed` the fault later, fails only `together` with `change`, `also` breaks it, or `created` what fails. */
  readonly otherChange?: (SearchedChange & { readonly role: 'exposed' | 'together' | 'also' | 'created' }) | undefined
  /** What ended the problem in a branch: first the `faults`, such as `Power on worker-1`, and then the shell lines. */
  readonly undo?: ({ readonly faults: readonly string[] } & Pick<Problem['fix'], 'commands' | 'withheld'>) | undefined
}

/** One root cause. Its sentences are for people, and their wording can change. Backticks mark names and values. */
export interface Problem {
  /** Opaque. It stays the same while the fault and its culprit do. */
  readonly id: string
  /** A warning may be intended, or its cause is only inferred. */
  readonly severity: 'error' | 'warning'
  /** A short label: Kubernetes' own reason, where it has one. */
  readonly reason: string
  readonly cause: string
  /** The start of `cause`, if the rest only says where else to look. */
  readonly symptom?: string | undefined
  readonly effect?: string | undefined
  /** What Orrery offers for something that the lab lacks, such as an add-on. Never set for a real cluster. */
  readonly remedy?: string | undefined
  readonly fix: {
    /** `undo` and `repair` run unattended, `edit` opens an editor, and `check` only reads. */
    readonly type: 'undo' | 'repair' | 'edit' | 'check'
    readonly purpose: string
    /** Shell lines for the first control-plane node, to run in order until one fails. Empty if they are `withheld`. */
    readonly commands: readonly string[]
    /** A remark for people, set if a command holds a secret value. The option `showSecrets` gives the commands. */
    readonly withheld?: string | undefined
  }
  /** What to edit. */
  readonly culprit?: ProblemField | undefined
  /** What the culprit disagrees with. */
  readonly otherEnds: readonly ProblemField[]
  /** Where the fault shows. Absent for a component that has no object. */
  readonly object?: ProblemObject | undefined
  readonly affected: readonly ProblemObject[]
  /** Set if the cause is not proven: what was ruled out. */
  readonly checked?: readonly string[] | undefined
  /** With `checked`: `cause` says only how a container ends or behaves. */
  readonly isSymptom?: true | undefined
  /** Whether it ever worked. */
  readonly history?: string | undefined
  /** The change that caused it. */
  readonly change?: ProblemChange | undefined
  /** A change at about that time, to which no evidence leads. */
  readonly nearbyChange?: ProblemChange | undefined
  readonly evidence: readonly { readonly source: string; readonly text: string }[]
  /** Set by the option `bisect`. */
  readonly bisect?: ProblemSearch | undefined
}

/** One thing that Orrery took on trust because of a placeholder, or that a simulated program lacks. */
export interface Assumption {
  /** Such as `made-up-secret` or `probe-port`. docs/images.md lists the kinds, and later releases may add some. */
  readonly kind: string
  readonly object: ProblemObject
  readonly field: string
  /** The placeholder's workload, if `object` is something that it uses. */
  readonly usedBy?: ProblemObject
  /** The placeholder's image. */
  readonly image: string
  /** A port, name, path or reason. It may be empty. */
  readonly detail: string
  /** What happens in place of a feature that is not simulated. */
  readonly instead?: string | undefined
}

/** A line under Assumed: one assumption that a mistake would explain too, or an application's ordinary ones. */
export interface AssumedEntry {
  /** For an application, its first workload. */
  readonly object: ProblemObject
  /** Set if the line covers several workloads, such as `Namespace shop`. */
  readonly application?: string
  /** Absent for an application's ordinary assumptions, as is `onRealCluster`. */
  readonly field?: string
  readonly text: string
  readonly onRealCluster?: string
  readonly assumptions: readonly Assumption[]
}

export interface TestLab extends AsyncDisposable {
  /** Path of an administrator's kubeconfig. */
  readonly kubeconfig: string
  /** URL of the API server. */
  readonly server: string
  /** Runs the cluster ahead by milliseconds or a duration such as `'5m'`, at most 24 hours. Ends at a breakpoint. */
  advance(duration: number | string): Promise<void>
  /** The lab's time, in milliseconds since 1970. */
  now(): Promise<number>
  /** Starts another lab that continues from `time`, a moment of this lab's past. This lab is not changed.
   *  Rejects if the run cannot be reproduced up to there. */
  branch(time: number | Date, options?: BranchOptions): Promise<TestLab>
  /** The first 200 features that were used in this lab but are not simulated, in order of first use. */
  notSimulated(): Promise<readonly NotSimulatedNote[]>
  /** What is broken now and why, errors first, as `orrery problems --json` lists it. A state that is normal for a while,
   *  such as a pending claim or a failing call, is listed after up to a minute of lab time, so `advance` first.
   *  Rejects if the objects cannot be read and no error says why, as in a lab that has no API server yet. */
  problems(options?: ProblemsOptions): Promise<readonly Problem[]>
  /** What Orrery could not check because of placeholders. An empty `problems()` says nothing about these. */
  assumed(): Promise<readonly AssumedEntry[]>
  /** Sends HTTP requests inside the cluster, and tells why some fail. */
  readonly traffic: TestTraffic
  readonly faults: TestFaults
  readonly debugger: TestDebugger
  readonly addons: TestAddons
  /** Rehearses copies of this lab's workloads, with what they need. This lab is not changed. */
  rehearse(options?: LabRehearseOptions): Promise<RehearseReport>
  /** Stops the cluster and removes its files. */
  stop(): Promise<void>
}

/** Starts an ephemeral lab. Resolves when every node is Ready. */
export function startLab(options?: StartLabOptions): Promise<TestLab>

/** Rehearses manifests in clusters of its own. Rejects if they cannot be read, or the API would reject them. */
export function rehearse(options: RehearseOptions): Promise<RehearseReport>
