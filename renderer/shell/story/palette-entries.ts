import { Footprints } from '@lucide/vue'
import { computed, type ComputedRef } from 'vue'
import type { PaletteEntry } from '../../shared/design/palette-entry.ts'
import { clockText } from '../../../main/text/time.ts'
import { commandText } from '../../../main/explain/story/share/command-text.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { usePlayer } from '../../shared/stores/player.ts'

const commandsMax = 50

export function useStoryEntries(): ComputedRef<readonly PaletteEntry[]> {
  const commands = useCommands()
  const player = usePlayer()
  return computed(() =>
    commands.everything.slice(0, commandsMax).map((command) => ({
      id: `follow ${command.id}`,
      title: `Story of ${commandText(command)}`,
      hint: `story at ${clockText(command.startedAt)}`,
      icon: Footprints,
      // Ranks it below the views and objects whose names the command contains.
      minor: true,
      run: () => player.open(command.id),
    })),
  )
}
