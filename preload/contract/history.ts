/** The history of what components did, by time, command and object. */

import type { ComponentName } from './components.ts'
import type { CommandName } from './invocation.ts'
import type { ObjectDelta } from './object-delta.ts'
import type { Story, StepFocus } from './story.ts'
import type { ObjectKey, RecordFacts, RecordKind } from './topics/records.ts'
import type { ComponentWork, RecordPick } from './work.ts'

/**
 * What begins a story: one run of a cluster tool, the requests that one client sent together, a fault, or something
 * that the cluster does by itself.
 */
export interface CommandSummary extends CommandName {
  /** The same in a branch that includes the command. */
  readonly id: string
  readonly origin: 'command' | 'fault' | 'cluster'
  /** With secret values masked. Absent for a client outside the lab, of which only the requests are known. */
  readonly argv?: readonly string[]
  /** Its words as they were typed, with quotes and variables. Absent if `argv` reads the same, or if it may have a secret. */
  readonly typed?: string
  /** The terminal line that ran it. */
  readonly line?: string
  /** The same for the commands of one line. */
  readonly lineId?: string
  /** '' outside the lab. */
  readonly machine: string
  readonly startedAt: number
  /** Absent while it runs, and for a client outside the lab. */
  readonly exitCode?: number
  readonly endedAt?: number
  readonly failed: boolean
  /** It failed, and its line had a plan for that, as in `a || b` or a condition. */
  readonly isTested?: boolean
  /** It sent a request that writes, whether or not that succeeded. */
  readonly wrote: boolean
  /** What its first DELETE requests name, such as `pods/web`. */
  readonly deleted: readonly string[]
  /** It made connections or lookups of its own. */
  readonly hasCalls?: boolean
  /** It changed an object. */
  readonly changed: boolean
  /** It changed something, failed, or made a component other than the API server work. */
  readonly notable: boolean
  /** The components that have a record of it. */
  readonly components: readonly ComponentName[]
  /** The root spans of its first requests, leaving out discovery after the first. */
  readonly rootIds: readonly number[]
  /** What the cluster did by itself in its story, oldest first. */
  readonly happenings?: readonly Happening[]
}

/** Something that the cluster did by itself, with its repeats. It can be part of the story of a user's command. */
export interface Happening {
  readonly type:
    'scaled' | 'ran' | 'evicted' | 'crashed' | 'failed' | 'unready' | 'probe-failed' | 'recovered' | 'elected'
  /** Short enough to mark a chart: `storefront scaled to 4`. */
  readonly title: string
  /** What it last happened to, such as a pod. */
  readonly object: ObjectKey
  /** That object's topmost owner, or else the object. */
  readonly workload: ObjectKey
  /** When it last happened. */
  readonly time: number
  readonly firstAt: number
  readonly count: number
}

export type Subject =
  | {
      readonly type: 'command'
      readonly id: string
      /** The records of the other commands of its typed line count too. */
      readonly withLine?: true
    }
  | { readonly type: 'object'; readonly key: ObjectKey }

/** One version of a component's action. */
export interface HistoryRecord<K extends RecordKind = RecordKind> {
  readonly kind: K
  readonly key: string
  /** When the facts held. */
  readonly time: number
  readonly process: string
  readonly spanId: number
  readonly commandId?: string
  readonly objects: readonly ObjectKey[]
  readonly facts: RecordFacts[K]
}

export interface RecordQuery {
  readonly kinds: readonly RecordKind[]
  /** Without one, every record counts. */
  readonly subject?: Subject
  readonly machine?: string
  /** Only the records of these spans. */
  readonly spanIds?: readonly number[]
  /** The present if absent. */
  readonly at?: number
  readonly step?: StepFocus
  /** Makes this record the `focus`, if the subject has it. */
  readonly pick?: RecordPick | undefined
  /** For each list. At most 200. */
  readonly limit: number
}

export interface RecordList {
  /** The newest version of the last actions, oldest first. */
  readonly records: readonly HistoryRecord[]
  /** The actions of the step and of the pod that stands for the subject, where there are such. Otherwise as `records`. */
  readonly focus: readonly HistoryRecord[]
  readonly total: number
  /** Some of the subject's records were dropped, or are older than this run of the lab. */
  readonly partial: boolean
}

