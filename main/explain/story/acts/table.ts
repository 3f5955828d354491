/** For each type of event: its weight, its stage and its words. */
import { kindOfKey } from '../../../api/machinery/component-record.ts'
import { code, joined, prose, type Prose } from '../../../text/marked-text.ts'
import { cloudCallWords, decidedWords, resumedWords, unattendedWords } from './decisions.ts'
import { isUsers, type Act, type ActOf, type Observation, type EventRole, type StoryEvent } from './event.ts'
import {
  allowedWords,
  connectionWords,
  endpointsWords,
  loadedWords,
  resolvedWords,
  routesWords,
  rulesWords,
} from './network.ts'
import { callWords, editedWords, laneWords, shutdownWords } from './node.ts'
import { messageSentence, named, who, type Group, type Words } from './phrases.ts'
import { exitedWords, phaseWords, waitingWords } from './pod-status.ts'
import * as requests from './requests.ts'
import {
  callTraits,
  decisionTraits,
  minor,
  phaseTraits,
  requestTraits,
  shutdownTraits,
  trouble,
  withWrite,
  type Traits,
} from './traits.ts'
import * as writes from './writes.ts'
import { paragraph, sentencesOf } from '../../../text/sentences.ts'

interface Entry<A extends Act = Act> {
  /** By default, a main event with a stage of its own. */
  readonly role?: Traits | ((event: Observation<A>) => Traits)
  /** What its actor saw, where the act's own values say that. */
  readonly saw?: (event: Observation<A>) => string | undefined
  /** For `StoryStep.variant`. */
  readonly variant?: (act: A) => string
  /** By default, it says that the actor updates the object. */
  readonly words?: (group: Group<A>) => Words
}

const warningMax = 160
const isPod = ({ write }: Observation): boolean => write?.kind === 'Pod'
const direction = ({ from, to }: ActOf<'scaled'>): string => (to > from ? 'up' : 'down')
const readyReason = ({ isProbed }: ActOf<'phase'>): string =>
  isProbed ? 'the probe passes' : 'the containers are running'
const plainly =
  (title: string, does: (objects: Prose) => Prose) =>
  (group: Group): Words =>
    writes.writeWords(group, title, does)

function rulesVariant({ change: { added, removed, type } }: ActOf<'rules'>): string {
  if (added.length > 0) return 'added'
  return removed.length > 0 && type !== 'removed' ? 'removed' : `all ${type}`
}

const connection: Entry<ActOf<'picked' | 'arrived' | 'blocked'>> = {
  role: ({
    act: {
      type,
      connection: { client, dialed, obstacle },
    },
  }) => ({
    failed: type === 'blocked',
    isRoutine: type === 'picked',
    variant: `${client.pod ?? client.machine} ${dialed} ${obstacle?.type ?? ''}`,
  }),
  words: connectionWords,
}

const taint: Entry<ActOf<'tainted' | 'untainted'>> = {
  // A built-in NoSchedule taint only mirrors a condition or a cordon.
  role: ({ act }) => ({
    variant: act.taint,
    isRoutine: true,
    ...(/^node\.kubernetes\.io\/.*:NoSchedule$/.test(act.taint) && minor),
  }),
  words: writes.taintWords,
}

