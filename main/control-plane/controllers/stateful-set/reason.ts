import { deletingReason, namesOf } from '../../../api/client/loop/wording.ts'
import type { Pod, StatefulSet } from '../../../api/generated/types.ts'
import { isPodAvailable, isPodTerminal } from '../../../api/machinery/pod.ts'
import type { Step } from '../../../api/workloads/stateful-set/plan.ts'
import { isInRange, startOf } from '../../../api/workloads/stateful-set/stateful-pods.ts'
import { deletionOrders, podCountReason } from '../framework/pod-count-reason.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import type { Reason } from '../../../api/client/reconcile-record.ts'

const titleOf = (set: StatefulSet): Prose => prose`StatefulSet ${code(set.metadata.name)}`
const isOrdered = (set: StatefulSet): boolean => set.spec?.podManagementPolicy !== 'Parallel'

const countValues = ({ metadata, spec }: StatefulSet, actual: number) =>
  ({
    type: 'pod-count',
    owner: { kind: 'StatefulSet', name: metadata.name },
    desired: spec?.replicas ?? 1,
    actual,
  }) as const

function creationReason(set: StatefulSet, pods: readonly Pod[], ordinal: number): Reason {
  const values = countValues(set, pods.filter((pod) => isInRange(set, pod)).length)
  const clause = podCountReason(titleOf(set), values.desired, values.actual)
  if (!isOrdered(set))
    return prose`${clause}, and its ${code('podManagementPolicy')} is Parallel, which lets no pod wait for another`
  if (ordinal <= startOf(set)) return { clause, values }
  const previous = `${set.metadata.name}-${ordinal - 1}`
  return { clause: prose`${clause}, and ${code(previous)} before it is Ready`, values: { ...values, previous } }
}

function surplusReason(set: StatefulSet, pods: readonly Pod[], pod: Pod): Reason {
  const values = countValues(set, pods.length)
  if (values.actual <= values.desired)
    return prose`the number (ordinal) of ${code(pod.metadata.name)} is outside the range of ${titleOf(set)}`
  const clause = podCountReason(titleOf(set), values.desired, values.actual)
  if (!isOrdered(set)) return { clause, values }
  return { clause: prose`${clause} (${deletionOrders.ordinal})`, values: { ...values, deletionOrder: 'ordinal' } }
}

/** Says why a step writes its pod. `revision` is the name of the set's newest one. */
export function stepReason(set: StatefulSet, pods: readonly Pod[], step: Step, revision: string): Reason {
  if (step.do === 'create') return creationReason(set, pods, step.ordinal)
  if (step.do !== 'delete') return 'the pod lacks the identity or the volumes of its ordinal'
  const { pod } = step
  if (!isInRange(set, pod)) return surplusReason(set, pods, pod)
  if (isPodTerminal(pod)) return `the pod has the phase ${pod.status?.phase}, and its ordinal needs a new pod`
  return prose`${code(pod.metadata.name)} lacks the new pod template of revision ${code(revision)} (${deletionOrders.ordinal})`
}

export function stepAction(set: StatefulSet, step: Step): Prose {
  if (step.do !== 'create')
    return prose`${step.do === 'delete' ? 'deletes' : 'updates'} ${code(step.pod.metadata.name)}`
  return prose`creates ${code(`${set.metadata.name}-${step.ordinal}`)}${isOrdered(set) ? ', the lowest missing ordinal' : ''}`
}

/** Why it creates and deletes no pod. */
export function restingSentence(set: StatefulSet, pods: readonly Pod[], now: number): Prose {
  if (set.metadata.deletionTimestamp) return deletingReason('StatefulSet')
  const counts = podCountReason('The StatefulSet', set.spec?.replicas ?? 1, pods.length)
  const leaving = pods.filter(({ metadata }) => metadata.deletionTimestamp)
  if (leaving.length > 0) return prose`${counts}, and waits for ${namesOf(leaving)} to terminate.`
  const unavailable = pods.filter((pod) => !isPodAvailable(pod, set.spec?.minReadySeconds ?? 0, now))
  if (unavailable.length > 0) return prose`${counts}, and waits for ${namesOf(unavailable)} to become available.`
  return prose`${counts}, and has none to create or replace now.`
}
