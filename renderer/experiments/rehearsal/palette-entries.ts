import { Drama } from '@lucide/vue'
import { computed, type ComputedRef } from 'vue'
import type { PaletteEntry } from '../../shared/design/palette-entry.ts'
import { useBranches } from '../../shared/stores/branches.ts'
import { openRehearseDialog, targetText } from '../../shared/stores/rehearsal.ts'
import { chooseReplayFile } from './replay-actions.ts'
import { targetKey, useRehearsalTargets } from './targets.ts'

export function useRehearsalEntries(): ComputedRef<readonly PaletteEntry[]> {
  const branches = useBranches()
  const targets = useRehearsalTargets()
  const open = { id: 'open replay', title: 'Open a replay file', hint: 'rehearsal', icon: Drama, run: chooseReplayFile }
  return computed(() => [
    ...targets.value.map((target) => ({
      id: `rehearse ${targetKey(target)}`,
      title: `Rehearse ${targetText(target)}`,
      hint: target.type === 'namespace' ? 'rehearsal' : `in ${target.namespace}`,
      icon: Drama,
      run: () => openRehearseDialog(target),
    })),
    ...(branches.allowsReplays ? [open] : []),
  ])
}
