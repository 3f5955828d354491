import type { CommandSummary } from '../../../../preload/contract/history.ts'

/**
 * The story to show by default: the newest, or without one the newest command. A read does not replace a change, but it
 * does replace a failure of the same components, which would otherwise seem to last. Both lists are newest first.
 */
export function latestStory(
  stories: readonly CommandSummary[],
  commands: readonly CommandSummary[],
): CommandSummary | undefined {
  const [story] = stories
  if (!story) return commands[0]
  if (story.origin !== 'command' || !story.failed || story.changed) return story
  const isRetry = ({ components }: CommandSummary): boolean =>
    story.components.length === 0 || components.some((name) => story.components.includes(name))
  return commands.find(isRetry) ?? story
}
