import type { ApiObject } from '../objects/object.ts'
import type { Diagnosis } from './diagnosis.ts'
import { culpritOf, type Problem } from './problems.ts'
import type { Snapshot } from './snapshot.ts'
import { workloadOf } from './suspects.ts'

/** The part of a diagnosis that decides an object's status mark. */
export interface FindingSummary {
  readonly reason: string
  readonly warning?: boolean | undefined
  /** Set if the cause lies in another object. */
  readonly effect?: string | undefined
  /** The culprit is outside its workload. */
  readonly isVictim?: boolean | undefined
}

/** A workload's pods share its fault. Every other object is a victim. */
export function markOf(object: ApiObject, diagnosis: Diagnosis, snapshot: Snapshot): FindingSummary {
  const { reason, warning, effect, origin, suspects } = diagnosis
  const culprit = suspects?.length ? culpritOf(diagnosis, snapshot) : origin
  const isSame = (a: ApiObject | undefined, b: ApiObject): boolean =>
    a?.kind === b.kind && a.metadata.uid === b.metadata.uid
  if (isSame(culprit, object)) return { reason, warning }
  const isVictim = culprit !== undefined && !isSame(workloadOf(culprit, snapshot), workloadOf(object, snapshot))
  return { reason, warning, effect, isVictim }
}

/** The status marks of the objects in Problems, by UID. An object's first problem counts, and being a culprit before that. */
export function marksOf(problems: readonly Problem[], snapshot: Snapshot): [string, FindingSummary][] {
  const marks = new Map<string, FindingSummary>()
  const add = (object: ApiObject, diagnosis: Diagnosis): void => {
    const uid = object.metadata.uid ?? '-'
    if (!marks.has(uid)) marks.set(uid, markOf(object, diagnosis, snapshot))
  }
  for (const { diagnosis, culprit } of problems) if (!diagnosis.warning) add(culprit ?? diagnosis.origin, diagnosis)
  for (const { diagnosis, culprit, members } of problems) {
    if (culprit) add(culprit, diagnosis)
    for (const member of members) add(member.object, member.diagnosis)
    add(diagnosis.origin, diagnosis)
  }
  return [...marks]
}
