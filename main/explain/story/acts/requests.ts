import type { EtcdWrite } from '../../../../preload/contract/topics/etcd.ts'
import type { Pod } from '../../../api/generated/types.ts'
import { builtInKinds } from '../../../api/kinds/registry.ts'
import { withArticle } from '../../../api/machinery/article.ts'
import { shortText } from '../../../kernel/short-text.ts'
import type { WriteFacts } from '../../observer/history/write-facts.ts'
import { code, joined, lengthOf, literal, prose, type Prose } from '../../../text/marked-text.ts'
import { counted } from '../../../text/number.ts'
import { revisionOf, type ActOf, type RequestAnswer, type StoryEvent } from './event.ts'
import { changesOf, changesText, updateText, valueText } from '../../objects/change-words.ts'
import { pathText } from '../../objects/field-path.ts'
import { gistText } from './new-object.ts'
import { plural } from '../../../text/plural.ts'
import { paragraph } from '../../../text/sentences.ts'
import { conditionsOf } from '../../objects/health.ts'
import type { ApiObject } from '../../objects/object.ts'
import { groupBy } from '../../objects/group-by.ts'
import { shortKind } from '../../objects/short-kind.ts'
import type { Rejection } from '../../observer/history/request-facts.ts'
import {
  deedSentence,
  listed,
  listedNames,
  messageSentence,
  named,
  objectsText,
  type Group,
  type Words,
} from './phrases.ts'

const subresourceVerbs = new Map([
  ['eviction', 'evict'],
  ['log', 'fetch the logs of'],
  ['exec', 'run a command in'],
  ['attach', 'attach to'],
  ['portforward', 'forward a port to'],
])

const writeVerbs: Readonly<Partial<Record<WriteFacts['effect']['type'], string>>> = {
  created: 'create',
  deleted: 'delete',
  terminating: 'delete',
  scaled: 'scale',
  cordoned: 'cordon',
  uncordoned: 'uncordon',
}

const isApproved = ({ change }: WriteFacts): boolean =>
  !conditionsOf((change?.after ?? {}) as ApiObject).some(({ type }) => type === 'Denied')

/** The user's words for the API's verbs. */
const userVerbs: Readonly<Record<string, string>> = {
  get: 'read',
  patch: 'change',
  update: 'change',
  deletecollection: 'delete',
}

/** Names what a request's path points to, by its kind. A list and a creation have no name in their path. */
function targetText({ verb, target }: ActOf<'requested'>): Prose {
  const [resource = '', name] = target.split('/')
  if (resource === '') return code(target)
  const kind = builtInKinds.find((each) => each.plural === resource)?.kind
  if (!kind) {
    if (name) return prose`the object ${code(name)} of type ${code(resource)}`
    return prose`${verb === 'create' ? 'an object' : 'the objects'} of type ${code(resource)}`
  }
  if (name) return prose`${shortKind(kind)} ${code(name)}`
  if (verb !== 'create') return `the ${plural(shortKind(kind))}`
  return withArticle(kind)
}

/** Says what the request did, whichever HTTP verb the client used for it. */
function intentOf({ act, write }: StoryEvent<ActOf<'requested'>>): readonly [verb: string, target: Prose] {
  const special = subresourceVerbs.get(act.subresource)
  if (write?.effect.type === 'deleted' && /^(patch|update)$/.test(act.verb))
    return ['remove the last finalizer of', objectsText([write.object])]
  if (write && act.subresource === 'approval')
    return [isApproved(write) ? 'approve' : 'deny', objectsText([write.object])]
  const sentFields = (write?.apiVersion === 'apps/v1' && write.sentFields) || []
  if (sentFields.length > 0 && sentFields.every((path) => path[0] === 'spec' && path[1] === 'template'))
    return ['change the pod template of', objectsText([write!.object])]
  if (write) return [special ?? writeVerbs[write.effect.type] ?? 'change', objectsText([write.object])]
  const part = act.subresource && !special ? prose`the ${code(act.subresource)} subresource of ` : ''
  return [special ?? userVerbs[act.verb] ?? act.verb, prose`${part}${targetText(act)}`]
}

