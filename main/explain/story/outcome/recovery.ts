/** Finds the waits, problems and reboots that a story brought to an end. */
import { machineOf } from '../../../../preload/contract/process-id.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { kindOfKey } from '../../../api/machinery/component-record.ts'
import { isSystemPod } from '../../observer/history/selection.ts'
import { isOf } from '../acts/event.ts'
import { isWorkloadOrPod, type Entry } from './entries.ts'
import type { Repair } from './repairs.ts'
import type { StoryOutcome } from './story-outcome.ts'

/** Tests whether the user wrote the workload or one of its dependents. */
export const isEdited = ({ edits, familyOf }: StoryOutcome, workload: ObjectKey): boolean =>
  edits.some(({ object }) => familyOf(object) === workload)

/** Tests whether the workload goes back to an earlier template. Only a Deployment's controller says so itself. */
export function isRolledBack(outcome: StoryOutcome, workload: ObjectKey): boolean {
  if (outcome.command?.invocation?.subcommands.includes('undo')) return isEdited(outcome, workload)
  const reuses = outcome.events.filter(isOf('decided')).filter(({ act }) => act.decision.type === 'reuses')
  return kindOfKey(workload) === 'Deployment' && reuses.some(({ about }) => about[0] === workload)
}

/** Finds an object that had been waiting for this story, and prefers a workload or a pod. */
export function unblockedEntry({ events, results, targets, familyOf, edits, fault }: StoryOutcome): Entry | undefined {
  const resumed = new Set(events.filter(isOf('resumed')).map(({ about }) => familyOf(about[0]!)))
  const unblocked = [...results, ...targets]
    .filter(({ object }) => resumed.has(object) && !edits.some((edit) => edit.object === object))
    .filter(({ object }) => !(fault?.act.result && isSystemPod(object)))
  return unblocked.find(isWorkloadOrPod) ?? unblocked[0]
}

/** Returns the problem that the story fixed. A Service that only lacked its new workload does not count as one. */
export function notableRepair({ repair, edits, podChanges, isUnrelated }: StoryOutcome): Repair | undefined {
  if (!repair || isUnrelated(repair.object)) return undefined
  const createsWorkload = edits.some(({ object, effect }) => effect.type === 'created' && podChanges.has(object))
  return !createsWorkload || kindOfKey(repair.object) === 'Node' ? repair : undefined
}

/** Tests whether a rebooting machine is up again, which the start of any of its services shows. */
export function hasRebooted({ fault, events }: StoryOutcome): boolean {
  if (fault?.act.state !== 'rebooting') return false
  const machine = machineOf(fault.record.process)
  return events
    .filter(isOf('noted'))
    .some(({ act, record, time }) => !act.failed && time > fault.time && machineOf(record.process) === machine)
}
