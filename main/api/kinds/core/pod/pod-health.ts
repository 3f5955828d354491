import type { Pod } from '../../../generated/types.ts'
import { isPodReady, podCondition, schedulingFailure } from '../../../machinery/pod.ts'
import { filterResults } from '../../../machinery/scheduler-message.ts'
import { brief, type Brief, type HealthMark, type Relation, type State } from '../../kind.ts'
import { podSummary } from './pod-columns.ts'

/** A failed pull and the back-off that follows it are one state. */
const waitingTexts = new Map([
  ['ErrImagePull', ['cannot pull its image', 'no image']],
  ['ImagePullBackOff', ['cannot pull its image', 'no image']],
  ['CrashLoopBackOff', ['waits to restart (CrashLoopBackOff)', 'CrashLoopBackOff', 'back-off']],
  ['CreateContainerConfigError', ['its configuration is missing', 'no configuration', 'no config']],
])
const startingReasons = ['ContainerCreating', 'PodInitializing']

/** What is wrong with the first container that fails. */
function faultOf({ status = {} }: Pod): Brief | undefined {
  for (const { state } of [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])]) {
    const { waiting, terminated } = state ?? {}
    if (terminated?.reason === 'OOMKilled') return brief('failed', 'out of memory (OOMKilled)', 'OOMKilled')
    if (terminated?.exitCode)
      return brief('failed', `exits with code ${terminated.exitCode}`, `exit ${terminated.exitCode}`)
    if (waiting?.reason && !startingReasons.includes(waiting.reason))
      return { tone: 'failed', texts: waitingTexts.get(waiting.reason) ?? [waiting.reason] }
  }
  return undefined
}

/** The mark of a pod or container that shows this word, such as `Init:Error`. Any other reason is a fault, as above. */
export function podStatusMark(status: string, isReady = true): HealthMark | undefined {
  const word = status.replace(/^Init:/, '')
  if (word === 'Running') return isReady ? 'running' : 'pending'
  if (word === 'Completed' || word === 'Succeeded') return 'completed'
  if (word === 'Terminating') return 'terminating'
  if (word === 'Unknown') return 'unknown'
  if (startingReasons.includes(word) || /^(Pending|SchedulingGated|NotReady|\d+\/\d+)$/.test(word)) return 'pending'
  return word === '' ? undefined : 'failed'
}

export function podHealth(pod: Pod): State {
  if (pod.metadata.deletionTimestamp)
    return { mark: 'terminating', sentence: 'terminating', brief: brief('ending', 'Terminating', 'stops') }
  switch (pod.status?.phase) {
    case 'Succeeded':
      return {
        mark: 'completed',
        sentence: 'all containers exited successfully',
        brief: brief('plain', 'Completed', 'done'),
      }
    case 'Failed':
      return {
        mark: 'failed',
        sentence: pod.status.message || `failed: ${podSummary(pod).status}`,
        brief: (!pod.status.reason && faultOf(pod)) || brief('failed', pod.status.reason || 'Failed'),
        isSettled: true,
      }
    case 'Running':
      return runningHealth(pod)
    case 'Pending':
      return pod.spec?.nodeName ? startingHealth(pod, pod.spec.nodeName) : unscheduledHealth(pod)
    default:
      return { mark: 'unknown', sentence: 'status unknown', brief: brief('pending', 'status unknown', 'unknown') }
  }
}

function runningHealth(pod: Pod): State {
  const { ready, total, status, restarts } = podSummary(pod)
  if (ready === total) {
    const sentence = total === 1 ? 'its container is ready' : `all ${total} containers are ready`
    // A readiness gate or the node controller can withhold readiness, whatever the containers' statuses say.
    if (!isPodReady(pod))
      return { mark: 'running', sentence, unfinished: 'not ready', brief: brief('pending', 'not Ready') }
    const texts =
      restarts > 0 ? [`Ready after restart ${restarts}`, 'restarted'] : [`Ready on ${pod.spec?.nodeName}`, 'Ready']
    return { mark: 'running', sentence, brief: { tone: 'good', texts } }
  }
  const sentence = `${ready} of ${total} containers are ready${status === 'Running' ? '' : `: ${status}`}`
  const fault = faultOf(pod)
  if (fault) return { mark: 'failed', sentence, brief: fault }
  const texts = status === 'Completed' ? ['has exited', 'exited'] : ['not Ready']
  return { mark: 'pending', sentence, brief: { tone: 'pending', texts } }
}

function unscheduledHealth(pod: Pod): State {
  if (pod.spec?.schedulingGates?.length) {
    const sentence = podCondition(pod, 'PodScheduled')?.message || 'waiting to be scheduled'
    return { mark: 'pending', sentence, brief: brief('pending', 'held by a scheduling gate', 'gated') }
  }
  const failure = schedulingFailure(pod)
  const sentence = failure?.message || 'waiting to be scheduled'
  if (!failure) return { mark: 'pending', sentence, brief: brief('pending', 'no node yet', 'no node') }
  if (failure.reason === 'SchedulerError')
    return { mark: 'pending', sentence, brief: brief('failed', 'Pending: scheduler error', 'Pending') }
  const unfinished = filterResults(sentence)
  return { mark: 'pending', sentence, unfinished, brief: brief('failed', 'Pending: no node fits', 'Pending') }
}

function startingHealth(pod: Pod, node: string): State {
  const { status } = podSummary(pod)
  const fault = faultOf(pod)
  if (fault) return { mark: 'failed', sentence: `cannot start: ${status}`, brief: fault }
  return {
    mark: 'pending',
    sentence: status === 'Pending' || status === 'ContainerCreating' ? `starting on ${node}` : status,
    brief: pod.status?.initContainerStatuses?.some(({ state }) => state?.running)
      ? brief('pending', 'runs its init container', 'init')
      : brief('pending', `starts on ${node}`, `on ${node}`, 'starts'),
  }
}

/** The objects that a pod references: its node, service account, and volume and env sources. */
export function podRelations(pod: Pod): readonly Relation[] {
  const spec = pod.spec
  if (!spec) return []
  const namespace = pod.metadata.namespace
  const found = new Map<string, Relation>()
  const add = (role: string, kind: string, name: string | undefined, own = namespace): void => {
    if (name) found.set(`${kind}/${name}`, { role, group: '', kind, name, ...(own ? { namespace: own } : {}) })
  }
  if (spec.nodeName) found.set('Node', { role: 'node', group: '', kind: 'Node', name: spec.nodeName })
  add('service account', 'ServiceAccount', spec.serviceAccountName)
  for (const volume of spec.volumes ?? []) {
    add('volume', 'ConfigMap', volume.configMap?.name)
    add('volume', 'Secret', volume.secret?.secretName)
    add('volume', 'PersistentVolumeClaim', volume.persistentVolumeClaim?.claimName)
    for (const source of volume.projected?.sources ?? []) {
      add('volume', 'ConfigMap', source.configMap?.name)
      add('volume', 'Secret', source.secret?.name)
    }
  }
  for (const container of [...(spec.initContainers ?? []), ...(spec.containers ?? [])]) {
    for (const source of container.envFrom ?? []) {
      add('environment', 'ConfigMap', source.configMapRef?.name)
      add('environment', 'Secret', source.secretRef?.name)
    }
    for (const { valueFrom } of container.env ?? []) {
      add('environment', 'ConfigMap', valueFrom?.configMapKeyRef?.name)
      add('environment', 'Secret', valueFrom?.secretKeyRef?.name)
    }
  }
  for (const secret of spec.imagePullSecrets ?? []) add('pull secret', 'Secret', secret.name)
  return [...found.values()]
}
