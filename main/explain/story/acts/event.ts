import type { ComponentName } from '../../../../preload/contract/components.ts'
import type { RequestDetail } from '../../../../preload/contract/dashboards.ts'
import type { Hop } from '../../../../preload/contract/story.ts'
import type { CloudAction } from '../../../../preload/contract/topics/cloud.ts'
import type { ComponentDecision, Handover } from '../../../../preload/contract/topics/decisions.ts'
import type { EtcdWrite } from '../../../../preload/contract/topics/etcd.ts'
import type { PodHold } from '../../../../preload/contract/topics/hold-values.ts'
import type {
  DnsLookup,
  PolicyVerdict,
  RuleChange,
  ServiceConnection,
} from '../../../../preload/contract/topics/node-network.ts'
import type { CallRecord } from '../../../../preload/contract/topics/node.ts'
import type { PodLane, PodShutdown } from '../../../../preload/contract/topics/pod-lanes.ts'
import type { ObjectKey, RecordFacts } from '../../../../preload/contract/topics/records.ts'
import type { Prose } from '../../../text/marked-text.ts'
import type { StoredRecord } from '../../observer/history/record-store.ts'
import type { Rejection } from '../../observer/history/request-facts.ts'
import type { FaultTarget } from '../../observer/recording/machine-records.ts'
import type { WriteEffect, WriteFacts } from '../../observer/history/write-facts.ts'

/** What an actor did, with the values before and after. A `WriteEffect` is a stored write, and has the event's `write`. */
export type Act =
  | WriteEffect
  // The user's requests, and the API server's part in any request.
  /** `isRetry`: the API server told the same request to come back later, and now accepts it. */
  | {
      readonly type: 'requested'
      readonly verb: string
      readonly target: string
      readonly subresource: string
      readonly isRetry: boolean
    }
  /** `isFatal`: the command failed, and this is no read or deletion that only checked whether an object exists. */
  | { readonly type: 'rejected'; readonly code: number; readonly rejection: Rejection; readonly isFatal: boolean }
  | { readonly type: 'relayed'; readonly detail: RequestDetail }
  | { readonly type: 'answered'; readonly how: RequestAnswer; readonly error: string }
  | { readonly type: 'reviewed'; readonly isMutating: boolean }
  /** `before` and `after` are the object as JSON. */
  | { readonly type: 'mutated'; readonly plugin: string; readonly before: string; readonly after: string }
  | { readonly type: 'charged' | 'committed' }
  | { readonly type: 'proposed'; readonly entry: EtcdWrite }
  /** An EndpointSlice gained or lost ready pods. Its `about` has them. */
  | { readonly type: 'endpoints'; readonly side: 'added' | 'removed'; readonly pods: readonly ObjectKey[] }
  // On a node.
  | { readonly type: 'admitted' | 'held' | 'synced'; readonly lane: PodLane }
  | { readonly type: 'shut down'; readonly lane: PodLane; readonly shutdown: PodShutdown }
  /** `isOnly`: the pod has no other container, not even one that is still to start. */
  | {
      readonly type: 'called'
      readonly call: CallRecord
      readonly isRestart: boolean
      readonly isOnly: boolean
      readonly ip: string | undefined
    }
  | { readonly type: 'edited'; readonly edit: RecordFacts['container-edit'] }
  | { readonly type: 'loaded'; readonly callsPerSecond: number }
  // The network. `before` is the number of endpoints before this sync.
  | { readonly type: 'rules'; readonly change: RuleChange; readonly before: number }
  | { readonly type: 'routes'; readonly isRemoved: boolean }
  | { readonly type: 'resolved'; readonly lookup: DnsLookup; readonly failed: boolean }
  | { readonly type: 'picked' | 'arrived' | 'connected' | 'blocked'; readonly connection: ServiceConnection }
  | { readonly type: 'allowed'; readonly verdict: PolicyVerdict }
  | { readonly type: 'cloud'; readonly call: CloudAction }
  // What leaves no write.
  | { readonly type: 'decided'; readonly decision: ComponentDecision }
  | { readonly type: 'unattended'; readonly program: string }
  | { readonly type: 'resumed'; readonly handover: Handover }
  /** A fault, or a tool's own step. Only its source can describe it, so it arrives with its words. */
  | {
      readonly type: 'noted'
      readonly title: string
      readonly text: Prose
      readonly result: Prose
      readonly effect: Prose
      readonly target: FaultTarget | undefined
      readonly state: string
      readonly failed: boolean
    }

export type RequestAnswer =
  'stream error' | 'watch' | 'dry run' | 'unchanged' | 'from etcd' | 'from cache' | 'from memory'

/** Where the window shows an event. */
export interface Picture {
  readonly component: ComponentName | undefined
  /** By default, the record's. */
  readonly process?: string
  /** The spans of the records to show. Without any, the record's objects decide. */
  readonly spanIds?: readonly number[]
  /** By default, the event's. */
  readonly time?: number
  readonly hops?: readonly Hop[]
  readonly facts?: readonly (readonly [string, string])[]
}

