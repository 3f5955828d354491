/** The words for decisions, waits and the cloud's calls. */
import { asSentence, capitalized } from '../../../../preload/contract/letter-case.ts'
import { machineOf } from '../../../../preload/contract/process-id.ts'
import type { ComponentDecision, Handover, Wait } from '../../../../preload/contract/topics/decisions.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { failureText } from '../../../../preload/contract/network-wording.ts'
import { cloudWords } from '../../../../preload/contract/work-wording.ts'
import { kindOfKey } from '../../../api/machinery/component-record.ts'
import { groupBy } from '../../objects/group-by.ts'
import { shortKind } from '../../objects/short-kind.ts'
import { code, firstSentence, joined, mapNames, prose, unmarked, type Prose } from '../../../text/marked-text.ts'
import { withoutNumbers } from '../../../text/sentences.ts'
import { decisionSentence, twoSentenceDecisions } from './decision-sentences.ts'
import type { ActOf, StoryEvent } from './event.ts'
import { plural } from '../../../text/plural.ts'
import {
  listedNames,
  messageSentence,
  named,
  objectsText,
  oneOr,
  reasoned,
  who,
  whom,
  type Group,
  type Words,
} from './phrases.ts'

/** Of the different decisions in one step. */
const decisionsMax = 3

const waitingNouns: Readonly<Record<string, string>> = { etcd: 'etcd', helm: 'Release' }

/** Gives a decision a title that names no cause. */
function decisionTitle({ type, object }: ComponentDecision, actor: string): Pick<Words, 'noun' | 'title'> {
  if (type === 'elected') return { title: `New leader: ${actor}` }
  if (type !== 'waits' && type !== 'gives-up') return { title: `Decision of ${whom(actor)}` }
  return { noun: waitingNouns[actor] ?? kindOfKey(object), title: type === 'waits' ? 'waiting' : 'given up' }
}

type DecisionEvent = StoryEvent<ActOf<'decided'>>

/** Names the machine, after a space, where it matters which instance decided. */
function placeOf({ act: { decision }, actor, record }: DecisionEvent): Prose {
  const isOneOfMany =
    decision.type === 'elected' ? actor !== 'etcd' : actor === 'kubelet' && kindOfKey(decision.object) === 'Node'
  return isOneOfMany ? prose` on ${code(machineOf(record.process))}` : ''
}

function sentenceOf(event: DecisionEvent): Prose {
  const { values, saw, action, isCompound } = event.act.decision
  const actor = prose`${whom(event.actor)}${placeOf(event)}`
  if (values) return decisionSentence(values, actor)
  return saw ? reasoned(actor, saw, action, isCompound) : prose`${who(event.actor)}${placeOf(event)} ${action}.`
}

/** Returns the first sentence, if it has both the cause and the action. */
function briefReasonOf(event: DecisionEvent): Prose | undefined {
  const { values, saw } = event.act.decision
  const opening = firstSentence(sentenceOf(event))
  const isOnlyCause = values ? twoSentenceDecisions.has(values.type) : opening === firstSentence(asSentence(saw))
  return isOnlyCause ? undefined : opening
}

/** Groups each object's last decision with those that differ only in names and numbers. The group of `first` leads. */
function similarDecisions(events: readonly DecisionEvent[], first: DecisionEvent): DecisionEvent[][] {
  const lastOnes = [...new Map(events.map((event) => [event.subject, event])).values()]
  const groups = groupBy(lastOnes, ({ act, subject }) => [
    withoutNumbers(mapNames(act.decision.action, (name) => name.replaceAll(subject, '').replace(/\d+/g, ''))),
  ])
  return [...groups.values()].sort((a, b) => Number(b.includes(first)) - Number(a.includes(first)))
}

/** Counts the rest of a group whose first decision has been written out. */
function othersText({ length }: readonly DecisionEvent[], kind: string): string[] {
  if (length === 1) return []
  return [`The same applies to ${length > 2 ? `${length - 1} more ${plural(kind)}` : `one more ${kind}`}.`]
}

export function decidedWords({ shown, events }: Group<ActOf<'decided'>>): Words {
  const { decision } = shown.act
  const kind = shortKind(kindOfKey(decision.object))
  const own = events.filter((event) => event.subject === shown.subject)
  const [first, last] = [own[0]!, own.at(-1)!]
  // A later wait replaces an earlier one.
  const ownSentences = [...new Set((decision.type === 'waits' ? [last] : [first, last]).map(sentenceOf))]
  const [similar, ...different] = similarDecisions(events, last)
  const sentences = [
    ...ownSentences,
    ...othersText(similar!, kind),
    ...different.slice(0, decisionsMax - 1).flatMap((group) => [sentenceOf(group[0]!), ...othersText(group, kind)]),
  ]
  const isCounted = (decision.type === 'keeps' || decision.type === 'acts') && !decision.isFault
  const others = isCounted ? othersText(similar!, kind) : []
  const { action } = last.act.decision
  const actor =
    first.act.decision.action === action ? prose`${who(shown.actor)}${placeOf(shown)}` : `Later, ${whom(shown.actor)}`
  return {
    ...decisionTitle(decision, shown.actor),
    sentence: joined([...new Set(sentences)], ' '),
    forms: [joined(ownSentences, ' '), sentenceOf(last), prose`${actor} ${action}.`].map((form) =>
      joined([form, ...others], ' '),
    ),
    briefReason: briefReasonOf(last),
    deed: { action },
  }
}

