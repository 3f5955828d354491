import { nameOfKey } from '../../../main/api/machinery/component-record.ts'
import { counted } from '../../../main/text/number.ts'
import type { CommandSummary } from '../../../preload/contract/history.ts'
import { trendStepMs } from '../../../preload/contract/tally.ts'

type Told = Pick<CommandSummary, 'id' | 'origin' | 'title' | 'startedAt' | 'happenings'>

export interface TrendMark {
  /** The story that began at the rise, and when it did. */
  readonly id: string
  readonly title: string
  readonly time: number
  /** The title, or else how often the same thing happened in the trend's span. */
  readonly text: string
  /** The other times at which it happened. Of a story's repeats, only the first and the last are known. */
  readonly otherTimes: readonly number[]
}

const occurrencesIn = ({ id, origin, title, startedAt, happenings = [] }: Told) => {
  const isUsers = origin !== 'cluster'
  const own = { id, title, isUsers, deed: title, workload: '', time: startedAt, firstAt: startedAt, count: 1 }
  const others = happenings.map((each) => {
    // Scalings to different sizes are repeats of one deed.
    const deed = each.type === 'scaled' ? `${nameOfKey(each.workload)} scaled` : each.title
    return { ...each, id, isUsers: false, deed }
  })
  // A story that the cluster began is the same event as its first happening.
  return isUsers || others.length === 0 ? [own, ...others] : others
}

/** Finds what began in the two steps before `riseEnd`. It comes with its repeats, since a lone mark reads as "once". */
export function trendMark(stories: readonly Told[], from: number, to: number, riseEnd: number): TrendMark | undefined {
  const all = stories.flatMap(occurrencesIn)
  const isInSpan = (time: number): boolean => time >= from && time <= to
  const moments = all
    .flatMap((each) => [...new Set([each.firstAt, each.time])].filter(isInSpan).map((time) => ({ each, time })))
    .sort((a, b) => a.time - b.time)
  const near = moments.filter(({ time }) => time < riseEnd && time >= riseEnd - 2 * trendStepMs)
  const lead = near.find(({ each }) => each.isUsers) ?? near[0]
  if (!lead) return undefined
  const { id, title, deed, workload } = lead.each
  const same = moments.filter(({ each }) => each.deed === deed && each.workload === workload)
  let [count, isExact] = [0, true]
  for (const each of new Set(same.map((moment) => moment.each))) {
    const isWhole = isInSpan(each.firstAt) && isInSpan(each.time)
    count += isWhole ? each.count : 1
    isExact &&= isWhole || each.count === 2
  }
  const text = count === 1 && isExact ? title : `${deed}, ${isExact ? counted(count, 'time') : 'repeatedly'}`
  return { id, title, time: lead.time, text, otherTimes: same.filter((each) => each !== lead).map(({ time }) => time) }
}
