import { Send, Square } from '@lucide/vue'
import { computed, type ComputedRef } from 'vue'
import { referenceTo } from '../../../main/explain/objects/object.ts'
import type { PaletteEntry } from '../../shared/design/palette-entry.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { phrased } from '../../shared/search/phrasings.ts'
import { openTrafficDialog, stopTraffic, targetOf } from './actions.ts'
import { useTraffic } from './store.ts'
import { useTargets } from './targets.ts'

export function useTrafficEntries(): ComputedRef<readonly PaletteEntry[]> {
  const traffic = useTraffic()
  const targets = useTargets()
  return computed(() => {
    if (!isAvailable('traffic.start')) return []
    const starts = targets.value
      .filter((object) => !isSystem(object))
      .flatMap((object) => targetOf(referenceTo(object)) ?? [])
      .map((target) => ({
        id: `send ${target.kind} ${target.namespace}/${target.name}`,
        title: `Send traffic to ${target.kind} ${target.name}`,
        hint: `in ${target.namespace}`,
        icon: Send,
        run: () => openTrafficDialog({ target }),
      }))
    const stops = traffic.runs
      .filter(({ run }) => run.stoppedAt === undefined && run.score?.final !== false)
      .map(({ run }) => ({
        id: `stop traffic ${run.id}`,
        title: `Stop traffic to ${run.target.kind} ${run.target.name}`,
        hint: run.url,
        document: phrased('traffic.stop', 'Stop traffic'),
        icon: Square,
        run: () => stopTraffic(run),
      }))
    return [...starts, ...stops]
  })
}
