import { computed, type ComputedRef } from 'vue'
import type { NodeComponent } from '../../../preload/contract/topics/node-network.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useInstance, type InstanceChoice } from '../frame/use-instance.ts'

export interface NodeInstance {
  readonly instance: InstanceChoice
  readonly machine: ComputedRef<string>
  /** The node of the user's last action, if another healthy one is shown. */
  readonly elsewhere: ComputedRef<string | undefined>
}

/** A node component's instance: the one in the route, else a held one, else the one that last worked for the user. */
export function useNodeInstance(component: NodeComponent): NodeInstance {
  const navigation = useNavigation()
  const { value: actions } = useLatest('observe.lastActions', () => null)
  const preferred = (): string | undefined => actions.value?.[component]
  const debug = useDebugger()
  const routed = (): string | undefined => navigation.place.path[0]
  const instance = useInstance(component, { routed, preferred: () => debug.targetIn(component)?.name ?? preferred() })
  const machine = computed(() => instance.chosen?.machine ?? navigation.place.on ?? routed() ?? preferred() ?? '')
  const elsewhere = computed(() =>
    instance.chosen?.state !== 'running'
      ? undefined
      : instance.all.find((each) => each.name === preferred() && each !== instance.chosen)?.name,
  )
  return { instance, machine, elsewhere }
}
