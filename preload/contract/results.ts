export const resultFormats = ['csv', 'json'] as const
export type ResultFormat = (typeof resultFormats)[number]
/** In characters. */
export const learnerNameMax = 200

export interface ResultCalls {
  /** Lesson progress, incident scores and exam results as the text of a file. `warnings` lists the omissions. */
  'results.export': {
    readonly argument: { readonly format: ResultFormat; readonly learner?: string }
    readonly result: { readonly text: string; readonly warnings: readonly string[] }
  }
}

/** Limits on the results that open as one table. More is refused. */
export const classLimits = { files: 500, fileBytes: 2 * 1024 ** 2, rows: 50_000 } as const

/** One learner's result in one lesson or exam. */
export interface ClassRow {
  /** The file's name, if the learner gave none. */
  readonly learner: string
  readonly file: string
  /** The same for every learner. */
  readonly id: string
  readonly title: string
  readonly kind: string
  /** `unfinished` if the file does not say which check fails. Only an exam is `failed`. */
  readonly status: 'passed' | 'stuck' | 'unfinished' | 'failed' | 'not started'
  /** The lines of the check that failed last. */
  readonly stuckOn: readonly string[]
  /** As the file spells it. */
  readonly date: string
  readonly percent?: number | undefined
  readonly seconds?: number | undefined
  readonly attempts?: number | undefined
  readonly hints?: number | undefined
  readonly solutions?: number | undefined
}

export interface ClassResults {
  readonly learners: number
  readonly lessons: readonly { readonly id: string; readonly title: string }[]
  /** By lesson, and then by learner. */
  readonly rows: readonly ClassRow[]
  readonly skipped: readonly { readonly file: string; readonly reason: string }[]
}
