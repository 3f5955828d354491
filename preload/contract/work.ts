/** All that one component did for a command or an object. */

import type { WriteGroup } from './dashboards.ts'
import type { RecordKind } from './topics/records.ts'

/** Names a record of the history. */
export interface RecordPick {
  readonly kind: RecordKind
  readonly key: string
  /** Names an earlier version. Without it, the newest is meant. */
  readonly serial?: number | undefined
}

export interface WorkItem {
  readonly label: string
  /** Where it was done, or by whom: `on worker-1`. */
  readonly note?: string | undefined
  /** Set for one write of a reconcile. `object` is a key. */
  readonly write?: { readonly action: WriteGroup['action']; readonly object: string } | undefined
  /** Set if the scheduler chose a node. `pod` is `namespace/name`. */
  readonly placement?: { readonly pod: string; readonly node: string } | undefined
  /** The record that the picture shows for it. */
  readonly pick: RecordPick
  readonly time: number
  /** The process that made the record. */
  readonly process: string
  /** The work went on, so this is not the state in which it ended. */
  readonly isIntermediate: boolean
}

/** Items of one sort. Its words name no cause, so a lesson need not hide them. */
export interface WorkGroup {
  /** With the count: `Started 3 pods`. */
  readonly title: string
  readonly failed: boolean
  /** Bookkeeping, or work on the system's objects. */
  readonly isRoutine: boolean
  readonly count: number
  /** The first of `count`. */
  readonly items: readonly WorkItem[]
}

/** The last thing that a component worked for. */
export interface LastWork {
  /** A command's id or an object's key, as in a route. */
  readonly follow: string
  readonly time: number
}

export interface ComponentWork {
  /** What matters most comes first. */
  readonly groups: readonly WorkGroup[]
  /** The items that the arrows step through: each thing once, as the work left it, and without bookkeeping. */
  readonly steps: readonly WorkItem[]
  /** Without groups: why that is to be expected, if the records tell. It follows "Your last command": `created no pod`. */
  readonly idleReason?: string | undefined
  /** Only without groups. */
  readonly last?: LastWork | undefined
  /** Records were dropped, or are older than this run of the lab, so counts may be low. */
  readonly partial: boolean
}
