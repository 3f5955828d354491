import { defineStore } from 'pinia'
import { computed, shallowRef } from 'vue'
import type { RouteState, RoutingState } from '../../../preload/contract/routing.ts'
import type { RouteSource } from '../../../preload/contract/topics/routing.ts'
import { isPast } from '../bridge/past.ts'
import { useEvents } from '../bridge/stream.ts'
import { useLab } from './lab.ts'

const keyOf = ({ kind, namespace, name }: RouteSource): string => `${kind}/${namespace}/${name}`

/** What the lab's HTTP proxies serve now. Empty on a real cluster, and while the window shows the past. */
export const useRouting = defineStore('routing', () => {
  const lab = useLab()
  const live = shallowRef<RoutingState>()
  useEvents(
    'routing.state',
    () => (lab.state !== undefined && lab.can('simulation') ? null : undefined),
    (state) => (live.value = state),
    { onEnd: () => (live.value = undefined) },
  )
  const state = computed(() => (isPast.value ? undefined : live.value))
  const bySource = computed(() => new Map(state.value?.routes.map((route) => [keyOf(route.source), route])))
  return { state, routeOf: (source: RouteSource): RouteState | undefined => bySource.value.get(keyOf(source)) }
})
