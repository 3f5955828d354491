import type { ShownFinding } from '../../../preload/contract/finding.ts'
import type { Prose } from '../../text/marked-text.ts'
import type { ApiObject } from '../objects/object.ts'
import type { Diagnosis } from './diagnosis.ts'
import { findingAmong } from './findings.ts'
import { culpritOf, type Problem } from './problems.ts'
import type { Snapshot } from './snapshot.ts'
import { workloadOf } from './suspects.ts'

/** The part of a diagnosis that decides an object's status mark. */
export interface FindingSummary extends Pick<ShownFinding, 'code' | 'reason' | 'warning' | 'culprit'> {
  /** Set if the cause lies in another object. */
  readonly effect?: Prose | undefined
  /** The culprit is outside its workload. */
  readonly isVictim?: boolean | undefined
}

/** A workload's pods share its fault. Every other object is a victim. */
export function markOf(object: ApiObject, diagnosis: Diagnosis, snapshot: Snapshot): FindingSummary {
  const { code, reason, warning = false, effect, origin, suspects } = diagnosis
  const summary = { code, reason, warning, culprit: suspects?.[0] }
  const culprit = suspects?.length ? culpritOf(diagnosis, snapshot) : origin
  const isSame = (a: ApiObject | undefined, b: ApiObject): boolean =>
    a?.kind === b.kind && a.metadata.uid === b.metadata.uid
  if (isSame(culprit, object)) return summary
  const isVictim = culprit !== undefined && !isSame(workloadOf(culprit, snapshot), workloadOf(object, snapshot))
  return { ...summary, effect, isVictim }
}

/** The status marks of the objects in Problems, by UID. */
export function marksOf(problems: readonly Problem[], snapshot: Snapshot): [string, FindingSummary][] {
  const marks = new Map<string, FindingSummary>()
  for (const { culprit, diagnosis, members } of problems)
    for (const object of [culprit ?? diagnosis.origin, diagnosis.origin, ...members.map((member) => member.object)]) {
      const uid = object.metadata.uid ?? '-'
      if (!marks.has(uid)) marks.set(uid, markOf(object, findingAmong(problems, object) ?? diagnosis, snapshot))
    }
  return [...marks]
}
