/** The heading for what became of the objects that the user wrote. */
import { isRunOf } from '../../../../../preload/contract/invocation.ts'
import { capitalized } from '../../../../../preload/contract/letter-case.ts'
import type { ObjectKey } from '../../../../../preload/contract/topics/records.ts'
import { code, prose, unmarked, type Prose } from '../../../../text/marked-text.ts'
import { counted } from '../../../../text/number.ts'
import { changesOf } from '../../../objects/change-words.ts'
import { gone } from '../../../observer/history/standing.ts'
import type { WriteEffect, WriteFacts } from '../../../observer/history/write-facts.ts'
import { isEviction, isOf } from '../../acts/event.ts'
import { objectsText } from '../../acts/phrases.ts'
import { isWorkload, isWorkloadOrPod, type Entry } from '../../outcome/entries.ts'
import { firstResult, isOneOf, type StoryRule } from '../../outcome/rule.ts'
import type { StoryOutcome } from '../../outcome/story-outcome.ts'
import { changedPartsText } from './changed-fields.ts'
import { nameOf } from './heading.ts'
import { objectHeading } from './object-heading.ts'

/** A longer list of names is replaced by a count. */
const subjectLengthMax = 50
/** The boolean fields of a spec that stop its controller, and the state that each one causes. */
const stoppedStates = new Map([
  ['paused', 'paused'],
  ['suspend', 'suspended'],
])

export interface Edits {
  readonly outcome: StoryOutcome
  /** The user's last write. */
  readonly last: WriteFacts
  readonly objects: readonly ObjectKey[]
  /** The objects, as the start of a sentence. */
  readonly subject: Prose
  /** The form of "to be" that agrees with the subject. */
  readonly was: 'was' | 'were'
}

function subjectOf(objects: readonly ObjectKey[]): Prose {
  if (objects.length === 1) return nameOf(objects[0]!)
  const names = [objectsText(objects), objectsText(objects, 1)].find(
    (text) => unmarked(text).length <= subjectLengthMax,
  )
  return capitalized(names ?? `${objects.length} objects`)
}

export function editsOf(outcome: StoryOutcome): Edits | undefined {
  const last = outcome.edits.at(-1)
  const objects = [...new Set(outcome.edits.map(({ object }) => object))]
  return last && { outcome, last, objects, subject: subjectOf(objects), was: objects.length > 1 ? 'were' : 'was' }
}

const areAll = ({ edits }: StoryOutcome, ...types: WriteEffect['type'][]): boolean =>
  edits.every(({ effect }) => types.includes(effect.type))

/** Finds the change, if the user only set or cleared a field such as `spec.paused`. */
function stopSwitchOf({ last, objects }: Edits): { state: string; isOn: boolean } | undefined {
  const [change, ...others] = changesOf(last.change?.before, last.change?.after, last.sentFields)
  if (!change || others.length > 0 || change.path.length !== 2 || objects.length > 1) return undefined
  const state = stoppedStates.get(String(change.path[1]))
  return state ? { state, isOn: Boolean(change.after) } : undefined
}

const workloadsWithPods = ({ outcome, objects }: Edits): Entry[] =>
  outcome.results.filter(
    (entry) => isWorkloadOrPod(entry) && objects.includes(entry.object) && outcome.podChanges.has(entry.object),
  )

function reverted({ outcome: { reversal, events }, last }: Edits): Prose | undefined {
  if (!reversal) return undefined
  const { effect, object } = reversal.write!
  const name = nameOf(last.object)
  if (effect.type === 'created')
    return object === last.object ? prose`${name} was deleted, but came back` : prose`${name} was replaced`
  const writes = events.filter(({ write }) => write?.object === last.object)
  if (effect.type === 'scaled')
    return prose`${name} was scaled again, to ${counted(writes.findLast(isOf('scaled'))!.act.to, 'replica')}`
  if (last.effect.type !== 'created') return prose`Your change to ${objectsText([last.object])} was undone`
  const state = writes.find(isOf('reached'))?.act.state
  if (state === 'Complete') return prose`${name} completed, and was then deleted`
  if (state === 'Failed') return prose`${name} failed, and was then deleted`
  return state ? prose`${name} became ${state}, and was then deleted` : prose`${name} was created, and then deleted`
}

function drained({ outcome: { command, edits, events } }: Edits): Prose | undefined {
  if (!isRunOf(command, 'kubectl', 'drain')) return undefined
  const eviction = events.find(({ record, write }) => write && isEviction(record))?.write
  const node = eviction?.node ?? edits.find(({ effect }) => effect.type === 'cordoned')?.name
  return node && prose`Node ${code(node)} was drained`
}

