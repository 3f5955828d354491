import type { WorkQuery } from '../../../../preload/contract/history.ts'
import type { ComponentWork, WorkGroup, WorkItem } from '../../../../preload/contract/work.ts'
import { groupBy } from '../../objects/group-by.ts'
import type { History } from '../../observer/history/history.ts'
import type { StoredRecord } from '../../observer/history/record-store.ts'
import { commandsOf, select } from '../../observer/history/selection.ts'
import { deedsOf, type Deed } from './deeds.ts'
import { idleReason } from './idle-reason.ts'
import { lastWorkOf } from './last-work.ts'

export const itemsMax = 40
export const stepsMax = 200

interface Done extends Deed {
  readonly record: StoredRecord
}

const recordId = ({ kind, key }: StoredRecord): string => `${kind} ${key}`
/** The last of each key, in the place of the first. */
const lastOfEach = (all: readonly Done[], keyOf: (done: Done) => unknown): Done[] => [
  ...new Map(all.map((each) => [keyOf(each), each])).values(),
]

const stageKey = ({ about, record }: Done): string => about ?? recordId(record)

/** What all instances of a component did for a subject. */
export function workOf(history: History, { component, subject, at }: WorkQuery): ComponentWork {
  if (!subject) return { groups: [], steps: [], last: lastWorkOf(history, component, at), partial: false }
  const { records, partial } = select(history, subject, at)
  const newest = new Map(records.map((record) => [recordId(record), record]))
  const all = records.flatMap((record) => deedsOf(component, record).map((deed): Done => ({ ...deed, record })))
  const lastStages = new Map(all.map((each) => [stageKey(each), recordId(each.record)]))

  function itemOf(done: Done): WorkItem {
    const { label, note, write, placement, record } = done
    const { kind, key, serial, time, process } = record
    const isNewest = newest.get(recordId(record)) === record
    const isIntermediate = !isNewest || lastStages.get(stageKey(done)) !== recordId(record)
    const pick = { kind, key, serial: isNewest ? undefined : serial }
    return { label, note, write, placement, pick, time, process, isIntermediate }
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
  if (groups.length === 0) {
    const commands = commandsOf(history, subject)
    // A component that was not running may have missed its work.
    const isExpected = commands.length > 0 && !partial && !records.some(({ kind }) => kind === 'absence')
    return {
      groups,
      steps: [],
      idleReason: isExpected ? idleReason(component, commands, records) : undefined,
      last: lastWorkOf(history, component, at),
      partial,
    }
  }

  const listed = standing.filter(({ title }) => title !== undefined)
  const main = listed.filter(({ isRoutine }) => !isRoutine)
  const steps = lastOfEach(main.length > 0 ? main : listed, stageKey)
    .slice(0, stepsMax)
    .map((done) => itemOf({ ...done, record: newest.get(recordId(done.record))! }))
  return { groups, steps, partial }
}
