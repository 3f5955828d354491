import { computed, type ComputedRef } from 'vue'
import type { EndpointSlice } from '../../../main/api/generated/types.ts'
import { usePath } from '../../shared/api/collection.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'

export interface ServiceEndpoints {
  readonly service: string
  /** By the pod's UID, or by address for an endpoint that is not a pod. */
  readonly endpoints: ReadonlyMap<string, { readonly address: string; readonly ready: boolean }>
}

/** The endpoints of the selected Service. They come from its EndpointSlices, which may differ from its selector. */
export function useSelectedEndpoints(): ComputedRef<ServiceEndpoints | undefined> {
  const navigation = useNavigation()
  const service = computed(() => {
    const reference = navigation.selection?.type === 'object' ? navigation.selection.reference : undefined
    return reference?.kind === 'Service' && !reference.group ? reference : undefined
  })
  const slices = usePath(
    () => service.value && `/apis/discovery.k8s.io/v1/namespaces/${service.value.namespace}/endpointslices`,
  )
  return computed(() => {
    const name = service.value?.name
    if (!name || slices.state.value === 'loading' || (slices.error.value && slices.items.value.length === 0))
      return undefined
    const endpoints = slices.items.value
      .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name)
      .flatMap((slice) => (slice as unknown as EndpointSlice).endpoints ?? [])
      .map(
        ({ addresses: [address = ''], conditions, targetRef }) =>
          [targetRef?.uid ?? address, { address, ready: conditions?.ready !== false }] as const,
      )
    return { service: name, endpoints: new Map(endpoints) }
  })
}
