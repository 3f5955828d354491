export interface KubeletPod {
  readonly namespace: string
  readonly name: string
  readonly uid: string
  /** The pod worker's state: `sync`, `terminating` or `terminated`. */
  readonly state: string
  readonly static: boolean
  readonly phase: string
  readonly podIP: string
  readonly containers: readonly KubeletContainer[]
  /** Of all its containers, init containers too. Absent if there was none. */
  readonly restarts?: { readonly count: number; readonly lastAt: number | undefined } | undefined
}

export interface KubeletContainer {
  readonly name: string
  readonly ready: boolean
  readonly restartCount: number
  readonly state?: {
    readonly waiting?: { readonly reason?: string }
    readonly running?: object
    readonly terminated?: { readonly reason?: string }
  }
}

export interface WorkerView {
  readonly pod: string
  readonly uid: string
  readonly state: 'sync' | 'terminating' | 'terminated'
  readonly phase: string
  readonly lastError: string
  /** Why the pod was rejected, or its volumes are not mounted. */
  readonly obstacle?: string | undefined
  /** The resource for lack of which the pod was rejected. */
  readonly lackingResource?: string | undefined
  readonly syncs: number
  readonly nextSyncAt: number | undefined
}

export interface ProbeView {
  readonly pod: string
  readonly container: string
  readonly type: 'liveness' | 'readiness' | 'startup'
  readonly result: string
  readonly lastOutput: string
  /** Whether the last attempt failed. `result` changes only at the probe's threshold. */
  readonly failing: boolean
  /** The number of consecutive attempts with the last result. */
  readonly run: number
  readonly lastAt: number | undefined
}

export interface CriView {
  readonly identity: string
  readonly total: number
  readonly failed: number
  /** Oldest first. */
  readonly calls: readonly CallRecord[]
  readonly sandboxes: readonly CriSandbox[]
  /** Why the network plugin cannot give a sandbox an IP. */
  readonly networkProblem?: string
  /** The CPU time of the containers that are no longer listed, with which the node's total never falls. */
  readonly removedCpuMs?: number
  readonly containers: readonly CriContainer[]
  readonly images: readonly CriImage[]
}

export interface CriSandbox {
  readonly id: string
  readonly pod: string
  readonly state: string
  readonly ips: readonly string[]
  readonly ageMs: number
  readonly hostNetwork: boolean
  /** The ports that processes listen on in its own network namespace. */
  readonly ports: readonly number[]
}

/** One CRI call, as the runtime records it for its dashboard. */
export interface CallRecord {
  readonly time: number
  readonly method: string
  readonly about: string
  /** `namespace/name`, for a call made for a pod. */
  readonly pod: string | undefined
  /** The container's name. */
  readonly container?: string
  /** The program that called, such as `kubelet` or `crictl`. */
  readonly client: string
  /** The root span of its trace. Calls with the same one have the same cause. */
  readonly traceId: number
  /** For StopContainer on a running container. `killed`: the runtime sent SIGKILL. */
  stop?: {
    readonly signal: string
    readonly graceSeconds: number
    readonly exitCode?: number
    readonly killed?: boolean
  }
  pending: boolean
  durationMs: number
  error: string | undefined
}

/** What the runtime had of one pod after a call or a container's exit. */
export interface CriRecord {
  /** `namespace/name`. Absent for a call about an image alone. */
  readonly pod: string | undefined
  /** Those for its newest sandbox. The record is about the last one, unless `exited` is set. */
  readonly calls: readonly CallRecord[]
  /** The container that exited by itself. */
  readonly exited?: string
  readonly sandbox: CriSandbox | undefined
  /** The newest attempt of each, with only its first process and without its usage. */
  readonly containers: readonly CriContainer[]
  readonly images: readonly CriImage[]
}

export interface CriContainer {
  readonly id: string
  readonly sandboxId: string
  readonly name: string
  readonly attempt: number
  readonly image: string
  readonly state: string
  readonly exitCode: number
  readonly reason: string
  readonly cpuMs: number
  /** A record has none. */
  readonly memoryBytes: number | undefined
  readonly imageId: string
  /** 0 = none. */
  readonly memoryLimitBytes: number
  readonly cpuLimitMillis: number
  readonly processes: readonly { readonly pid: number; readonly command: string }[]
  /** `volume` is a pod volume's name, or a path on the node. */
  readonly mounts: readonly { readonly volume: string; readonly path: string; readonly readOnly: boolean }[]
}

export interface CriImage {
  readonly id: string
  readonly repoTags: readonly string[]
  readonly sizeBytes: number
  readonly origin: 'catalogue' | 'spec' | 'registry' | 'imported' | 'placeholder'
  /** When the runtime last pulled it. */
  readonly pulledAt?: number | undefined
  readonly layers: readonly CriLayer[]
}

export interface CriLayer {
  readonly digest: string
  readonly sizeBytes: number
  /** The number of files; absent for a layer of a built-in base image. */
  readonly entries?: number
  readonly users: number
}

export interface ProxyView {
  readonly mode: string
  readonly syncs: number
  readonly syncedAt?: number
  readonly services: readonly ProxyRules[]
  readonly iptables: string
}

export interface ProxyRules {
  /** `namespace/service:port`. */
  readonly name: string
  readonly protocol: string
  readonly clusterIPs: readonly string[]
  readonly port: number
  /** 0 = none. */
  readonly nodePort: number
  readonly endpoints: readonly { readonly address: string; readonly port: number; readonly local: boolean }[]
}
