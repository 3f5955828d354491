import type { AssistantCalls, AssistantStreams } from '../../../preload/contract/assistant.ts'
import { BridgeError } from '../../../preload/contract/bridge.ts'
import type { DraftCalls, DraftStreams } from '../../../preload/contract/drafts.ts'
import type { FileCalls, FileStreams } from '../../../preload/contract/files.ts'
import type { HelpCalls } from '../../../preload/contract/help.ts'
import type { ReopenCalls } from '../../../preload/contract/lessons.ts'
import type { LabState } from '../../../preload/contract/lab.ts'
import { clusterlessServices, realClusterPrefix, type RemoteCalls } from '../../../preload/contract/remote.ts'
import type { LabServices } from '../../../preload/contract/services.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import { loginEnvironment } from '../host/login-environment.ts'
import { rethrow } from '../errors/rethrow.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import type { Connection } from './client/connection.ts'
import type { RemoteCluster } from './client/remote-cluster.ts'
import { realManifestCalls } from './manifests.ts'

export interface SimulationServices {
  readonly calls: Omit<
    LabServices['calls'],
    keyof RemoteCalls | keyof HelpCalls | keyof FileCalls | keyof AssistantCalls | keyof ReopenCalls | keyof DraftCalls
  >
  readonly streams: Omit<LabServices['streams'], keyof FileStreams | keyof AssistantStreams | keyof DraftStreams>
}

interface RemoteClusters {
  readonly services: SimulationServices & { readonly calls: Pick<LabServices['calls'], keyof RemoteCalls> }
  readonly connection: () => Connection | undefined
  readonly onChange: (listener: () => void) => () => void
  close(): Promise<void>
}

export interface RemoteOptions {
  /** Read instead of KUBECONFIG and ~/.kube/config. */
  readonly kubeconfig?: string
  /** Called when the window returns to the lab. */
  readonly onDisconnect?: () => void
}

type Handlers = Record<string, ((...values: never[]) => unknown) | undefined>

/** Lets a real cluster take the current lab's place in the window. The lab keeps running, and nothing is stored. */
export function withRemoteClusters(
  lab: SimulationServices,
  current: CurrentLab<Lab>,
  options: RemoteOptions,
): RemoteClusters {
  const listeners = new Set<() => void>()
  const copies = new Set<Promise<unknown>>()
  let remote: RemoteCluster | undefined
  let switches = 0

  const notify = (): void => listeners.forEach((listener) => listener())
  const show = (next: RemoteCluster | undefined): void => {
    if (remote !== next) remote?.connection.close()
    remote = next
    switches++
    notify()
  }
  const connected = (): RemoteCluster => {
    if (!remote) throw new LabUsageError('no real cluster is connected')
    return remote
  }
  const state = (): LabState => {
    const { version, host, platform } = current.state
    const generation = (current.state.generation ?? 0) + switches
    if (!remote) return { ...current.state, generation }
    const { context, server, version: kubernetesVersion, kubeconfig: kubeconfigPath = '' } = remote.connection.state
    return {
      name: realClusterPrefix + context,
      phase: 'ready',
      remote: remote.connection.state,
      version,
      host,
      platform,
      generation,
      server,
      kubernetesVersion,
      kubeconfigPath,
      nodes: [],
      seed: 0,
      ephemeral: current.own.state.ephemeral,
      ownIsEphemeral: current.state.ownIsEphemeral,
    }
  }
  const routed = <T extends Handlers>(table: T, remoteTable: (cluster: RemoteCluster) => Partial<T>): T =>
    wrap(table, (name, values) => {
      const handler = (remote && !clusterlessServices.includes(name) ? remoteTable(remote) : table)[name]
      if (!handler)
        throw new BridgeError({ code: 'unsupported', message: `${name} is not available on a real cluster` })
      return handler(...values)
    })

  const calls: Pick<LabServices['calls'], keyof RemoteCalls> = {
    'remote.contexts': async ({ kubeconfig }) =>
      (await import('./client/kubeconfig.ts')).listContexts(kubeconfig || options.kubeconfig, await loginEnvironment()),
    'remote.connect': async (request) => {
      const { RemoteCluster } = await import('./client/remote-cluster.ts')
      const kubeconfig = request.kubeconfig || options.kubeconfig
      const next = new RemoteCluster({ ...request, kubeconfig }, notify, await loginEnvironment())
      show(next)
      return next.connection.retry()
    },
    'remote.retry': () => connected().connection.retry(),
    'remote.setNamespace': ({ namespace }) => {
      connected().connection.setNamespace(namespace)
      show(remote)
      return connected().connection.state
    },
    'remote.setWritable': ({ writable, context }) => {
      const { connection } = connected()
      if (context !== connection.state.context)
        throw new LabUsageError(`the connected context is "${connection.state.context}"`)
      connection.setWritable(writable === true)
      return connection.state
    },
    'remote.disconnect': async ({ lab: name }) => {
      connected()
      if (name) await lab.calls['lab.switch']({ name })
      show(undefined)
      options.onDisconnect?.()
      return null
    },
    'remote.copyNamespace': (request) => {
      const source = connected()
      const copy = import('./copy/copy-namespace.ts').then(({ copyNamespace }) =>
        copyNamespace(source, request, current.own.options),
      )
      copies.add(copy)
      return copy.finally(() => copies.delete(copy))
    },
  }

  return {
    services: {
      calls: {
        ...routed(lab.calls, (cluster) => ({
          'api.request': (request) => cluster.request(request),
          ...realManifestCalls(cluster),
        })),
        ...wrap(calls, (name, values) =>
          Promise.resolve()
            .then(() => (calls as Handlers)[name]!(...values))
            .catch(rethrow),
        ),
      },
      streams: {
        ...routed(lab.streams, (cluster) => cluster.streams),
        'lab.state': (_, emit, end) => {
          const send = (): void => emit(state())
          const stop = lab.streams['lab.state'](null, send, end)
          listeners.add(send)
          return () => {
            listeners.delete(send)
            stop()
          }
        },
      },
    },
    connection: () => remote?.connection,
    onChange(listener) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    async close() {
      if (remote) show(undefined)
      await Promise.allSettled(copies)
    },
  }
}

function wrap<T extends Handlers>(table: T, run: (name: string, values: never[]) => unknown): T {
  return Object.fromEntries(Object.keys(table).map((name) => [name, (...values: never[]) => run(name, values)])) as T
}
