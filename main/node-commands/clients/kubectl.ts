import type { KubectlConnector } from '../../cli/kubectl/connector.ts'
import type { Host } from '../host/host.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { serveApiProxy } from './api-proxy.ts'
import type { PublishPort } from './listening.ts'
import { localFiles } from './local-files.ts'
import { localPrograms } from './local-programs.ts'
import { localTree } from './local-tree.ts'
import { forwardPorts } from './port-forward.ts'
import { openChannels, serverTransport } from './server-connection.ts'
import { contextStreams, environmentOf } from './streams.ts'
import type * as Whole from '../../cli/kubectl/whole.ts'
import { installedVersion } from '../packages/package-database.ts'
import { inClusterAccess } from './in-cluster-access.ts'
import type { Command } from '../../cli/kubectl/command.ts'
import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import { outcomeOf } from '../host/line-reports.ts'
import { emitDecision } from '../../api/machinery/component-record.ts'

/** How long kubectl takes from its start to its first request. */
const startMs = 5

/** Courses name the nodes that minikube and kind create. */
const localClusterNodeNotFound =
  /^Error from server \(NotFound\): nodes "(minikube(?:-m\d+)?|[\w.-]+-(?:control-plane|worker)\d*)" not found/

let whole: typeof Whole | undefined

/**
 * The kubectl of main/cli, running on a node's files and network. Its code loads at the first run, and the kernel waits
 * for that. Plugins are not simulated.
 */
export function machineKubectl(host: () => Host, publish?: PublishPort): Program {
  return async (context) => {
    const { kernel } = host().facts.machine
    if (!whole) kernel.hold(import('../../cli/kubectl/whole.ts').then((loaded) => void (whole = loaded)))
    await context.sleep(startMs)
    const { runKubectl, rootCommand } = whole!
    const { streams, flushed } = contextStreams(context)
    const root = { ...rootCommand, subcommands: rootCommand.subcommands!.map(onNode) }
    let missingNode: string | undefined
    const err: typeof streams.err = (text, spans) => {
      missingNode ??= localClusterNodeNotFound.exec(text)?.[1]
      streams.err(text, spans)
    }
    const code = await runKubectl(
      root,
      context.argv.slice(1),
      { ...streams, err },
      environmentOf(context),
      connectorOf(context, host(), publish, whole!.configStore),
    )
    await flushed()
    // In a lab from a kind configuration, the nodes do have kind's names.
    if (missingNode && !/-control-plane\d*$/.test(context.stack.machine))
      context.notSimulated(
        `${missingNode.startsWith('minikube') ? 'minikube' : 'kind'}'s node name "${missingNode}"`,
        "nodes keep the lab's names; use one from kubectl get nodes, and a worker if pods must run on it",
        { manual: 'node-shell.md#minikube-and-kind' },
      )
    return code
  }
}

/** `plugin list` reads the host's PATH. */
function onNode(command: Command): Command {
  if (command.name !== 'plugin') return command
  const run = (): never => {
    throw new NotSimulatedError(
      'kubectl plugin list on a node',
      'plugins run, but are not listed; look for kubectl-* on the PATH',
    )
  }
  return { ...command, subcommands: command.subcommands!.map((each) => ({ ...each, run })) }
}

export function connectorOf(
  context: ProcessContext,
  host: Host,
  publish: PublishPort | undefined,
  configStore: typeof Whole.configStore,
): KubectlConnector {
  const environment = environmentOf(context)
  const { config, ...files } = localFiles(context)
  const store = configStore(environment, config)
  const session = context.random.uuid()
  outcomeOf(context).session = session
  return {
    ...files,
    clientVersion: imageVersion(context) ?? installedVersion(context.files, 'kubectl'),
    session,
    machine: {
      ...localPrograms(context),
      decided: (decision) =>
        emitDecision(context.stack.network.kernel.trace, `kubectl@${context.stack.machine}`, {
          ...decision,
          actor: 'kubectl',
        }),
      tree: localTree(context.files),
      forwardPorts: (command, path, ports) => forwardPorts(context, publish, command, path, ports),
      serveApiProxy: (options) => serveApiProxy(context, publish, options),
    },
    ...store,
    access: (flags) => inClusterAccess(context, flags, store.access(flags)),
    transport: (access) => serverTransport(context, host, access),
    webSocket: (access, path, _protocols, headers) =>
      openChannels(context, serverTransport(context, host, access), path, headers),
  }
}

/** The kubectl version given by the container image's tag, or undefined if there is none. */
function imageVersion({ settings }: ProcessContext): string | undefined {
  const { version = '' } = (settings ?? {}) as { readonly version?: string }
  if (/^v1\.\d+\.\d+$/.test(version)) return version
  return /^1\.\d+$/.test(version) ? `v${version}.0` : /^1\.\d+\.\d+$/.test(version) ? `v${version}` : undefined
}
