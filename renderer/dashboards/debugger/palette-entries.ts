import { Hand } from '@lucide/vue'
import { computed, type ComputedRef } from 'vue'
import { targetId, type TargetComponent } from '../../../preload/contract/debugger.ts'
import type { PaletteEntry } from '../../shared/design/palette-entry.ts'
import { phrased } from '../../shared/search/phrasings.ts'
import { termsOf } from '../../../main/explain/search/terms.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'

export function useDebuggerEntries(): ComputedRef<readonly PaletteEntry[]> {
  const debug = useDebugger()
  const entry = (title: string, run: () => unknown): PaletteEntry => ({
    id: `debugger ${title}`,
    title,
    hint: 'debugger',
    icon: Hand,
    run: () => void run(),
  })
  function toggle(component: TargetComponent, name: string): PaletteEntry {
    const id = targetId(component, name)
    if (debug.present.holds.some(({ target }) => target.id === id))
      return entry(`Release ${id}`, () => debug.release(id))
    const hold = entry(`Hold ${id}`, () => debug.hold(id).then(() => debug.show({ component, name })))
    // A controller is named after a kind, and "pause the deployment" does not mean it.
    return component === 'controllers' || component === 'cloud'
      ? hold
      : { ...hold, document: phrased('hold'), subject: termsOf(component) }
  }
  return computed(() => {
    const { available, targets } = debug.state
    if (!available) return []
    return Object.entries(targets).flatMap(([component, names]) =>
      names.slice(0, 60).map((name) => toggle(component as TargetComponent, name)),
    )
  })
}
