import type { ObjectChange } from '../../api/contracts/object-change.ts'
import type { Pod } from '../../api/generated/types.ts'
import { isPodReady } from '../../api/machinery/pod.ts'
import { shortText } from '../../kernel/short-text.ts'
import type { Action } from './action.ts'
import { filterResults } from '../../api/machinery/scheduler-message.ts'

type Description = Pick<Action, 'title' | 'sentence' | 'detail' | 'failed' | 'settles' | 'minor'>

/** Why a built-in controller does something, by actor and title. Other writes are described without a reason. */
const reasons: Readonly<Record<string, string>> = {
  'Deployment controller/ReplicaSet created': 'because none matches the Deployment’s pod template',
  'Deployment controller/ReplicaSet scaled up': 'to reach the desired number of up-to-date replicas',
  'Deployment controller/ReplicaSet scaled down': 'because some replicas are surplus or outdated',
  'ReplicaSet controller/Pod created': 'because the ReplicaSet has fewer replicas than desired',
  'ReplicaSet controller/Pod terminating': 'because the ReplicaSet has more replicas than desired',
  'StatefulSet controller/Pod created': 'because each ordinal needs one',
  'StatefulSet controller/PersistentVolumeClaim created': 'so that each replica has its own storage',
  'DaemonSet controller/Pod created': 'because each eligible node needs one',
  'Job controller/Pod created': 'because the Job needs more completions',
  'CronJob controller/Job created': 'because the schedule is due',
  'EndpointSlice controller/EndpointSlice created': 'which lists the Pods that the Service selects',
  'EndpointSlice controller/EndpointSlice updated': 'to match the Pods that the Service selects',
  'Endpoints controller/Endpoints created': 'for clients that do not read EndpointSlices',
  'Endpoints controller/Endpoints updated': 'for clients that do not read EndpointSlices',
  'kubelet/Pod deleted': 'now that the containers have stopped',
}

/** Warnings that repeat what a Pod's status says. */
const redundantWarnings = new Set(['FailedScheduling', 'Failed', 'BackOff'])
const quoted = (message = ''): string => shortText(message, 300).replace(/\.$/, '')
const replicasOf = (object: unknown): unknown => (object as { spec?: { replicas?: unknown } }).spec?.replicas

/** Describes a component's write. Returns undefined for bookkeeping writes. */
export function describeChange(
  { before, after }: ObjectChange,
  actor: string,
  isStatus: boolean,
): Description | undefined {
  const { kind = 'Object' } = (after ?? before)!
  if (kind === 'Lease' || (kind === 'ServiceAccount' && actor === 'controller manager')) return undefined
  if (kind === 'Event') {
    const { type, reason = '', message } = (after ?? {}) as { type?: string; reason?: string; message?: string }
    if (type !== 'Warning' || redundantWarnings.has(reason)) return undefined
    return { title: `Warning: ${reason}`, failed: true, sentence: () => `The ${actor} reports: ${quoted(message)}.` }
  }
  const plain = (outcome: string, does: string, rest = ''): Description => {
    const title = `${kind} ${outcome}`
    const collected = actor === 'garbage collector' && outcome !== 'updated'
    const reason = collected ? 'as part of a cascading deletion' : reasons[`${actor}/${title}`]
    return {
      title,
      sentence: ({ named }) => `The ${actor} ${does} ${named(kind)}${rest}${reason ? `, ${reason}` : ''}.`,
    }
  }
  if (!before) return plain('created', 'creates')
  if (!after) return plain('deleted', 'deletes')
  if (after.metadata.deletionTimestamp && !before.metadata.deletionTimestamp)
    return plain('terminating', 'marks', ' for deletion')
  if (kind === 'Pod' && (actor === 'kubelet' || actor === 'scheduler')) return describePod(before as Pod, after as Pod)
  if (isStatus) {
    const { status } = after as { status?: { replicas?: number; readyReplicas?: number } }
    const desired = replicasOf(after)
    const counts = status?.replicas !== undefined && typeof desired === 'number'
    const ready = counts ? `: ${status.readyReplicas ?? 0} of ${desired} replicas are ready` : ''
    return {
      title: `${kind} status updated`,
      sentence: ({ named, count }) => `The ${actor} updates the status of ${named(kind)}${count === 1 ? ready : ''}.`,
      settles: true,
      minor: after.metadata.ownerReferences !== undefined,
    }
  }
  const finalizers = (after.metadata.finalizers?.length ?? 0) - (before.metadata.finalizers?.length ?? 0)
  if (finalizers < 0) return { ...plain('finalizer removed', 'removes its finalizer from'), minor: true }
  if (finalizers > 0) return { ...plain('finalizer added', 'adds a finalizer to'), minor: true }
  const [from, to] = [replicasOf(before), replicasOf(after)]
  if (typeof from === 'number' && typeof to === 'number' && from !== to) {
    const direction = to > from ? 'up' : 'down'
    return plain(`scaled ${direction}`, `scales ${direction}`)
  }
  return { ...plain('updated', 'updates'), settles: true }
}

function describePod(before: Pod, after: Pod): Description | undefined {
  if (after.spec?.nodeName && !before.spec?.nodeName)
    return {
      title: 'Pod scheduled',
      detail: after.spec.nodeName,
      sentence: ({ named, details }) =>
        `The scheduler filters and scores the nodes, then binds ${named('Pod')} to ${details}.`,
    }
  if (after.metadata.deletionTimestamp) return undefined
  const { conditions, phase, containerStatuses = [], initContainerStatuses = [] } = after.status ?? {}
  const unscheduled = conditions?.find(({ type, status }) => type === 'PodScheduled' && status === 'False')
  if (unscheduled) {
    const message = quoted(filterResults(unscheduled.message ?? ''))
    return {
      title: 'Pod unschedulable',
      failed: true,
      sentence: ({ named }) => `The scheduler finds no node for ${named('Pod')}: ${message}.`,
    }
  }
  const reports = (state: string, rest: string, failed = false): Description => ({
    title: `Pod ${state}`,
    failed,
    sentence: ({ named }) => `The kubelet reports ${named('Pod')} as ${state}${rest}.`,
  })
  if (phase === 'Succeeded') return reports(phase, ', because every container exited with code 0')
  for (const { name, state } of [...initContainerStatuses, ...containerStatuses]) {
    const { waiting, terminated } = state ?? {}
    if (terminated?.exitCode)
      return reports(terminated.reason ?? 'Error', `: container ${name} exited with code ${terminated.exitCode}`, true)
    if (waiting?.reason && !/^(ContainerCreating|PodInitializing)$/.test(waiting.reason))
      return reports(waiting.reason, `, and will retry container ${name} after a delay`, true)
  }
  if (phase === 'Failed') return reports(phase, '', true)
  if (isPodReady(after))
    return isPodReady(before) ? undefined : reports('Ready', ', which allows traffic from Services')
  return phase === 'Running' ? reports('not ready', ', which withholds traffic from Services') : undefined
}
