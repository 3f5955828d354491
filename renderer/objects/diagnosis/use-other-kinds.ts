import { computed, watch, type ComputedRef } from 'vue'
import type { CustomResourceDefinition } from '../../../main/api/generated/types.ts'
import { useCollection, usePaths } from '../../shared/api/collection.ts'
import { resourcePath, useDiscovery, type Resource } from '../../shared/api/discovery.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import type { ListFailure } from '../../shared/api/watched-lists.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { condition } from '../../../main/explain/diagnosis/diagnosis.ts'
import { definitionResource, isChecked } from '../../../main/explain/diagnosis/read/other-kinds.ts'
import type { OtherKinds } from '../../../main/explain/diagnosis/snapshot.ts'

type Listed = Pick<Resource, 'group' | 'version' | 'kind' | 'plural' | 'namespaced'>

/** Prefers the storage version, which needs no conversion webhook. */
function resourceOf(definition: ApiObject): Listed[] {
  const { group, names, scope, versions } = (definition as CustomResourceDefinition).spec
  const served = versions.filter((version) => version.served)
  const version = served.find(({ storage }) => storage) ?? served[0]
  if (!version || !condition(definition, 'Established', 'True')) return []
  return [{ group, version: version.name, kind: names.kind, plural: names.plural, namespaced: scope === 'Namespaced' }]
}

/** Watches the kinds that Problems checks besides `snapshotKinds`, while `active`. Follows CRDs as they come and go. */
export function useOtherKinds(active: () => boolean): {
  readonly kinds: ComputedRef<OtherKinds>
  readonly failures: ComputedRef<readonly ListFailure[]>
} {
  const lab = useLab()
  const discovery = useDiscovery()
  const definitions = useCollection(() =>
    active() && lab.mayWatchAhead ? discovery.named(definitionResource) : undefined,
  )
  const custom = computed(() => definitions.items.value.flatMap(resourceOf))
  // The inspector needs discovery to open an object of a new kind.
  watch(
    () => custom.value.map((resource) => resourcePath(resource)).join(),
    () => discovery.refresh(),
  )
  const resources = computed((): readonly Listed[] => {
    if (!active()) return []
    return lab.mayWatchAhead
      ? [...discovery.listable.filter((each) => isChecked(each, 'lab')), ...custom.value]
      : discovery.listable.filter((each) => isChecked(each, 'real cluster'))
  })
  const collections = usePaths(() => resources.value.map((resource) => resourcePath(resource)))
  const watched = computed(() =>
    resources.value.flatMap((resource) => {
      const collection = collections.value.get(resourcePath(resource))
      return collection ? [{ resource, collection }] : []
    }),
  )
  return {
    kinds: computed(
      () =>
        new Map(
          watched.value
            .filter(({ collection: { state, items } }) => state.value === 'live' || items.value.length > 0)
            .map(({ resource, collection }) => [`${resource.group}/${resource.kind}`, collection.items.value]),
        ),
    ),
    failures: computed(() => [
      ...(active() && discovery.error ? [{ plural: 'API groups', error: discovery.error }] : []),
      ...watched.value.flatMap(({ resource: { plural }, collection: { error } }) =>
        error.value ? [{ plural, error: error.value }] : [],
      ),
    ]),
  }
}
