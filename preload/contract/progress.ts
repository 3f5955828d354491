/** A learner's progress as one file. */
export const progressExtension = '.orrery-progress'

export interface ProgressCounts {
  readonly lessons: number
  readonly cards: number
  readonly questions: number
  readonly exams: number
}

/** `files.restoreProgress` restores a file, once it is open. */
export interface ProgressCalls {
  /** The text of a progress file. `warnings` names the stored files that could not be read. */
  'progress.save': {
    readonly argument: null
    readonly result: { readonly text: string; readonly warnings: readonly string[] }
  }
  /** Deletes what a progress file would hold. */
  'progress.reset': { readonly argument: null; readonly result: null }
}
