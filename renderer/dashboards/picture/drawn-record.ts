import type { HistoryRecord } from '../../../preload/contract/history.ts'

/** The record of work that a picture draws. */
export interface DrawnRecord extends Pick<HistoryRecord, 'kind' | 'key' | 'time'> {
  /** The route's path names it, so it need not belong to the subject. */
  readonly isRouted?: boolean
  /** It is a step of the debugger that did work for another subject. */
  readonly isForOtherSubject?: boolean
}

/** Describes the record of a debugger's step. A held loop's queue can have items from any command. */
export const steppedRecord = ({ kind, key, time }: DrawnRecord, ofSubject: readonly DrawnRecord[]): DrawnRecord => ({
  kind,
  key,
  time,
  isForOtherSubject: !ofSubject.some((each) => each.key === key),
})
