import { onScopeDispose, shallowRef } from 'vue'
import type { TrafficRunState } from '../../../preload/contract/traffic.ts'
import { useTraffic } from '../../experiments/traffic/store.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { chapterAt } from '../../shared/bridge/past.ts'
import { readPast } from '../../shared/bridge/read-past.ts'
import { losesRequests } from './lost-requests.ts'
import { targetKey } from './load.ts'
import type { MapService } from './use-map-services.ts'

/** Results exist for whole seconds, and the rule reads the second after the chapter's. */
const aheadMs = 2_000

/** Tests whether a Service or an Ingress loses requests at the chapter that the map shows. */
export function useLostRequests(): (service: MapService) => boolean {
  const traffic = useTraffic()
  const runs = shallowRef<readonly TrafficRunState[]>([])
  async function read(at: number): Promise<readonly TrafficRunState[]> {
    if (chapterAt.value === undefined || !traffic.exists) return []
    return (await call('traffic.stateAt', { at: at + aheadMs })).runs
  }
  onScopeDispose(readPast(read, { value: (all) => (runs.value = all), error: () => (runs.value = []) }))
  return ({ key, endpoints }) => {
    const at = chapterAt.value
    const refuses = endpoints?.some(({ ready }) => ready) === false
    return (
      at !== undefined &&
      runs.value.some(({ run, seconds }) => targetKey(run.target) === key && losesRequests(seconds, at, refuses))
    )
  }
}
