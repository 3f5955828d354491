/** Changes that cannot have broken a pod. Such a change is often the repair, so its undo would restore the fault. */
import { fieldAt, overlaps, parsePath } from '../../objects/field-path.ts'
import { referenceTo, sameReference } from '../../objects/object.ts'
import { templatePathOf } from '../../objects/relations/pod-template.ts'
import { condition, type Diagnosis } from '../diagnosis.ts'
import { outdatedPodStep } from '../rules/advice.ts'
import { isKind, type Snapshot } from '../snapshot.ts'
import { fieldOf, workloadOf } from '../suspects.ts'
import { isOfTemplate, type Edit } from './edits.ts'
import { roundingMs } from './known-good.ts'
import { createdAt } from './observation.ts'
import type { Revision } from './revisions.ts'

/** Whether the change is to the failing pod's template, and the pod was made without it. */
function podLacks({ origin, call }: Diagnosis, { object, edits, time }: Revision, snapshot: Snapshot): boolean {
  if (call || !isKind(origin, 'Pod')) return false
  const workload = workloadOf(origin, snapshot)
  if (workload === origin || !sameReference(referenceTo(workload), object)) return false
  const prefix = parsePath(templatePathOf(workload) ?? '')
  const own = edits.filter(({ path }) => overlaps(prefix, path))
  const hasOldValue = ({ path, before }: Edit): boolean =>
    before !== undefined && fieldAt(origin, path.slice(prefix.length)) === before
  return own.length > 0 && (createdAt(origin) + roundingMs < time || own.every(hasOldValue))
}

/** Whether the container has not run since the change, so that its error is about what was there before. */
function endedBefore({ origin, call, log }: Diagnosis, { time }: Revision): boolean {
  if (call || !log || !isKind(origin, 'Pod')) return false
  const { initContainerStatuses = [], containerStatuses = [] } = origin.status ?? {}
  const { state, lastState } =
    [...initContainerStatuses, ...containerStatuses].find(({ name }) => name === log.container) ?? {}
  const end = state?.waiting?.reason === 'CrashLoopBackOff' ? lastState?.terminated : state?.terminated
  return Date.parse(end?.finishedAt ?? '') + roundingMs < time
}

export const isTooLate = (diagnosis: Diagnosis, revision: Revision, snapshot: Snapshot): boolean =>
  podLacks(diagnosis, revision, snapshot) || endedBefore(diagnosis, revision)

/** The advice for a pod that its StatefulSet does not replace, although the field at fault has changed in the template. */
export function asStuckPod(
  diagnosis: Diagnosis,
  revisions: readonly Revision[],
  snapshot: Snapshot,
): Pick<Diagnosis, 'next' | 'suspects'> | undefined {
  const { origin, suspects: [blamed] = [] } = diagnosis
  const next = outdatedPodStep(origin, snapshot)
  if (!next || condition(origin, 'Ready', 'True')) return undefined
  const edits = revisions.flatMap((each) =>
    podLacks(diagnosis, each, snapshot) ? each.edits.filter(isOfTemplate) : [],
  )
  if (edits.length === 0) return undefined
  if (!blamed) return { next }
  const path = parsePath(blamed.field ?? '')
  const isOwn = 'kind' in blamed.target && sameReference(blamed.target, referenceTo(workloadOf(origin, snapshot)))
  if (!isOwn || !edits.some((edit) => overlaps(edit.path, path))) return undefined
  return { next, suspects: [fieldOf(origin, path.slice(2), blamed.value)] }
}
