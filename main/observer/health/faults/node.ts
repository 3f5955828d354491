import type { ComponentFault } from '../../../../preload/contract/component-health.ts'
import { runtimeState } from '../../../node/runtime/state.ts'
import { processOf } from '../../../node/systemd/systemd.ts'
import { bootedAt, timeOf, type ObservedNode } from '../facts/cluster.ts'
import { journalctl, onNode } from '../facts/commands.ts'
import { isOnHost, nodeObjectOf, runningProcess, runtimeInstance, type PlacedInstance } from '../facts/instances.ts'
import { errorText, logOf } from '../facts/logs.ts'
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
  type Context,
  type Verdict,
} from './fault.ts'
import { frozenFault } from './stopped.ts'

export function powerFault(node: ObservedNode): ComponentFault | undefined {
  if (node.machine.poweredOn) return undefined
  const since = Math.max(...node.systemd.names().map((name) => node.systemd.status(name).since))
  return down(
    since,
    `Node ${code(node.spec.name)} is powered off.`,
    step('Try to reach the node', onNode(node, 'uptime')),
  )
}

/** The error on which a program outside a pod last exited. */
function exitError({ cluster }: Context, instance: PlacedInstance): string | undefined {
  const { launch } = instance
  const line = logOf(cluster, instance).findLast(({ level, time }) => level === 'error' && time >= (launch?.time ?? 0))
  return line && !(launch?.error && line.time - launch.time < 1_000) ? errorText(line) : launch?.error
}

function shellFault(context: Context, instance: PlacedInstance): ComponentFault {
  const { launch, node, process } = instance
  const since = Math.max(stoppedAt(context, instance), launch?.time ?? 0)
  const look = step('Look for its process', onNode(node, 'ps', '-ef'))
  if (!launch) return down(since, `${process} has not been started on ${node.spec.name}.`, look)
  const { exitCode, ended } = launch.context
  const subject = subjectOf(instance)
  if (!launch.error && (!ended || exitCode === 0 || exitCode > 128 || launch.time < bootedAt(node)))
    return down(since, `${subject} was stopped. It ran from a shell, so nothing restarts it.`, look)
  const error = exitError(context, instance) ?? `exit code ${exitCode}`
  return down(since, `${subject} exits: ${code(error)}`, checkFlags(instance, ''))
}

/** Whether a program outside a pod runs. */
export function unitFault(context: Context, instance: PlacedInstance): Verdict {
  const { node, unit = '', component } = instance
  const process = runningProcess(instance)
  // One without topics only logs why it cannot start.
  if (process && (process.topics().length > 0 || context.now - process.startedAt > 1_000)) return frozenFault(instance)
  if (!unit) return process ? 'starting' : shellFault(context, instance)
  const { state, since, ended, enabled, restarts } = node.systemd.status(unit)
  const subject = subjectOf(instance)
  const status = step('Check the service', onNode(node, 'systemctl', 'status', unit))
  if (state === 'inactive') {
    if (component === 'kubelet' && node.joins) return 'starting'
    const cause = enabled
      ? 'was stopped, so systemd does not restart it'
      : 'is stopped and disabled, so it does not start at boot'
    return down(since, `The service ${subject} ${cause}.`, status)
  }
  if (!ended) return 'starting'
  if (ended.includes('killed'))
    return down(
      since,
      `${subject} was killed. ${state === 'failed' ? 'Its unit does not restart it' : 'systemd restarts it in a few seconds'}.`,
      status,
    )
  const cause = `${subject} exits: ${code(exitError(context, instance) ?? ended)}`
  return down(
    stoppedAt(context, instance),
    cause,
    step('Read its log', journalctl(node, unit)),
    restarts > 0 ? 'crash-looping' : 'not running',
  )
}

/** Whether the runtime serves the CRI. */
export function criFault(context: Context, node: ObservedNode): Verdict {
  const runtime = runtimeInstance(node)
  const fault = unitFault(context, runtime)
  if (fault) return fault
  if (runtime.unit === 'docker') {
    const unit = 'cri-docker'
    return unitFault(context, { ...runtime, unit, process: processOf(node.systemd.status(unit).declaration) })
  }
  if (!runtimeState(node.machine).criDisabled) return undefined
  return degraded(
    runningProcess(runtime)!.startedAt,
    `${subjectOf(runtime)} does not serve the kubelet, because ${code('disabled_plugins')} turns its CRI plugin off.`,
    step('Check its configuration', onNode(node, 'grep', 'disabled_plugins', '/etc/containerd/config.toml')),
  )
}

export function podNetworkFault(context: Context, instance: PlacedInstance): Verdict {
  const { node } = instance
  const object = nodeObjectOf(context.cluster, node)
  const ready = object?.status?.conditions?.find(({ type }) => type === 'Ready')
  if (ready?.status !== 'False' || !ready.message?.includes('NetworkPluginNotReady')) return undefined
  const error = logOf(context.cluster, instance).findLast(({ text }) => text.includes('cni config load failed'))
  const since = Math.max(timeOf(ready.lastTransitionTime), bootedAt(node))
  const cause = `${subjectOf(instance)} has no working CNI plugin${error ? `: ${code(errorText(error))}` : '.'}`
  const next = step('Check the CNI configuration', onNode(node, 'ls', '-l', '/etc/cni/net.d'))
  const isNew =
    context.now - Math.max(timeOf(object!.metadata.creationTimestamp), bootedAt(node)) <
    (context.cluster.isByHand ? 15_000 : 60_000)
  return isNew ? undefined : degraded(since, cause, next, 'cannot start pods')
}

/** The kubelet's own service, and the runtime that it needs. */
export function kubeletFault(context: Context, instance: PlacedInstance): Verdict {
  const own = unitFault(context, instance)
  const runtime = faultOf(criFault(context, instance.node))
  if (!runtime || (own && !faultOf(own)?.cause.includes('CRI'))) return own
  if (!isOnHost(runtimeInstance(instance.node))) return { ...runtime, summary: 'cannot reach the runtime' }
  return causedBy(runtimeInstance(instance.node), runtime, own ? 'down' : 'degraded', 'cannot reach the runtime')
}

export function sandboxFault(context: Context, { node }: PlacedInstance): Verdict {
  const runtime = runtimeInstance(node)
  const root = faultOf(context.verdictOf(runtime))
  return root && causedBy(runtime, root, 'degraded', root.summary)
}

/** Without a kubeconfig, a kubelet runs only static pods. */
export const isStandalone = (instance: PlacedInstance): boolean =>
  instance.component === 'kubelet' && instance.launch !== undefined && !valueOf(flagsOf(instance), '--kubeconfig')

/** A kubelet registers its Node only when it starts. */
export function registrationFault(context: Context, instance: PlacedInstance): Verdict {
  const { name } = instance.node.spec
  if (nodeObjectOf(context.cluster, instance.node) || isStandalone(instance)) return undefined
  const cause = `${subjectOf(instance)} has no Node object. It registers one only when it starts.`
  const next = step('Look for its Node', { words: ['kubectl', 'get', 'node', name] })
  const isStarting =
    unlessStarting(context, 60_000, degraded(runningProcess(instance)!.startedAt, cause, next)) === 'starting'
  return isStarting ? 'starting' : degraded(context.now, cause, next)
}
