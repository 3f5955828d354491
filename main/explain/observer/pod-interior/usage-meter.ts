import type { ContainerInterior } from '../../../../preload/contract/topics/pod-interior.ts'
import type { Container } from '../../../node/runtime/container.ts'

const sampleMs = 5_000
const periodsMin = 40
const mebibyte = 2 ** 20

interface Sample {
  readonly time: number
  readonly cpuMs: number
  readonly cpuMillis: number
  readonly periods: number
  readonly throttledPeriods: number
  readonly throttledShare: number
}

/** Keeps its own CPU samples, because the runtime's decide what the metrics API reports. */
export class UsageMeter {
  readonly #samples = new WeakMap<Container, Sample>()

  read(container: Container, now: number): ContainerInterior['usage'] {
    const { processes, lastUsage, startedAt } = container
    if (!processes) return undefined
    const own = this.#samples.get(container)
    const from = own ?? (lastUsage && now - lastUsage.time >= 1_000 ? lastUsage : { time: startedAt, cpuMs: 0 })
    const { cpuMs } = processes
    const elapsedMs = now - from.time
    let sample = own
    if (!sample || elapsedMs >= sampleMs) {
      const cpuMillis = Math.round((1_000 * Math.max(0, cpuMs - from.cpuMs)) / Math.max(1_000, elapsedMs))
      const counts = processes.peekThrottling()
      // An idle container has no periods, so a share of a few says little.
      const periods = Math.max(periodsMin, counts.periods - (own?.periods ?? 0))
      const throttledShare = Math.min(1, (counts.throttledPeriods - (own?.throttledPeriods ?? 0)) / periods)
      this.#samples.set(container, (sample = { time: now, cpuMs, cpuMillis, ...counts, throttledShare }))
    }
    const { cpuMillis, throttledShare } = sample
    return { cpuMillis, throttledShare, memoryBytes: Math.ceil(processes.workingSetBytes / mebibyte) * mebibyte }
  }
}
