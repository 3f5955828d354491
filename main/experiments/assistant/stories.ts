import type { Subject } from '../../../preload/contract/history.ts'
import { allChapters } from '../../../preload/contract/story.ts'
import type { ObjectKey } from '../../../preload/contract/topics/records.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { storySnapshots } from '../../cluster/lab-snapshot.ts'
import { shownCommand, shownStory } from '../../explain/story/history-feed.ts'
import { markdownOf } from '../../explain/story/share/markdown.ts'
import { scrubber, scrubMarked } from '../../explain/story/share/scrub.ts'
import { sharedStory } from '../../explain/story/share/shared-story.ts'
import { withMarks } from '../../text/marked-text.ts'

/** As `orrery story` writes it. `id` is a command's, or an object's key. */
export function storyText(cluster: Cluster, id: string, withSteps = false): string {
  const command = shownCommand(cluster.observer, id)
  const subject: Subject = command ? { type: 'command', id } : { type: 'object', key: id as ObjectKey }
  const story =
    (command || id.includes('/')) &&
    shownStory(cluster.observer, { subject, deltas: false, board: true }, storySnapshots(cluster))
  if (!story || (!command && story.chapters.length === 0))
    throw new Error(
      'There is no such story since the lab started. Give an id from recent_commands, or Kind/namespace/name.',
    )
  const text = scrubber(undefined, story.call !== undefined)
  const { problem, continuedBy, related = [] } = story.outcome
  const steps = withSteps ? allChapters(story).flatMap((chapter) => chapter.steps) : []
  return [
    markdownOf(sharedStory(story, command?.argv ?? command?.title ?? id), '').trimEnd(),
    problem?.advice && `Advice: ${withMarks(scrubMarked(problem.advice, text))}`,
    continuedBy && `Continued by: ${text(continuedBy.title)} (story ${continuedBy.id})`,
    ...related.map((link) => `Related: ${text(link.title)} (story ${link.id})`),
    steps.length > 0 && '\nSteps:',
    ...steps.flatMap(({ sentence, nearestRule = '', facts, leads }) => [
      `- ${withMarks(scrubMarked(sentence, text))} ${text(nearestRule)}`.trim(),
      ...facts.map(([label, value]) => `  ${text(label)}: ${text(value)}`),
      leads?.field?.field && `  Field: ${text(leads.field.field)}`,
      leads?.command && `  On any cluster: ${leads.command}`,
    ]),
  ]
    .filter(Boolean)
    .join('\n')
}
