import { nearestName } from '../../../api/machinery/nearest-name.ts'
import { schedulingFailure } from '../../../api/machinery/pod.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { referenceTo, sameReference } from '../../objects/object.ts'
import { causedByComponent } from '../component-cause.ts'
import {
  causedBy,
  code,
  condition,
  conditionEvidence,
  evidence,
  kubectl,
  listStep,
  type Context,
  type RuleResult,
} from '../diagnosis.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf, podField } from '../suspects.ts'
import { correctTypoText, fixStep, namesOf, suggestionText } from './advice.ts'
import { missingClaim } from './devices.ts'
import { unschedulable } from './unschedulable.ts'
import { present } from '../present.ts'
import { titleOf } from '../wording.ts'

type Pod = Stored<'Pod'>

const defaultScheduler = 'default-scheduler'
const effectOn = (pod: Pod): Prose => prose`${titleOf(pod)} has not been assigned to a node.`

/** Diagnoses an unscheduled pod. */
export function diagnoseScheduling(pod: Pod, context: Context): RuleResult {
  const { snapshot } = context
  const { schedulingGates: [gate] = [], schedulerName = defaultScheduler } = pod.spec ?? {}
  if (gate) {
    const next = kubectl('patch', pod, 'Remove the gate when the pod is ready to be scheduled', {
      '--type=': 'json',
      '-p': '[{"op":"remove","path":"/spec/schedulingGates/0"}]',
    })
    return {
      code: 'not-scheduled',
      reason: 'SchedulingGated',
      warning: true,
      cause: prose`The scheduler ignores the pod until scheduling gate ${code(gate.name)} is removed.`,
      suspects: [fieldOf(pod, 'spec.schedulingGates[0].name')],
      evidence: evidence('spec.schedulingGates', gate.name),
      next,
    }
  }
  const unclaimed = missingClaim(pod, snapshot)
  if (unclaimed) return unclaimed
  const unscheduled = schedulingFailure(pod)
  const broken = schedulerName === defaultScheduler ? causedByComponent(snapshot, 'scheduler', pod) : undefined
  // A scheduler with a partial fault may still place the pod, or may have said why it does not fit.
  const isStuck = unscheduled?.reason !== 'Unschedulable' && snapshot.secondsSince(pod.metadata.creationTimestamp) >= 15
  if (broken && (!broken.warning || isStuck)) return { ...broken, effect: effectOn(pod) }
  if (!unscheduled) return unanswered(pod, schedulerName, context)
  if (unscheduled.reason !== 'SchedulerError') return unschedulable(pod, context)
  if (snapshot.secondsSince(pod.metadata.creationTimestamp) < 15) return undefined
  return {
    code: 'reported',
    reason: unscheduled.reason,
    cause: 'A scheduler plugin failed while placing the pod.',
    evidence: conditionEvidence(unscheduled),
    next: kubectl('describe', pod, "Read the scheduler's events"),
  }
}

/** The pod does not say when its last gate was removed, so only a lab's record of that write can date it. */
function isJustUngated(pod: Pod, snapshot: Snapshot): boolean {
  if (!condition(pod, 'PodScheduled', 'False')) return false
  const write = snapshot.sources.writes().findLast(({ object }) => sameReference(object, referenceTo(pod)))
  return !write || snapshot.now() - write.time < 30_000
}

/** Reports a pod that no scheduler has commented on. One may still have tried, if it is not allowed to write. */
function unanswered(pod: Pod, schedulerName: string, context: Context): RuleResult {
  const { snapshot } = context
  const isDefault = schedulerName === defaultScheduler
  const lease = snapshot.get('Lease', 'kube-scheduler', 'kube-system')
  const stopped = isDefault && causedBy(context, [lease], effectOn(pod))
  if (stopped) return stopped
  if (snapshot.secondsSince(pod.metadata.creationTimestamp) < 30 || isJustUngated(pod, snapshot)) return undefined
  // A cluster that is being built by hand has no system pods, and may not have come to the scheduler yet.
  const isUnbuilt =
    snapshot.lacks('Lease', 'kube-scheduler', 'kube-system') &&
    snapshot.list('Lease', 'kube-system').length > 0 &&
    snapshot.list('Pod', 'kube-system').length === 0
  const known = [defaultScheduler, ...namesOf(snapshot, 'Lease', 'kube-system')]
  const suspect = podField(pod, 'spec.schedulerName', snapshot)
  const near = nearestName(schedulerName, known)
  const listed = isUnbuilt ? 'leases' : 'pods'
  return {
    ...(isUnbuilt && { warning: true }),
    code: 'not-scheduled',
    reason: 'Not scheduled',
    cause: prose`No scheduler named ${code(schedulerName)} has assigned the pod to a node, or reported why it cannot.${suggestionText(schedulerName, known)}`,
    suspects: isDefault ? undefined : [suspect],
    checked: isDefault
      ? present('the pod has no scheduling gate', lease && "the scheduler's Lease shows no problem")
      : undefined,
    evidence: evidence('spec.schedulerName', schedulerName),
    next: near
      ? fixStep(suspect, correctTypoText(schedulerName, near), pod, snapshot)
      : listStep(listed, 'kube-system', 'Check that this scheduler is running'),
  }
}
