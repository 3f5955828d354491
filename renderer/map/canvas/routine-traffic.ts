import { isEventful, liveMs } from '../../../preload/contract/eventful.ts'
import type { MessageFlow } from '../../../preload/contract/observe.ts'

/** A cluster never stops sending heartbeats and probes. They are drawn only while something else happens. */
export class RoutineTraffic {
  #liveUntil = 0

  isWorthDrawing(flows: readonly MessageFlow[]): boolean {
    if (flows.some(isEventful)) this.#liveUntil = performance.now() + liveMs
    return performance.now() < this.#liveUntil
  }
}