const table: { readonly [T in Act['type']]?: Entry<ActOf<T>> } = {
  // The user's requests, and the API server's part in any request.
  requested: {
    role: (event) => ({ ...requestTraits(event), variant: event.act.isRetry ? 'again' : '' }),
    words: requests.requestedWords,
  },
  rejected: {
    role: (event) => {
      const { code, isFatal, rejection } = event.act
      const { stage } = requestTraits(event)
      const failed = isFatal || rejection.obstacle !== undefined
      return {
        stage: rejection.obstacle ? `${stage} answer` : stage,
        failed,
        continues: true,
        variant: `${code} ${stage}`,
      }
    },
    words: requests.rejectedWords,
  },
  answered: {
    role: (event) => ({ ...requestTraits(event), failed: event.act.how === 'stream error', variant: event.act.how }),
    words: requests.answeredWords,
  },
  relayed: {
    role: (event) => {
      const { error, exitCode = 0, code } = event.act.detail
      const failed = error !== '' || exitCode !== 0 || code >= 400
      return { ...requestTraits(event), failed, variant: `${error !== ''} ${exitCode}` }
    },
    words: requests.relayedWords,
  },
  reviewed: { role: ({ act }) => ({ ...minor, variant: String(act.isMutating) }), words: requests.reviewedWords },
  mutated: { role: ({ act }) => ({ weight: 'follows', variant: act.plugin }), words: requests.mutatedWords },
  charged: { role: minor, words: requests.chargedWords },
  committed: { role: minor, words: requests.committedWords },
  proposed: {
    role: ({ act: { entry } }) => {
      const failed = entry.outcome !== 'ok' && entry.outcome !== 'compare failed'
      return { failed, variant: String(failed) }
    },
    words: requests.proposedWords,
  },

  // Writes.
  created: {
    role: (event) => {
      if (event.write!.isMirror) return minor
      return isPod(event) ? { stage: 'pods' } : {}
    },
    words: writes.createdWords,
  },
  terminating: {
    role: (event) => (isPod(event) ? { stage: 'removal' } : {}),
    words: plainly('terminating', (objects) => prose`deletes ${objects}`),
  },
  deleted: {
    // One step for several pods must not come before the shutdown of the last.
    role: ({ actor }) =>
      actor === 'kubelet' ? { stage: 'stop', continues: true, settles: true } : { stage: `deletion by ${actor}` },
    words: writes.deletedWords,
  },
  updated: {
    // A built-in controller's annotations are notes to itself. An operator's may be its whole work.
    role: ({ write, picture, actor }) => ({
      settles: true,
      ...(!write!.isContent && (picture.component !== 'api-server' || actor === 'scheduler') && minor),
    }),
    words: writes.updatedWords,
  },
  'finalizer added': {
    role: minor,
    words: plainly('finalizer added', (objects) => prose`adds a finalizer to ${objects}`),
  },
  'finalizer removed': {
    role: minor,
    words: plainly('finalizer removed', (objects) => prose`removes its finalizer from ${objects}`),
  },
  status: { role: { settles: true, ...minor }, words: writes.statusWords },
  none: { role: { weight: 'link' } },
  adopted: { words: writes.ownerWords },
  released: { words: writes.ownerWords },
  scaled: {
    role: ({ act }) => ({ variant: direction(act) }),
    variant: direction,
    words: writes.scaledWords,
  },
  warning: {
    // The Node's own status says the same as these two.
    role: (event) => ({
      ...trouble(event),
      variant: event.act.reason,
      ...(/^(NodeNotReady|Rebooted)$/.test(event.act.reason) && minor),
      // Every `kubectl create job --from` causes this one.
      ...(event.act.reason === 'UnexpectedJob' && { ...minor, failed: false }),
    }),
    words: ({ shown: { act, actor } }) => ({
      title: `Warning: ${act.reason}`,
      sentence: paragraph(
        prose`${who(actor)} reports a warning. ${messageSentence(act.message)}`,
        act.reason === 'UnexpectedJob' && 'This is usual for a Job that was created by hand, and does not stop it.',
      ),
      forms: [
        prose`${who(actor)} reports a warning. ${messageSentence(act.message, warningMax)}`,
        prose`${who(actor)} reports the warning ${code(act.reason)}.`,
      ],
    }),
  },
  bound: { role: { stage: 'scheduling' }, saw: () => 'the pod has no node', words: writes.boundWords },
  unschedulable: {
    role: (event) => ({ ...trouble(event), continues: false }),
    words: (group) => {
      const finds = prose`${who(group.shown.actor)} finds no node for ${named(group, 'Pod')}`
      const sentence = prose`${finds}. ${messageSentence(group.shown.act.message)}`
      return { noun: 'Pod', title: 'unschedulable', isHeading: true, sentence, forms: [sentence, prose`${finds}.`] }
    },
  },
  exited: {
    role: (event) => ({ ...trouble(event), variant: `${event.act.reason} ${event.act.exitCode}`, continues: false }),
    variant: ({ reason }) => reason,
    words: exitedWords,
  },
  waiting: {
    role: (event) => ({ ...trouble(event), variant: event.act.reason }),
    variant: ({ reason }) => reason,
    words: waitingWords,
  },
  phase: {
    role: phaseTraits,
    saw: ({ act }) => (act.phase === 'Ready' ? readyReason(act) : undefined),
    variant: ({ phase }) => phase,
    words: phaseWords,
  },
  node: {
    role: ({ act }) => ({ variant: act.state, failed: act.state !== 'Ready' }),
    variant: ({ state }) => state,
    words: writes.nodeWords,
  },
  cordoned: { words: plainly('cordoned', (nodes) => prose`cordons ${nodes}`) },
  uncordoned: { words: plainly('uncordoned', (nodes) => prose`uncordons ${nodes}`) },
  tainted: taint,
  untainted: taint,
  reached: {
    role: ({ act: { state } }) => ({ variant: state, failed: state === 'Failed' || state === 'Lost', continues: true }),
    variant: ({ state }) => state,
    words: writes.reachedWords,
  },
  endpoints: {
    // One write can do both, and is one chapter.
    role: ({ act, write }) => ({
      stage: write?.endpoints?.added.length ? 'routing in' : 'routing out',
      variant: act.side,
    }),
    variant: ({ side }) => side,
    words: endpointsWords,
  },

  // On a node.
  admitted: {
    role: { stage: 'start', continues: true },
    saw: ({ act }) => (act.lane.static ? 'a manifest file describes the pod' : 'the pod is bound to its node'),
    words: laneWords,
  },
  synced: { role: { stage: 'start' }, words: laneWords },
  held: { words: laneWords },
  'shut down': {
    role: shutdownTraits,
    saw: ({ act }) => (act.shutdown.cause === 'deleted' ? 'the pod is deleted' : undefined),
    words: shutdownWords,
  },
  called: {
    role: callTraits,
    variant: ({ call }) => call.method,
    words: callWords,
  },
  edited: { role: ({ act }) => ({ variant: act.edit.verb, weight: 'follows' }), words: editedWords },
  loaded: { words: loadedWords },

  // The network.
  rules: {
    role: ({ act, record }) => ({
      settles: true,
      isRoutine: true,
      variant: rulesVariant(act),
      ...(record.objects.length > 1 ? { weight: 'follows' } : { stage: 'routing in' }),
    }),
    saw: () => 'its rules differ from the Service and its endpoints',
    words: rulesWords,
  },
  routes: {
    role: ({ act }) => ({ settles: true, isRoutine: true, variant: String(act.isRemoved) }),
    words: routesWords,
  },
  resolved: {
    // What an application does by itself is only a step, unless it failed.
    role: ({ act: { failed, lookup }, record }) => ({
      failed,
      variant: `${lookup.name} ${failed}`,
      ...(!record.command && !failed && minor),
    }),
    words: resolvedWords,
  },
  picked: connection,
  arrived: connection,
  blocked: connection,
  connected: { role: ({ act }) => ({ variant: String(act.connection.isFirst) }), words: connectionWords },
  allowed: {
    role: ({ act: { verdict } }) => ({ variant: `${verdict.direction} ${verdict.pod}` }),
    words: allowedWords,
  },
  cloud: {
    role: ({ act: { call } }) => ({ failed: call.state === 'failed', variant: `${call.operation} ${call.state}` }),
    words: cloudCallWords,
  },

  // What leaves no write.
  decided: {
    role: decisionTraits,
    words: decidedWords,
  },
  unattended: { words: unattendedWords },
  resumed: {
    role: ({ act, about }) => ({ variant: `${kindOfKey(about[0]!)} ${act.handover.from?.id}` }),
    words: resumedWords,
  },
  noted: {
    role: ({ act }) => ({ failed: act.failed, variant: act.title }),
    words: ({ shown: { act } }) => {
      const sentences = sentencesOf(act.text)
      return { title: act.title, sentence: act.text, forms: [joined(sentences.slice(0, 2), ' '), sentences[0] ?? ''] }
    },
  },
}

