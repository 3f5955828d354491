import { computed, effectScope, watchEffect, type ComputedRef } from 'vue'
import { lineOf, needsOutcome, partOf, type LinePart } from '../../../main/explain/story/share/typed-line.ts'
import type { CommandSummary } from '../../../preload/contract/history.ts'
import { soughtAt } from '../bridge/past.ts'
import { useCommands } from './commands.ts'
import { useStory } from './story.ts'

/** The lab tells each of these stories again whenever it changes, so a longer line has only its last ones read. */
const storiesMax = 8
/** After this long, a line's story is chosen without the outcomes that have not arrived. */
const outcomesWaitMs = 2_000

/** On the timeline, a command that ended later is still running. */
const asViewed = (command: CommandSummary): CommandSummary =>
  (command.endedAt ?? 0) > (soughtAt.value ?? Infinity)
    ? { ...command, exitCode: undefined, endedAt: undefined, failed: false, isTested: false }
    : command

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
    return all.length > 1 ? all.map(asViewed) : []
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

/** Reads a line's parts once, as `useLineParts` follows them. */
export async function readLineParts(command: CommandSummary): Promise<readonly LinePart[]> {
  const scope = effectScope(true)
  const parts = scope.run(() =>
    useLineParts(
      () => command,
      () => true,
    ),
  )!
  const read = (): LinePart[] => parts.value.filter((part) => needsOutcome(part.command)).slice(-storiesMax)
  await new Promise<void>((resolve) => {
    setTimeout(resolve, outcomesWaitMs)
    scope.run(() => watchEffect(() => read().every(({ state }) => state !== undefined) && resolve()))
  })
  const { value } = parts
  scope.stop()
  return value
}
