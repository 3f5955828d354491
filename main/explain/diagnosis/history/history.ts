import type { History, Suspect } from '../../../../preload/contract/finding.ts'
import { overlaps, pathText } from '../../objects/field-path.ts'
import { keyOf, referenceTo, sameReference, type ApiObject } from '../../objects/object.ts'
import { condition, type Diagnosis } from '../diagnosis.ts'
import { partsOf } from '../pod-settings.ts'
import { isKind, type Snapshot } from '../snapshot.ts'
import { fieldOf, workloadOf } from '../suspects.ts'
import { editStep } from '../wording.ts'
import { changeOf } from './change.ts'
import type { Edit } from './edits.ts'
import { KnownGood, roundingMs, takesEffectMs } from './known-good.ts'
import { newImageOf, withNewImage } from './new-image.ts'
import { createdAt, observationOf, type WorkingRecord } from './observation.ts'
import { changesOnPath, withSuspectedChange, withSuspectedSetting } from './path-suspects.ts'
import { failureText, isAbout, isInert, isNamedIn } from './proof.ts'
import { sourceOf, spanning, without, withoutInPods, type Revision } from './revisions.ts'
import { asStuckPod, isTooLate } from './too-late.ts'
import { asSymptom, isUnchanged } from './unchanged.ts'
import { readersOf, undoOf } from './undo.ts'

/** Whether the finding would be gone in a cluster with other objects. */
type ClearsIn = (snapshot: Snapshot) => boolean

export type FindingHistory = Partial<Diagnosis>

/** Each trial diagnoses again. */
const trialsMax = 24
/** Operators change these all the time, and they matter only on the failing path. */
const dataKinds = ['PersistentVolume', 'PersistentVolumeClaim', 'ConfigMap', 'Secret']
/** A new one does nothing until something refers to it. */
const passiveKinds = ['ConfigMap', 'Secret', 'ServiceAccount', 'Namespace', 'Role', 'ClusterRole']

/** When a change reached the pods. One that is read at start-up waits for a restart. */
function effectiveAt(revision: Revision, snapshot: Snapshot): number {
  const starts = readersOf(revision, snapshot).map(({ metadata }) => Date.parse(metadata.creationTimestamp ?? ''))
  return Math.max(revision.time, ...starts)
}

