import type { Prose } from '../../main/text/marked-text.ts'

/** A longer command is offered as an edit. */
export const readableCommandMax = 200

/** False for a command that is too long to read, or whose quotes are escaped as `\x27`. */
export const isReadable = (line: string): boolean => line.length <= readableCommandMax && !line.includes('\\x2')

/** Lab time, except for `wallMs`. */
export const trialLimits = {
  /** For each command to end. */
  commandMs: 2 * 60_000,
  /** How long the problem must stay away. A failing call or a pending claim is reported after up to a minute. */
  quietMs: 2 * 60_000,
  /** For the problem to end. A crash loop's back-off is five minutes at most. */
  settleMs: 10 * 60_000,
  wallMs: 5 * 60_000,
} as const

export interface FixRequest {
  /** Command lines for the first control-plane node, to run in order. */
  readonly commands: readonly string[]
}

export interface FailedCommand {
  /** Undefined if the command did not end in time. */
  readonly exitCode: number | undefined
  /** The end of its output, which may quote the command's secret values. */
  readonly output: string
}

export type TrialProgress =
  | { readonly state: 'replaying'; readonly fraction: number }
  | { readonly state: 'settling'; readonly elapsedMs: number }
  /** A second branch runs without the fix, to find out whether the new problems are its doing. */
  | { readonly state: 'comparing' }

export type TrialResult =
  | {
      readonly state: 'ended' | 'remains'
      readonly elapsedMs: number
      /** The causes of the problems that appear with the fix, and not without it. */
      readonly newProblems: readonly Prose[]
    }
  | ({ readonly state: 'failed' } & FailedCommand)
  /** Nothing was learned. `message` is a sentence. */
  | { readonly state: 'refused'; readonly message: string }

export interface FixCalls {
  /** Runs a fix in the shown lab, and stops at the first command that fails. */
  'fix.apply': { readonly argument: FixRequest; readonly result: FailedCommand | null }
}

export interface FixStreams {
  /** Runs a fix in a hidden branch of the shown lab. It ends after its result; to cancel it, stop listening. */
  'fix.try': {
    readonly argument: FixRequest & { readonly findingId: string }
    readonly event: TrialProgress | TrialResult
  }
}