function deleted({ outcome, last, objects, subject, was }: Edits): Prose | undefined {
  if (!areAll(outcome, 'deleted', 'terminating')) return undefined
  const { familyOf, podChanges, targets } = outcome
  const hasReplacement = (pod: ObjectKey): boolean =>
    pod !== familyOf(pod) && Boolean(podChanges.get(familyOf(pod))?.created.size)
  if (last.kind === 'Pod' && objects.every(hasReplacement)) return prose`${subject} ${was} replaced`
  const recreated = targets.filter(({ object, standing }) => objects.includes(object) && standing !== gone)
  if (recreated.length === 0) return prose`${subject} ${objects.length > 1 ? 'are' : 'is'} gone`
  if (recreated.length === objects.length) return prose`${subject} ${was} deleted, but came back`
  return prose`${subject} were deleted, and ${recreated.length} of them came back`
}

function paused(edits: Edits): Prose | undefined {
  const change = stopSwitchOf(edits)
  return change?.isOn ? prose`${edits.subject} is ${change.state}` : undefined
}

function oneWorkload(edits: Edits): Prose | undefined {
  const { outcome } = edits
  const [workload, ...others] = workloadsWithPods(edits)
  if (!workload || others.length > 0) return undefined
  const { created, stopped } = outcome.podChanges.get(workload.object)!
  const hasChangedPods = created.size + stopped.size > 0
  return hasChangedPods || areAll(outcome, 'created', 'scaled') ? objectHeading(workload, outcome) : undefined
}

function newWorkloads(edits: Edits): Prose | undefined {
  const workloads = workloadsWithPods(edits)
  const areRunning = workloads.length > 1 && workloads.every(({ standing }) => standing.mark === 'running')
  if (!areRunning || !areAll(edits.outcome, 'created')) return undefined
  return prose`${capitalized(objectsText(workloads.map(({ object }) => object)))} are running`
}

function boundOrIssued({ outcome, last, objects, subject }: Edits): Prose | undefined {
  const state = outcome.events.filter(isOf('reached')).findLast(({ write }) => write!.object === last.object)?.act.state
  if (objects.length > 1 || (state !== 'Bound' && state !== 'Issued')) return undefined
  return state === 'Bound' ? prose`${subject} is bound` : prose`A certificate was issued for ${objectsText(objects)}`
}

function created({ outcome, subject, was }: Edits): Prose | undefined {
  return areAll(outcome, 'created') ? prose`${subject} ${was} created` : undefined
}

function severalObjects({ outcome, objects, subject }: Edits): Prose | undefined {
  if (objects.length === 1) return undefined
  if (areAll(outcome, 'scaled')) return prose`${subject} were scaled`
  return areAll(outcome, 'updated') ? prose`${subject} were updated` : prose`${subject} were applied`
}

function cordonedOrTainted({ last: { effect }, subject }: Edits): Prose | undefined {
  if (effect.type === 'untainted') return prose`${subject} had a taint removed`
  if (effect.type === 'uncordoned') return prose`${subject} is no longer cordoned`
  return isOneOf(effect.type, 'cordoned', 'tainted') ? prose`${subject} is ${effect.type}` : undefined
}

function resumed(edits: Edits): Prose | undefined {
  return stopSwitchOf(edits) ? prose`${edits.subject} was resumed` : undefined
}

function orphaned({ outcome, last, subject }: Edits): Prose | undefined {
  const isReleased = outcome.events.filter(isOf('released')).some(({ write }) => write!.object === last.object)
  return isReleased ? prose`${subject} no longer has an owner` : undefined
}

function notRolledOut({ outcome: { openDecisions, results }, last, subject }: Edits): Prose | undefined {
  const isWorkloadEdit = results.some((entry) => entry.object === last.object && isWorkload(entry))
  return isWorkloadEdit && openDecisions.length > 0 ? prose`${subject} was updated, but its pods were not` : undefined
}

function changed({ last, objects, subject }: Edits): Prose {
  const parts = changedPartsText(last)
  return parts ? prose`You changed ${parts} of ${objectsText(objects)}` : prose`${subject} was updated`
}

export const editHeadingRules: readonly StoryRule<Edits, Prose>[] = [
  reverted,
  drained,
  deleted,
  paused,
  oneWorkload,
  newWorkloads,
  boundOrIssued,
  created,
  severalObjects,
  cordonedOrTainted,
  resumed,
  orphaned,
  notRolledOut,
  changed,
]

/** Returns undefined if the user wrote nothing. */
export function editHeading(outcome: StoryOutcome): Prose | undefined {
  const edits = editsOf(outcome)
  return edits && firstResult(editHeadingRules, edits)
}
