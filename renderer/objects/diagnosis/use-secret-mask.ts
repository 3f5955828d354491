import { computed, type ComputedRef } from 'vue'
import type { TextMask } from '../../../main/api/machinery/masking/text-mask.ts'
import { maskOf } from '../../../main/explain/diagnosis/secret-masking.ts'
import { mask } from '../../../preload/contract/secret-values.ts'
import { useSnapshot } from './use-snapshot.ts'

/** Masks the values of the cluster's Secrets. Until those are known, it masks all text. */
export function useSecretMask(): ComputedRef<TextMask> {
  const { snapshot, failures } = useSnapshot()
  return computed(() => {
    const isKnown = snapshot.sources.hidesSecrets() || snapshot.knows('Secret') || failures.value.length > 0
    return isKnown ? maskOf(snapshot) : () => mask
  })
}
