import type { Hop } from '../../../../preload/contract/story.ts'
import type { StoredRecord } from '../../observer/history/record-store.ts'
import type { Selection } from '../../observer/history/selection.ts'

/** Gives the watch event that told a record's process of a write of that kind, if there was one before it. */
export function watchHops({ records }: Selection, kind: string): (record: StoredRecord) => Hop[] {
  const write = records.find(({ request }) => request?.writes.some((each) => each.kind === kind))
  return ({ order, process }) =>
    write && write.order < order ? [{ from: write.process, to: process, kind: 'watch', label: `watch ${kind}` }] : []
}