/** One thing that one actor did, as read from a record. It has values and no sentence. */
export interface Observation<A extends Act = Act> {
  readonly record: StoredRecord
  /** Its place among all events. No cause has a higher one. */
  readonly order: number
  readonly time: number
  /** Without an article: `ReplicaSet controller`. */
  readonly actor: string
  readonly act: A
  /** Tells apart what it acted on, and names it in a sentence. A step counts these. */
  readonly subject: string
  /** The API objects that it acted on, the main one first. */
  readonly about: readonly ObjectKey[]
  /** The clause that the actor gave as its reason, where it decided. */
  readonly saw?: Prose | undefined
  /** For a binding: the rules that narrowed or swayed the scheduler's choice. */
  readonly rules?: Prose | undefined
  readonly write?: WriteFacts | undefined
  readonly picture: Picture
}

/**
 * - `main` events begin and fill chapters.
 * - One that `follows` stands in the chapter of its cause, and is part of that chapter's words.
 * - A `minor` one stands there too, and is only a step.
 * - A `link` is not told. It only connects a cause with its effects.
 */
export type Weight = 'main' | 'follows' | 'minor' | 'link'

/** An event's part in a story. */
export interface EventRole {
  readonly weight: Weight
  /** In one chapter, the events with the same key are one step. */
  readonly stepKey: string
  /** Main events of one stage can share a chapter. */
  readonly stage: string
  /** A controller only keeps what it owns in step. A long story leaves this out first. */
  readonly isRoutine: boolean
  /** An error that matters. */
  readonly failed: boolean
  /** It finishes what began for its object, so a delay does not put it behind unrelated events. */
  readonly continues: boolean
  /** Only its last occurrence in a chapter matters. */
  readonly settles: boolean
}

export interface StoryEvent<A extends Act = Act> extends Observation<A>, EventRole {
  /** Earlier events of the same story that it could not have happened without. */
  readonly causes: readonly StoryEvent[]
  /** Earlier events that did not cause it, but are told before it. */
  readonly after: readonly StoryEvent[]
  /** The last earlier main event on each of its objects. No chapter may tell it before them. */
  readonly predecessors: readonly StoryEvent[]
  /** Of the whole story, so it is set when all events are known. */
  ages: Ages | undefined
}

/** The two ReplicaSets of a rollout differ only in a hash, so chapters tell them apart by their age. */
export type Ages = ReadonlyMap<ObjectKey, 'new' | 'old'>

/** An event this long after its causes waited for something. */
export const waitMs = 2_000
/** The statuses that follow a story's last event arrive within this time. */
export const settleMs = 1_100
/** A pod whose start pauses for this long gets a chapter for what it waited for. */
export const slowMs = 5_000

/** The acts that can have a type. */
export type ActOf<T extends Act['type'], A extends Act = Act> = A extends unknown
  ? T extends A['type']
    ? A
    : never
  : never

/** Fills in what an observation takes from its record. */
export const observed = (
  record: StoredRecord,
  rest: Omit<Observation, 'record' | 'order' | 'time' | 'about'> & Partial<Observation>,
): Observation => ({ record, order: record.order, time: record.time, about: record.objects, ...rest })

/** A request can also write an IPAddress or a budget, which then come first in `about`. */
export const objectOf = ({ write, about }: Observation): ObjectKey | undefined => write?.object ?? about[0]

/** Whether the event is of this type, for the type checker too. */
export const isOf =
  <T extends Act['type']>(type: T) =>
  (event: StoryEvent): event is StoryEvent<ActOf<T>> =>
    event.act.type === type

/** Finds the pod that a DaemonSet's or a StatefulSet's controller has decided to wait for. */
export function awaitedPodOf({ act }: Observation): { readonly pod: ObjectKey; readonly hold: PodHold } | undefined {
  if (act.type !== 'decided') return undefined
  const { values, awaits } = act.decision
  const isPodHold = values?.type === 'daemon-set-held' || values?.type === 'stateful-set-held'
  return isPodHold ? { pod: awaits![0]!, hold: values } : undefined
}

export const isUsers = ({ record }: Observation): boolean => record.request?.userRoot !== undefined

/** An update, which removed the last finalizer, ended a deletion that had begun earlier. */
export const isFinalized = ({ act, record }: Observation): boolean =>
  act.type === 'deleted' && /^(patch|update)$/.test(String(record.request?.span.attributes.verb))

export const isEviction = ({ request }: StoredRecord): boolean => request?.span.name.endsWith('/eviction') ?? false

/** Helm keeps each revision of a release in a Secret. */
export const revisionOf = ({ write }: Observation): string | undefined =>
  write?.kind === 'Secret' ? /^sh\.helm\.release\.v1\..*\.v(\d+)$/.exec(write.name)?.[1] : undefined

export const isHelmRecord = (event: Observation): boolean =>
  revisionOf(event) !== undefined || (event.actor === 'helm' && /^Secret\/.*\/sh\.helm\./.test(event.about[0] ?? ''))
