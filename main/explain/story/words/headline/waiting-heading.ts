/** The heading of a story that waits for an object to settle. */
import { isRunOf } from '../../../../../preload/contract/invocation.ts'
import type { ObjectKey } from '../../../../../preload/contract/topics/records.ts'
import { kindOfKey } from '../../../../api/machinery/component-record.ts'
import { counted } from '../../../../text/number.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'
import { unnoticed } from '../../../observer/history/standing.ts'
import { awaitedPodOf, isOf, type StoryEvent } from '../../acts/event.ts'
import { objectsText } from '../../acts/phrases.ts'
import { isWorkload, type Entry } from '../../outcome/entries.ts'
import { isRolledBack } from '../../outcome/recovery.ts'
import { firstResult, type StoryRule } from '../../outcome/rule.ts'
import type { StoryOutcome } from '../../outcome/story-outcome.ts'
import { editHeading } from './edit-heading.ts'
import { joinedClauses, nameOf, nodeHeading } from './heading.ts'

export interface Waiting {
  /** The object that has not settled. */
  readonly entry: Entry
  /** The event in which a component gave its reason to wait. */
  readonly wait: StoryEvent | undefined
  /** Waiting longer will not help. */
  readonly isFailing: boolean
  readonly outcome: StoryOutcome
}

/** Writes "Deployment `web` has 2 of 3 pods ready", unless all are ready. */
function readinessText(workload: ObjectKey, { podChanges }: StoryOutcome): Prose | undefined {
  const { ready = [], desired = 0 } = podChanges.get(workload) ?? {}
  const last = ready.at(-1) ?? desired
  return last < desired ? prose`${nameOf(workload)} has ${last} of ${counted(desired, 'pod')} ready` : undefined
}

function etcdWithoutQuorum({ wait }: Waiting): string | undefined {
  return wait?.actor === 'etcd' ? 'etcd does not accept writes' : undefined
}

function nodeState({ object, standing }: Entry, outcome: StoryOutcome): Prose {
  const reported = nodeHeading(object, outcome)
  if (reported) return reported
  // A fault's repair also waits for the control plane to notice.
  const isRepaired = outcome.fault?.failed === false
  if (standing === unnoticed && !isRepaired) return prose`${nameOf(object)} is down, but is still shown as Ready`
  return prose`Waiting for ${nameOf(object)} to become Ready`
}

function node({ entry, outcome }: Waiting): Prose | undefined {
  if (kindOfKey(entry.object) !== 'Node') return undefined
  const state = nodeState(entry, outcome)
  // A forced deletion let its workload recover in a later story.
  const recovered = outcome.forceDeleted && outcome.familyOf(outcome.forceDeleted.object)
  const shortages = outcome.results
    .filter((result) => isWorkload(result) && result.object !== recovered)
    .flatMap(({ object }) => readinessText(object, outcome) ?? [])
  const effect = shortages.length > 1 ? `${shortages.length} workloads are missing pods` : shortages[0]
  return joinedClauses(state, 'and', effect) ?? state
}

/** Finds the decision by which the controller of the unsettled pod's workload still waits for that pod. */
export function controllerWaitOf({ entry, outcome }: Waiting): StoryEvent | undefined {
  const workload = outcome.results.find(({ object }) => object === outcome.familyOf(entry.object))
  if (!workload || workload.standing.isSettled) return undefined
  return outcome.openDecisions.findLast((event) => awaitedPodOf(event)?.pod === entry.object)
}

function terminating(waiting: Waiting): Prose | undefined {
  const { entry } = waiting
  if (entry.standing.mark !== 'terminating') return undefined
  // If the pod holds up the user's rollout, the rollout is the news.
  return (controllerWaitOf(waiting) && rollout(waiting)) ?? prose`${nameOf(entry.object)} is still Terminating`
}

function rollout({ entry, isFailing, outcome }: Waiting): Prose | undefined {
  const { familyOf, edits, events, podChanges } = outcome
  const workload = familyOf(entry.object)
  const pods = podChanges.get(workload)
  const isUpdated = edits.some(({ object, effect }) => object === workload && effect.type === 'updated')
  const hasCreatedDependents = events
    .filter(isOf('created'))
    .some(({ write }) => write!.owner && familyOf(write!.object) === workload)
  if (!pods || !isUpdated || !hasCreatedDependents || kindOfKey(workload) === 'Job') return undefined
  const subject = prose`The ${isRolledBack(outcome, workload) ? 'rollback' : 'rollout'} of ${objectsText([workload])}`
  if (!isFailing) return workload === entry.object ? undefined : prose`${subject} is in progress`
  const stuck = prose`${subject} is stuck`
  const keepsOldPods = pods.stopped.size === 0 && Boolean(pods.ready.at(-1))
  return keepsOldPods ? (joinedClauses(stuck, 'but', 'its old pods keep running') ?? stuck) : stuck
}

function stillRunning({ entry, isFailing }: Waiting): Prose | undefined {
  return entry.standing.mark === 'running' && !isFailing ? prose`${nameOf(entry.object)} is running` : undefined
}

function missingReplicas({ entry, outcome }: Waiting): Prose | undefined {
  return readinessText(outcome.familyOf(entry.object), outcome)
}

function failingPod({ entry: { object }, isFailing, outcome }: Waiting): Prose | undefined {
  if (!isFailing || kindOfKey(object) !== 'Pod') return undefined
  const creation = outcome.podChanges.get(outcome.familyOf(object))?.created.get(object)
  const isBound = outcome.events.filter(isOf('bound')).some(({ write }) => write!.object === object)
  const isUnscheduled = creation && !creation.node && !isBound
  return prose`${nameOf(object)} is ${isUnscheduled ? 'Pending' : 'not Ready'}`
}

export const waitingHeadingRules: readonly StoryRule<Waiting, Prose>[] = [
  etcdWithoutQuorum,
  node,
  terminating,
  rollout,
  stillRunning,
  missingReplicas,
  failingPod,
]

/** Describes what the user's edit achieved, if the story waits for a different workload. */
function achievedText({ entry, outcome }: Waiting): Prose | undefined {
  const { command, edits, targets, familyOf } = outcome
  const workload = familyOf(entry.object)
  const edited = targets.filter((target) => edits.some((edit) => edit.object === target.object))
  const isDrained = isRunOf(command, 'kubectl', 'drain') && command?.exitCode === 0
  const isEditDone = edited.every(({ object, standing }) => standing.isSettled && familyOf(object) !== workload)
  return (isDrained || isEditDone) && readinessText(workload, outcome) ? editHeading(outcome) : undefined
}

export function waitingHeading(waiting: Waiting): Prose {
  const state = firstResult(waitingHeadingRules, waiting) ?? prose`Waiting for ${objectsText([waiting.entry.object])}`
  return joinedClauses(achievedText(waiting), 'but', state) ?? state
}
