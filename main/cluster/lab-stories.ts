import type { CommandSummary, ShownStory } from '../../preload/contract/history.ts'
import { shownCommand, shownCommands, shownStory } from '../explain/story/history-feed.ts'
import type { ListedStory } from '../explain/story/share/bridge.ts'
import { latestLine } from '../explain/story/share/latest-line.ts'
import { markdownOf } from '../explain/story/share/markdown.ts'
import { sharedStory, sharedSubject } from '../explain/story/share/shared-story.ts'
import { lineOf, needsOutcome, partOf, storyOfLine } from '../explain/story/share/typed-line.ts'
import type { Cluster } from './cluster.ts'
import { storySnapshots } from './lab-snapshot.ts'

/** What the window lists as stories, newest first and with Secrets' values masked. */
export const storyCommands = ({ observer }: Cluster): CommandSummary[] =>
  shownCommands(observer, ({ notable }) => notable)

export const listStories = (cluster: Cluster): ListedStory[] =>
  storyCommands(cluster).map(({ id, startedAt, argv, title }) => ({
    id,
    startedAt,
    subject: sharedSubject(argv ?? title),
  }))

/** A story with its picture, as Share asks for it. */
export const readStory = (cluster: Cluster, id: string): ShownStory =>
  shownStory(
    cluster.observer,
    { subject: { type: 'command', id }, deltas: false, board: true },
    storySnapshots(cluster),
  )

/** The story that the window offers. */
export function offeredStory(cluster: Cluster): CommandSummary | undefined {
  const all = cluster.observer.history.commands.list()
  const latest = latestLine(
    all.filter(({ notable }) => notable),
    all.filter(({ origin }) => origin === 'command'),
  )
  const parts = (latest ? lineOf(latest, all) : []).map((command, _, line) =>
    partOf(command, line.length > 1 && needsOutcome(command) ? readStory(cluster, command.id).outcome : undefined),
  )
  return shownCommand(cluster.observer, storyOfLine(parts)?.id)
}

/** Without an id, the offered story. Null if there is no such story. */
export function storyMarkdown(cluster: Cluster, id?: string, labFolder?: string): string | null {
  const command = id === undefined ? offeredStory(cluster) : shownCommand(cluster.observer, id)
  if (!command) return null
  return markdownOf(sharedStory(readStory(cluster, command.id), command.argv ?? command.title, { labFolder }))
}
