import { Drama } from '@lucide/vue'
import { computed, type ComputedRef } from 'vue'
import type { PaletteEntry } from '../../shared/design/palette-entry.ts'
import { openRehearseDialog, targetText } from '../../shared/stores/rehearsal.ts'
import { targetKey, useRehearsalTargets } from './targets.ts'

export function useRehearsalEntries(): ComputedRef<readonly PaletteEntry[]> {
  const targets = useRehearsalTargets()
  return computed(() =>
    targets.value.map((target) => ({
      id: `rehearse ${targetKey(target)}`,
      title: `Rehearse ${targetText(target)}`,
      hint: target.type === 'namespace' ? 'rehearsal' : `in ${target.namespace}`,
      icon: Drama,
      run: () => openRehearseDialog(target),
    })),
  )
}
