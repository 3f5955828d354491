import type { Comparison } from './comparison.ts'
import type { BranchProgress, BranchRefusal, ExactMoment, TypedCommand } from './moment.ts'

/** Where a branch splits from the lab that the window shows. */
export type BranchPoint =
  | { readonly type: 'now' }
  | { readonly type: 'time'; readonly time: number }
  | ({ readonly type: 'exact' } & ExactMoment)
  /** Before the command whose requests have these root spans. */
  | { readonly type: 'command'; readonly rootIds: readonly number[] }

export interface BranchRequest {
  readonly point: BranchPoint
  /** Describes the point in the window: `before kubectl apply`. */
  readonly label?: string
  /** Opens the branch with its clock paused. */
  readonly paused?: boolean
  /** Required if a branch already exists; it is discarded when the new one opens. */
  readonly replace?: boolean
  /** Required in an incident that can still get a score. The attempt then gets none. */
  readonly unscored?: boolean
}

export interface OpenBranch {
  /** The name of the user's lab, the replay or the lesson's lab. */
  readonly original: string
  /** The original is a rehearsal's replay, so the branch cannot be kept. */
  readonly ofReplay?: boolean
  /** The original is not stored, so opening another lab would discard it. */
  readonly originalIsEphemeral: boolean
  /** The lab time up to which the branch and the original share their history. */
  readonly splitAt: number
  readonly label: string
  /** False while the window shows the original. Both keep running. */
  readonly shown: boolean
  readonly kubeconfigPath: string
}

export interface BranchState extends QuitOutcome {
  readonly branch?: OpenBranch
  /** Set while a run is replayed for a new branch, or to go back in a lesson. */
  readonly replay?: Partial<BranchProgress> & { readonly goingBack?: boolean }
  /** False in exams. */
  readonly allowed: boolean
  /** The branch is the open lesson's. That of the user's lab waits in the background. */
  readonly inLesson?: boolean
}

/** What became of the branch when Orrery last quit. Only one event has it. */
export interface QuitOutcome {
  /** The lab that it was saved as. */
  readonly keptAs?: string
  /** Why it was not saved. */
  readonly lostBecause?: string
}

export interface RefusedBranch {
  readonly reason: BranchRefusal
  readonly message: string
  /** The original's nearest checkpoint. */
  readonly checkpoint?: string
}

/** A lab has at most one branch. A discarded or replaced one goes to Recently deleted, and a quit saves it as a lab. */
export interface BranchCalls {
  /** Resolves with null once the branch is shown, or with the reason why it was refused. */
  'branch.create': { readonly argument: BranchRequest; readonly result: RefusedBranch | null }
  /**
   * Like `branch.create`, but the replayed lab replaces the lesson's, with the page and check results of that moment.
   * If it is refused or cancelled, nothing changes.
   */
  'lesson.goBack': { readonly argument: Omit<BranchRequest, 'replace'>; readonly result: RefusedBranch | null }
  /** The latest command lines of the shown lab's run, newest first. */
  'branch.commands': { readonly argument: null; readonly result: readonly TypedCommand[] }
  /** Stops the replay, if there is one. */
  'branch.cancel': { readonly argument: null; readonly result: null }
  'branch.show': { readonly argument: { readonly side: 'branch' | 'original' }; readonly result: null }
  /** Saves the branch as the lab `name`, and closes it. In a lesson, it replaces the original instead. */
  'branch.keep': { readonly argument: { readonly name: string }; readonly result: null }
  'branch.discard': { readonly argument: null; readonly result: null }
  /** `at` defaults to the latest time that both labs have reached. */
  'branch.compare': { readonly argument: { readonly at?: number }; readonly result: Comparison }
}

export interface BranchStreams {
  /** Emits immediately, then on each change. */
  'branch.state': { readonly argument: null; readonly event: BranchState }
}
