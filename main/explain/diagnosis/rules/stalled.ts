/** What stays unhealthy is listed, even if no rule knows why. */
import { prose } from '../../../text/marked-text.ts'
import { code, condition, conditionEvidence, evidence, kubectl, type Finding } from '../diagnosis.ts'
import { fieldAt } from '../../objects/field-path.ts'
import { conditionsOf } from '../../objects/health.ts'
import { referenceTo, sameReference, type ApiObject } from '../../objects/object.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { podField, workloadOf } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import { lastErrorText, lastWarning } from './last-error.ts'
import { awaitsNewNode } from './conventions.ts'
import { containerInHook, isUnreadyByDesign } from './waiting.ts'
import { containersOf } from '../pod-settings.ts'
import { fixStep } from './advice.ts'

// This limit is stated in main/explain/diagnosis/thresholds.md.
export const stalledSeconds = 90

/**
 * Reports a pod that stays unready. It may only be slow, so this is an error only if it has a warning Event and no
 * sandbox.
 */
export function stalledPod(pod: Stored<'Pod'>, snapshot: Snapshot): Finding | undefined {
  if (condition(pod, 'Ready', 'True') || isUnreadyByDesign(pod, snapshot)) return undefined
  const ready = condition(pod, 'Ready', 'False')
  if (snapshot.secondsSince(ready?.lastTransitionTime ?? pod.metadata.creationTimestamp) < stalledSeconds)
    return undefined
  const error = lastWarning(pod, snapshot)
  return (
    hungHook(pod, snapshot) ?? {
      code: 'stalled',
      reason: 'Not ready',
      warning: !error || !!condition(pod, 'PodReadyToStartContainers', 'True'),
      cause: prose`The pod is still not ready after more than ${stalledSeconds} seconds.${lastErrorText(error)}`,
      checked: ['no container has crashed', 'no image, volume or sandbox is known to fail'],
      evidence: [...evidence('Phase', pod.status?.phase ?? 'Pending'), ...conditionEvidence(ready)],
      next: kubectl('describe', pod, "Read the pod's conditions and events"),
    }
  )
}

function hungHook(pod: Stored<'Pod'>, snapshot: Snapshot): Finding | undefined {
  const name = containerInHook(pod, snapshot)
  const placed = containersOf(pod).find(({ container }) => container.name === name)
  if (!placed) return undefined
  const suspect = podField(pod, [...placed.path, 'lifecycle', 'postStart'], snapshot)
  return {
    code: 'stalled',
    reason: 'Not ready',
    warning: true,
    cause: prose`The ${code('postStart')} hook of container ${code(name)} has not finished. Until the hook finishes, the container does not count as running.`,
    suspects: [suspect],
    evidence: conditionEvidence(condition(pod, 'Ready', 'False')),
    next: fixStep(suspect, 'Change the `postStart` hook so that it finishes', pod, snapshot),
  }
}

/** Returns when the workload, or one of its pods, last changed. */
function lastProgress(workload: ApiObject, snapshot: Snapshot): number {
  const owner = workloadOf(workload, snapshot)
  const { managedFields = [] } = workload.metadata as { managedFields?: { time?: string; subresource?: string }[] }
  const times = [workload, ...snapshot.podsOfWorkload(workload)].flatMap((each) => [
    each.metadata.creationTimestamp,
    each.metadata.deletionTimestamp,
    ...conditionsOf(each).map(({ lastTransitionTime }) => lastTransitionTime),
  ])
  const written = snapshot.sources.writes().findLast(({ object }) => sameReference(object, referenceTo(owner)))
  // A scale leaves no time on the object. Until the controller has seen it, only the lab's record can date it, and that
  // lacks an autoscaler's writes.
  const { observedGeneration = 0 } = (workload.status ?? {}) as { observedGeneration?: number }
  const isScaled = managedFields.some(({ subresource }) => subresource === 'scale')
  const { generation = 0 } = workload.metadata
  const isDated =
    written?.verb === 'changed' && (fieldAt(written.after, ['metadata', 'generation']) ?? generation) === generation
  if (isScaled && !isDated && observedGeneration < generation) return snapshot.now()
  const stamps = [...times, ...managedFields.map(({ time }) => time)].map((time) => Date.parse(time ?? '') || 0)
  return stamps.reduce((latest, time) => Math.max(latest, time), written?.time ?? 0)
}

/** Reports a workload that is short of replicas, although none of its pods has a finding. */
export function stalledWorkload(
  workload: ApiObject,
  { ready, desired }: { readonly ready: number; readonly desired: number },
  snapshot: Snapshot,
): Finding | undefined {
  if (ready >= desired || workload.metadata.deletionTimestamp || !snapshot.knows('Pod')) return undefined
  if (snapshot.now() - lastProgress(workload, snapshot) < stalledSeconds * 1_000) return undefined
  const isAwaited = (pod: Stored<'Pod'>): boolean => isUnreadyByDesign(pod, snapshot) || awaitsNewNode(pod, snapshot)
  if (snapshot.podsOfWorkload(workload).some(isAwaited)) return undefined
  const shortfall = `has had ${ready} of ${desired} replicas ready for over ${stalledSeconds} seconds`
  return {
    code: 'replicas-missing',
    reason: 'Replicas missing',
    cause: prose`${titleOf(workloadOf(workload, snapshot))} ${shortfall}.${lastErrorText(lastWarning(workload, snapshot))}`,
    checked: [`none of the ${workload.kind}'s pods has a known problem`, 'no new pod is known to be rejected'],
    evidence: evidence('Pods', snapshot.podsOfWorkload(workload).length),
    next: kubectl('describe', workload, `Read the ${workload.kind}'s conditions and events`),
  }
}
