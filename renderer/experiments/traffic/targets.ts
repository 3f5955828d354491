import { computed, type ComputedRef } from 'vue'
import { useCollection } from '../../shared/api/collection.ts'
import { useDiscovery } from '../../shared/api/discovery.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import { targetGroups } from './actions.ts'
import { isOffered } from '../../shared/bridge/availability.ts'

/** Every Service, Ingress and HTTPRoute, the user's first. None on a real cluster. */
export function useTargets(): ComputedRef<readonly ApiObject[]> {
  const discovery = useDiscovery()
  // The Gateway API may have been installed since discovery was read.
  if (discovery.loaded && isOffered('traffic.start')) void discovery.refresh()
  const collections = Object.entries(targetGroups).map(([kind, group]) =>
    useCollection(() => (isOffered('traffic.start') ? discovery.forKind({ group, kind }) : undefined)),
  )
  return computed(() =>
    collections.flatMap(({ items }) => items.value).sort((a, b) => Number(isSystem(a)) - Number(isSystem(b))),
  )
}