/** Whether the thing ever worked and what changed. A change becomes the culprit only if the evidence leads to it. */
export function pastOf(
  diagnosis: Diagnosis,
  snapshot: Snapshot,
  allRevisions: () => readonly Revision[],
  clearsIn: ClearsIn,
): FindingHistory {
  const evidence = snapshot.sources.evidence()
  // A component's finding comes with the history of its files.
  if (!evidence || diagnosis.history?.change || diagnosis.waitsFor || diagnosis.isUntried) return {}
  const { origin, call, missing, suspects = [] } = diagnosis
  const observation = observationOf(diagnosis, snapshot, evidence)
  const { watched, run, workedAt } = observation
  const known = new KnownGood(diagnosis, observation, snapshot)
  const isSound = (each: Revision): boolean => !each.isOverwritten && known.workedWith(each, each.edits)
  const parts = [
    origin,
    ...(diagnosis.path ?? []),
    ...(!call && isKind(origin, 'Pod') ? partsOf(origin, snapshot) : []),
  ]
  const path = new Set([...parts, workloadOf(origin, snapshot)].map((each) => keyOf(referenceTo(each))))
  const namespaces = new Set([
    '',
    ...parts.map(({ metadata }) => metadata.namespace),
    ...suspects.map(({ target }) => ('kind' in target ? target.namespace : '')),
  ])
  // Other objects do not change what the machines report, so only a suspect proves anything about a component.
  const isComponent = diagnosis.instance !== undefined && !call
  // What was there first is a condition that the newcomer fails to meet, and no change that broke it.
  const hasWorkedBefore = ({ time, verb }: Revision): boolean => {
    if (isComponent || (call && workedAt !== undefined)) return true
    // A pod's timestamp is rounded down, so it seems older than what one manifest created before it.
    const marginMs = verb === 'created' ? roundingMs : 0
    return watched ? run !== undefined && run.since + marginMs < time : createdAt(origin) <= time
  }
  const revisions = allRevisions().filter(
    (each) =>
      namespaces.has(each.object.namespace) &&
      each.time <= (call?.since ?? Infinity) + roundingMs &&
      hasWorkedBefore(each) &&
      !isTooLate(diagnosis, each, snapshot),
  )
  const isRecent = (revision: Revision): boolean => {
    if (run && !(call && workedAt !== undefined)) return revision.time + roundingMs > run.createdAt
    return workedAt === undefined || effectiveAt(revision, snapshot) + takesEffectMs > workedAt
  }
  // Undoing the creation of anything else would just remove the thing that fails.
  const isNewObstacle = ({ object, time }: Revision): boolean =>
    workedAt !== undefined &&
    time >= workedAt - roundingMs &&
    path.has(keyOf(object)) &&
    object.kind !== 'Pod' &&
    (!!call || object.kind !== origin.kind)
  // A change that has worked is no culprit, even if the error quotes it or its undo makes room.
  const recent = revisions.filter(
    (each) => (each.verb !== 'created' || isNewObstacle(each)) && isRecent(each) && !isSound(each),
  )
  const onPath = recent.filter(
    (each) => !each.isOverwritten && path.has(keyOf(each.object)) && each.edits.some((edit) => !isInert(edit)),
  )
  const text = revisions.length > 0 ? failureText(diagnosis, snapshot) : ''

  const tried = (): Revision | undefined => {
    const mayMatter = ({ object, verb }: Revision): boolean =>
      object.kind !== 'Pod' && (verb === 'deleted' || path.has(keyOf(object)) || !dataKinds.includes(object.kind))
    const trials = recent.filter(mayMatter).slice(0, trialsMax)
    // A trial proves nothing unless the finding returns when nothing is undone.
    if (trials.length === 0 || clearsIn(snapshot)) return undefined
    // Any call ends if its pod is no longer selected, which is a repair only if it once worked.
    const undone = call?.workedAt === undefined ? without : withoutInPods
    return trials.find((each) => clearsIn(undone(each, snapshot)))
  }
  // A policy acts only through its bindings.
  const bindings = parts
    .filter(({ kind }) => kind.endsWith('PolicyBinding'))
    .map((each) => ({ target: referenceTo(each) }))
  const named = (): Revision | undefined => {
    const about = revisions.filter(
      (each) =>
        [...suspects, ...bindings].some((suspect) => isAbout(suspect, each, text)) &&
        (each.verb !== 'created' || (run !== undefined && isRecent(each))) &&
        // Objects of several kinds often share a name.
        (each.verb !== 'deleted' || !missing || sameReference(each.object, missing)) &&
        (each.isOverwritten ? isRecent(each) : isComponent || !isSound(each)),
    )
    // A later addition to the same map or list rarely breaks it again.
    return (
      about.find(({ verb, edits }) => verb !== 'changed' || edits.some(({ before }) => before !== undefined)) ??
      about[0]
    )
  }
  // Of two objects that meet, the one that came or changed after it had begun to work.
  const own = keyOf(referenceTo(workloadOf(origin, snapshot)))
  const isLater = (each: Revision): boolean => {
    if (each.time > (call?.since ?? Infinity) + roundingMs || (call && (workedAt === undefined || isSound(each))))
      return false
    if (watched && !(run && each.time > run.since + roundingMs)) return false
    if (each.verb !== 'created') return suspects.some((suspect) => isAbout(suspect, each, text))
    const isIt = ({ target }: Suspect): boolean => 'kind' in target && sameReference(target, each.object)
    return keyOf(each.object) !== own && suspects.some(isIt)
  }
  const met = (): Revision | undefined =>
    allRevisions().find((each) => isLater(each) && !isTooLate(diagnosis, each, snapshot))
  const quoted = (): Revision | undefined => onPath.find(({ edits }) => edits.some((edit) => isNamedIn(text, edit)))
  const inferred = (): Revision | undefined => (diagnosis.isConflict ? met() : (named() ?? quoted()))
  const last = isComponent ? named() : (tried() ?? inferred())
  if (!last) {
    if (isComponent) return {}
    const history = plainHistory(observation, onPath, snapshot, evidence.since)
    const stuck = asStuckPod(diagnosis, allRevisions(), snapshot)
    if (stuck) return { ...stuck, history }
    const [blamed] = suspects
    const orSuspected = (past: FindingHistory): FindingHistory =>
      withPathSuspect(diagnosis, past, allRevisions(), known, snapshot)
    if (!blamed || !mayBeCleared(diagnosis) || !isUnchanged(blamed, diagnosis, known, snapshot))
      return orSuspected({ history })
    const release = diagnosis.isSymptom && !call ? newImageOf(blamed, onPath) : undefined
    if (release) {
      const change = changeOf(release.revision, undoOf(release.revision, snapshot))
      const until = Math.min(workedAt ?? change.time, change.time)
      return { ...withNewImage(diagnosis, release), history: { worked: true, until, change } }
    }
    const stoppedAt =
      call?.since ?? observation.failedAt ?? (workedAt === undefined ? Infinity : Math.max(workedAt, createdAt(origin)))
    const since = allRevisions()
      .filter((each) => !each.isOverwritten && each.time <= stoppedAt + roundingMs && hasWorkedBefore(each))
      .filter((each) => each.time > (run?.since ?? 0) + roundingMs && isRecent(each) && !isSound(each))
      .filter(({ verb, edits }) => verb !== 'changed' || edits.some((edit) => edit.path[1] !== 'annotations'))
    // Another namespace matters only through the nodes and the cluster's services.
    const near = since.filter(({ object }) => namespaces.has(object.namespace))
    const isUnlikely = ({ verb, object, edits }: Revision): boolean =>
      verb === 'created'
        ? passiveKinds.includes(object.kind) && !path.has(keyOf(object))
        : verb === 'changed' && edits.every((edit) => edit.path.includes('annotations'))
    const changes = (near.length > 0 ? near : since).toSorted((a, b) => Number(isUnlikely(a)) - Number(isUnlikely(b)))
    const nearby = changes[0] && changeOf(changes[0], undefined)
    const worked = history?.worked ? history : {}
    return orSuspected({
      ...asSymptom(diagnosis, blamed, changes, known, snapshot),
      history: { ...worked, nearby, unchanged: blamed },
    })
  }

  const source = sourceOf(last, allRevisions())
  // A component reloads its files, so its pods' ages do not show which version worked. Its error names the line.
  const isPinned = isComponent && addedValue(source, suspects[0]?.value)
  const proven = isPinned ? source : backToWorking(source, allRevisions(), known)
  const isInUse = diagnosis.isConflict && proven.verb === 'created' && isServing(proven.current, snapshot)
  // The change asks for something that the lab lacks, which is no mistake.
  const needsAddon = !!diagnosis.remedy && !!diagnosis.warning && sameReference(proven.object, referenceTo(origin))
  const change = changeOf(proven, isInUse || needsAddon ? undefined : undoOf(proven, snapshot))
  const until = Math.min(workedAt ?? proven.time, call?.since ?? Infinity)
  const hasWorked = workedAt !== undefined || run !== undefined || diagnosis.history?.worked
  const [culprit, ...others] = withCulprit(suspects, proven, text)
  const isEditable = !needsAddon && culprit !== suspects[0] && proven.verb === 'changed'
  const next = isEditable ? editStep(culprit, origin, snapshot, 'Correct the field that was changed') : diagnosis.next
  return { history: hasWorked ? { worked: true, until, change } : { change }, suspects: [culprit, ...others], next }
}

