import { computed, type ComputedRef } from 'vue'
import type { ComponentName } from '../../../preload/contract/components.ts'
import { useComponents, type ComponentInstance } from '../../shared/stores/components.ts'

const works = ({ state, extent }: ComponentInstance): boolean =>
  state === 'running' || (state === 'degraded' && (extent === 'probe' || extent === 'partial'))

/** A failed instance of a component, while none works in the cluster or on the given machine. */
export function useOutage(
  component: ComponentName,
  machine: () => string | undefined = () => undefined,
): ComputedRef<ComponentInstance | undefined> {
  const components = useComponents()
  return computed(() => {
    const instances = components.instancesOf(component).filter((each) => each.machine === (machine() ?? each.machine))
    return instances.some(works) ? undefined : instances[0]
  })
}
