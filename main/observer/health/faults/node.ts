import type { ComponentFault } from '../../../../preload/contract/component-health.ts'
import type { Node } from '../../../api/generated/types.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { runtimeState } from '../../../node/runtime/state.ts'
import { processOf } from '../../../node/systemd/systemd.ts'
import { bootedAt, timeOf, type ObservedNode } from '../facts/cluster.ts'
import { journalctl, onNode } from '../facts/commands.ts'
import { runningProcess, runtimeInstance, type PlacedInstance } from '../facts/instances.ts'
import { errorText } from '../facts/logs.ts'
import {
  causedBy,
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

export function powerFault(node: ObservedNode): ComponentFault | undefined {
  if (node.machine.poweredOn) return undefined
  const since = Math.max(...node.systemd.names().map((name) => node.systemd.status(name).since))
  return down(
    since,
    `Node ${code(node.spec.name)} is powered off.`,
    step('Try to reach the node', onNode(node, 'uptime')),
  )
}

/** Whether systemd has the service running. */
export function unitFault(context: Context, instance: PlacedInstance): Verdict {
  const { node, unit = '', component } = instance
  const process = runningProcess(instance)
  // One without topics only logs why it cannot start.
  if (process && (process.topics().length > 0 || context.now - process.startedAt > 1_000)) return undefined
  const { state, since, ended, enabled, journal, restarts } = node.systemd.status(unit)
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
    return down(since, `${subject} was killed. systemd restarts it in a few seconds.`, status)
  const error = journal.lines().findLast(({ level }) => level === 'error')
  const cause = `${subject} exits: ${code(error ? errorText(error) : ended)}`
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
  const { node, unit = '' } = instance
  const object = context.cluster.objects.get<Node>(nodeKind, undefined, node.spec.name)
  const ready = object?.status?.conditions?.find(({ type }) => type === 'Ready')
  if (ready?.status !== 'False' || !ready.message?.includes('NetworkPluginNotReady')) return undefined
  const error = node.systemd
    .status(unit)
    .journal.lines()
    .findLast(({ text }) => text.includes('cni config load failed'))
  const since = Math.max(timeOf(ready.lastTransitionTime), bootedAt(node))
  const cause = `${subjectOf(instance)} has no working CNI plugin${error ? `: ${code(errorText(error))}` : '.'}`
  const next = step('Check the CNI configuration', onNode(node, 'ls', '-l', '/etc/cni/net.d'))
  const isNew = context.now - Math.max(timeOf(object!.metadata.creationTimestamp), bootedAt(node)) < 60_000
  return isNew ? undefined : degraded(since, cause, next, 'cannot start pods')
}

/** The kubelet's own service, and the runtime that it needs. */
export function kubeletFault(context: Context, instance: PlacedInstance): Verdict {
  const own = unitFault(context, instance)
  const runtime = faultOf(criFault(context, instance.node))
  if (!runtime || (own && !faultOf(own)?.cause.includes('CRI'))) return own
  return causedBy(runtimeInstance(instance.node), runtime, own ? 'down' : 'degraded', 'cannot reach the runtime')
}

export function sandboxFault(context: Context, { node }: PlacedInstance): Verdict {
  const runtime = runtimeInstance(node)
  const root = faultOf(context.verdictOf(runtime))
  return root && causedBy(runtime, root, 'degraded', root.summary)
}

/** A kubelet registers its Node only when it starts. */
export function registrationFault(context: Context, instance: PlacedInstance): Verdict {
  const { name } = instance.node.spec
  if (context.cluster.objects.get(nodeKind, undefined, name)) return undefined
  const cause = `${subjectOf(instance)} has no Node object. It registers one only when it starts.`
  const next = step('Look for its Node', { words: ['kubectl', 'get', 'node', name] })
  const isStarting =
    unlessStarting(context, 60_000, degraded(runningProcess(instance)!.startedAt, cause, next)) === 'starting'
  return isStarting ? 'starting' : degraded(context.now, cause, next)
}
