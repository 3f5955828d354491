import type { CommandName } from '../../../../preload/contract/invocation.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { kindOfKey, nameOfKey } from '../../../api/machinery/component-record.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import { groupBy } from '../../objects/group-by.ts'
import { shortKind } from '../../objects/short-kind.ts'
import { plural } from '../../../text/plural.ts'
import { code, firstSentence, literal, prose, quotation, type Prose } from '../../../text/marked-text.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { proseWordCount } from '../../../text/sentences.ts'
import type { Act, Ages, StoryEvent } from './event.ts'

/** The events of one step. They have one actor and one type. */
export interface Group<A extends Act = Act> {
  /** Oldest first. */
  readonly events: readonly StoryEvent<A>[]
  /** The one that the picture shows, and whose values stand for all. */
  readonly shown: StoryEvent<A>
  /** Of distinct subjects. */
  readonly count: number
  /** Objects that are known by their age, in place of their names. */
  readonly ages?: Ages | undefined
}

/** A step's share of the chapter that tells how pods start or stop. */
export type Clause = { readonly isDetail?: boolean } & (
  | { readonly does: (pods: Prose) => Prose }
  /** What the pods do, for one and for several. */
  | { readonly is: readonly [one: Prose, many: Prose] }
)

/** The clauses of a step's sentence, from which a chapter can write "Then it …" or "It also …". */
export interface ActorDeed {
  /** In the third person: "creates 2 Pods". */
  readonly action: Prose
  readonly cause?: Prose | undefined
  /** The action after another of its sort: "creates 2 other Pods". */
  readonly repeated?: Prose | undefined
}

/** A step in words. */
export interface Words {
  /** Names no cause. With a `noun`, it follows that: `scheduled`. */
  readonly title: string
  /** What the title counts, as it stands inside a sentence: `Pod`, `container`. */
  readonly noun?: string
  readonly sentence: Prose
  /** For the chapter, the longest first. By default the sentence. Without any, it is only a step. */
  readonly forms?: readonly Prose[]
  /** Its shortest form that still has the reason, if that is not among `forms`. */
  readonly briefReason?: Prose | undefined
  readonly deed?: ActorDeed | undefined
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
export function named({ count, shown: { act, subject, write }, ages }: Group, noun: string): Prose {
  if (count > 1) return `${count} ${plural(shortKind(noun))}`
  const age = write && ages?.get(write.object)
  if (age) return `${act.type === 'created' ? 'a' : 'the'} ${age} ${noun}`
  return prose`${shortKind(noun)} ${code(subject)}`
}

/** Names objects by kind, as marked text. A kind with more than `namedMax` objects is counted: "3 Pods". */
export function objectsText(objects: readonly ObjectKey[], namedMax = 2): Prose {
  const kinds = groupBy([...new Set(objects)], (key) => [shortKind(kindOfKey(key))])
  const texts = [...kinds].map(([kind, keys]) => {
    if (keys.length > namedMax) return `${keys.length} ${plural(kind)}`
    return prose`${keys.length > 1 ? plural(kind) : kind} ${listedNames(keys.map(nameOfKey))}`
  })
  return texts.length > 4 ? `${new Set(objects).size} objects` : proseList(texts, 4)
}

export const oneOr = ({ count }: Pick<Group, 'count'>, one: Prose, many: Prose): Prose => (count > 1 ? many : one)

const properNames: Readonly<Record<string, string>> = {
  etcd: 'etcd',
  helm: 'Helm',
  kubeadm: 'kubeadm',
  kubectl: 'kubectl',
  'kube-proxy': 'kube-proxy',
  coredns: 'CoreDNS',
  orrery: 'Orrery',
}

const properName = (actor: string): string | undefined =>
  Object.hasOwn(properNames, actor) ? properNames[actor] : undefined

/** Names an actor at the start of a sentence. A name such as etcd gets no capital. */
export const who = (actor: string): string => properName(actor) ?? `The ${actor}`
/** Names an actor inside a sentence. */
export const whom = (actor: string): string => properName(actor) ?? `the ${actor}`

/** A sentence with more words is split in two. */
const sentenceWordsMax = 28

/** Joins a cause and what an actor does about it. `actor` is as it stands inside a sentence: "the kubelet". */
export function reasoned(actor: Prose, cause: Prose, action: Prose, isCompound = false): Prose {
  const sentence = prose`${capitalized(cause)}, so ${actor} ${action}.`
  const isLong = proseWordCount(firstSentence(sentence)) > sentenceWordsMax
  return isLong || isCompound ? prose`${capitalized(cause)}. So ${actor} ${action}.` : sentence
}

export function deedOf(group: Group, noun: string, does: (objects: Prose) => Prose): ActorDeed {
  const { count, shown } = group
  const repeated = count > 1 ? does(`${count} other ${plural(shortKind(noun))}`) : undefined
  return { action: does(named(group, noun)), cause: shown.saw, repeated }
}

/** Says what an actor does, and why if that is known. */
export const deedSentence = (actor: string, { action, cause }: ActorDeed): Prose =>
  cause ? reasoned(whom(actor), cause, action) : prose`${who(actor)} ${action}.`

/** Shortens a plain message of a component, so that it can stand in a marked sentence. */
export const messageText = (message: string, lengthMax = Infinity): Prose =>
  literal(
    message.length > lengthMax
      ? `${message.slice(0, lengthMax).replace(/[\s,;:]+\S*$/, '')} […]`
      : message.replace(/\.$/, ''),
  )

/** Quotes a plain message of a component, as a sentence that follows ours. */
export const messageSentence = (message: string, lengthMax = Infinity): Prose =>
  prose`${quotation(messageText(message.trim(), lengthMax))}.`

/** A fault's title is quoted, since it is no name. */
export const commandName = ({ title, invocation }: CommandName): Prose =>
  invocation ? code(title) : prose`“${literal(title)}”`

export const titleOf = ({ noun, title }: Words): string =>
  noun ? `${properName(noun) ?? capitalized(noun)} ${title}` : title

export function timesText(count: number): string {
  if (count === 1) return 'once'
  return count === 2 ? 'twice' : `${count} times`
}