/** The API server's write for the user, whatever it did. */
const stored: Entry = { role: requestTraits, words: requests.storedWords }

const isWrite = ({ act, write }: Observation): boolean => act === write?.effect
const entryOf = (event: Observation): Entry =>
  isWrite(event) && isUsers(event) ? stored : ((table[event.act.type] ?? {}) as Entry)

/** What an event means for a story, judged by the event alone. */
export function roleOf(event: Observation): EventRole {
  const { actor, act, write } = event
  const { role = {} } = entryOf(event)
  const own = typeof role === 'function' ? role(event) : role
  const traits = isWrite(event) && !isUsers(event) ? withWrite(own, event) : own
  const { weight = 'main', failed = false, continues = false, settles = false, isRoutine = false, variant } = traits
  const kind = act.type === 'requested' || act.type === 'committed' ? undefined : write?.kind
  const stepKey = [actor, act.type, kind, variant].filter(Boolean).join('/')
  return { weight, stepKey, stage: traits.stage ?? stepKey, isRoutine, failed, continues, settles }
}

/** A step names its objects, and a chapter may give their ages instead. */
export function wordsOf(group: Group): Words {
  const { words = plainly('updated', (objects) => prose`updates ${objects}`) } = entryOf(group.shown)
  const { ages } = group.shown
  const own = words(group)
  return ages && own.forms ? { ...words({ ...group, ages }), sentence: own.sentence } : own
}

export const wordsOfOne = (event: StoryEvent): Words => wordsOf({ events: [event], shown: event, count: 1 })
export const sawOf = (event: StoryEvent): Prose | undefined => entryOf(event).saw?.(event) ?? event.saw
export const variantOf = (event: StoryEvent): string | undefined =>
  (table[event.act.type] as Entry | undefined)?.variant?.(event.act)

/** Whether its words say why something failed, waits or stays as it is. */
export function isDiagnosis(event: StoryEvent): boolean {
  const { act, failed, picture } = event
  if (['unattended', 'resumed', 'blocked', 'mutated'].includes(act.type)) return true
  if (act.type === 'decided') return act.decision.type !== 'elected' && act.decision.type !== 'reuses'
  if (act.type === 'rejected') return act.rejection.obstacle !== undefined
  return failed && !isUsers(event) && picture.component !== undefined
}
