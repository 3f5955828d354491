/**
 * The state of a lab's run after `events` events. It is exact on a paused clock too, where many events share one time.
 */
export interface ExactMoment {
  readonly time: number
  readonly events: number
}

/** A time alone means the state after all events up to and including that time. */
export type Moment = ExactMoment | { readonly time: number }

export const typedCommandsMax = 200

/** A command line that was entered in a node's terminal. */
export interface TypedCommand {
  readonly machine: string
  readonly text: string
  readonly before: ExactMoment
}

export interface BranchProgress {
  /** From 0 to 1. */
  readonly fraction: number
  /** The lab time that the replay has reached. */
  readonly time: number
}

export type BranchRefusal = 'out-of-range' | 'recording-limit' | 'diverged' | 'not-running' | 'cancelled'
