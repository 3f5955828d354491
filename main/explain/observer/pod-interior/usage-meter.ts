import type { ContainerInterior } from '../../../../preload/contract/topics/pod-interior.ts'
import type { Container } from '../../../node/runtime/container.ts'
import { millicoresOf, windowMinMs } from '../../../node/runtime/cpu-samples.ts'

const sampleMs = 5_000
const periodsMin = 40
const mebibyte = 2 ** 20

interface CpuReading {
  readonly time: number
  /** The CPU time that the container has used since it started. */
  readonly cpuMs: number
}

interface Sample extends CpuReading {
  /** The rate of use since the reading before. */
  readonly millicores: number
  readonly periods: number
  readonly throttledPeriods: number
  readonly throttledShare: number
}

/** Chooses what a first sample is compared with: the runtime's last reading if it is old enough, or else the start. */
function firstBaseline({ lastUsage, startedAt }: Container, now: number): CpuReading {
  if (lastUsage && now - lastUsage.time >= windowMinMs) return lastUsage
  return { time: startedAt, cpuMs: 0 }
}

/** Keeps its own CPU samples, because the runtime's decide what the metrics API reports. */
export class UsageMeter {
  readonly #samples = new WeakMap<Container, Sample>()

  read(container: Container, now: number): ContainerInterior['usage'] {
    const { processes } = container
    if (!processes) return undefined
    const reading: CpuReading = { time: now, cpuMs: processes.cpuMs }
    const previous = this.#samples.get(container)
    let sample = previous
    if (!sample || now - sample.time >= sampleMs) {
      const from = previous ?? firstBaseline(container, now)
      const millicores = millicoresOf(reading.cpuMs - from.cpuMs, now - from.time)
      const counts = processes.peekThrottling()
      // An idle container has no periods, so a share of a few says little.
      const periods = Math.max(periodsMin, counts.periods - (previous?.periods ?? 0))
      const throttledShare = Math.min(1, (counts.throttledPeriods - (previous?.throttledPeriods ?? 0)) / periods)
      sample = { ...reading, millicores, ...counts, throttledShare }
      this.#samples.set(container, sample)
    }
    const memoryBytes = Math.ceil(processes.workingSetBytes / mebibyte) * mebibyte
    return { cpuMillis: sample.millicores, throttledShare: sample.throttledShare, memoryBytes }
  }
}