/** With the values, where the history still has the object's versions. */
function detailedIntent(event: StoryEvent<ActOf<'requested'>>): Prose {
  const { effect, change, sentFields, unsetFields = [] } = event.write ?? {}
  const { before, after } = change ?? {}
  const intent = joined(intentOf(event), ' ')
  const [defaulted] = unsetFields.length > 0 ? changesOf(before, after, unsetFields) : []
  if (
    defaulted &&
    /^(number|string|boolean)$/.test(typeof defaulted.after) &&
    event.write!.kind !== 'Secret' &&
    changesOf(before, after, sentFields).length === 1
  )
    return prose`remove the field ${code(pathText(defaulted.path))} from ${objectsText([event.write!.object])}, which resets it to its default of ${code(valueText(defaulted.after, defaulted.path))}`
  if (effect?.type === 'scaled' && (!change || changesOf(before, after).length === 1))
    return prose`${intent} from ${effect.from} to ${counted(effect.to, 'replica')}`
  if (effect?.type === 'created') return prose`${intent}${after ? gistText(after) : ''}`
  const isUpdate =
    effect && event.act.subresource !== 'approval' && (effect.type === 'scaled' || !writeVerbs[effect.type])
  return (isUpdate && before && after && updateText(before, after, false, sentFields)) || intent
}

const detailedMax = 3
const refusalMax = 280

/** Follows a verb: "s" for the third person. */
type Ending = '' | 's'

function statusesText(events: readonly StoryEvent[], ending: Ending): Prose {
  const statuses = new Map(
    events.map((event) => [revisionOf(event), event.write?.change?.after?.metadata.labels?.status]),
  )
  const known = [...statuses].flatMap(([revision, status]) =>
    status ? prose`revision ${revision} as ${code(status)}` : [],
  )
  return known.length > 0
    ? prose`record${ending} ${listed(known)}`
    : `store${ending} the release’s new status in its Secret`
}

/** Each verb with its objects, which are counted if there are many. */
function summaries(events: readonly StoryEvent<ActOf<'requested'>>[], ending: Ending): Prose[] {
  return [...groupBy(events, (event) => [intentOf(event)[0]])].map(([verb, own]) => {
    const objects = own.flatMap(({ write }) => write?.object ?? [])
    return prose`${verb}${ending} ${objects.length === own.length ? objectsText(objects) : listed(own.map((event) => intentOf(event)[1]))}`
  })
}

/** With the values, and without. */
function intentsOf(group: Group<ActOf<'requested'>>, ending: Ending = ''): readonly [detailed: Prose, plain: Prose] {
  const own = group.events.filter((event) => revisionOf(event) === undefined)
  const record = group.events.find((event) => revisionOf(event) !== undefined && event.write?.effect.type === 'created')
  const isStatus = own.length === 0 && !record && group.shown.write?.effect.type === 'updated'
  if (isStatus) return [statusesText(group.events, ending), statusesText(group.events, ending)]
  const events = own.length > 0 || record ? own : group.events
  const first = record ? [`record${ending} revision ${revisionOf(record)} of the release`] : []
  const plain = joined([...first, ...summaries(events, ending)], ', and ')
  const isDetailed =
    events.length <= detailedMax && events.some((event) => detailedIntent(event) !== joined(intentOf(event), ' '))
  return [isDetailed ? joined([...first, ...new Set(events.map(detailedIntent))], ', and ') : plain, plain]
}

/** Begins a chapter's sentence about a request. A verb in its base form follows. */
function requesterText({ actor, causes, write }: StoryEvent): string {
  if (actor !== 'helm') return write ? 'You' : 'You ask to'
  const isHelmsOwn = causes.some(({ failed, act }) => failed || act.type === 'decided')
  return isHelmsOwn ? 'Helm goes on to' : 'You ask Helm to'
}

export function requestedWords(group: Group<ActOf<'requested'>>): Words {
  const { actor, act } = group.shown
  const client = actor === 'window' ? 'This window' : actor
  const [detailed, plain] = intentsOf(group)
  const title = act.isRetry ? 'Request repeated' : 'Request sent'
  const sentence = prose`${client} asks ${act.isRetry ? 'again' : 'the API server'} to ${detailed}.`
  if (act.isRetry)
    return {
      title,
      sentence,
      forms: [prose`${client} asks again to ${plain}, and this time the API server allows it.`],
    }
  if (act.subresource === 'eviction') return { title, sentence, forms: [prose`${client} asks to ${plain}.`] }
  const own = group.events.filter((event) => revisionOf(event) === undefined)
  if (own.length === 0) {
    const deed = { action: intentsOf(group, 's')[1] }
    return { title, sentence, deed, forms: [deedSentence(actor, deed)] }
  }
  const subject = requesterText(group.shown)
  const [long, short] = intentsOf({ ...group, events: own })
  const intents = own.length > 1 && lengthOf(long) > lengthOf(short) * 2 ? [short] : [long, short]
  return { title, sentence, forms: intents.map((intent) => prose`${subject} ${intent}.`) }
}

