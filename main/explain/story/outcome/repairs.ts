import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { kindOfKey, nameOfKey, objectKeyOf } from '../../../api/machinery/component-record.ts'
import type { Prose } from '../../../text/marked-text.ts'
import { createDiagnoser } from '../../diagnosis/diagnose.ts'
import { lazy } from '../../diagnosis/lazy.ts'
import { memo } from '../../objects/memo.ts'
import type { Command } from '../../observer/history/command.ts'
import { isSystemPod } from '../../observer/history/selection.ts'
import type { StoryEvent } from '../acts/event.ts'
import { referencesOf, type Snapshots } from './findings.ts'

const diagnosedMax = 10

/** An error that Problems had for an object when the story began. */
export interface Repair {
  readonly object: ObjectKey
  readonly cause: Prose
  /** The object on which the cause was found, such as a workload's pod or its node. */
  readonly origin: ObjectKey
}

/** The past does not change, and the timeline drops it before the history drops the story. */
const earlierErrors = memo<Repair | undefined>()

/** Finds the first of these healthy objects that had an error when the command began. */
export function repairOf(
  snapshots: Snapshots,
  command: Command,
  objects: readonly ObjectKey[],
  events: readonly StoryEvent[],
): Repair | undefined {
  const created = new Set(events.flatMap(({ act, write }) => (act.type === 'created' ? write!.object : [])))
  const referenceOf = referencesOf(events)
  const earlier = lazy(() => {
    const snapshot = snapshots.before(command)
    return snapshot && { snapshot, diagnose: createDiagnoser(snapshot) }
  })
  function errorOf(object: ObjectKey): Repair | undefined {
    const { snapshot, diagnose } = earlier() ?? {}
    // A static pod's mirror may be out of date, or be created again.
    const name = `${kindOfKey(object)}/${nameOfKey(object)}`
    const own = isSystemPod(object) && snapshot?.sources.componentProblems().find((each) => each.objects.includes(name))
    const diagnosis = own
      ? own.fault
      : !created.has(object) && diagnose?.(snapshot?.find(referenceOf(object)) ?? undefined)
    if (!diagnosis || diagnosis.warning) return undefined
    const origin = 'origin' in diagnosis ? objectKeyOf(diagnosis.origin.kind, diagnosis.origin) : object
    return { object, cause: diagnosis.cause, origin }
  }
  for (const object of objects.filter((each) => !created.has(each) || isSystemPod(each)).slice(0, diagnosedMax)) {
    const error = earlierErrors(command, [], () => errorOf(object), object)
    if (error) return error
  }
  return undefined
}
