/** Each option is the `orrery serve` flag of the same name. */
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
  /** `--mirror`: base URLs by the origin that they serve. */
  readonly mirrors?: Readonly<Record<string, string>>
  /** `'placeholder'` runs images that are neither built in nor downloaded as placeholders. */
  readonly unknownImages?: 'ask' | 'placeholder' | 'fail'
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

export interface TestLab extends AsyncDisposable {
  /** Path of an administrator's kubeconfig. */
  readonly kubeconfig: string
  /** URL of the API server. */
  readonly server: string
  /** Runs the cluster ahead by milliseconds or a duration such as `'5m'`, at most 24 hours. */
  advance(duration: number | string): Promise<void>
  /** The lab's time, in milliseconds since 1970. */
  now(): Promise<number>
  /** Starts another lab that continues from `time`, a moment of this lab's past. This lab is not changed.
   *  Rejects if the run cannot be reproduced up to there. */
  branch(time: number | Date, options?: BranchOptions): Promise<TestLab>
  /** The first 200 features that were used in this lab but are not simulated, in order of first use. */
  notSimulated(): Promise<readonly NotSimulatedNote[]>
  /** Sends HTTP requests inside the cluster, and tells why some fail. */
  readonly traffic: TestTraffic
  /** Stops the cluster and removes its files. */
  stop(): Promise<void>
}

/** Starts an ephemeral lab. Resolves when every node is Ready. */
export function startLab(options?: StartLabOptions): Promise<TestLab>
