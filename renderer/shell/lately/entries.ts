import { groupBy } from '../../../main/explain/objects/group-by.ts'
import { commandText } from '../../../main/explain/story/share/command-text.ts'
import type { CommandSummary, Happening } from '../../../preload/contract/history.ts'
import type { TimelineMark } from '../../../preload/contract/time.ts'

/** A row of Lately. With repeats, its time and story are those of the last. */
export interface Entry {
  /** The same while it repeats. */
  readonly key: string
  readonly by: CommandSummary['origin']
  readonly text: string
  readonly time: number
  readonly firstAt: number
  readonly count: number
  /** A hold of the debugger has none. */
  readonly story?: CommandSummary
  readonly happening?: Happening
}

/** A command that only read has nothing in its story that the same read's later story lacks. */
export const isRead = ({ origin, notable, wrote, hasCalls }: CommandSummary): boolean =>
  origin === 'command' && !notable && !wrote && !hasCalls

/** Finds the commands that a loop made of the same typed words. Only their values tell them apart. */
function loopedCommands(stories: readonly CommandSummary[]): Set<CommandSummary> {
  const alike = groupBy(stories, ({ lineId, typed }) => (typed ? [`${lineId} ${typed}`] : []))
  return new Set([...alike.values()].filter((group) => group.length > 1).flat())
}

function entriesOfStory(story: CommandSummary, isLooped: boolean): Entry[] {
  const { id, origin, startedAt, machine, happenings = [] } = story
  const happened = happenings.map((happening): Entry => {
    const { title, workload, time, firstAt, count } = happening
    return { key: `${workload} ${title}`, by: 'cluster', text: title, time, firstAt, count, story, happening }
  })
  // The cluster's story is listed by its happenings. It has none if a probe failed, and nothing came of that.
  if (origin === 'cluster' && !story.hasCalls) return happened.reverse()
  const words = commandText(story)
  const text = isLooped ? words : (story.typed ?? words)
  const key = isRead(story) ? `read ${machine} ${words}` : id
  return [...happened.reverse(), { key, by: origin, text, time: startedAt, firstAt: startedAt, count: 1, story }]
}

const entryOfMark = ({ text, time }: TimelineMark): Entry => ({
  key: `mark ${time} ${text}`,
  by: 'command',
  text,
  time,
  firstAt: time,
  count: 1,
})

/** Lists what happened, newest first, with repeats counted. `stories` is newest first too. */
export function entriesOf(stories: readonly CommandSummary[], marks: readonly TimelineMark[]): Entry[] {
  const looped = loopedCommands(stories)
  const all = [
    ...stories.flatMap((story) => entriesOfStory(story, looped.has(story))),
    ...marks.filter(({ hasNoStory }) => hasNoStory).map(entryOfMark),
  ]
  const byKey = new Map<string, Entry>()
  for (const entry of all.sort((a, b) => b.time - a.time)) {
    const later = byKey.get(entry.key)
    const firstAt = Math.min(entry.firstAt, later?.firstAt ?? Infinity)
    byKey.set(entry.key, { ...(later ?? entry), firstAt, count: entry.count + (later?.count ?? 0) })
  }
  return [...byKey.values()]
}

/** Keeps the rows that are shown in their places, with their newest values. */
export function inShownOrder(entries: readonly Entry[], shown: readonly Entry[]): Entry[] {
  const byKey = new Map(entries.map((entry) => [entry.key, entry]))
  return shown.map((entry) => byKey.get(entry.key) ?? entry)
}
