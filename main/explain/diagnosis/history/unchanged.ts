/** A field that worked, and has not changed since, is only where the fault shows. */
import type { Suspect } from '../../../../preload/contract/finding.ts'
import { fieldAt, overlaps, parsePath } from '../../objects/field-path.ts'
import { keyOf, referenceTo, sameReference } from '../../objects/object.ts'
import { code, evidence, kubectl, type Diagnosis } from '../diagnosis.ts'
import type { Snapshot } from '../snapshot.ts'
import type { KnownGood } from './known-good.ts'
import { createdAt } from './observation.ts'
import { editsOf, type Revision } from './revisions.ts'
import { workloadOf } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import { counted } from '../../../text/number.ts'
import { joined, prose, unmarked, type Prose } from '../../../text/marked-text.ts'

/** The cluster changes these by itself, which the record of writes leaves out. */
const selfChanging = ['Node', 'Pod', 'Lease', 'PersistentVolume', 'PersistentVolumeClaim', 'Namespace']
const namedMax = 2
/** These decide how many pods have room, so they have not worked just because fewer pods run. */
const roomFields = /podAntiAffinity|topologySpreadConstraints|resources\.requests|hostPort|hostNetwork/

export function isUnchanged(
  { target, field = '' }: Suspect,
  { call }: Diagnosis,
  known: KnownGood,
  snapshot: Snapshot,
): boolean {
  // What a bare pod calls is fixed in its spec.
  const isRecorded = (kind: string): boolean =>
    !selfChanging.includes(kind) || (kind === 'Pod' && !!call && field.startsWith('spec.'))
  const object = 'kind' in target && isRecorded(target.kind) && snapshot.find(target)
  if (!object || !('kind' in target) || object.metadata.ownerReferences?.length) return false
  // A Job's pod that is Ready has not yet worked.
  if (object.kind === 'Job' && !fieldAt(object, ['status', 'succeeded'])) return false
  const path = parsePath(field)
  // The record of writes is bounded, so the present value itself must have worked.
  const present = { path, before: undefined, after: fieldAt(object, path) }
  if (!known.workedWith({ object: target, time: createdAt(object) }, [present])) return false
  return snapshot.sources.writes().every((write) => {
    if (write.verb !== 'changed' || !sameReference(write.object, target)) return true
    const edits = write.before && editsOf(write).filter((edit) => overlaps(edit.path, path))
    return edits?.length === 0 || known.workedWith(write, edits)
  })
}

/** Says that the setting has worked before, and why it is no longer enough if more pods now need room. */
function pastText(setting: string, unmet: ReturnType<KnownGood['unmetReplicas']>, isSurging: boolean): Prose {
  const worked = `This ${setting} worked while there were fewer pods.`
  if (unmet) return prose`${worked} ${titleOf(unmet.workload)} now needs room for ${counted(unmet.wanted, 'pod')}.`
  if (isSurging)
    return `${worked} The rollout needs room for an extra pod, because it starts a new pod before it stops an old one.`
  return `The same ${setting} worked before.`
}

/** Rewrites a finding whose suspect has not changed. `changes` were made since it last worked, the likeliest first. */
export function asSymptom(
  { cause, checked = [], evidence: facts, next, origin, code: type }: Diagnosis,
  { target, field, value }: Suspect,
  changes: readonly Revision[],
  known: KnownGood,
  snapshot: Snapshot,
): Partial<Diagnosis> {
  const limitsRoom =
    ('kind' in target && target.kind === 'ResourceQuota') ||
    roomFields.test(field ?? '') ||
    (type === 'unschedulable' && !!field?.endsWith('.volumes'))
  const unmet = limitsRoom ? known.unmetReplicas() : undefined
  const setting = field ? 'setting' : 'object'
  // Any other change may have taken the room.
  const isAlone = changes.every(({ object }) => sameReference(object, referenceTo(workloadOf(origin, snapshot))))
  const isSurging = limitsRoom && isAlone && known.isSurging()
  const lacksRoom = unmet !== undefined || isSurging
  const past = pastText(setting, unmet, isSurging)
  const title = 'kind' in target ? prose`${target.kind} ${code(target.name)}` : code(target.path)
  const place = field ? prose`${code(field)} of ${title}` : title
  const objects = new Map<string, Prose>()
  for (const { object, verb } of changes)
    if (!objects.has(keyOf(object))) objects.set(keyOf(object), prose`${object.kind} ${code(object.name)} was ${verb}`)
  const named = [...objects.values()].slice(0, namedMax)
  const more = objects.size > namedMax ? ', among other changes' : ''
  const since = named.length > 0 ? prose` Before the failure began, ${joined(named, ' and ')}${more}.` : ''
  return {
    cause: prose`${cause} ${past}${since}`,
    symptom: cause,
    // A limit that fewer pods fitted is still what stops this one.
    suspects: lacksRoom && isAlone ? [{ target, field, value }] : undefined,
    checked: [
      prose`${place} has not changed since ${lacksRoom ? 'it worked with fewer pods' : 'it last worked'}`,
      ...checked,
    ],
    evidence: [...facts, ...evidence(`Unchanged: ${unmarked(place)}`, value)],
    // What still works may depend on the field.
    next: next.type ? kubectl('describe', origin, prose`Read the status and events of ${titleOf(origin)}`) : next,
  }
}
