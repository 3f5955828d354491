import type { CallRecord, CriView } from '../../../preload/contract/topics/node.ts'
import type { Pod } from '../../../main/api/generated/types.ts'
import { keyOf } from '../../../main/api/machinery/object.ts'
import type { FlowStep } from '../charts/flow.ts'

const conditions = {
  PodScheduled: 'Bound to this node',
  PodReadyToStartContainers: 'Sandbox and network exist',
  Initialized: 'Init containers completed',
  ContainersReady: 'Running and passing probes',
  Ready: 'Can receive Service traffic',
}

export function lifecycleSteps(pod: Pod): FlowStep[] {
  return Object.entries(conditions).map(([title, text]) => {
    const { status = 'Unknown', reason } = pod.status?.conditions?.find(({ type }) => type === title) ?? {}
    return {
      title,
      text,
      mark: status === 'True' ? 'running' : 'pending',
      value: reason ? `${status}: ${reason}` : status,
    }
  })
}

/** A pod's CRI calls, oldest first. A pull names no pod, so it is matched by image and time. */
export function callsOf(pod: Pod, { calls, containers }: CriView): CallRecord[] {
  const key = keyOf(pod)
  const { initContainers = [], containers: regular = [] } = pod.spec ?? {}
  const images = new Set([...initContainers, ...regular].flatMap(({ image }) => [image, `${image}:latest`]))
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {}
  const waits = [...initContainerStatuses, ...containerStatuses].some(({ state }) => state?.waiting)
  const own = calls.filter((call) => call.pod === key && call.method !== 'ExecSync')
  const from = own[0]?.time ?? Date.parse(pod.metadata.creationTimestamp ?? '')
  const until = waits ? Infinity : (own.findLast(({ method }) => method === 'CreateContainer')?.time ?? 0)
  const isPull = ({ method, about, time }: CallRecord): boolean =>
    method === 'PullImage' && images.has(about) && time >= from && time <= until
  const pulls = calls.filter(isPull)
  // Replicas pull in turn. A pod's own pull is the last to finish before its container is created.
  const used = own
    .filter(({ method }) => method === 'CreateContainer')
    .map((created) => pulls.findLast(({ time, durationMs }) => durationMs > 0 && time + durationMs <= created.time + 1))
  const shown = new Set([
    ...own,
    ...used,
    ...pulls.filter(({ error, durationMs }) => error || (waits && durationMs === 0)),
  ])
  return calls
    .filter((call) => shown.has(call))
    .map((call) => ({
      ...call,
      about: containers.find(({ id }) => call.about.length >= 12 && id.startsWith(call.about))?.name ?? call.about,
    }))
}
