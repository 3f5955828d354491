import { runtimeState } from '../../../../node/runtime/state.ts'
import { processOf } from '../../../../node/systemd/systemd.ts'
import { bootedAt, timeOf, type ObservedNode } from '../facts/cluster.ts'
import { journalctl, onNode } from '../facts/commands.ts'
import { isOnHost, nodeObjectOf, runningProcess, runtimeInstance, type PlacedInstance } from '../facts/instances.ts'
import { errorText, lastError, logOf } from '../facts/logs.ts'
import { flagsOf, valueOf } from '../facts/settings.ts'
import {
  causedBy,
  checkFlags,
  code,
  degraded,
  down,
  faultOf,
  step,
  stoppedAt,
  subjectOf,
  unlessStarting,
  quoting,
  type HealthContext,
  type HealthVerdict,
  type Fault,
} from './fault.ts'
import { frozenFault } from './stopped.ts'
import { defaultCniPaths } from '../../../../node/runtime/cni-configuration.ts'
import { socketAddress } from '../../../../node/runtime/socket.ts'
import { prose } from '../../../../text/marked-text.ts'
import { findFile, namesIn } from '../facts/files.ts'
import { nodeFile, sourcesOf } from '../facts/sources.ts'
import { credentialFault } from './connection.ts'
import { blameExit, blameOn, checkedAtExit, failureSince } from './exit-causes.ts'
import { blamed, findSetting, lineOf, nearestPath, suggestion, suspectsOf, titleOf, type Blame } from './places.ts'
import { cniFileFault } from './cni.ts'

export function powerFault(node: ObservedNode): Fault | undefined {
  if (node.machine.poweredOn) return undefined
  const since = Math.max(...node.systemd.names().map((name) => node.systemd.status(name).since))
  const { name } = node.spec
  const next = step('Try to reach the node', onNode(node, 'uptime'))
  return {
    ...down('powered-off', since, prose`Node ${code(name)} is powered off.`, next),
    machine: name,
    id: `power/${name}`,
  }
}

/** The error on which a program outside a pod last exited. */
function exitError({ cluster }: HealthContext, instance: PlacedInstance): string | undefined {
  const { launch } = instance
  const line = logOf(cluster, instance).findLast(({ level, time }) => level === 'error' && time >= (launch?.time ?? 0))
  return line && !(launch?.error && line.time - launch.time < 1_000) ? errorText(line) : launch?.error
}

/** Adds what the program's last start says to edit. */
function explained(context: HealthContext, instance: PlacedInstance, fault: Fault): Fault {
  const { node, unit, launch, component } = instance
  const failure = failureSince(instance, unit ? node.systemd.status(unit).failedStartAt : (launch?.time ?? 0))
  const cause = failure?.cause
  if (cause?.reason === 'no-runtime')
    return { ...blamed(fault, blameEndpoint(context, instance, cause.endpoint)), lacksRuntime: true }
  const isCredentials =
    component === 'kubelet' && cause?.reason === 'invalid-file' && cause.field === 'client-certificate'
  const certificate = isCredentials && credentialFault(context, { ...instance, asOf: failure?.time })
  if (certificate)
    return {
      ...fault,
      code: certificate.code,
      quote: undefined,
      cause: certificate.cause,
      next: certificate.next,
      suspects: certificate.suspects,
    }
  return blamed(fault, blameExit(context, instance, failure), checkedAtExit)
}

/** The kubelet and its runtime name different sockets. The one that has left the default comes first. */
function blameEndpoint(context: HealthContext, kubelet: PlacedInstance, endpoint: string): Blame | undefined {
  const usual = runtimeState(kubelet.node.machine).identity.socketPath
  const client = findSetting(context, kubelet, '--container-runtime-endpoint', 'containerRuntimeEndpoint')
  const server = findSetting(context, runtimeInstance(kubelet.node), '--address', 'grpc.address')
  const served = server?.value || usual
  if (socketAddress(served) === socketAddress(endpoint)) return undefined
  if (server && socketAddress(endpoint) === socketAddress(usual))
    return {
      headline: prose`${server.says}, but the kubelet calls ${code(endpoint)}.`,
      suspects: suspectsOf(server, client),
    }
  return (
    client && {
      headline: prose`${client.says}, but the container runtime listens on ${code(served)}.`,
      suspects: suspectsOf(client, server),
    }
  )
}

