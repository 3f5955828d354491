import type { HistoryRecord } from '../../../preload/contract/history.ts'

/** The record of work that a picture draws. */
export interface DrawnRecord extends Pick<HistoryRecord, 'kind' | 'key' | 'time'> {
  /** The route's path names it, so it need not belong to the subject. */
  readonly isRouted?: boolean
}