export interface WorkQuery {
  readonly component: ComponentName
  /** Absent before the user's first command. */
  readonly subject: Subject | undefined
  readonly at?: number | undefined
}

export interface StoryQuery {
  readonly subject: Subject
  readonly at?: number
  /** Whether steps carry the objects that they changed. */
  readonly deltas: boolean
  /** Whether the outcome may ask Problems' judges, as it does by default. */
  readonly diagnoses?: boolean
  /** Whether the story comes with its picture. */
  readonly board?: boolean
  /** Gives each component's part a chapter of its own, even if they do not fit the panel. */
  readonly everyStep?: boolean
  readonly showSecrets?: boolean
  /** The index of the way to tell, if its calls took several. */
  readonly way?: number | undefined
}

export interface ShownStory extends Story {
  /** It has secret values, which are masked unless the query asks for them. */
  readonly hasSecrets?: boolean
  /** Its command's words with those values, if the query asks for them. */
  readonly argv?: readonly string[] | undefined
}

export interface KeyQuery {
  /** Without one, the answer has the keys that etcd holds, or for a past time the keys that changed last. */
  readonly subject?: Subject | undefined
  readonly at?: number | undefined
  /**
   * The key to open, by default the one that stands for the subject. Without a revision it is opened as the subject left
   * it, and compared with what it was before the subject.
   */
  readonly opened?: { readonly key: string; readonly revision?: number | undefined } | undefined
}

/** A write to etcd. */
export interface KeyWrite {
  readonly record: HistoryRecord<'etcd-write'>
  /** What it did, in a few words, such as `replicas 3 → 4`. */
  readonly change: string
}

/** A key, by the write that stands for a subject's writes to it. */
export interface ChangedKey extends KeyWrite {
  readonly writeCount: number
  /** The last of those writes. */
  readonly last: HistoryRecord<'etcd-write'>
  /** The cluster keeps it for itself, and the user did not ask for it. */
  readonly isSystem: boolean
}

export interface KeyVersion {
  readonly revision: number
  /** 1 for a creation, and 0 for a deletion. */
  readonly version: number
  /** Absent if the history does not have it. */
  readonly write?: KeyWrite | undefined
}

export interface OpenedKey {
  readonly key: string
  /** The first versions, and those around the opened one, oldest first. */
  readonly versions: readonly (KeyVersion & { readonly place: number })[]
  /** Of all versions that etcd or the history has. */
  readonly versionCount: number
  /** That of the opened version. */
  readonly revision: number
  /** The opened version and the one before: an object, or else text. Each is absent if etcd does not have it. */
  readonly value: ObjectDelta
  readonly form: 'plain' | 'masked' | 'encrypted' | 'deleted' | 'compacted'
}

/** The keys that etcd holds under one prefix, such as `/registry/pods/default/`. */
export interface KeyFolder {
  readonly prefix: string
  readonly count: number
  /** The ends of its first keys, the user's first. */
  readonly names: readonly { readonly name: string; readonly isSystem: boolean }[]
  /** It has no key of the user's. */
  readonly isSystem: boolean
}

export interface KeyList {
  /** Only for the present, without a subject. The first folders, with the user's first. */
  readonly held?: readonly KeyFolder[]
  /** Those that matter most, in the order of their first writes. */
  readonly changed: readonly ChangedKey[]
  readonly changedCount: number
  readonly opened?: OpenedKey | undefined
}

/** Each emits immediately, then on changes, at most four times a second. */
export interface HistoryStreams {
  /** Newest first. */
  'observe.commands': { readonly argument: null; readonly event: readonly CommandSummary[] }
  'observe.records': { readonly argument: RecordQuery; readonly event: RecordList }
  'observe.keys': { readonly argument: KeyQuery; readonly event: KeyList }
  'observe.story': { readonly argument: StoryQuery; readonly event: ShownStory }
  'observe.work': { readonly argument: WorkQuery; readonly event: ComponentWork }
}
