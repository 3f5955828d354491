import type { MetricSample } from '../../../../preload/contract/dashboards.ts'
import type { Machine } from '../../../kernel/machine.ts'
import type { Poller } from '../polling/poller.node.ts'
import { readProcess, type Reading } from './readings.ts'

export const periodMs = 2_000
export const samplesMax = 150
/** In a larger lab only the charts on screen are sampled. */
const machinesMax = 16

/** Samples on a wall-clock timer, which adds no events to the simulation. */
export class MetricSampler {
  readonly #now: () => number
  readonly #machines: ReadonlyMap<string, Machine>
  readonly #listeners = new Set<{ source: string; emit: (samples: readonly MetricSample[]) => void }>()
  readonly #history = new Map<string, MetricSample[]>()
  readonly #poller: Poller
  #stopPolling: (() => void) | undefined
  #polledAt = 0
  #users = 0
  #sampledAt = 0

  constructor(now: () => number, machines: ReadonlyMap<string, Machine>, poller: Poller) {
    this.#poller = poller
    this.#now = now
    this.#machines = machines
  }

  /** Keeps sampling until the returned function is called. */
  retain(): () => void {
    if (this.#users++ === 0) this.#stopPolling = this.#poller.add(() => this.#poll())
    return () => {
      if (--this.#users > 0) return
      this.close()
      // An empty sample keeps charts from drawing a line across the time without samples.
      for (const samples of this.#history.values()) samples.push({ time: this.#sampledAt, values: {} })
    }
  }

  listen(source: string, emit: (samples: readonly MetricSample[]) => void): () => void {
    const listener = { source, emit }
    const release = this.retain()
    this.#listeners.add(listener)
    this.#poller.wake()
    if (!this.#history.has(source)) this.#sample()
    emit(this.#history.get(source) ?? [])
    return () => {
      this.#listeners.delete(listener)
      release()
    }
  }

  close(): void {
    this.#stopPolling?.()
  }

  /** A chart on screen keeps the full rate. */
  #poll(): boolean {
    if (Math.abs(Date.now() - this.#polledAt) >= periodMs) {
      this.#polledAt = Date.now()
      this.#sample()
    }
    return this.#listeners.size > 0
  }

  #sample(): void {
    const time = this.#now()
    if (time === this.#sampledAt) return
    this.#sampledAt = time
    const watched = new Set([...this.#listeners].map(({ source }) => source))
    const wanted = (source: string): boolean => this.#machines.size <= machinesMax || watched.has(source)
    const readings = new Map<string, Reading>()
    for (const machine of this.#machines.values())
      for (const process of machine.processes()) readProcess(process, time, wanted, readings)
    for (const source of new Set([...this.#history.keys(), ...readings.keys()])) {
      // An empty sample draws a gap while the process is down.
      const samples = [
        ...(this.#history.get(source) ?? []).slice(1 - samplesMax),
        { time, values: readings.get(source) ?? {} },
      ]
      if (samples.some(({ values }) => Object.keys(values).length > 0)) this.#history.set(source, samples)
      else this.#history.delete(source)
    }
    for (const { source, emit } of this.#listeners) emit(this.#history.get(source) ?? [])
  }
}
