import type { WorkQuery } from '../../../../preload/contract/history.ts'
import type { ComponentWork, WorkGroup, WorkItem } from '../../../../preload/contract/work.ts'
import { groupBy } from '../../objects/group-by.ts'
import type { History } from '../../observer/history/history.ts'
import type { StoredRecord } from '../../observer/history/record-store.ts'
import { select } from '../../observer/history/selection.ts'
import { deedsOf, type Deed } from './deeds.ts'
import { idleReason } from './idle-reason.ts'

const itemsMax = 40

interface Done extends Deed {
  readonly record: StoredRecord
}

const recordId = ({ kind, key }: StoredRecord): string => `${kind} ${key}`
/** The last of each key, in the place of the first. */
const lastOfEach = (all: readonly Done[], keyOf: (done: Done) => unknown): Done[] => [
  ...new Map(all.map((each) => [keyOf(each), each])).values(),
]

/** What all instances of a component did for a subject. */
export function workOf(history: History, { component, subject, at }: WorkQuery): ComponentWork {
  const { records, partial } = select(history, subject, at)
  const newest = new Map(records.map((record) => [recordId(record), record]))
  const all = records.flatMap((record) => deedsOf(component, record).map((deed): Done => ({ ...deed, record })))

  function itemOf({ label, note, record }: Done): WorkItem {
    const { kind, key, serial } = record
    return { label, note, pick: { kind, key, serial: newest.get(recordId(record)) === record ? undefined : serial } }
  }
  function groupOf(deeds: readonly Done[]): WorkGroup {
    const distinct = lastOfEach(deeds, ({ id, record }) => id ?? record.key)
    return {
      title: deeds[0]!.title!(distinct),
      failed: deeds.some(({ failed }) => failed),
      isRoutine: deeds.every(({ isRoutine }) => isRoutine),
      count: distinct.length,
      items: distinct.slice(0, itemsMax).map(itemOf),
    }
  }

  const standing = lastOfEach(all, (each) => each.slot ?? each)
  const groups = [...groupBy(standing, ({ title }) => (title ? [title([])] : [])).values()]
    .map(groupOf)
    .sort((a, b) => Number(a.isRoutine) - Number(b.isRoutine))
  const command = subject.type === 'command' ? history.commands.get(subject.id) : undefined
  // A component that was not running may have missed its work.
  const isExpected = groups.length === 0 && !partial && !records.some(({ kind }) => kind === 'absence')
  return {
    groups,
    idleReason: isExpected && command ? idleReason(component, command, records) : undefined,
    partial,
  }
}
