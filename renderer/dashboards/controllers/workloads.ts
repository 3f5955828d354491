/** Desired against actual for a workload, as the API objects show it. */
import type { Pod } from '../../../main/api/generated/types.ts'
import { controllerOf, keyOf } from '../../../main/api/machinery/object.ts'
import { isPodActive, isPodReady } from '../../../main/api/machinery/pod.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import { groupBy } from '../../../main/explain/objects/group-by.ts'
import { conditionsOf } from '../../../main/explain/objects/health.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { counted, countText } from '../../../main/text/number.ts'
import { prose, type Prose } from '../../../main/text/marked-text.ts'
import { markedName } from '../picture/marked-name.ts'
import { tense } from '../picture/tense.ts'
import { comparisonOf, countAt } from './desired-state.ts'

/** The controllers that keep pods, by the kind that each reconciles. */
export const workloadControllers: Readonly<Record<string, string>> = {
  Deployment: 'deployment-controller',
  StatefulSet: 'statefulset-controller',
  DaemonSet: 'daemonset-controller',
  Job: 'job-controller',
  ReplicaSet: 'replicaset-controller',
  ReplicationController: 'replicationcontroller-controller',
}

export interface WorkloadPod {
  readonly name: string
  /** It is ready, or for a Job, it has succeeded. */
  readonly isDone: boolean
}

export interface Workload {
  readonly object: ApiObject
  readonly controller: string
  readonly isSystem: boolean
  readonly desired: number
  /** The pods that count: those that are neither ending nor failed. */
  readonly pods: readonly WorkloadPod[]
  readonly done: number
  readonly doneWord: 'ready' | 'succeeded'
  /** How it differs from what is desired. Empty if it does not. */
  readonly gap: string
  /** Why its controller cannot close the gap. */
  readonly failure: string | undefined
}

/** Groups pods by the uid of their controller, and by that of their ReplicaSet's. */
export function podsByOwner(pods: readonly ApiObject[], replicaSets: readonly ApiObject[]): ReadonlyMap<string, Pod[]> {
  const ownerOf = (object: ApiObject): string | undefined => controllerOf(object as Pod)?.uid
  const deployments = new Map(replicaSets.map((set) => [set.metadata.uid, ownerOf(set)]))
  return groupBy(pods, (pod) => {
    const owner = ownerOf(pod)
    return owner ? [owner, deployments.get(owner) ?? []].flat() : []
  }) as ReadonlyMap<string, Pod[]>
}

/** The gap of a Deployment with pods of several ReplicaSets, which may rightly have more pods than it wants. */
const rollingOut = 'Rolling out'

function gapText(isJob: boolean, desired: number, actual: number, done: number): string {
  if (isJob) return done < desired ? 'Not complete' : ''
  if (actual !== desired) return `${countText(Math.abs(desired - actual))} too ${actual < desired ? 'few' : 'many'}`
  return done < desired ? `${countText(desired - done)} not ready` : ''
}

export function workloadOf(object: ApiObject, owned: readonly Pod[] = []): Workload {
  const controller = workloadControllers[object.kind]!
  const isJob = object.kind === 'Job'
  const isDone = (pod: Pod): boolean => (isJob ? pod.status?.phase === 'Succeeded' : isPodReady(pod))
  const pods = owned
    .filter((pod) => isPodActive(pod) || (isJob && isDone(pod)))
    .map((pod) => ({ name: pod.metadata.name!, isDone: isDone(pod) }))
    .sort((a, b) => Number(b.isDone) - Number(a.isDone))
  const desired = countAt(object, comparisonOf(controller)!.desired)
  // A Job remembers its successes after their pods have been deleted.
  const done = isJob ? countAt(object, 'status.succeeded') : pods.filter((pod) => pod.isDone).length
  const owners = new Set(owned.filter(isPodActive).map((pod) => controllerOf(pod)?.uid))
  const gap = owners.size > 1 ? rollingOut : gapText(isJob, desired, pods.length, done)
  const failure = conditionsOf(object).find(
    ({ type, status }) => (type === 'ReplicaFailure' || type === 'Failed') && status === 'True',
  )
  return {
    object,
    controller,
    isSystem: isSystem(object),
    desired,
    pods,
    done,
    doneWord: isJob ? 'succeeded' : 'ready',
    gap,
    failure: gap ? failure?.message : undefined,
  }
}

/** Sorts the user's workloads before the system's, and among each, those with a gap first. */
export const byUrgency = (a: Workload, b: Workload): number =>
  Number(a.isSystem) - Number(b.isSystem) ||
  Number(!a.failure) - Number(!b.failure) ||
  Number(!a.gap) - Number(!b.gap) ||
  keyOf(a.object).localeCompare(keyOf(b.object))

export const doneText = ({ done, desired, doneWord }: Workload): string =>
  `${countText(done)} of ${countText(desired)} ${doneWord}`

/** Says how the user's workloads stand. They are sorted by urgency, and `noun` names their kind. */
export function standingSentence(workloads: readonly Workload[], noun = 'workload'): Prose {
  const own = workloads.filter(({ isSystem }) => !isSystem)
  const [first] = own
  const [has, have] = [tense('has', 'had'), tense('have', 'had')]
  if (!first) return `You ${have} no ${noun === 'workload' ? 'Deployment or other workload' : noun}.`
  if (own.length > 1 && !first.gap)
    return `Your ${counted(own.length, noun)} ${have} all the pods that they ${tense('want', 'wanted')}.`
  const { object, done, desired, doneWord } = first
  const subject = prose`${object.kind} ${markedName(keyOf(object))} ${has}`
  if (first.gap === rollingOut) return prose`${subject} not finished its rollout.`
  if (doneWord === 'ready' && first.pods.length > desired)
    return prose`${subject} ${counted(first.pods.length, 'pod')}, and ${tense('wants', 'wanted')} ${countText(desired)}.`
  const pods = counted(desired, doneWord === 'ready' ? 'pod' : 'successful pod')
  const state = `${countText(done)} of ${pods}${doneWord === 'ready' ? ' ready' : ''}`
  return prose`${subject} ${state}.`
}
