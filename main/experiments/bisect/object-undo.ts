/** The commands that take back the writes of some changes, and no others. */
import type { ShellCommand } from '../../../preload/contract/finding.ts'
import type { ObjectCache } from '../../api/kinds/object-cache.ts'
import { editsBetween } from '../../explain/diagnosis/history/edits.ts'
import type { Revision } from '../../explain/diagnosis/history/revisions.ts'
import { restoreCommand, undoOf } from '../../explain/diagnosis/history/undo.ts'
import type { Snapshot } from '../../explain/diagnosis/snapshot.ts'
import { reversePatch } from '../../explain/objects/change-commands.ts'
import { groupBy } from '../../explain/objects/group-by.ts'
import { keyOf, type ApiObject } from '../../explain/objects/object.ts'
import type { Command } from '../../explain/observer/history/command.ts'
import type { LoggedWrite } from '../../explain/observer/history/object-writes.ts'
import { reverted } from './revert.ts'

/** A controller replaces what it owns, so deleting that leaves nothing to undo. */
const isOwnDeletion = ({ before, after }: LoggedWrite): boolean =>
  !after && (before?.metadata.ownerReferences ?? []).some(({ controller }) => controller)

/** One for each object that differs from what it would be without these changes. */
export function revisionsOf(changes: readonly Command[], objects: ObjectCache): Revision[] {
  const writes = changes.flatMap((change) =>
    change.writes.flatMap((write) => (isOwnDeletion(write) ? [] : { ...write, time: change.before.time })),
  )
  return [...groupBy(writes, ({ object }) => [keyOf(object)]).values()].flatMap((own): Revision | [] => {
    const { object, apiVersion, time, before: first } = own[0]!
    const typed = (value: unknown): ApiObject => ({ ...(value as ApiObject), apiVersion, kind: object.kind })
    const stored = objects.get(object, object.namespace || undefined, object.name)
    const current = stored && !stored.metadata.deletionTimestamp ? typed(stored) : undefined
    const common = { object, time, user: '', program: '', current, isReplacement: false, edits: [], patch: [] }
    if (!first) return current ? { ...common, verb: 'created', before: undefined } : []
    const isDeleted = own.some(({ after }) => !after)
    // An object that a later change deleted stays deleted.
    if (!current) return isDeleted ? { ...common, verb: 'deleted', before: typed(first) } : []
    const before = typed(
      isDeleted
        ? first
        : own.reduceRight<unknown>((state, write) => reverted(write.before, write.after, state), current),
    )
    const edits = editsBetween(before, current)
    if (edits.length === 0) return []
    return { ...common, verb: 'changed', before, isReplacement: isDeleted, edits, patch: reversePatch(edits, current) }
  })
}

/** First every object is restored, newest first, and then the pods that read one restart. */
export function objectUndo(revisions: readonly Revision[], snapshot: Snapshot): ShellCommand[] {
  const undos = revisions.toReversed().map((revision) => {
    // Restoring the object is worth an experiment even if a pod that has read it cannot restart.
    return undoOf(revision, snapshot) ?? [restoreCommand(revision) ?? []].flat()
  })
  const restarts = new Map(undos.flatMap((each) => each.slice(1)).map((command) => [JSON.stringify(command), command]))
  return [...undos.flatMap((each) => each.slice(0, 1)), ...restarts.values()]
}
