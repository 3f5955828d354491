/** A kubeconfig context, without its credentials. */
export interface ContextSummary {
  readonly name: string
  readonly current: boolean
  readonly server: string
  readonly user: string
  readonly namespace: string
  /** The program that connecting runs to get credentials. */
  readonly plugin?: string
  /** Why it cannot be used. */
  readonly problem?: string
}

export interface ContextList {
  readonly files: readonly string[]
  readonly contexts: readonly ContextSummary[]
}

export interface ConnectRequest {
  readonly context: string
  /** Default: the file given at launch, KUBECONFIG, or ~/.kube/config. */
  readonly kubeconfig?: string
  readonly namespace?: string
}

/** The connection to a real cluster. */
export interface RemoteState {
  readonly context: string
  /** Set if the context is from a file that kubectl would not read by default. */
  readonly kubeconfig?: string
  readonly server: string
  readonly user: string
  /** `unreachable` is retried automatically; `unauthorized` and `failed` wait for `remote.retry`. */
  readonly status: 'connecting' | 'connected' | 'unreachable' | 'unauthorized' | 'failed'
  readonly message?: string
  /** The output of a credential plugin that is waiting for a login, such as a URL and a device code. */
  readonly prompt?: string
  /** The server's version; '' until the first successful connection. */
  readonly version: string
  /** The only namespace that is listed; '' for all. */
  readonly namespace: string
  /** The namespace that kubectl uses with this context. */
  readonly contextNamespace: string
  /** The user may not list pods in all namespaces. */
  readonly restricted: boolean
  /** The server's identity is not verified. */
  readonly insecure: boolean
  readonly writable: boolean
}

export type Capability = 'simulation' | 'write'

/** A lab has every capability. */
export function hasCapability(remote: RemoteState | undefined, capability: Capability): boolean {
  return !remote || (capability === 'write' && remote.writable)
}

/** Services that touch no cluster, so the lab still answers them while a real cluster is shown. */
export const clusterlessServices: readonly string[] = ['settings.set', 'settings.state', 'lab.list', 'lab.openExternal']

/** Starts the name that a real cluster has in a lab's place. No lab can have such a name. */
export const realClusterPrefix = 'context/'

/** The streams that a real cluster answers in the lab's place. */
export const realClusterStreams = ['api.watch', 'api.stream', 'time.state', 'cards.state', 'lesson.state'] as const

const served: ReadonlySet<string> = new Set([
  ...clusterlessServices,
  ...realClusterStreams,
  'api.request',
  'lab.state',
  'manifest.check',
  'manifest.placeRefusal',
])

/** Any other service needs a simulated lab. The pattern matches the services that the app itself answers. */
export function isServedOnRealCluster(service: string): boolean {
  return served.has(service) || /^(assistant|desktop|drafts|files|help|remote)\./.test(service)
}

export interface CopyNote {
  /** `Deployment/web`, or a kind. */
  readonly subject: string
  readonly reason: string
}

export interface CopyReport {
  readonly lab: string
  readonly copied: readonly string[]
  readonly changed: readonly CopyNote[]
  readonly skipped: readonly CopyNote[]
}

interface Change<Argument> {
  readonly argument: Argument
  readonly result: RemoteState
}

export interface RemoteCalls {
  /** Only reads the kubeconfig: no request is sent and no plugin runs. */
  'remote.contexts': { readonly argument: { readonly kubeconfig?: string }; readonly result: ContextList }
  /** Shows the cluster immediately, read-only, and returns the outcome of the first attempt. */
  'remote.connect': Change<ConnectRequest>
  /** Reloads the credentials and tries again. */
  'remote.retry': Change<null>
  'remote.setNamespace': Change<{ readonly namespace: string }>
  /** `context` must name the connected context. Lasts until the connection is closed. */
  'remote.setWritable': Change<{ readonly writable: boolean; readonly context: string }>
  /** Returns to the lab, or opens another one. */
  'remote.disconnect': { readonly argument: { readonly lab?: string }; readonly result: null }
  /** Creates a stored lab without opening it. */
  'remote.copyNamespace': {
    readonly argument: { readonly namespace: string; readonly lab: string }
    readonly result: CopyReport
  }
}
