import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { createDiagnoser } from '../../diagnosis/diagnose.ts'
import { lazy } from '../../diagnosis/lazy.ts'
import type { Command } from '../../observer/history/command.ts'
import type { StoryEvent } from '../acts/event.ts'
import { referencesOf, type Snapshots } from './findings.ts'

const judgedMax = 10

/** An error that Problems had for an object when the story began. */
export interface Repair {
  readonly object: ObjectKey
  readonly cause: string
}

/** The past does not change, and the timeline drops it before the history drops the story. */
const causesBefore = new WeakMap<Command, Map<ObjectKey, string | undefined>>()

/** The first of these objects, which are in order now, that was not when the command began. */
export function repairOf(
  snapshots: Snapshots,
  command: Command,
  objects: readonly ObjectKey[],
  events: readonly StoryEvent[],
): Repair | undefined {
  const known = causesBefore.get(command) ?? new Map<ObjectKey, string | undefined>()
  causesBefore.set(command, known)
  const created = new Set(events.flatMap(({ act, write }) => (act.type === 'created' ? write!.object : [])))
  const referenceOf = referencesOf(events)
  const judge = lazy(() => {
    const snapshot = snapshots.before(command)
    return snapshot && { snapshot, diagnose: createDiagnoser(snapshot) }
  })
  for (const object of objects.filter((each) => !created.has(each)).slice(0, judgedMax)) {
    if (!known.has(object)) {
      const diagnosis = judge()?.diagnose(judge()?.snapshot.find(referenceOf(object)) ?? undefined)
      known.set(object, diagnosis && !diagnosis.warning ? diagnosis.cause : undefined)
    }
    const cause = known.get(object)
    if (cause) return { object, cause }
  }
  return undefined
}
