/** The reasons under the heading of a settled story. They come only from the causes of what it achieved. */
import { kindOfKey } from '../../../../api/machinery/component-record.ts'
import { capitalized } from '../../../../../preload/contract/letter-case.ts'
import { code, prose } from '../../../../text/marked-text.ts'
import { lengthText } from '../../../../text/time.ts'
import { relevance, relevanceOf } from '../../acts/deciding.ts'
import { isOf, objectOf, revisionOf, type ActOf, type StoryEvent } from '../../acts/event.ts'
import { listedNames, objectsText } from '../../acts/phrases.ts'
import { consequenceText } from '../../acts/requests.ts'
import { isNode, isWorkload } from '../../outcome/entries.ts'
import { decidingEvent, isPodDeletion, longestWait, mostRelevant } from '../../outcome/explanation.ts'
import { isEdited, notableRepair, unblockedEntry } from '../../outcome/recovery.ts'
import { isOneOf } from '../../outcome/rule.ts'
import type { StoryOutcome } from '../../outcome/story-outcome.ts'
import type { Achievement } from './achievement.ts'
import { downtimeText, minimumReadyText, movedText, serviceText } from './availability.ts'
import { commandClause } from './command-clause.ts'
import { nameOf } from './heading.ts'
import { endedExplanation, eventReasons, faultReasons, plainReasons, stateText, type Reason } from './reasons.ts'
import { budgetText, unchangedTexts } from './unchanged.ts'

export interface Settled {
  readonly achievement: Achievement
  readonly outcome: StoryOutcome
  /** The events on objects that the outcome depends on. */
  readonly related: readonly StoryEvent[]
  /** Those of them that led to the achievement. */
  readonly causes: readonly StoryEvent[]
}

/** Finds the workload's events and all their causes. Lost data and the calls of clients count too. */
function causesOf(
  { workload }: Achievement,
  outcome: StoryOutcome,
  related: readonly StoryEvent[],
): readonly StoryEvent[] {
  if (!workload) return related
  const concernsWorkload = (event: StoryEvent): boolean =>
    event.about.some((object) => outcome.familyOf(object) === workload) ||
    relevanceOf(event) === relevance.loss ||
    isOneOf(event.act.type, 'blocked', 'arrived')
  const found = new Set(related.filter(concernsWorkload))
  for (const event of found) for (const cause of event.causes) found.add(cause)
  return related.filter((event) => found.has(event))
}

export function settledOf(achievement: Achievement, outcome: StoryOutcome): Settled {
  const related = outcome.events.filter((event) => {
    const object = objectOf(event)
    return !object || !(outcome.isUnrelated(object) || outcome.isOvertaken(event))
  })
  return { achievement, outcome, related, causes: causesOf(achievement, outcome, related) }
}

const resumptionOf = ({ achievement, outcome, causes }: Settled): StoryEvent<ActOf<'resumed'>> | undefined =>
  causes.filter(isOf('resumed')).find(({ about }) => outcome.familyOf(about[0]!) === achievement.unblocked)

/** Tests whether a wait was for another object or for a component. That explains more than the old problem does. */
function namesWhatItAwaited({ act: { handover }, about }: StoryEvent<ActOf<'resumed'>>): boolean {
  return handover.supply === undefined ? handover.wait.type === 'absence' : handover.supply !== about[0]
}

function earlierCommands({ outcome: { others, command } }: Settled): Reason[] {
  const { heldEdits, unblocking } = others
  if (unblocking) {
    const obstacle = objectsText([unblocking.obstacle])
    const text =
      unblocking.refused === command
        ? prose`${capitalized(obstacle)} blocked the command until ${commandClause(unblocking.allowedBy)}.`
        : prose`After this change, ${obstacle} no longer blocked ${code(unblocking.refused.title)}, which could continue.`
    return [{ text, isDiagnosis: true }]
  }
  if (heldEdits.length === 0) return []
  const changes = heldEdits.length > 1 ? 'changes' : 'change'
  return plainReasons(
    prose`This rolled out the ${changes} that you made earlier with ${listedNames(heldEdits.map(({ title }) => title))}.`,
  )
}

function reversal({ outcome }: Settled): Reason[] {
  return eventReasons(outcome.reversal)
}

function fault({ outcome }: Settled): Reason[] {
  return faultReasons(outcome)
}

function bypassedBudget({ outcome }: Settled): Reason[] {
  return plainReasons(budgetText(outcome))
}

function openDecision({ outcome, causes }: Settled): Reason[] {
  // Nothing is written when a node's heartbeats get through again, so the kubelet's wait only seems to be open.
  const isAboutHeartbeats = ({ actor, about }: StoryEvent): boolean =>
    actor === 'kubelet' && kindOfKey(about[0]!) === 'Node'
  const open = outcome.openDecisions.filter((event) => causes.includes(event) && !isAboutHeartbeats(event))
  return eventReasons(open.findLast(({ act }) => act.decision.type === 'keeps') ?? open.at(-1), open)
}