/** Says why the API server refused, as a clause with its full stop. The refusal's message follows, if it has one. */
export function refusalText({ cause, detail, message }: Rejection): Prose {
  // A webhook's or a policy's message begins by naming it again.
  const quoted = detail.replace(/^.*?denied (the )?request: /s, '') || message
  return paragraph(prose`${cause}.`, quoted && messageSentence(quoted, refusalMax))
}

export function rejectedWords({ shown, count }: Group<ActOf<'rejected'>>): Words {
  const { code: status, rejection } = shown.act
  const rejects = `The API server rejects ${count > 1 ? `${count} requests` : 'the request'}`
  return {
    noun: 'request',
    title: `rejected (${status})`,
    isHeading: true,
    sentence: prose`${rejects}${count > 1 ? '. It rejects the first' : ''} because ${refusalText({ ...rejection, detail: '' })}`,
    forms: [
      prose`${rejects}, because ${refusalText(rejection)}`,
      rejection.obstacle
        ? prose`${rejects} because of ${objectsText([rejection.obstacle])}.`
        : `${rejects} with HTTP status ${status}.`,
    ],
  }
}

export function relayedWords({ shown }: Group<ActOf<'relayed'>>): Words {
  const { error, exitCode, relay: backend = '', relayNode } = shown.act.detail
  const relay = relayNode ? prose`the kubelet on ${code(relayNode)}` : literal(backend)
  const name = relayNode ? 'the kubelet' : 'a backend'
  if (error)
    return {
      title: `Relay to ${name} failed`,
      isHeading: true,
      sentence: prose`The API server allows the request and passes it to ${relay}, but the client gets an error. ${messageSentence(error, refusalMax)}`,
      // The end of a chain of errors is its cause.
      forms: [
        prose`The request fails at ${relay}. ${messageSentence(error.split(': ').slice(-3).join(': '), refusalMax)}`,
        prose`The request fails at ${relay}.`,
      ],
    }
  const relayed = prose`The API server connects to ${relay} and relays its answer to the client.`
  return {
    title: exitCode ? `Relayed, exit code ${exitCode}` : `Relayed to ${name}`,
    isHeading: true,
    sentence: exitCode ? prose`${relayed} The command in the container exits with code ${exitCode}.` : relayed,
    forms: [
      prose`The API server passes the request to ${relay}${exitCode ? `, and the command exits with code ${exitCode}` : ''}.`,
    ],
  }
}

const answers: Readonly<Record<RequestAnswer, readonly [title: string, does: string]>> = {
  'stream error': ['Stream failed', 'ends the stream with an error'],
  watch: ['Watch opened', 'streams each change as it happens'],
  'dry run': ['Dry run', 'admits and validates the request, but stores nothing'],
  unchanged: ['Nothing stored', 'answers without changing any object, so no controller reacts'],
  'from memory': ['Read answered', 'authorizes the request and answers without reading etcd'],
  'from cache': [
    'Read answered',
    'authorizes the request and answers from its watch cache. First, it checks with etcd that the cache is current',
  ],
  'from etcd': ['Read answered', 'authorizes the request and reads the stored state from etcd. Nothing changes'],
}

export function answeredWords({ shown: { act } }: Group<ActOf<'answered'>>): Words {
  const [title, does] = answers[act.how]
  return {
    title,
    isHeading: true,
    sentence: prose`The API server ${does}.${act.error && prose` ${messageSentence(shortText(act.error, 200))}`}`,
  }
}

const storage: Readonly<
  Partial<Record<WriteFacts['effect']['type'], readonly [outcome: string, does: string, where: string]>>
> = {
  created: ['stored', 'stores', 'in etcd'],
  deleted: ['deleted', 'deletes', 'from etcd'],
  terminating: ['terminating', 'marks', 'for deletion in etcd'],
  cordoned: ['cordoned', 'marks', 'as unschedulable in etcd'],
  uncordoned: ['uncordoned', 'marks', 'as schedulable in etcd'],
}

