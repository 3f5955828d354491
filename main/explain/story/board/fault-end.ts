/** Ends a fault's state in the picture once the fault no longer holds. */
import { machineOf } from '../../../../preload/contract/process-id.ts'
import type { BoardRow } from '../../../../preload/contract/storyboard.ts'
import { factsOf, type RecordStore, type StoredRecord } from '../../observer/history/record-store.ts'
import { isMachineRecord } from '../../observer/recording/machine-records.ts'
import type { StoryEvent } from '../acts/event.ts'
import type { StoryOutcome } from '../outcome/story-outcome.ts'

interface NextState {
  readonly time: number
  readonly text: string
  readonly isFailed: boolean
}

/** Finds the kubelet's restart of the struck process. A restart by systemd is an event of the row already. */
function restartOf(fault: StoryEvent, outcome: StoryOutcome): NextState | undefined {
  const { restart } = outcome
  if (fault !== outcome.fault || restart?.act.type !== 'called') return undefined
  return { time: restart.time, text: 'restarted', isFailed: false }
}

/** Finds what the story that continues this one did to the same machine, such as powering it on. */
function laterFaultOf(fault: StoryEvent, { later }: StoryOutcome, store: RecordStore): NextState | undefined {
  const isOfMachine = (record: StoredRecord): record is StoredRecord<'span'> =>
    isMachineRecord(record) && machineOf(record.process) === machineOf(fault.record.process)
  const record = later && [...store.ofCommand(later)].find(isOfMachine)
  if (!record) return undefined
  const { state, step, failed } = factsOf(record).attributes
  return { time: record.time, text: String(state ?? step), isFailed: failed === true }
}

/** Adds the state that followed a fault, if it began before `until`. */
export function withFaultEnd(
  states: BoardRow['states'],
  fault: StoryEvent,
  { outcome, store, until }: { outcome: StoryOutcome; store: RecordStore; until: number },
): BoardRow['states'] {
  const last = states.at(-1)
  const next = restartOf(fault, outcome) ?? laterFaultOf(fault, outcome, store)
  if (last?.tone !== 'failed' || !next || next.time <= last.from! || next.time >= until) return states
  const tone = next.isFailed ? 'failed' : 'plain'
  return [...states.slice(0, -1), { ...last, until: next.time }, { from: next.time, tone, texts: [next.text] }]
}
