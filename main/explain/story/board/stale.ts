import type { BoardPoint, BoardRow } from '../../../../preload/contract/storyboard.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { kindOfKey } from '../../../api/machinery/component-record.ts'
import { waitMs, type StoryEvent } from '../acts/event.ts'

/** The control plane writes these for a kubelet that has gone silent. */
const isCorrection = ({ act, actor }: StoryEvent): boolean =>
  act.type === 'node'
    ? act.state === 'Unknown'
    : act.type === 'phase' && act.phase === 'not ready' && actor !== 'kubelet'

/**
 * Marks the time between a fault and its discovery, in which a status says Ready because nobody updates it. `awaited`
 * is what the story still waits for.
 */
export function withStale(
  row: BoardRow,
  events: readonly StoryEvent[],
  awaited: ObjectKey | undefined,
  pointOf: (event: StoryEvent) => BoardPoint | undefined,
): BoardRow {
  const [[fault], [state, ...later]] = [events, row.states]
  if (fault?.act.type !== 'noted' || !state || state.from !== undefined || state.texts.at(-1) !== 'Ready') return row
  const { until } = state
  const isCorrectedThen = (event: StoryEvent): boolean => {
    const point = isCorrection(event) ? pointOf(event) : undefined
    return point?.row === row.key && point.time === until
  }
  const isStale =
    until === undefined
      ? row.key === awaited && kindOfKey(awaited) === 'Node'
      : until - fault.time >= waitMs && events.some(isCorrectedThen)
  if (!isStale) return row
  const stale = { from: fault.time, until, tone: 'stale', texts: ['still says Ready', '“Ready”'] } as const
  return { ...row, states: [{ ...state, until: fault.time }, stale, ...later] }
}
