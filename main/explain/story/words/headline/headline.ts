/** Chooses a story's heading and its reasons together, by the story's verdict. */
import { capitalized } from '../../../../../preload/contract/letter-case.ts'
import type { CommandName } from '../../../../../preload/contract/invocation.ts'
import { kindOfKey, nameOfKey } from '../../../../api/machinery/component-record.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'
import { gone } from '../../../observer/history/standing.ts'
import { relevance } from '../../acts/deciding.ts'
import { isOf } from '../../acts/event.ts'
import { commandName, objectsText } from '../../acts/phrases.ts'
import type { Entry } from '../../outcome/entries.ts'
import { mostRelevant } from '../../outcome/explanation.ts'
import type { RequestCourse } from '../../outcome/requests.ts'
import type { StoryOutcome } from '../../outcome/story-outcome.ts'
import type { VerdictOf } from '../../outcome/verdict.ts'
import { requestsText } from './availability.ts'
import { commandClause } from './command-clause.ts'
import { nameOf } from './heading.ts'
import { endedExplanation, eventReasons, findingReasons, plainReasons, stateText, type Headline } from './reasons.ts'
import { refusedReasons } from './refused-reasons.ts'
import { settledHeadline } from './settled.ts'
import { waitingHeading } from './waiting-heading.ts'
import { waitingReasons } from './waiting-reasons.ts'

export interface HeadlineOptions {
  readonly requests: readonly RequestCourse[]
  /** The story waits, but waiting longer will not help. */
  readonly isFailing: boolean
  /** If false, the heading names no cause. */
  readonly diagnoses: boolean
}

const aboutCommand = (command: CommandName, predicate: Prose): Omit<Headline, 'reasons'> => ({
  title: prose`${commandName(command)} ${predicate}`,
  titleBeside: prose`The command ${predicate}`,
})

function refusedHeadline(verdict: VerdictOf<'refused'>, outcome: StoryOutcome): Headline {
  const act = verdict.failure?.act
  const isRefused = act?.type === 'rejected' && act.code !== 404 && act.code < 500
  return {
    ...aboutCommand(verdict.command, isRefused ? 'was refused' : 'failed'),
    reasons: refusedReasons(verdict, outcome),
  }
}

function blockedHeadline({ refusal }: VerdictOf<'blocked'>, { command }: StoryOutcome, diagnoses: boolean): Headline {
  const { cause, obstacle } = refusal.act.rejection
  const text = prose`${nameOf(refusal.about[0]!)} cannot be evicted, because ${cause}.`
  return {
    ...aboutCommand(command!, diagnoses ? prose`is blocked by ${objectsText([obstacle!])}` : 'is waiting'),
    reasons: [{ text, event: refusal, isDiagnosis: true }],
  }
}

function lostHeadline(entry: Entry, outcome: StoryOutcome): Headline {
  const { events, finding } = outcome
  const title = prose`${nameOf(entry.object)} failed`
  if (!finding) return { title, reasons: [{ text: stateText(entry, true), isDiagnosis: true }] }
  const givingUp = events.filter(isOf('decided')).findLast(({ act }) => act.decision.type === 'gives-up')
  // A finding about the object itself explains less than the decision of its controller.
  const isAboutItself = finding.diagnosis.origin?.kind === kindOfKey(entry.object)
  if (isAboutItself && givingUp && givingUp.actor !== 'kubelet') return { title, reasons: eventReasons(givingUp) }
  return { title, reasons: [...findingReasons(outcome), ...eventReasons(givingUp)] }
}

/** A node's state during a fault, by what the fault struck. */
const nodeStates = { machine: 'down', network: 'unreachable', process: 'unavailable' } as const

function continuedHeadline(
  { object, standing }: Entry,
  { events, familyOf, fault, later }: StoryOutcome,
  requests: readonly RequestCourse[],
): Headline {
  const family = familyOf(object)
  const waits = events
    .filter(isOf('decided'))
    .filter(({ act: { decision } }) => decision.type === 'waits' && !decision.isMinor)
    .filter(({ about }) => familyOf(about[0]!) === family)
  const wasDown = kindOfKey(object) === 'Node' && fault?.failed
  // What a controller waited for meanwhile is not why a node was down.
  const wait = waits.findLast(({ failed }) => failed) ?? (wasDown ? undefined : waits.at(-1))
  const until = commandClause(later!, wasDown ? nameOfKey(object) : undefined)
  const label = wasDown ? 'Before that' : 'While it waited'
  const state = wasDown
    ? prose`was ${nodeStates[fault.act.target ?? 'process']} until ${until}`
    : prose`waited until ${until}`
  return {
    title: prose`${nameOf(family)} ${state}`,
    reasons: [
      ...(wait ? endedExplanation(label, capitalized(wait.act.decision.saw), { event: wait, isDiagnosis: true }) : []),
      ...plainReasons(...requests.map((course) => requestsText(course, true))),
      ...plainReasons(standing === gone && family === object && prose`${nameOf(object)} no longer exists.`),
    ],
  }
}

function scheduledHeadline(entry: Entry, { openDecisions, events }: StoryOutcome): Headline {
  const name = nameOf(entry.object)
  const status = plainReasons(stateText(entry, true))
  const own = events.filter(isOf('decided')).filter(({ about }) => about[0] === entry.object)
  const neverDue = own.findLast(({ act }) => act.decision.values?.type === 'never-due')
  if (neverDue) return { title: prose`${name} will never run`, reasons: eventReasons(neverDue) }
  const skips = own.flatMap((event) => {
    const { values } = event.act.decision
    return values?.type === 'runs-skipped' ? [{ event, ...values }] : []
  })
  const last = skips.at(-1)
  if (last) {
    const runs = skips.length > 1 || last.count > 1 ? 'several runs' : 'a run'
    return { title: prose`${name} skipped ${runs}`, reasons: [...eventReasons(last.event), ...status] }
  }
  const decision = openDecisions.at(-1) ?? mostRelevant(events, relevance.rule)
  return { title: prose`${name} is running on its schedule`, reasons: [...eventReasons(decision), ...status] }
}

export function headlineOf(outcome: StoryOutcome, { requests, isFailing, diagnoses }: HeadlineOptions): Headline {
  const { verdict, command } = outcome
  switch (verdict.type) {
    case 'refused':
      return refusedHeadline(verdict, outcome)
    case 'blocked':
      return blockedHeadline(verdict, outcome, diagnoses)
    case 'waiting': {
      const waiting = { entry: verdict.entry, wait: verdict.wait, isFailing, outcome }
      const traffic = plainReasons(...requests.map((course) => requestsText(course, false)))
      return { title: waitingHeading(waiting), reasons: waitingReasons({ ...waiting, traffic }) }
    }
    case 'lost':
      return lostHeadline(verdict.entry, outcome)
    case 'continued':
      return continuedHeadline(verdict.entry, outcome, requests)
    case 'scheduled':
      return scheduledHeadline(verdict.entry, outcome)
    case 'running':
      return { ...settledHeadline(outcome, requests), ...aboutCommand(command!, 'is still running') }
    case 'broken':
    case 'done':
      return settledHeadline(outcome, requests)
  }
}
