/** Making a lesson from a lab: mark the start, repair the lab, choose the checks, and save. */

export const exerciseLimits = { nodes: 20, objects: 500, titleLength: 120, taskLength: 20_000 } as const

export interface ProposedCheck {
  readonly text: string
  /** Otherwise it could refuse another correct repair, and is only offered. */
  readonly isRecommended: boolean
}

export interface Omission {
  readonly subject: string
  readonly reason: string
}

/** A value of a Secret, outside the Secrets that go in. */
export interface SecretCopy {
  /** As `NAMESPACE/NAME`. It may have been changed or deleted since. */
  readonly secret: string
  /** Such as `ConfigMap settings` or `the solution`. */
  readonly place: string
  readonly isInSolution: boolean
}

/** An exercise whose start fails each check, and whose solution passes them all. */
export interface ExerciseProposal {
  /** The default. */
  readonly title: string
  readonly checks: readonly ProposedCheck[]
  /** What holds from the start, and must stay so. */
  readonly guards: readonly string[]
  readonly solution: string
  /** Why the solution is written from the changes, if it is not the typed commands. */
  readonly rewritten?: string | undefined
  readonly objectCount: number
  /** As `NODE:PATH`. */
  readonly nodeFiles: readonly string[]
  readonly secrets: {
    /** As `NAMESPACE/NAME`. */
    readonly start: readonly string[]
    readonly solution: readonly string[]
    readonly copies: readonly SecretCopy[]
  }
  readonly omissions: readonly Omission[]
}

export type MakingStep = 'start' | 'repair' | 'test'

export type ExerciseState = { readonly id: string } & (
  | {
      readonly phase: 'repairing'
      readonly commands: readonly string[]
      /** What had been written when this exercise was discarded, if it was brought back. */
      readonly text?: ExerciseText | undefined
      /** Why the last attempt made no exercise. */
      readonly failure?: { readonly message: string; readonly omissions: readonly Omission[] } | undefined
    }
  | { readonly phase: 'making'; readonly step: MakingStep }
  | { readonly phase: 'ready'; readonly proposal: ExerciseProposal }
)

export interface ExerciseChoices {
  readonly title: string
  /** Markdown. */
  readonly task: string
  /** Indexes into the proposal's checks. */
  readonly checks: readonly number[]
  readonly withSolution: boolean
}

export type ExerciseText = Pick<ExerciseChoices, 'title' | 'task'>

export interface ExerciseCalls {
  /** Takes the shown lab's present state as the start, in place of an earlier one, which is discarded. */
  'exercise.markStart': { readonly argument: null; readonly result: null }
  /** Takes the present state as repaired. The outcome arrives in `exercise.state`. */
  'exercise.propose': { readonly argument: null; readonly result: null }
  /** Returns to the repair, and keeps the start. */
  'exercise.resume': { readonly argument: null; readonly result: null }
  /** A stored lab's exercise goes to Recently deleted, with the text. */
  'exercise.discard': { readonly argument: ExerciseText | null; readonly result: null }
  /** The lesson's file, in base64. */
  'exercise.pack': { readonly argument: ExerciseChoices; readonly result: string }
}

export interface ExerciseStreams {
  /** Null unless an exercise is being made from the shown lab. */
  'exercise.state': { readonly argument: null; readonly event: ExerciseState | null }
}
