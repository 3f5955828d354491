import { computed, type ComputedRef } from 'vue'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'

/** Follows the namespace that kubectl uses without `-n`: that of the terminal's context, or of the real cluster's. */
export function useKubectlNamespace(): ComputedRef<string> {
  const lab = useLab()
  const navigation = useNavigation()
  return computed(() => lab.contextNamespace ?? navigation.shellNamespace ?? 'default')
}

/**
 * Follows the namespace for objects that name none. A draft goes to the only namespace that tables show, if there is
 * one. A file ignores the tables' filter, so that it goes to the same place with `kubectl apply`.
 */
export function useCurrentNamespace(of: 'draft' | 'file' = 'draft'): ComputedRef<string> {
  const lab = useLab()
  const navigation = useNavigation()
  const ofKubectl = useKubectlNamespace()
  return computed(() => {
    const { namespaces } = navigation
    return lab.scope ?? (of === 'draft' && namespaces.length === 1 ? namespaces[0]! : ofKubectl.value)
  })
}
