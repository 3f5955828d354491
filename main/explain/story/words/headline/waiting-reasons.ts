/** The reasons under the heading of a story that waits for an object to settle. */
import { kindOfKey } from '../../../../api/machinery/component-record.ts'
import { prose } from '../../../../text/marked-text.ts'
import { relevance } from '../../acts/deciding.ts'
import { isOf, type StoryEvent } from '../../acts/event.ts'
import { who } from '../../acts/phrases.ts'
import { mostRelevant } from '../../outcome/explanation.ts'
import { firstResult, type StoryRule } from '../../outcome/rule.ts'
import type { StoryOutcome } from '../../outcome/story-outcome.ts'
import { movedText } from './availability.ts'
import {
  eventReasons,
  faultReasons,
  findingReasons,
  insertedAfterFirst,
  observationReasons,
  plainReasons,
  stateText,
  type Reason,
} from './reasons.ts'
import { budgetText } from './unchanged.ts'
import { controllerWaitOf, type Waiting } from './waiting-heading.ts'

interface WaitingWithTraffic extends Waiting {
  /** How live traffic fares meanwhile. */
  readonly traffic: readonly Reason[]
}

const relatedEvents = ({ events, isUnrelated }: StoryOutcome): StoryEvent[] =>
  events.filter(({ about: [object] }) => !object || !isUnrelated(object))

function movedReasons(outcome: StoryOutcome): Reason[] {
  const moved = movedText(outcome, (workload) => !outcome.isUnrelated(workload))
  return plainReasons(moved && prose`${moved}.`)
}

/** Adds the effects of the wait as the second reason. */
function withEffects(
  reasons: readonly Reason[],
  { entry, outcome, traffic }: WaitingWithTraffic,
): Reason[] | undefined {
  if (reasons.length === 0) return undefined
  if (kindOfKey(entry.object) !== 'Node')
    return insertedAfterFirst(reasons, [...traffic, ...plainReasons(budgetText(outcome))])
  const decision =
    outcome.events.filter(isOf('decided')).findLast(({ actor }) => actor === 'etcd') ??
    outcome.openDecisions.findLast(({ act }) => act.decision.type === 'waits')
  const effects = [...traffic, ...movedReasons(outcome), ...faultReasons(outcome), ...eventReasons(decision)]
  return insertedAfterFirst(reasons, effects)
}

/** Until the component tries again, Problems still shows the old failure, which would mislead. */
function notRetriedYet({ entry, outcome: { events, edits, finding } }: Waiting): Reason[] | undefined {
  const isStillBroken = finding && edits.some(({ object }) => object === entry.object)
  if (entry.record.kind !== 'handover' || isStillBroken) return undefined
  const actor = events.findLast(isOf('resumed'))?.actor ?? 'cluster'
  return plainReasons(`${who(actor)} has not retried yet, so your change has had no effect so far.`)
}

/** The user knows what they did to the node, but not why its pods moved so late. */
function podsMovedAfterFault({ outcome }: Waiting): Reason[] | undefined {
  const moved = movedReasons(outcome)
  if (moved.length === 0 || !outcome.fault?.act.target) return undefined
  const related = relatedEvents(outcome)
  return [...eventReasons(mostRelevant(related, relevance.choice), related), ...moved]
}

/** The scheduler knows what rules out each node. A finding knows better why a claim is unbound, or what a preemption did. */
function unschedulable(waiting: WaitingWithTraffic): Reason[] | undefined {
  const { wait, outcome } = waiting
  const isPodsFault = wait?.actor === 'scheduler' && wait.failed && outcome.finding?.diagnosis.origin?.kind === 'Pod'
  const hasPreempted = outcome.events.some(({ act, actor }) => actor === 'scheduler' && act.type === 'terminating')
  return isPodsFault && !hasPreempted ? withEffects(observationReasons(wait), waiting) : undefined
}

function heldDeletion(waiting: WaitingWithTraffic): Reason[] | undefined {
  const { wait, entry } = waiting
  const isHeld = wait?.act.type === 'decided' && entry.standing.mark === 'terminating'
  return isHeld ? withEffects(eventReasons(wait), waiting) : undefined
}

/** A pod that does not go also holds up its controller, which a finding about the pod or its node does not say. */
function heldController(waiting: WaitingWithTraffic): Reason[] | undefined {
  const { entry, outcome, wait } = waiting
  const decision = entry.standing.mark === 'terminating' ? controllerWaitOf(waiting) : undefined
  if (!decision) return undefined
  const cause = outcome.finding ? findingReasons(outcome) : eventReasons(wait)
  return withEffects([...eventReasons(decision), ...cause], waiting)
}

/** A finding explains the wait, unless the wait is for a component that is down. */
function waitOrFinding(waiting: WaitingWithTraffic): Reason[] | undefined {
  const { wait, outcome } = waiting
  const needsWait = !outcome.finding || wait?.act.type === 'unattended' || wait?.actor === 'etcd'
  const waitReasons = needsWait ? eventReasons(wait ?? outcome.openDecisions.at(-1)) : []
  return withEffects([...waitReasons, ...findingReasons(outcome)], waiting)
}

function currentStatus({ entry, outcome, traffic }: WaitingWithTraffic): Reason[] {
  const text = stateText(entry, outcome.familyOf(entry.object) === entry.object)
  const decision = mostRelevant(relatedEvents(outcome), relevance.rule)
  return [...eventReasons(decision), { text, isDiagnosis: true }, ...traffic]
}

export const waitingReasonRules: readonly StoryRule<WaitingWithTraffic, Reason[]>[] = [
  notRetriedYet,
  podsMovedAfterFault,
  unschedulable,
  heldController,
  heldDeletion,
  waitOrFinding,
  currentStatus,
]

export const waitingReasons = (waiting: WaitingWithTraffic): Reason[] => firstResult(waitingReasonRules, waiting) ?? []
