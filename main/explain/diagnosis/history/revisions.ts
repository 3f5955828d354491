import type { ObjectWrite } from '../../../../preload/contract/evidence.ts'
import { applyJsonPatch, type JsonPatchOperation } from '../../../api/machinery/json-patch.ts'
import { fieldAt, overlaps } from '../../objects/field-path.ts'
import { keyOf, type ApiObject } from '../../objects/object.ts'
import { present } from '../present.ts'
import type { Snapshot } from '../snapshot.ts'
import { editsBetween, reversalOf, type Edit } from './edits.ts'

/** A write that still has its effect. Deleting an object and creating it again counts as one change. */
export interface Revision extends Omit<ObjectWrite, 'before' | 'after'> {
  readonly before: ApiObject | undefined
  readonly current: ApiObject | undefined
  /** The deleted object still exists, so it cannot be created again. */
  readonly isTerminating?: boolean
  readonly isReplacement: boolean
  readonly edits: readonly Edit[]
  /** Takes a change back. */
  readonly patch: readonly JsonPatchOperation[]
  /** Its fields were changed again, so its edits lead from the values before it to the present ones. */
  readonly isOverwritten?: boolean
}

/** For each object. */
const overwrittenMax = 5

const cachedEdits = new WeakMap<ObjectWrite, readonly Edit[]>()
const trials = new WeakMap<Revision, { readonly base: Snapshot; readonly undone: Snapshot }>()

/** Empty if the write's versions were not kept. */
export function editsOf(write: ObjectWrite): readonly Edit[] {
  if (!cachedEdits.has(write)) cachedEdits.set(write, write.before ? editsBetween(write.before, write.after) : [])
  return cachedEdits.get(write) ?? []
}

/** One revision that takes the fields of `edits` back to what they were before `first`. Undefined if they are so again. */
export function spanning(first: Revision, edits: readonly Edit[]): Revision | undefined {
  const { before, current } = first
  if (!before || !current) return undefined
  const all = editsBetween(before, current).filter(({ path }) => edits.some((edit) => overlaps(edit.path, path)))
  const patch = reversalOf(all, current)
  return patch?.length ? { ...first, edits: all, patch, isOverwritten: true } : undefined
}

/** A claim that asks for the same again differs only in what binding had added, and no undo brings that back. */
function isSameClaim(before: ApiObject, current: ApiObject): boolean {
  const isOfBinding = ({ path, after }: Edit): boolean =>
    path[0] === 'metadata' || (path[1] === 'volumeName' && after === undefined)
  const isUnbound = current.kind === 'PersistentVolumeClaim' && fieldAt(current, ['status', 'phase']) !== 'Bound'
  return isUnbound && editsBetween(before, current).every(isOfBinding)
}

/** Newest first. */
export function revisionsOf(writes: readonly ObjectWrite[], snapshot: Snapshot): Revision[] {
  const revisions: Revision[] = []
  const recreated = new Map<string, ObjectWrite>()
  const ended = new Set<string>()
  const overwritten = new Map<string, number>()
  for (const write of writes.toReversed()) {
    const key = keyOf(write.object)
    const current = ended.has(key) ? undefined : snapshot.find(write.object)
    if (current === undefined) continue
    const before = write.before as ApiObject | undefined
    const common = { ...write, before, current: current ?? undefined, isReplacement: false, edits: [], patch: [] }
    const creation = recreated.get(key)
    if (write.verb === 'created') {
      if (current && !creation) recreated.set(key, write)
    } else if (write.verb === 'deleted') {
      ended.add(key)
      recreated.delete(key)
      if (!current || !creation)
        revisions.push({ ...common, current: undefined, isTerminating: Boolean(current?.metadata.deletionTimestamp) })
      else if (before && !isSameClaim(before, current))
        revisions.push({
          ...common,
          time: creation.time,
          verb: 'changed',
          isReplacement: true,
          edits: editsBetween(before, current),
        })
    } else if (current && before) {
      const edits = editsOf(write)
      const patch = reversalOf(edits, current)
      if (patch?.length) revisions.push({ ...common, edits, patch })
      else if (!patch && !write.workload && (overwritten.get(key) ?? 0) < overwrittenMax) {
        overwritten.set(key, (overwritten.get(key) ?? 0) + 1)
        revisions.push(...present(spanning(common, edits)))
      }
    }
  }
  for (const write of recreated.values())
    revisions.push({
      ...write,
      before: undefined,
      current: snapshot.find(write.object) ?? undefined,
      isReplacement: false,
      edits: [],
      patch: [],
    })
  return revisions.sort((a, b) => b.time - a.time)
}

/** The cluster's objects as they would be after the undo. Pods and statuses stay as they are. */
export function without(revision: Revision, snapshot: Snapshot): Snapshot {
  // Every finding tries the same revisions, and each such snapshot builds its own indexes.
  if (trials.get(revision)?.base !== snapshot)
    trials.set(revision, { base: snapshot, undone: undo(revision, snapshot) })
  return trials.get(revision)!.undone
}

const templateLabels = ['spec', 'template', 'metadata', 'labels']

/** Like `without`, but a workload's pods also get back their labels, as they would after the rollout. */
export function withoutInPods(revision: Revision, snapshot: Snapshot): Snapshot {
  const undone = without(revision, snapshot)
  const { current, edits, object } = revision
  if (!current || !edits.some(({ path }) => overlaps(path, templateLabels))) return undone
  const labelsOf = (workload: unknown): object => fieldAt(workload, templateLabels) ?? {}
  const [now, then] = [labelsOf(current), labelsOf(undone.find(object))]
  const relabeled = snapshot.podsOfWorkload(current).map((pod) => {
    const added = Object.entries(pod.metadata.labels ?? {}).filter(([key]) => !Object.hasOwn(now, key))
    return [pod, { ...pod, metadata: { ...pod.metadata, labels: { ...Object.fromEntries(added), ...then } } }] as const
  })
  return undone.withPods(new Map(relabeled))
}

function undo(revision: Revision, snapshot: Snapshot): Snapshot {
  const { verb, object, before, current, patch, isReplacement } = revision
  if (verb === 'created') return snapshot.with(object, undefined)
  if (current && !isReplacement)
    return snapshot.with(object, applyJsonPatch(JSON.parse(JSON.stringify(current)) as ApiObject, patch))
  const creationTimestamp = new Date(snapshot.now()).toISOString()
  const restored = before && {
    ...before,
    status: current?.status,
    metadata: { ...before.metadata, creationTimestamp, uid: current?.metadata.uid },
  }
  return snapshot.with(object, restored)
}

const reconcilesMs = 10_000

/** An operator would take back the undo of its own write, so the change to the object's owner stands for that write. */
export function sourceOf(revision: Revision, revisions: readonly Revision[]): Revision {
  const { ownerReferences = [], labels = {} } = (revision.current ?? revision.before)?.metadata ?? {}
  // An owner in another namespace can be named only in a label.
  const owners = [...ownerReferences.map(({ uid }) => uid), ...Object.values(labels)]
  const isSource = ({ verb, time, user, current, edits }: Revision): boolean =>
    user !== revision.user &&
    verb === 'changed' &&
    time <= revision.time &&
    revision.time - time < reconcilesMs &&
    edits.some(({ path }) => path[0] === 'spec') &&
    owners.includes(current?.metadata.uid ?? '-')
  return revisions.find(isSource) ?? revision
}