export function endedWait(settled: Settled): Reason[] {
  if (!settled.achievement.isRecovery || fixedProblem(settled).length > 0) return []
  return eventReasons(resumptionOf(settled)).slice(0, 1)
}

function decision(settled: Settled): Reason[] {
  const event = decidingEvent(settled.causes, settled.outcome)
  // The problem that ended explains a repair better than a rule that a component followed meanwhile.
  if (event && relevanceOf(event) === relevance.rule && fixedProblem(settled).length > 0) return []
  return eventReasons(event, settled.related)
}

function fixedProblem(settled: Settled): Reason[] {
  const { achievement, outcome } = settled
  const [repair, resumption] = [notableRepair(outcome), resumptionOf(settled)]
  if (!achievement.isRecovery || !repair || (resumption && namesWhatItAwaited(resumption))) return []
  if (outcome.fault?.act.state === 'powered on' && isNode(repair.object))
    return [{ text: prose`${nameOf(repair.object)} is powered on again.`, isDiagnosis: true }]
  // A workload can recover while its node is still down, so the text must not say that the node's problem has ended.
  const isFromNode = isNode(repair.origin) && !isNode(repair.object)
  const label = isFromNode
    ? prose`Why ${objectsText([outcome.familyOf(repair.object)])} had been failing`
    : 'Before this change'
  return endedExplanation(label, repair.cause, { isDiagnosis: true, subject: repair.origin })
}

function longWait({ causes }: Settled): Reason[] {
  const wait = longestWait(causes)
  if (!wait) return []
  const { event, ms } = wait
  return endedExplanation(`During a wait of ${lengthText(ms)}`, capitalized(event.saw ?? ''), {
    event,
    isDiagnosis: true,
  })
}

function downtime({ outcome: { services } }: Settled): Reason[] {
  return plainReasons(services[0] && downtimeText(services[0]))
}

function movedPods({ outcome, causes }: Settled): Reason[] {
  if (causes.some(isPodDeletion)) return []
  const moved = movedText(outcome, (workload) => !outcome.isUnrelated(workload))
  return plainReasons(moved && prose`${moved}.`)
}

function availability({ outcome }: Settled): Reason[] {
  const [service] = outcome.services
  return plainReasons(service ? serviceText(service) : minimumReadyText(outcome))
}

function consequenceOfEdit({ outcome, causes }: Settled): Reason[] {
  const [edit, ...others] = outcome.edits
  if (!edit || others.length > 0 || outcome.reversal) return []
  if (!isOneOf(edit.effect.type, 'cordoned', 'uncordoned', 'tainted', 'untainted', 'deleted')) return []
  const event = causes.find(({ act }) => act === edit.effect)
  const text = event && consequenceText(event.write!)
  return text ? [{ text, event }] : []
}

function emptyUpgrade({ outcome: { edits, command }, causes }: Settled): Reason[] {
  const isUpgrade = causes.some((event) => event.act.type === 'created' && Number(revisionOf(event)) > 1)
  return plainReasons(
    isUpgrade &&
      edits.length === 0 &&
      command?.exitCode === 0 &&
      'The new revision changed none of the release’s objects.',
  )
}

function unchangedObjects({ outcome }: Settled): Reason[] {
  return unblockedEntry(outcome) || outcome.reversal ? [] : plainReasons(...unchangedTexts(outcome))
}

/** Every rule that applies adds its reasons, and the panel shows the first two. So the most informative comes first. */
export const settledReasonRules: readonly ((settled: Settled) => Reason[])[] = [
  earlierCommands,
  reversal,
  fault,
  bypassedBudget,
  openDecision,
  endedWait,
  decision,
  fixedProblem,
  longWait,
  downtime,
  movedPods,
  availability,
  consequenceOfEdit,
  emptyUpgrade,
  unchangedObjects,
]

/** Describes the routine work, for a story in which nothing else happened. */
function routineReasons({ achievement, outcome, causes }: Settled): Reason[] {
  const { results, edits, podChanges } = outcome
  const [workload, ...others] = results.filter(isWorkload)
  // One workload's routine does not explain what happened to the others.
  if (others.length > 0) return []
  const isAboutEdit = ({ act, about }: StoryEvent): boolean => act.type === 'decided' && about[0] === edits[0]?.object
  const editDecision = podChanges.size === 0 ? causes.findLast(isAboutEdit) : undefined
  const usual = mostRelevant(causes, relevance.usual) ?? editDecision
  if (usual) return eventReasons(usual, causes)
  if (workload?.standing.mark !== 'running' || !podChanges.get(workload.object)?.created.size) return []
  const isInHeading = achievement.workload === workload.object || isEdited(outcome, workload.object)
  return plainReasons(stateText(workload, isInHeading))
}

export function settledReasons(settled: Settled): Reason[] {
  const reasons = settledReasonRules.flatMap((rule) => rule(settled))
  return reasons.length > 0 ? reasons : routineReasons(settled)
}
