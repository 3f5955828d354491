import { Plus } from '@lucide/vue'
import { computed, type ComputedRef } from 'vue'
import { nameTerm } from '../../../../main/explain/search/wish.ts'
import { apiVersionOf, resourceName, useDiscovery } from '../../../shared/api/discovery.ts'
import { mayWrite } from '../../../shared/bridge/availability.ts'
import type { PaletteEntry } from '../../../shared/design/palette-entry.ts'
import { phrased } from '../../../shared/search/phrasings.ts'
import { useNewManifest } from '../new-manifest.ts'
import { creatable } from './kinds.ts'

/** Lists "New NetworkPolicy" and the like, which "create netpol" finds too. */
export function useExampleEntries(): ComputedRef<PaletteEntry[]> {
  const discovery = useDiscovery()
  const openNewManifest = useNewManifest()
  // A user who asks for a new node wants a machine, which a Node object does not give.
  const kinds = computed(() => creatable(discovery.resources).filter(({ group, kind }) => group || kind !== 'Node'))
  return computed(() =>
    (mayWrite() ? kinds.value : []).map((resource) => ({
      id: `new ${resourceName(resource)}`,
      title: `New ${resource.kind}`,
      hint: [apiVersionOf(resource), ...resource.shortNames].join(' · '),
      icon: Plus,
      minor: true,
      document: phrased('new'),
      subject: [nameTerm(resource.kind), nameTerm(resource.plural)],
      run: () => void openNewManifest(resource),
    })),
  )
}