function blameCommand(context: HealthContext, instance: PlacedInstance, executable = ''): Blame | undefined {
  const source = sourcesOf(context.cluster, instance).findLast(({ text }) => text?.includes(`ExecStart=${executable}`))
  const line = source?.text?.split('\n').findLastIndex((each) => each.startsWith(`ExecStart=${executable}`)) ?? -1
  if (!source || line < 0) return undefined
  const place = lineOf(source, line + 1)
  const advice = suggestion(findFile(instance.node, executable) ? undefined : nearestPath(instance.node, executable))
  return {
    headline: prose`${titleOf(source)} starts ${code(executable)}, which cannot be executed.${advice}`,
    suspects: [place.suspect, { target: nodeFile(instance.node, executable) }],
  }
}

function shellFault(context: HealthContext, instance: PlacedInstance): Fault {
  const { launch, node, process } = instance
  const since = Math.max(stoppedAt(context, instance), launch?.time ?? 0)
  const look = step('Look for the component’s process', onNode(node, 'ps', '-ef'))
  if (!launch)
    return down('stopped', since, prose`${code(process)} has not been started on ${code(node.spec.name)}.`, look)
  const { exitCode, ended } = launch.context
  const subject = subjectOf(instance)
  if (!launch.error && (!ended || exitCode === 0 || exitCode > 128 || launch.time < bootedAt(node)))
    return down(
      'stopped',
      since,
      prose`${subject} was stopped. It was started from a shell, so nothing restarts it.`,
      look,
    )
  const error = exitError(context, instance) ?? `exit code ${exitCode}`
  return explained(
    context,
    instance,
    down('exits', since, quoting(prose`${subject} has exited`, error), checkFlags(instance, '')),
  )
}

/** Checks whether a program outside a pod is running. */
export function unitFault(context: HealthContext, instance: PlacedInstance): HealthVerdict {
  const { node, unit = '', component } = instance
  const process = runningProcess(instance)
  // One without topics only logs why it cannot start.
  if (process && (process.topics().length > 0 || context.now - process.startedAt > 1_000)) return frozenFault(instance)
  if (!unit) return process ? 'starting' : shellFault(context, instance)
  const { state, since, ended, enabled, restarts, wasKilled, execFailed, argv } = node.systemd.status(unit)
  const subject = subjectOf(instance)
  const status = step('Check the status of the systemd service', onNode(node, 'systemctl', 'status', unit))
  if (state === 'inactive') {
    if (component === 'kubelet' && node.joins) return 'starting'
    const cause = enabled
      ? 'was stopped. systemd does not restart a service that was stopped on purpose'
      : 'is stopped. It is also disabled, so it does not start when the node boots'
    return down('stopped', since, prose`The service ${subject} ${cause}.`, status)
  }
  if (!ended) return 'starting'
  if (wasKilled)
    return down(
      'stopped',
      since,
      prose`${subject} was killed. ${state === 'failed' ? 'Its systemd unit does not restart it' : 'systemd will restart it in a few seconds'}.`,
      status,
    )
  const cause = quoting(prose`${subject} has exited`, exitError(context, instance) ?? ended)
  const fault = down(
    'exits',
    stoppedAt(context, instance),
    cause,
    step('Read the component’s log', journalctl(node, unit)),
    restarts > 0 ? 'crash-looping' : undefined,
  )
  return execFailed ? blamed(fault, blameCommand(context, instance, argv[0])) : explained(context, instance, fault)
}

/** Checks whether the runtime serves the CRI. */
export function criFault(context: HealthContext, node: ObservedNode): HealthVerdict {
  const runtime = runtimeInstance(node)
  const fault = unitFault(context, runtime)
  if (fault) return fault
  if (runtime.unit === 'docker') {
    const unit = 'cri-docker'
    return unitFault(context, { ...runtime, unit, process: processOf(node.systemd.status(unit).declaration) })
  }
  if (!runtimeState(node.machine).criDisabled) return undefined
  const { startedAt } = runningProcess(runtime)!
  const disabled = degraded(
    'wrong-setting',
    startedAt,
    prose`${subjectOf(runtime)} does not serve the kubelet, because ${code('disabled_plugins')} turns its CRI plugin off.`,
    step('Check containerd’s configuration', onNode(node, 'grep', 'disabled_plugins', '/etc/containerd/config.toml')),
  )
  return {
    ...disabled,
    suspects: suspectsOf(findSetting(context, { ...runtime, asOf: startedAt }, 'disabled_plugins')),
  }
}

