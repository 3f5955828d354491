/** Turns events, findings and faults into reasons, the sentences under a story's heading. */
import { capitalized } from '../../../../../preload/contract/letter-case.ts'
import type { ObjectKey } from '../../../../../preload/contract/topics/records.ts'
import { objectKeyOf } from '../../../../api/machinery/component-record.ts'
import { code, namesIn, prose, withFullStop, type Prose } from '../../../../text/marked-text.ts'
import { sentencesOf } from '../../../../text/sentences.ts'
import { isOf, objectOf, type ActOf, type StoryEvent } from '../../acts/event.ts'
import { messageText } from '../../acts/phrases.ts'
import { refusalText } from '../../acts/requests.ts'
import { isDiagnosis, wordsOf, wordsOfOne } from '../../acts/table.ts'
import { placementText } from '../../acts/writes.ts'
import type { Entry } from '../../outcome/entries.ts'
import { isPodDeletion, isReplacement } from '../../outcome/explanation.ts'
import type { StoryOutcome } from '../../outcome/story-outcome.ts'
import { nameOf } from './heading.ts'

export interface Reason {
  /** One sentence. */
  readonly text: Prose
  /** Replaces the text if this is the second reason, and both would be too long. */
  readonly short?: Prose | undefined
  /** The event that the text describes. Its chapter does not repeat the reason. */
  readonly event?: StoryEvent | undefined
  /** The text gives away a cause, so a lesson may hide it. */
  readonly isDiagnosis?: boolean
  /** It completes the explanation that the previous reason began. */
  readonly isContinuation?: boolean
  /** Set if the text no longer holds. It says when it did: "Before this change". */
  readonly label?: Prose | undefined
  /** The object of a finding, whose text may call it "the pod" or "the Job". */
  readonly subject?: ObjectKey | undefined
}

/** A heading, and the reasons that explain it. The most informative reason comes first. */
export interface Headline {
  readonly title: Prose
  /** For a title that names the command. */
  readonly titleBeside?: Prose | undefined
  readonly reasons: readonly Reason[]
}

/** A longer message from a program or a status is cut. */
export const messageLengthMax = 200

/** Makes a reason of each text that is present. */
export const plainReasons = (...texts: (Prose | false | undefined)[]): Reason[] =>
  texts.flatMap((text) => (text ? { text } : []))

/** Returns how many of the reasons belong to the first explanation. */
export function firstExplanationLength(reasons: readonly Reason[]): number {
  const next = reasons.findIndex(({ isContinuation }, index) => index > 0 && !isContinuation)
  return next < 0 ? reasons.length : next
}

export const insertedAfterFirst = (reasons: readonly Reason[], inserted: readonly Reason[]): Reason[] =>
  reasons.toSpliced(firstExplanationLength(reasons), 0, ...inserted)

/** Makes a reason of each sentence of one explanation. */
export const explanation = (text: Prose, source: Omit<Reason, 'text'>): Reason[] =>
  sentencesOf(withFullStop(text)).map((sentence, index) => ({ ...source, text: sentence, isContinuation: index > 0 }))

/** Gives an explanation that no longer holds. A later sentence that names nothing is a general rule, and is left out. */
export const endedExplanation = (label: Prose, text: Prose, source: Omit<Reason, 'text'>): Reason[] =>
  explanation(text, { ...source, label }).filter((each) => !each.isContinuation || namesIn(each.text).length > 0)

function refusalSentences({ act: { rejection } }: StoryEvent<ActOf<'rejected'>>): Prose {
  const text = refusalText(rejection)
  return rejection.standsAlone ? capitalized(text) : prose`The API server refused the request, because ${text}`
}

/** Groups the events in `among` that took the same step as `event`, for the same reason. */
function groupOf(event: StoryEvent, among: readonly StoryEvent[]): StoryEvent[] {
  const sameStep = among.filter(({ stepKey, saw }) => saw && stepKey === event.stepKey)
  // Pods are deleted one by one, so each reconcile that replaces some of them sees different counts.
  return isReplacement(event) && among.some(isPodDeletion) ? sameStep : sameStep.filter(({ saw }) => saw === event.saw)
}

/** Words a group, at length and as briefly as possible. */
function groupWords(shown: StoryEvent, events: readonly StoryEvent[]): { full: Prose; shortest: Prose | undefined } {
  const count = new Set(events.map(objectOf)).size
  const { forms = [], sentence } = count > 1 ? wordsOf({ events, shown, count }) : wordsOfOne(shown)
  // Forms are ordered from the longest to the shortest. Those of several replacements may all lack the reason.
  const [longest = sentence] = forms
  return { full: isReplacement(shown) ? sentence : longest, shortest: forms.at(-1) }
}

/** Describes an event with its reason. It also counts the events in `among` that have the same reason. */
export function eventReasons(event: StoryEvent | undefined, among: readonly StoryEvent[] = []): Reason[] {
  if (!event) return []
  if (event.act.type === 'bound') {
    // A workload's heading does not say that this pod has a node, so the nodes that were ruled out would read as a fault.
    const placed = prose`Pod ${code(event.subject)} was placed on ${code(event.act.node)}. It ${event.rules}.`
    return [{ text: event.rules && event.write?.owner ? placed : placementText({ events: [event] }), event }]
  }
  const source = { event, isDiagnosis: isDiagnosis(event) }
  if (isOf('rejected')(event)) return [{ ...source, text: refusalSentences(event) }]
  const { full, shortest } = groupWords(event, groupOf(event, among))
  const texts = sentencesOf(full)
  const short = texts.length === 1 && event.act.type === 'decided' ? shortest : undefined
  return texts.map((text, index) => ({ ...source, text, short, isContinuation: index > 0 }))
}

/** States what a component observed, without what it did about that. */
export const observationReasons = (event: StoryEvent | undefined): Reason[] =>
  event?.saw ? explanation(capitalized(event.saw), { event, isDiagnosis: true }) : []

export function findingReasons({ finding, events }: StoryOutcome): Reason[] {
  if (!finding) return []
  const { cause, symptom = cause, consequence = '', warning, origin } = finding.diagnosis
  const decision = events.filter(isOf('decided')).findLast(({ failed, about }) => failed && about[0] === finding.object)
  const source = {
    isDiagnosis: true,
    // The finding names only the best node, so the scheduler's chapter still has to describe all of them.
    event: decision?.actor === 'scheduler' ? undefined : decision,
    subject: origin ? objectKeyOf(origin.kind, origin) : finding.object,
  }
  if (finding.hasEnded && !warning) return endedExplanation('At that time', symptom, source)
  return [...explanation(symptom, source), ...explanation(consequence, source)]
}

/** States what depended on the target of a fault, or what a tool did to its machine. */
export function faultReasons({ fault, command, events }: StoryOutcome): Reason[] {
  // A fault's effect is written in advance, and assumes that the other members of etcd keep their quorum.
  const hasLostQuorum = events.filter(isOf('decided')).some(({ actor, failed }) => actor === 'etcd' && failed)
  return plainReasons(!hasLostQuorum && fault?.act.effect, command?.report)
}

/** Describes an object's status, and names the object unless the heading does. */
export function stateText({ object, standing }: Entry, isInHeading: boolean): Prose {
  const status = messageText(standing.sentence, messageLengthMax)
  return isInHeading ? prose`${capitalized(status)}.` : prose`${nameOf(object)} reports “${status}”.`
}