/** Gives a suspect to a failing call that has none. */
function withPathSuspect(
  found: Diagnosis,
  past: FindingHistory,
  revisions: readonly Revision[],
  known: KnownGood,
  snapshot: Snapshot,
): FindingHistory {
  const diagnosis = { ...found, ...past }
  const { call, suspects, checked } = diagnosis
  if (!call || suspects?.length) return past
  const [first, ...others] = checked ? changesOnPath(call, revisions, known, snapshot) : []
  if (!first) return { ...past, ...withSuspectedSetting(diagnosis, call, snapshot) }
  const [suspect] = withCulprit([], first.revision, '')
  const history = { ...past.history, nearby: changeOf(first.revision, undefined) }
  return { ...past, ...withSuspectedChange(diagnosis, suspect, [first, ...others]), history }
}

/** Whether the finding says that something fails because of one field. A conflict's fields are known to be sound alone. */
function mayBeCleared({ call, warning, isConflict, remedy, instance }: Diagnosis): boolean {
  return !remedy && !instance && (call !== undefined || (!warning && !isConflict))
}

/** Deleting it would break what works now. */
function isServing(object: ApiObject | undefined, snapshot: Snapshot): boolean {
  if (!object) return false
  const pods = isKind(object, 'Service') ? snapshot.podsOf(object) : snapshot.podsOfWorkload(object)
  return pods.some((pod) => condition(pod, 'Ready', 'True'))
}

