import { isPast } from '../../shared/bridge/past.ts'
import { useWork } from '../../shared/stores/work.ts'
import type { DrawnRecord } from './drawn-record.ts'

export type PictureState = 'work' | 'now' | 'earlier'

/** Tells whether a record is part of the work for the subject. The debugger can also step through older work. */
export const isOfSubject = (record: DrawnRecord): boolean =>
  !record.isRouted && !record.isForOtherSubject && !useWork().isIdle

export function pictureState(record: DrawnRecord | undefined): PictureState {
  if (isPast.value) return 'earlier'
  if (!record) return 'now'
  return useWork().isEarlier || !isOfSubject(record) ? 'earlier' : 'work'
}
