import { computed, type ComputedRef } from 'vue'
import type { Pod } from '../../../main/api/generated/types.ts'
import type { PodInterior } from '../../../preload/contract/topics/pod-interior.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import { sourceUid } from '../../../main/api/machinery/pod.ts'

/** What a pod's kubelet and runtime have of it. There is none in the past, or on a real cluster. */
export function usePodInterior(pod: () => Pod): {
  readonly interior: ComputedRef<PodInterior | undefined>
  readonly loading: ComputedRef<boolean>
} {
  const query = computed(() => {
    const { name, namespace = '' } = pod().metadata
    const machine = pod().spec?.nodeName
    if (!machine) return undefined
    return { machine, namespace, name, uid: sourceUid(pod().metadata) }
  })
  const { value, ended } = useLatest('observe.pod', () => query.value)
  return {
    interior: computed(() => (ended.value ? undefined : value.value)),
    loading: computed(() => query.value !== undefined && !value.value && !ended.value),
  }
}
