/** All that one component did for a command or an object. */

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
  /** The record that the picture shows for it. */
  readonly pick: RecordPick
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

export interface ComponentWork {
  /** What matters most comes first. */
  readonly groups: readonly WorkGroup[]
  /** Without groups: why that is to be expected, if the records tell. */
  readonly idleReason?: string | undefined
  /** Records were dropped, or are older than this run of the lab, so counts may be low. */
  readonly partial: boolean
}
