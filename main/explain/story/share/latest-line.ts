import type { CommandSummary } from '../../../../preload/contract/history.ts'
import { failureIn, lineOf } from './typed-line.ts'

/**
 * Finds a command of the line to tell by default: that of the newest story, or without one the newest. A later read does
 * not replace a change, but it does replace a failure of the same components, which would otherwise seem to last. Both
 * lists are newest first.
 */
export function latestLine(
  stories: readonly CommandSummary[],
  commands: readonly CommandSummary[],
): CommandSummary | undefined {
  if (!stories[0]) return commands[0]
  const story = failureIn(lineOf(stories[0], commands)) ?? stories[0]
  if (story.origin !== 'command' || !story.failed || story.changed) return story
  const isRetry = ({ components }: CommandSummary): boolean =>
    story.components.length === 0 || components.some((name) => story.components.includes(name))
  return commands.find(isRetry) ?? story
}
