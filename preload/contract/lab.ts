import type { HostName } from './hosts.ts'
import type { RemoteState } from './remote.ts'

/** The lab: one cluster and its files. */
export interface LabState {
  readonly name: string
  readonly phase: 'starting' | 'ready' | 'degraded' | 'stopping' | 'stopped' | 'failed'
  /** What phase `starting` is waiting for. */
  readonly progress?: string
  /** Why the phase is `degraded`: the lab is open, and becomes ready once this is repaired. */
  readonly cause?: string
  /** The process that `cause` is about, such as `etcd@controlplane`. */
  readonly causeProcessId?: string
  /** The cluster has missed several heartbeats. */
  readonly unresponsive?: boolean
  /** Why commands wait, while the host's disk refuses the lab's writes. */
  readonly blocked?: string
  /** The phase is `failed` because the running cluster hung or died, so a safe start may help. */
  readonly crashed?: boolean
  /** The lab has run before. Its stories and history begin with this run. */
  readonly restarted?: boolean
  /** Started with workloads stopped. */
  readonly safe?: boolean
  /** Problems since the last start that did not stop the lab. */
  readonly warnings?: readonly string[]
  /** The error, when the phase is `failed`. */
  readonly failure?: string
  /** Orrery's own version. */
  readonly version: string
  /** The version that the lab was created with, such as `v1.36.2`. */
  readonly kubernetesVersion: string
  readonly host: HostName
  /** `process.platform` of the host, for keyboard hints. */
  readonly platform: string
  /** `https://127.0.0.1:PORT`; '' while it starts. */
  readonly server: string
  readonly kubeconfigPath: string
  /** In a bare lab, the command that creates its cluster. */
  readonly initCommand?: string
  /** The lab was created with the example shop. */
  readonly example?: boolean
  /** Names of the machines. */
  readonly nodes: readonly string[]
  /** Wall ms from launch to all nodes Ready; absent until then. */
  readonly startupMs?: number
  readonly seed: number
  /** True when nothing is kept on disk. */
  readonly ephemeral: boolean
  /** The user's lab is ephemeral, so opening another discards it. A lesson or a branch in front of it does not count. */
  readonly ownIsEphemeral?: boolean
  /** Changes when the window switches to another lab; its cached cluster state is then stale. */
  readonly generation?: number
  /** Set while the window shows a real cluster instead of the lab. */
  readonly remote?: RemoteState
}

/** A stored lab. */
export interface LabSummary {
  readonly name: string
  /** ID of the process that has it open. */
  readonly usedBy?: number
  /** Imported, and not yet allowed to call webhooks outside the simulation. */
  readonly untrusted?: boolean
  /** The user has trusted it, so its port also accepts credentials that others could know. */
  readonly trusted?: boolean
  /** Why its files cannot be read. */
  readonly error?: string
  readonly cluster?: {
    readonly controlPlanes: number
    readonly workers: readonly string[]
    readonly runtimes: readonly string[]
    readonly cloud: boolean
    readonly dualStack: boolean
    readonly example?: boolean
  }
}

export interface NewLab {
  readonly name: string
  readonly template: 'standard' | 'single' | 'ha' | 'cloud' | 'example' | 'bare' | 'empty'
  readonly workers?: number
  readonly containerRuntime?: string
  readonly dualStack?: boolean
  /** A release such as `1.37`, or a patch version. */
  readonly kubernetesVersion?: string
}

export interface NewKindLab {
  readonly name: string
  /** The text of a kind configuration. */
  readonly kindConfig: string
  /** The new lab starts with a copy of the current lab's workspace. */
  readonly copiesWorkspace?: boolean
}

/** Returns the current lab's state once the change is made; the cluster may still be starting. */
interface LabChange<Argument> {
  readonly argument: Argument
  readonly result: LabState
}

export interface LabCalls {
  'lab.list': { readonly argument: null; readonly result: readonly LabSummary[] }
  /** Creates a lab and switches to it. On a host without saved labs, it replaces the current one's cluster, unless it is the example. */
  'lab.create': LabChange<NewLab | NewKindLab>
  'lab.switch': LabChange<{ readonly name: string }>
  'lab.rename': LabChange<{ readonly name: string; readonly to: string }>
  'lab.duplicate': LabChange<{ readonly name: string; readonly to: string }>
  /** Refused for the current lab. */
  'lab.delete': LabChange<{ readonly name: string }>
  /** Adding or removing a worker restarts the current lab. */
  'lab.addWorker': LabChange<null>
  'lab.removeWorker': LabChange<{ readonly node: string }>
  /** Stops the cluster and restarts it from its disks. Resolves when it is ready or degraded. */
  'lab.restart': { readonly argument: null; readonly result: LabState }
  /** Like `lab.restart`, but workloads stay stopped until the next restart or reset. */
  'lab.safeStart': { readonly argument: null; readonly result: LabState }
  /** Restarts a cluster that does not respond, from what it has stored. Does nothing if it responds again. */
  'lab.recover': { readonly argument: null; readonly result: LabState }
  /** Deletes the cluster and creates a new one from the same spec. Resolves when it is ready. */
  'lab.reset': { readonly argument: null; readonly result: LabState }
  /** Opens a http(s) page in the user's browser; other schemes are `invalid`. */
  'lab.openExternal': { readonly argument: { readonly url: string }; readonly result: null }
}

export interface LabStreams {
  /** Emits immediately, then on each change. */
  'lab.state': { readonly argument: null; readonly event: LabState }
}