const absences: Readonly<Record<string, readonly [subject: string, effect: string]>> = {
  'kube-scheduler': ['No scheduler is running', 'nothing chooses a node for'],
  'kube-controller-manager': ['No controller manager is running', 'no controller acts on'],
  kubelet: ['No kubelet is running on the node', 'nothing starts'],
}

export function unattendedWords(group: Group<ActOf<'unattended'>>): Words {
  const { about, act, predecessors } = group.shown
  const kind = kindOfKey(about[0]!)
  const [subject, effect] = absences[act.program]!
  const objects = named(group, kind)
  const isGone = predecessors.some((event) => event.act.type === 'deleted')
  const isStopping = act.program === 'kubelet' && predecessors.some((event) => event.act.type === 'terminating')
  const sentence = isStopping
    ? prose`${subject} to confirm that the containers have stopped, so ${objects} ${oneOr(group, 'stays', 'stay')} Terminating.`
    : prose`${subject}, so ${isGone ? 'no garbage collector deletes the objects that belong to' : effect} ${objects}.`
  return { noun: kind, title: 'waiting', sentence }
}

/** Completes "Pod `web` had been waiting". */
function waitText(wait: Wait, actor: string): Prose {
  if (wait.type === 'absence') return `, because no ${actor} was running.`
  // The clause is in the present tense, and no longer holds.
  if (wait.type === 'decision') return prose`. At that time, ${whom(actor)} reported that ${wait.decision.saw}.`
  if (wait.connection) return prose` to connect. ${failureText(wait.connection)}`
  return prose` for a name lookup, which depends on ${objectsText([wait.target])}.`
}

function awaitedText({ wait, supply }: Handover, actor: string): Prose {
  if (wait.type === 'absence') return ` for ${whom(actor)}`
  return supply ? prose` for ${objectsText([supply])}` : ''
}

/** Says since when an object had waited. A fault's title does not fit into a sentence. */
function sinceText(from: Handover['from']): Prose {
  return from?.invocation ? prose` ever since you ran ${code(from.title)}` : ''
}

function nextText({ wait, supply }: Handover, actor: string, object: ObjectKey): Prose {
  if (wait.type === 'absence') return `Now ${whom(actor)} catches up on the work that it missed.`
  if (wait.type === 'call') return 'After the change, it tries again.'
  if (!supply) return 'Now the wait is over.'
  if (supply === object) return `After this change, ${whom(actor)} checks it again.`
  return prose`${who(actor)} finds the change to ${objectsText([supply])} on its next attempt.`
}

export function resumedWords(group: Group<ActOf<'resumed'>>): Words {
  const { act, about, actor } = group.shown
  const { wait, supply, from } = act.handover
  const kind = kindOfKey(about[0]!)
  const waited = prose`${capitalized(named(group, kind))} had been waiting`
  const since = wait.type === 'absence' ? sinceText(from) : ''
  const isOnlyStep = supply === about[0] || (!supply && wait.type !== 'absence')
  return {
    noun: kind,
    title: 'unblocked',
    sentence: prose`${waited}${since}${waitText(wait, actor)} ${nextText(act.handover, actor, about[0]!)}`,
    forms: isOnlyStep ? [] : [prose`${waited}${awaitedText(act.handover, actor)}${sinceText(from)}.`],
  }
}

const cloudTitles: Readonly<Record<string, readonly [noun: string, done: string, does: string]>> = {
  PutLoadBalancer: ['load balancer', 'ensured', 'sets up'],
  DeleteLoadBalancer: ['load balancer', 'deleted', 'removes'],
  PutRoute: ['route', 'created', 'sets up'],
  DeleteRoute: ['route', 'deleted', 'removes'],
  DescribeInstances: ['instance', 'looked up', 'looks up'],
}

export function cloudCallWords({ events, shown, count }: Group<ActOf<'cloud'>>): Words {
  const { operation, reason, state, result } = shown.act.call
  const [noun, title, does] = cloudTitles[operation]!
  const outcome = {
    pending: 'It waits for the answer.',
    done: asSentence(result ?? ''),
    failed: prose`The call fails and will be retried. ${messageSentence(unmarked(result ?? ''))}`,
  }[state]
  const [, todo] = cloudWords(operation)
  const acts = `${shown.actor} ${state === 'done' ? does : `tries to ${todo}`}`
  const attempt = state === 'failed' ? state : 'called'
  const short = `The ${acts} ${count > 1 ? `${count} ${plural(noun)}` : `the ${noun}`}`
  const sentence =
    count > 1
      ? prose`${short}, for ${listedNames(events.map(({ subject }) => subject).sort())}.`
      : prose`${reason}, so the ${acts} the ${noun}. ${outcome}`
  return {
    ...(state === 'done' ? { noun, title } : { title: `${operation} ${attempt}` }),
    sentence,
    forms: [sentence, `${short}.`],
  }
}
