import type { Moment } from '../../../preload/contract/moment.ts'
import type { Lab } from '../lifecycle/lab.ts'
import type { LessonFolders } from './branch-lab.ts'
import type { BranchOptions } from './branch.ts'

/** The labs of an open lesson. Call the methods that change them inside `CurrentLab.exclusive`. */
export interface LessonLabs {
  readonly original: Lab
  readonly branch: Lab | undefined
  readonly folders: LessonFolders
  /** An incident that can still get a score, which going back or branching forfeits. */
  readonly isScored: boolean
  /** Like `branchLab`. Pass the result to `setBranch` or `replace`, or dispose of it. */
  replay(source: Lab, moment: Moment, options: BranchOptions): Promise<Lab>
  /** Shows `next` as the branch, or else the original. Disposes of the previous branch. */
  setBranch(next: Lab | undefined): Promise<void>
  /** Shows `next` in the place of the lab that it was replayed from, and disposes of that one. */
  replace(next: Lab, label: string): Promise<void>
  /** Makes the branch the lesson's only lab. */
  keepBranch(): Promise<void>
  show(side: 'branch' | 'original'): Promise<void>
}