export function podNetworkFault(context: HealthContext, instance: PlacedInstance): HealthVerdict {
  const { node } = instance
  const object = nodeObjectOf(context.cluster, node)
  const ready = object?.status?.conditions?.find(({ type }) => type === 'Ready')
  const problem = ready?.status === 'False' && runningProcess(instance)?.view('cri')?.networkProblem
  if (!problem) return undefined
  const error = lastError(logOf(context.cluster, instance).filter(({ level }) => level === 'error')) ?? problem
  const since = Math.max(timeOf(ready.lastTransitionTime), bootedAt(node))
  const cause = quoting(prose`${subjectOf(instance)} has no working CNI plugin`, error)
  const next = step('Check the CNI configuration', onNode(node, 'ls', '-l', '/etc/cni/net.d'))
  const isNew =
    context.now - Math.max(timeOf(object!.metadata.creationTimestamp), bootedAt(node)) <
    (context.cluster.isByHand ? 15_000 : 60_000)
  if (isNew) return undefined
  const fault = degraded('no-pod-network', since, cause, next, 'cannot start pods')
  const folder = findSetting(context, instance, 'cni.conf_dir', 'network_dir')
  const { confDir } = defaultCniPaths
  if (folder?.value && folder.value !== confDir && namesIn(node, folder.value).length === 0)
    return blamed(
      fault,
      blameOn(folder, prose`, but that folder has no files.${suggestion(nearestPath(node, folder.value))}`),
    )
  const { cause: flaw, suspects, isSound, reread } = cniFileFault(context, instance, { since }) ?? {}
  if (flaw)
    return {
      ...fault,
      quote: undefined,
      cause: prose`${subjectOf(instance)} has no working CNI plugin. ${flaw}`,
      suspects,
      isSound,
      reread,
    }
  return { ...fault, suspects: [{ target: nodeFile(node, folder?.value || confDir) }] }
}

/** Checks the kubelet's own service, and the runtime that it needs. */
export function kubeletFault(context: HealthContext, instance: PlacedInstance): HealthVerdict {
  const own = unitFault(context, instance)
  const runtime = faultOf(criFault(context, instance.node))
  if (!runtime || (own && !faultOf(own)?.lacksRuntime)) return own
  const summary = 'cannot reach the runtime' as const
  const server = runtimeInstance(instance.node)
  const state = own ? 'down' : 'degraded'
  const fault = isOnHost(server)
    ? causedBy(server, runtime, state, summary)
    : { ...runtime, summary, makesNoCalls: false }
  return { ...fault, lacksRuntime: true }
}

export function sandboxFault(context: HealthContext, { node }: PlacedInstance): HealthVerdict {
  const runtime = runtimeInstance(node)
  const root = faultOf(context.verdictOf(runtime))
  return root && causedBy(runtime, root, 'degraded', root.summary)
}

/** Without a kubeconfig, a kubelet runs only static pods. */
export const isStandalone = (instance: PlacedInstance): boolean =>
  instance.component === 'kubelet' && instance.launch !== undefined && !valueOf(flagsOf(instance), '--kubeconfig')

/** A kubelet registers its Node only when it starts. */
export function registrationFault(context: HealthContext, instance: PlacedInstance): HealthVerdict {
  const { name } = instance.node.spec
  if (nodeObjectOf(context.cluster, instance.node) || isStandalone(instance)) return undefined
  const cause = prose`${subjectOf(instance)} has no Node object. A kubelet registers its Node only when it starts.`
  const next = step('Look for the Node object', { words: ['kubectl', 'get', 'node', name] })
  const isStarting =
    unlessStarting(context, 60_000, degraded('not-registered', runningProcess(instance)!.startedAt, cause, next)) ===
    'starting'
  return isStarting ? 'starting' : degraded('not-registered', context.now, cause, next)
}
