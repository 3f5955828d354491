import { retentionMs } from '../../kernel/tally-history.ts'
import type { Container } from './container.ts'

interface Sample {
  readonly time: number
  readonly millicores: number
}

interface ContainerSample extends Sample {
  /** The CPU time that it has used since it started. */
  readonly cpuMs: number
}

/** A rate is averaged over at least this time, so that one short burst does not look like a high load. */
export const windowMinMs = 1_000

export const millicoresOf = (usedMs: number, elapsedMs: number): number =>
  Math.round((1_000 * Math.max(0, usedMs)) / Math.max(windowMinMs, elapsedMs))

/** The CPU use of a node's containers, sampled at a fixed period as cAdvisor does. Only the window reads it. */
export class CpuSamples {
  readonly #periodMs: number
  readonly #latest = new WeakMap<Container, ContainerSample>()
  readonly #totals: Sample[] = []

  constructor(periodMs: number) {
    this.#periodMs = periodMs
  }

  /** Call once in each period. */
  take(containers: Iterable<Container>, time: number): void {
    let millicores = 0
    for (const container of containers) {
      if (!container.processes) continue
      const sample = this.#measure(container, time)
      this.#latest.set(container, sample)
      millicores += sample.millicores
    }
    this.#totals.push({ time, millicores })
    while (this.#totals[0]!.time < time - retentionMs) this.#totals.shift()
  }

  /** Until its first sample, a container is measured from its start. */
  millicores(container: Container, now: number): number {
    return (this.#latest.get(container) ?? this.#measure(container, now)).millicores
  }

  /** The millicores of all containers in the last sample before a time, unless that is too old. */
  totalBefore(time: number): number | undefined {
    const sample = this.#totals.findLast((each) => each.time < time)
    return sample && time - sample.time <= this.#periodMs ? sample.millicores : undefined
  }

  #measure(container: Container, time: number): ContainerSample {
    const cpuMs = container.processes?.cpuMs ?? 0
    const from = this.#latest.get(container) ?? { time: container.startedAt, cpuMs: 0 }
    return { time, cpuMs, millicores: millicoresOf(cpuMs - from.cpuMs, time - from.time) }
  }
}
