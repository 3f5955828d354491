import { isEventful, liveMsAfter } from '../../../preload/contract/eventful.ts'
import type { MessageFlow } from '../../../preload/contract/observe.ts'

/** A cluster never stops sending heartbeats and probes. They are drawn only while something else happens. */
export class RoutineTraffic {
  #liveUntil = 0

  isWorthDrawing(flows: readonly MessageFlow[]): boolean {
    for (const flow of flows.filter(isEventful))
      this.#liveUntil = Math.max(this.#liveUntil, performance.now() + liveMsAfter(flow))
    return performance.now() < this.#liveUntil
  }
}
