import { isEventful } from '../../../preload/contract/eventful.ts'
import type { MessageFlow } from '../../../preload/contract/observe.ts'

export const wavePeriodMs = 5_000
const liveMs = 4_000
const waveFlowsMax = 120

/**
 * Batches an idle cluster's messages into periodic short waves. The cluster never stops sending, and a frame costs
 * nearly the same however little it shows.
 */
export class RoutineTraffic {
  readonly #draw: (flows: readonly MessageFlow[], asWave: boolean) => void
  readonly #waiting = new Map<string, MessageFlow>()
  #timer: ReturnType<typeof setTimeout> | undefined
  #liveUntil = 0

  constructor(draw: (flows: readonly MessageFlow[], asWave: boolean) => void) {
    this.#draw = draw
  }

  /** Draws each message immediately, for the next few seconds. */
  stayLive(): void {
    this.#liveUntil = performance.now() + liveMs
  }

  add(flows: readonly MessageFlow[]): void {
    if (flows.some(isEventful)) this.stayLive()
    if (performance.now() < this.#liveUntil) {
      this.clear()
      return this.#draw(flows, false)
    }
    for (const flow of flows) {
      const { from, to, kind } = flow
      if (this.#waiting.size >= waveFlowsMax || flow.label.startsWith('TLS')) continue
      this.#waiting.set([from.machine, from.process, to.machine, to.process, kind].join(), { ...flow, count: 1 })
    }
    this.#timer ??= setTimeout(() => {
      const wave = [...this.#waiting.values()]
      this.clear()
      this.#draw(wave, true)
    }, wavePeriodMs)
  }

  clear(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
    this.#waiting.clear()
  }
}