/** Whether a change put a text into a field that lacked it before. */
function addedValue({ edits }: Revision, text: string | undefined): boolean {
  const has = (value: unknown): boolean => typeof value === 'string' && !!text && value.includes(text)
  return edits.some(({ before, after }) => has(after) && !has(before))
}

/** Extends a change over the earlier ones to its fields that failed too, so that its undo restores a value that worked. */
function backToWorking(last: Revision, revisions: readonly Revision[], known: KnownGood): Revision {
  let whole = last
  if (last.verb !== 'changed' || last.isReplacement) return last
  for (const each of revisions) {
    if (each.time >= whole.time || each.isReplacement || !sameReference(each.object, last.object)) continue
    if (!each.edits.some(({ path }) => whole.edits.some((edit) => overlaps(edit.path, path)))) continue
    if (!known.failedWith(each, whole)) break
    whole = spanning(each, [...each.edits, ...whole.edits]) ?? whole
  }
  return whole
}

function plainHistory(
  { watched, workedAt }: WorkingRecord,
  onPath: readonly Revision[],
  snapshot: Snapshot,
  since: number,
): History | undefined {
  // Adding a key or a variable breaks less often than changing or removing one.
  const last =
    onPath.find(({ edits }) => edits.some((edit) => !isInert(edit) && edit.before !== undefined)) ?? onPath[0]
  const nearby = last && changeOf(last, undefined)
  if (workedAt !== undefined) return { worked: true, until: workedAt, nearby }
  if (nearby) return { nearby }
  const workload = watched && workloadOf(watched, snapshot)
  if (!workload || (watched.kind !== 'Pod' && snapshot.podsOfWorkload(workload).length > 0)) return undefined
  return { worked: false, since: createdAt(workload) + roundingMs < since ? since : undefined }
}

function withCulprit(suspects: readonly Suspect[], revision: Revision, text: string): [Suspect, ...Suspect[]] {
  const { verb, object, current, edits } = revision
  const isOfObject = ({ target }: Suspect): boolean => 'kind' in target && sameReference(target, object)
  if (verb === 'deleted') return [{ target: object }, ...suspects.filter((suspect) => !isOfObject(suspect))]
  const own = suspects.find((suspect) => (verb === 'created' ? isOfObject(suspect) : isAbout(suspect, revision, text)))
  const edit = edits.find((each) => isNamedIn(text, each)) ?? edits.find((each) => !isInert(each)) ?? edits[0]
  // The index of a removed list item now belongs to the next one.
  const isRemoval = edit?.after === undefined && typeof edit?.path.at(-1) === 'number'
  const changed: Suspect =
    !edit || !current || isRemoval
      ? { target: object, field: edit && pathText(edit.path.slice(0, -1)) }
      : fieldOf(current, edit.path, changedLine(edit))
  const isPrecise = own?.field !== undefined && !own.field.endsWith('template.spec')
  return [isPrecise ? own : changed, ...suspects.filter((suspect) => suspect !== own)]
}

function changedLine({ before, after }: Edit): string | undefined {
  if (typeof before !== 'string' || typeof after !== 'string' || !after.includes('\n')) return undefined
  const old = new Set(before.split('\n'))
  return after
    .split('\n')
    .find((line) => !old.has(line))
    ?.trim()
}