/** Says what a deletion waits for, or what a cordon or a taint means. '' for any other write. */
export function consequenceText({ effect, change, isMirror, node }: WriteFacts): Prose {
  const { finalizers = [], deletionGracePeriodSeconds: grace } = change?.after?.metadata ?? {}
  switch (effect.type) {
    case 'deleted':
    case 'terminating':
      if (isMirror) return 'The object only mirrors a static pod, so no container stops.'
      if (finalizers.some((each) => !each.endsWith('/job-tracking')))
        return prose`It stays Terminating until its ${finalizers.length > 1 ? 'finalizers' : 'finalizer'} ${listedNames(finalizers)} ${finalizers.length > 1 ? 'are' : 'is'} removed.`
      if (node && !change?.after && (change?.before as Pod | undefined)?.status?.phase === 'Running')
        return 'The API server removes the pod at once, without waiting for the kubelet to confirm that its containers have stopped.'
      return node && grace ? `The containers get up to ${grace} s to stop.` : ''
    case 'cordoned':
      return 'The node gets no new pods, except from DaemonSets.'
    case 'uncordoned':
      return 'The node can get new pods again.'
    case 'untainted':
      return 'New pods no longer need a toleration for that taint.'
    case 'tainted':
      if (effect.taint.endsWith(':PreferNoSchedule'))
        return 'The scheduler avoids the node for pods that do not tolerate the taint.'
      return `Only pods that tolerate the taint ${effect.taint.endsWith(':NoExecute') ? 'may stay on the node' : 'can be scheduled on the node'}.`
    default:
      return ''
  }
}

/** The API server's write for the user. */
export function storedWords(group: Group): Words {
  const write = group.shown.write!
  const [outcome, does, where] = storage[write.effect.type] ?? ['updated', 'updates', 'in etcd']
  const consequence = consequenceText(write)
  return {
    noun: write.kind,
    title: outcome,
    isHeading: true,
    result: [`is ${outcome}`, `are ${outcome}`],
    sentence: paragraph(
      prose`The API server authenticates, authorizes and admits the request. Then it ${does} ${named(group, write.kind)} ${where}.`,
      consequence,
    ),
    forms: consequence && group.count === 1 ? [consequence] : [],
  }
}

export function committedWords({ count, shown: { write } }: Group): Words {
  return {
    noun: 'change',
    title: 'committed',
    sentence:
      count > 1
        ? `etcd commits ${count} changes, each as a new revision, and the API server passes them on to its watchers.`
        : prose`etcd commits the change to ${code(write!.etcdKey)} as revision ${write!.revision}, and the API server passes it on to its watchers.`,
  }
}

function proposalText({ type, key, changedKeys, members }: EtcdWrite): Prose {
  if (type === 'members')
    return prose`change etcd’s members, so that the voting members are ${listed(members.map(({ name }) => (name ? code(name) : 'a new one')))}`
  if (type === 'compact') return 'compact etcd, which drops old revisions'
  if (changedKeys === 0) return prose`send etcd a request (${code(type)}) that changes no key`
  const keys = changedKeys > 1 ? prose`${changedKeys} keys, starting at ${code(key)},` : code(key)
  return prose`${type === 'deleteRange' ? 'delete' : 'write'} ${keys} directly in etcd, where no API server checks the change`
}

export function proposedWords({ count, shown: { act, failed } }: Group<ActOf<'proposed'>>): Words {
  const { client, index, key, revision, changedKeys, outcome } = act.entry
  const applied = changedKeys > 0 ? `It becomes revision ${revision}.` : 'It changes no key.'
  const result = failed ? prose`etcd then refuses to apply it. ${messageSentence(outcome)}` : applied
  return {
    noun: 'change',
    title: failed ? 'refused' : 'committed',
    sentence:
      count > 1
        ? prose`etcd commits ${count} entries from ${code(client)}. No API server checks them.`
        : prose`etcd commits ${code(key ? `${client} ${key}` : client)} as log entry ${index}, and no API server checks it. ${result}`,
    ...(count === 1 && !failed && { forms: [prose`You ${proposalText(act.entry)}.`] }),
  }
}

export const reviewedWords = (group: Group<ActOf<'reviewed'>>): Words => ({
  title: `${group.shown.act.isMutating ? 'Mutating' : 'Validating'} webhook called`,
  sentence: prose`During admission, the API server asks ${named(group, 'webhook')} to review the object.`,
})

export const chargedWords = (group: Group): Words => ({
  title: 'Quota charged',
  sentence: prose`During admission, the API server adds to the usage of ${named(group, 'ResourceQuota')}.`,
})

export function mutatedWords({ shown, count }: Group<ActOf<'mutated'>>): Words {
  const { plugin, before, after } = shown.act
  const all = changesOf(JSON.parse(before), JSON.parse(after))
  const content = all.filter(({ path }) => !path.includes('annotations'))
  const changes = content.length > 0 ? content : all
  const { kind } = shown.record.request!.writes.at(-1)!
  const objects = count > 1 ? `the ${plural(shortKind(kind))}` : prose`${shortKind(kind)} ${code(shown.subject)}`
  return {
    noun: kind,
    title: 'changed by admission',
    sentence: prose`Before the API server stores ${objects}, the admission plugin ${code(plugin)} ${changesText(changes, kind, true) || 'rewrites the object'}.`,
  }
}
