import type { CommandName } from '../../../../preload/contract/invocation.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { kindOfKey, nameOfKey } from '../../../api/machinery/component-record.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import { groupBy } from '../../objects/group-by.ts'
import { shortKind } from '../../objects/short-kind.ts'
import { plural } from '../../../text/plural.ts'
import { code, firstSentence, literal, prose, proseOf, quotation, type Prose } from '../../../text/marked-text.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import type { Act, StoryEvent } from './event.ts'

/** The events of one step. They have one actor and one type. */
export interface Group<A extends Act = Act> {
  /** Oldest first. */
  readonly events: readonly StoryEvent<A>[]
  /** The one that the picture shows, and whose values stand for all. */
  readonly shown: StoryEvent<A>
  /** Of distinct subjects. */
  readonly count: number
}

/** A step's share of the chapter that tells how pods start or stop. */
export type Clause = { readonly isDetail?: boolean } & (
  | { readonly does: (pods: string) => Prose }
  /** What the pods do, for one and for several. */
  | { readonly is: readonly [one: Prose, many: Prose] }
)

/** A step in words. */
export interface Words {
  /** Names no cause. With a `noun`, it follows that: `scheduled`. */
  readonly title: string
  /** What the title counts: `Pod`. */
  readonly noun?: string
  readonly sentence: Prose
  /** For the chapter, the longest first. By default the sentence. Without any, it is only a step. */
  readonly forms?: readonly Prose[]
  readonly clause?: Clause | undefined
  /** Its title is the chapter's, although it is not the first step. */
  readonly isHeading?: boolean
  /** The verb with which a repetition counts it, for one and for several. */
  readonly result?: readonly [one: string, many: string]
}

export function listed(values: readonly Prose[]): Prose {
  const all = [...new Set(values)]
  return proseList(all, all.length === 4 ? 4 : 3)
}

/** Lists names or values, each marked as code. */
export const listedNames = (names: readonly string[]): Prose => listed(names.map(code))

/** Names one object with its kind, or counts several: "3 Pods". */
export const named = ({ count, shown }: Group, noun: string): Prose =>
  count > 1 ? `${count} ${plural(shortKind(noun))}` : prose`${shortKind(noun)} ${code(shown.subject)}`

/** Names objects by kind, as marked text. A kind with more than `namedMax` objects is counted: "3 Pods". */
export function objectsText(objects: readonly ObjectKey[], namedMax = 2): Prose {
  const kinds = groupBy([...new Set(objects)], (key) => [shortKind(kindOfKey(key))])
  const texts = [...kinds].map(([kind, keys]) => {
    if (keys.length > namedMax) return `${keys.length} ${plural(kind)}`
    return prose`${keys.length > 1 ? plural(kind) : kind} ${listedNames(keys.map(nameOfKey))}`
  })
  return texts.length > 4 ? `${new Set(objects).size} objects` : proseList(texts, 4)
}

export const oneOr = ({ count }: Pick<Group, 'count'>, one: Prose, many: string): Prose => (count > 1 ? many : one)

const properNames: Readonly<Record<string, string>> = {
  etcd: 'etcd',
  helm: 'Helm',
  kubeadm: 'kubeadm',
  kubectl: 'kubectl',
  'kube-proxy': 'kube-proxy',
  coredns: 'CoreDNS',
  orrery: 'Orrery',
}

/** Names an actor at the start of a sentence. */
export const who = (actor: string): string => (Object.hasOwn(properNames, actor) ? properNames[actor]! : `The ${actor}`)
/** Names an actor inside a sentence. */
export const whom = (actor: string): string => who(actor).replace(/^The /, 'the ')

/** Capitalizes an actor's article, but never a name such as etcd. */
export const sentenceStart = (actor: string): string => actor.replace(/^the /, 'The ')

/** A sentence with more words is split in two. */
const sentenceWordsMax = 28

/** Joins a cause and what an actor does about it. `actor` is as it stands inside a sentence: "the kubelet". */
export function reasoned(actor: Prose, cause: string | undefined, action: Prose): Prose {
  if (!cause) return prose`${sentenceStart(actor)} ${action}.`
  const sentence = prose`${capitalized(cause)}, so ${actor} ${action}.`
  const isLong = proseOf(firstSentence(sentence)).split(' ').length > sentenceWordsMax
  const hasOwnCause = /, (so|because) /.test(proseOf(cause))
  const endsInQuotation = cause.endsWith('”')
  return isLong || hasOwnCause || endsInQuotation ? prose`${capitalized(cause)}. So ${actor} ${action}.` : sentence
}

/** Words an action with its cause, and also without it, for a chapter that has no room. */
export function withForms(
  actor: string,
  cause: string | undefined,
  action: Prose,
): Required<Pick<Words, 'sentence' | 'forms'>> {
  const sentence = reasoned(actor, cause, action)
  return { sentence, forms: [sentence, reasoned(actor, undefined, action)] }
}

/** Removes a marked text's final period. A long text is cut between words, and never inside a marked name. */
export function clipped(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return text.replace(/\.$/, '')
  const kept = proseOf(text)
    .slice(0, lengthMax)
    .replace(/[\s,;:]+\S*$/, '')
  return `${text.slice(0, kept.length)} […]`
}

/** Shortens a plain message of a component, so that it can stand in a marked sentence. */
export const messageText = (message: string, lengthMax = Infinity): Prose =>
  literal(
    message.length > lengthMax
      ? `${message.slice(0, lengthMax).replace(/[\s,;:]+\S*$/, '')} […]`
      : message.replace(/\.$/, ''),
  )

/** Quotes a plain message of a component, as a sentence that follows ours. */
export const messageSentence = (message: string, lengthMax = Infinity): Prose =>
  prose`${quotation(messageText(message, lengthMax).trim())}.`

/** A fault's title is quoted, since it is no name. */
export const commandName = ({ title, invocation }: CommandName): Prose =>
  invocation ? code(title) : prose`“${literal(title)}”`

export const titleOf = ({ noun, title }: Words): string => (noun ? `${noun} ${title}` : title)

export function timesText(count: number): string {
  if (count === 1) return 'once'
  return count === 2 ? 'twice' : `${count} times`
}
