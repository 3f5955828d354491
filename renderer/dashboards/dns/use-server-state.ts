import { computed, type ComputedRef } from 'vue'
import type { DnsServer } from '../../../preload/contract/topics/node-network.ts'
import { useComponents } from '../../shared/stores/components.ts'

/** Undefined while the server runs. */
export function useServerState(
  server: () => DnsServer | undefined,
): ComputedRef<'starting' | 'not running' | undefined> {
  const components = useComponents()
  return computed(() => {
    if (server()?.running) return undefined
    const hasStarting = components.instancesOf('dns').some(({ summary }) => summary === 'starting')
    return components.stateOf('dns') === 'running' && hasStarting ? 'starting' : 'not running'
  })
}
