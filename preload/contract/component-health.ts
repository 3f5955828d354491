import type { LinkCause } from './cause-codes.ts'
import type { ComponentName, InstanceKey } from './components.ts'
import type { Finding, ShellCommand } from './finding.ts'
import type { JournalLine } from './journal-line.ts'

export type { InstanceKey }

/** The summaries that have a verb of their own, each with its past form. */
export const pastInabilities = {
  'cannot reach the API server': 'could not reach the API server',
  'cannot write to the API': 'could not write to the API',
  'cannot reach etcd': 'could not reach etcd',
  'cannot write to etcd': 'could not write to etcd',
  'cannot reach the cloud': 'could not reach the cloud',
  'cannot reach the runtime': 'could not reach the runtime',
  'cannot use the API server': 'could not use the API server',
  'cannot start pods': 'could not start pods',
  'has no working pod network': 'had no working pod network',
} as const

/** The others follow "is" or "was". */
export type InstanceSummary =
  | keyof typeof pastInabilities
  | 'starting'
  | 'running'
  | 'running without the edit'
  | 'partly working'
  | 'read-only'
  | 'not working'
  | 'not ready'
  | 'not running'
  | 'without a leader'
  | 'crash-looping'
  | 'frozen'

export interface InstanceState {
  /** `degraded`: it runs, but cannot do all of its work. An instance that is starting normally counts as running. */
  readonly state: 'running' | 'degraded' | 'down'
  /** The state in a few words, without its cause. */
  readonly summary: InstanceSummary
  /** Set if less stops than when the component is down. `stale`: it works with the last state that it read. */
  readonly extent?: 'stale' | 'read-only' | 'partial' | 'probe'
}

export interface ComponentInstance extends InstanceState {
  readonly name: string
  /** '' if it is on no node. */
  readonly machine: string
  readonly processId: string
}

/** Consecutive instances that differ only in their machines, which keeps a large lab's list short. */
export interface InstanceGroup extends InstanceState {
  readonly process: string
  readonly machines: readonly string[]
  /** Set for an instance that is not named after its machine. */
  readonly name?: string
}

/** While a lesson hides diagnoses, the window empties `cause`, and keeps only the state and `since`. */
export interface ComponentFault extends InstanceState, Finding {
  /** Faults with the same root cause have the same ID. */
  readonly id: string
  readonly since: number
  /** What the component said, if `cause` does not quote it. */
  readonly error?: string | undefined
  /** The root cause, if it lies in another component. */
  readonly dependency?: InstanceKey
}

/** A root cause, and the first instance that has it. For an edit that has no effect, the instance is `running`. */
export interface ComponentProblem extends InstanceKey {
  readonly fault: ComponentFault
  /** The Node, or the objects in kube-system, that it makes unhealthy, as `Kind/name`. */
  readonly objects: readonly string[]
}

export type LinkPath =
  | 'kubectl'
  | 'etcd'
  | 'scheduler'
  | 'controllers'
  | 'cloud'
  | 'kubelet'
  | 'to-kubelet'
  | 'kube-proxy'
  | 'cri'
  | 'pods'
  | 'from-pod'

export interface LinkFailure extends Pick<ComponentFault, 'since' | 'cause' | 'next'> {
  readonly code: LinkCause
  /** One or two words, such as `Unknown CA`. */
  readonly reason: string
  /** The error that the client got. */
  readonly error: string
}

/** A communication path that has connected, or that fails. */
export interface Link {
  readonly path: LinkPath
  /** The machine of the end that is not the API server; for `kubectl`, the API server's. */
  readonly machine: string
  readonly failure?: LinkFailure | undefined
}

/** The plan of a lab whose cluster the user installs. */
export interface Assembly {
  /** False if the machines come with kubeadm. */
  readonly byHand: boolean
  /** The machines that are meant for the control plane. */
  readonly servers: readonly string[]
  readonly jumpBox?: string | undefined
}

export interface ComponentsView {
  readonly assembly?: Assembly | undefined
  /** Without `assembly`, only the first 20 that fail. */
  readonly links?: readonly Link[]
  readonly instances: Readonly<Record<ComponentName, readonly InstanceGroup[]>>
  /** At most 20, those of the control plane first. */
  readonly problems: readonly ComponentProblem[]
}

/** What runs an instance. */
export type Supervisor = 'pod' | 'unit' | 'shell'

export interface InstanceReport {
  readonly supervisor?: Supervisor
  readonly fault?: ComponentFault
  /** Oldest first. */
  readonly log: readonly JournalLine[]
  /** Absent if no container holds the log. */
  readonly logCommand?: ShellCommand
}

/** The components' health at a past instant. */
export interface PastHealth {
  readonly view: ComponentsView
  /** For the first 50 failing instances, by `component/name`. The log is from when the diagnosis was made. */
  readonly reports: Readonly<Record<string, InstanceReport>>
}

export interface SettingView {
  /** `--flag`, `field.path`, or a Corefile's plugin. */
  readonly name: string
  readonly value: string
}

export interface FileView {
  readonly path: string
  /** The setting that names it, or its role: `manifest`, `unit`, `drop-in`, `environment`, `runtime` or `cni`. */
  readonly role: string
  readonly problem?: string
  /** A lesson hides whether it has a problem. */
  readonly withheld?: boolean
  /** Absent for keys and credentials. */
  readonly text?: string
  readonly command?: ShellCommand
}

export interface CertificateView {
  readonly purpose: string
  readonly path: string
  /** Completes "The certificate …". */
  readonly problem?: string
  readonly command: ShellCommand
  readonly details?: {
    readonly commonName: string
    readonly organizations: readonly string[]
    readonly issuer: string
    readonly notAfter: number
    readonly alternativeNames: readonly string[]
  }
}

export interface ApiIdentity {
  readonly user: string
  readonly groups: readonly string[]
  readonly credential: 'certificate' | 'token'
  readonly server?: string | undefined
  /** A token's issuer and expiry. */
  readonly token?: { readonly issuer: string; readonly expiresAt: number } | undefined
}

/** What an instance's files say now, which it may not have read yet. */
export interface InstanceSetup {
  readonly supervisor?: Supervisor
  readonly settings: readonly SettingView[]
  readonly files: readonly FileView[]
  readonly identity?: ApiIdentity | undefined
  readonly certificates: readonly CertificateView[]
}

export interface ComponentHealthCalls {
  /** Null unless `observe.components` had a listener then. */
  'time.healthAt': { readonly argument: { readonly at: number }; readonly result: PastHealth | null }
}

/** These read the machines, so they work while the API is down. Each is sent on changes, at most twice a second. */
export interface ComponentHealthStreams {
  'observe.components': { readonly argument: null; readonly event: ComponentsView }
  /** With the last `tail` log lines, at most 500. Empty for an unknown instance. */
  'observe.instance': { readonly argument: InstanceKey & { readonly tail: number }; readonly event: InstanceReport }
  'observe.instanceSetup': { readonly argument: InstanceKey; readonly event: InstanceSetup }
}
