import { computed, type ComputedRef } from 'vue'
import { lineOf, needsOutcome, partOf, type LinePart } from '../../../main/explain/story/share/typed-line.ts'
import type { CommandSummary } from '../../../preload/contract/history.ts'
import { useCommands } from './commands.ts'
import { useStory } from './story.ts'

/** The lab tells each of these stories again whenever it changes, so a longer line has only its last ones read. */
const storiesMax = 8

/**
 * Follows the commands of the line that `command` was typed in, oldest first, each with the state of its story. It is
 * empty for a command that stands alone.
 */
export function useLineParts(
  command: () => CommandSummary | undefined,
  isWanted: () => boolean,
): ComputedRef<readonly LinePart[]> {
  const commands = useCommands()
  const line = computed(() => {
    const own = command()
    const all = own ? lineOf(own, commands.begun) : []
    return all.length > 1 ? all : []
  })
  const read = computed(() => line.value.filter(needsOutcome).slice(-storiesMax))
  const stories = Array.from({ length: storiesMax }, (_, index) =>
    useStory(
      computed(() => read.value[index]?.id),
      isWanted,
      () => ({ deltas: false }),
    ),
  )
  return computed(() => line.value.map((each) => partOf(each, stories[read.value.indexOf(each)]?.story?.outcome)))
}
