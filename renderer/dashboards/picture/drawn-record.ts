import type { HistoryRecord } from '../../../preload/contract/history.ts'

/** The record of work that a picture draws. */
export type DrawnRecord = Pick<HistoryRecord, 'kind' | 'key' | 'time'>
