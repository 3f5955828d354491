import type { Prose } from '../../../main/text/marked-text.ts'
import type { CommandName } from '../invocation.ts'
import type { ServiceConnection } from './node-network.ts'
import type { ObjectKey } from './object-key.ts'
import type { DecisionValues } from './decision-values.ts'

/**
 * A choice that leaves no write behind, recorded by the code that makes it.
 *
 * - `waits`: it does not go on until something changes.
 * - `keeps`: it leaves something in place that a user may expect to change or go.
 * - `reuses`: it takes what exists, instead of making another.
 * - `gives-up`: it will not try again.
 * - `elected`: it became the leader.
 * - `acts`: it does something that the API does not see, such as rewriting a mounted file.
 *
 * Adopting and releasing are writes, so they are read from the owner references.
 */
export type DecisionType = 'waits' | 'keeps' | 'reuses' | 'gives-up' | 'elected' | 'acts'

/**
 * Without `values`, a story words it as "SAW, so ACTOR ACTION." Both clauses are marked text, and no code reads them. The
 * actor is named after the cause, so `saw` cannot call it "it".
 */
export interface ComponentDecision {
  readonly type: DecisionType
  /** A controller's name, as in `--controllers`, or a program's, such as `kubelet`. */
  readonly actor: string
  /** What it decided about. */
  readonly object: ObjectKey
  /** With the values that decided: `Pod db-0 is not Ready`. */
  readonly saw: Prose
  /** `saw` ends with a reason of its own or with a quotation, so the action gets its own sentence. */
  readonly isCompound?: boolean | undefined
  /** In the third person: `waits before it creates db-1`. A story may tell it without `saw`, so it names its object. */
  readonly action: Prose
  /** For a common decision, whose sentence is written whole. The clauses then serve only where room is short. */
  readonly values?: DecisionValues | undefined
  /** The object's state afterwards, for its row in a picture: `holds a run back`. */
  readonly label?: string | undefined
  /** Other objects that the decision concerns, such as the claims that it keeps. */
  readonly others?: readonly ObjectKey[] | undefined
  /** For `waits`: the objects whose creation, change or deletion can end the wait. A name may be `*`. */
  readonly awaits?: readonly ObjectKey[] | undefined
  /** It follows from a fault that will not pass by itself. A story shows it in red, and a lesson may hide it. */
  readonly isFault?: boolean | undefined
  /** It is part of normal work, so a story tells it only as a step, or as what it is waiting for. */
  readonly isMinor?: boolean | undefined
}

/** Why an object cannot go on. */
export type Wait =
  | { readonly type: 'decision'; readonly decision: ComponentDecision }
  /** No instance of the program that has to act on it is running. */
  | { readonly type: 'absence'; readonly program: string }
  /** A pod that is not Ready cannot reach a Service, or get past a NetworkPolicy. */
  | { readonly type: 'call'; readonly target: ObjectKey; readonly connection: ServiceConnection | undefined }

/** A waiting object moves to the story that supplied what it waited for. */
export interface Handover {
  readonly wait: Wait
  /** The story in which the wait began. */
  readonly from: (CommandName & { readonly id: string }) | undefined
  /** The awaited object that has just changed. Absent if the object has already made progress. */
  readonly supply: ObjectKey | undefined
}
