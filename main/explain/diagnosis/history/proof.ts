/** Whether the evidence of a finding leads to a change. Being recent is no proof. */
import type { Suspect } from '../../../../preload/contract/finding.ts'
import { namesChange } from '../../../api/machinery/changed-words.ts'
import type { Diagnosis } from '../diagnosis.ts'
import { fieldAt, leavesOf, overlaps, parsePath } from '../../objects/field-path.ts'
import { sameReference } from '../../objects/object.ts'
import { templatePathOf } from '../../objects/relations/pod-template.ts'
import type { Snapshot } from '../snapshot.ts'
import { isSame, type Edit } from './edits.ts'
import type { Revision } from './revisions.ts'
import { workloadOf } from '../suspects.ts'
import { reportsOf, valuesOf } from '../failure-terms.ts'

/** Labels count only where a trial or a suspect shows that something selects them. */
export function isInert({ path, after }: Edit): boolean {
  return path.includes('metadata') || (path.at(-1) === 'replicas' && after !== 0)
}

/** Kinds that only restrict or change other objects, so that deleting a new one restores what worked. */
const enforcing = /^(ResourceQuota|LimitRange|(Mutating|Validating).*)$/

/** What the failure itself says: its values, and the events and errors. */
export function failureText(diagnosis: Diagnosis, snapshot: Snapshot): string {
  // A harmless edit may well repeat the name of what fails.
  const { origin, path = [], log } = diagnosis
  const names = [origin, workloadOf(origin, snapshot), ...path].flatMap(({ metadata }) => [
    metadata.name,
    metadata.namespace,
  ])
  const values = valuesOf(diagnosis).filter((value) => ![...names, log?.container].includes(value))
  return [...values, ...reportsOf(diagnosis, snapshot)].join('\n')
}

/** Whether the failure names a word that the edit added or removed, or a key that it removed. */
export function isNamedIn(text: string, edit: Edit): boolean {
  const textOf = (value: unknown): string =>
    leavesOf(value)
      .map((leaf) => leaf.value)
      .join(' ')
  const key = edit.after === undefined ? String(edit.path.at(-1)) : ''
  return !isInert(edit) && namesChange(text, `${key} ${textOf(edit.before)}`, textOf(edit.after))
}

function wrote({ field = '', value }: Suspect, edit: Edit, { current }: Revision, text: string): boolean {
  const path = parsePath(field)
  if (!overlaps(edit.path, path)) return false
  const inside = path.slice(edit.path.length)
  if (inside.length > 0) {
    // The index of a removed list item now belongs to the next one.
    if (edit.after === undefined && value !== undefined) return false
    if (!isSame(fieldAt(edit.before, inside), fieldAt(edit.after, inside))) return true
    return value === undefined && edit.after === undefined
  }
  if (value !== undefined) return true
  // Without a value, a suspect only says where to look. A whole pod template says too little, and so does an addition.
  const isTemplate = !!current && templatePathOf(current) !== undefined && /^$|template\.spec$/.test(field)
  if (edit.path.length > path.length && isInert(edit)) return false
  if (!isTemplate && edit.before !== undefined) return true
  const key = edit.path.findLast((each) => typeof each === 'string') ?? ''
  return isNamedIn(text, edit) || (key.length > 3 && text.includes(key))
}

/** Whether a change wrote the suspect's field, or removed or added the object that it names. */
export function isAbout(suspect: Suspect, revision: Revision, text: string): boolean {
  const { target, value } = suspect
  const { object, verb, edits } = revision
  if (!('kind' in target)) return false
  const isTarget = sameReference(target, object)
  if (verb === 'created') return isTarget && enforcing.test(object.kind)
  if (verb === 'changed') return isTarget && edits.some((edit) => wrote(suspect, edit, revision, text))
  if (object.kind === 'Pod') return false
  return isTarget || (value === object.name && ['', target.namespace].includes(object.namespace))
}
