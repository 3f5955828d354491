import type { TallyKind, TallyQuery, TallyView } from '../../main/kernel/tally-kind.ts'

export { foldedValue, minuteMs, trendMs, trendStepMs } from '../../main/kernel/tally-kind.ts'
export type { Amount, TallyKind, TallyQuery, TallyRow, TallyView, TrendStep } from '../../main/kernel/tally-kind.ts'

/** Declares a kind. A label named `cause` says why something failed, and is blank while a lesson hides diagnoses. */
export const tallyKind = <const Label extends string, const Name extends string = never>(
  kind: TallyKind<Label, Name>,
): TallyKind<Label, Name> => kind

export type LabelOf<Kind extends TallyKind> = Kind['labels'][number] | Kind['names'][number]

export interface TallyStreams {
  /** Sent again at most every two seconds, while the clock moves. */
  'observe.tally': { readonly argument: TallyQuery; readonly event: TallyView }
}
