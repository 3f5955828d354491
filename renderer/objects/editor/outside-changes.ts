/** Says what other clients have done to an object that is under review. */
import { jsonEqual, quantitiesEqual } from '../../../main/api/machinery/equality.ts'
import {
  byIdentity,
  changesBetween,
  type FieldDifference,
  type Pairing,
} from '../../../main/api/machinery/object-changes.ts'
import { managedFieldsOf, managersOf } from '../../../main/explain/objects/field-managers.ts'
import { fieldAt, overlaps, pathText, type FieldPath } from '../../../main/explain/objects/field-path.ts'
import { code, prose, type Prose } from '../../../main/text/marked-text.ts'
import { counted } from '../../../main/text/number.ts'
import { listText } from '../../dashboards/picture/words.ts'
import { lastApplied, lastAppliedOf, userFields, type Manifest } from './manifest.ts'
import { fieldManager } from './write.ts'

/** A field that another client has changed, and that applying would change again. */
interface Conflict {
  /** With the live object's list indexes. */
  readonly path: FieldPath
  readonly before: unknown
  readonly now: unknown
  /** Empty if the field was removed, which managedFields does not record. */
  readonly managers: readonly string[]
}

const appliers: readonly string[] = [fieldManager, 'kubectl-client-side-apply']
const conflictsMax = 10
const valueLengthMax = 60

const isSecret = ({ apiVersion, kind }: Manifest): boolean => apiVersion === 'v1' && kind === 'Secret'

/** Compares all that a review depends on, which leaves out the status and the resourceVersion. */
export function isAsReviewed(live: Manifest | undefined, reviewed: Manifest | undefined): boolean {
  if (!live || !reviewed) return live === reviewed
  if (live.metadata.resourceVersion === reviewed.metadata.resourceVersion) return true
  // A real cluster's Secret arrives without its values. It has no status, so each version counts.
  if (isSecret(live)) return false
  const state = (object: Manifest): unknown => [
    object.metadata.uid,
    object.metadata.annotations?.[lastApplied],
    userFields(object),
  ]
  return jsonEqual(state(live), state(reviewed))
}

/** Keys list items by their index on the left, so that two comparisons with one object have the same paths. */
const byLeftIndex: Pairing = (left, right, path) =>
  byIdentity(left, right, path)?.map(([key, own, other]) => {
    if (!Array.isArray(left) || typeof key === 'number') return [key, own, other]
    return [own === undefined ? key.slice(1, -1) : left.indexOf(own), own, other]
  })

/** In each difference, `before` is the live value and `after` the other version's. */
const differencesFrom = (live: Manifest, other: Manifest): FieldDifference[] =>
  changesBetween(userFields(live), userFields(other), { pairing: byLeftIndex })

/** Finds the changes from `earlier` to `live` that `result` does not keep. */
function conflictsSince(earlier: Manifest, live: Manifest, result: Manifest): Conflict[] {
  const ours = differencesFrom(live, result)
  return differencesFrom(live, earlier).flatMap((theirs) => {
    const touching = ours.filter(({ path }) => overlaps(path, theirs.path))
    const inside = touching.filter(({ path }) => path.length > theirs.path.length)
    // Adding a field to a map that they added replaces nothing.
    const replaced =
      inside.length > 0 ? inside.filter(({ before }) => before !== undefined) : touching.map(() => theirs)
    return replaced.map(({ path, before: now }) => ({
      path,
      before: fieldAt(theirs.after, path.slice(theirs.path.length)),
      now,
      managers: [...new Set(managersOf(live, path).flatMap(({ manager }) => manager ?? []))],
    }))
  })
}

/**
 * Finds the conflicts since `seen`, the version that the user last saw or began to edit. A manifest, unlike an edit, also
 * conflicts with what has changed since it was last applied.
 */
function findConflicts(seen: Manifest | undefined, live: Manifest, result: Manifest, isEdit: boolean): Conflict[] {
  const recent = seen ? conflictsSince(seen, live, result) : []
  if (isEdit) return recent
  const last = { metadata: {}, ...lastAppliedOf(live) } as Manifest
  // The server's own defaults, and its spelling of a quantity, differ from the last manifest too.
  const older = conflictsSince(last, live, result).filter(
    ({ path, before, now, managers }) =>
      before !== undefined &&
      !((typeof before === 'string' || typeof before === 'number') && quantitiesEqual(String(before), String(now))) &&
      managers.some((manager) => !appliers.includes(manager)) &&
      !recent.some((conflict) => overlaps(conflict.path, path)),
  )
  return [...recent, ...older]
}

function valueText(value: unknown): Prose {
  const text = typeof value === 'string' && /^.+$/.test(value) ? value : JSON.stringify(value)
  return code(text.length > valueLengthMax ? `${text.slice(0, valueLengthMax)}…` : text)
}

const whoText = (managers: readonly string[]): Prose =>
  managers.length > 0 ? listText(managers.map(code)) : 'Another client'

function conflictText({ path, before, now, managers }: Conflict, hidesValues: boolean): Prose {
  const [who, field] = [whoText(managers), code(pathText(path))]
  const undoes = 'Applying overwrites that change.'
  if (hidesValues) return prose`${who} ${now === undefined ? 'removed' : 'changed'} ${field}. ${undoes}`
  if (now === undefined) return prose`${who} removed ${field}, which was ${valueText(before)}. ${undoes}`
  if (before === undefined) return prose`${who} set ${field} to ${valueText(now)}. ${undoes}`
  return prose`${who} changed ${field} from ${valueText(before)} to ${valueText(now)}. ${undoes}`
}

/** Returns sentences with marked names. `result` is undefined if the object has had no dry run. */
export function describeOutsideChanges(
  seen: Manifest | undefined,
  live: Manifest | undefined,
  result: Manifest | undefined,
  isEdit: boolean,
): Prose[] {
  if (!live) return seen ? ['This object was deleted meanwhile. Applying creates it again.'] : []
  const conflicts = result ? findConflicts(seen, live, result, isEdit) : []
  const sentences = conflicts.slice(0, conflictsMax).map((conflict) => conflictText(conflict, isSecret(live)))
  if (conflicts.length > conflictsMax)
    sentences.push(`Applying also overwrites changes to ${counted(conflicts.length - conflictsMax, 'other field')}.`)
  if (!seen) {
    const creators = managedFieldsOf(live).flatMap(({ manager, subresource }) => (subresource ? [] : (manager ?? [])))
    return [prose`${whoText(creators.slice(0, 1))} created this object meanwhile.`, ...sentences]
  }
  if (seen.metadata.uid && seen.metadata.uid !== live.metadata.uid)
    return ['This object was deleted and created again meanwhile.', ...sentences]
  if (sentences.length > 0 || differencesFrom(live, seen).length === 0) return sentences
  return ['This object changed meanwhile. The review shows the difference from its latest version.']
}
