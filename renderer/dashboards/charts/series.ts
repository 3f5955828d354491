import type { MetricSample } from '../../../preload/contract/dashboards.ts'

export interface Series {
  readonly label: string
  readonly key: string
  /** Draws a counter's increase per second. */
  readonly rate?: boolean
  readonly failure?: boolean
}

export interface Chart {
  readonly title: string
  readonly series: readonly Series[]
  readonly format?: (value: number) => string
  readonly bytes?: boolean
}

/** A chart of total and failed operations per second. */
export function outcomeChart(operations: string, allKey: string, failedKey: string): Chart {
  return {
    title: `${operations} per second`,
    series: [
      { label: 'all', key: allKey, rate: true },
      { label: 'failed', key: failedKey, rate: true, failure: true },
    ],
  }
}

/** A chart of current values. `keys` maps labels to metric keys. */
export function gaugeChart(title: string, keys: Readonly<Record<string, string>>): Chart {
  return { title, series: Object.entries(keys).map(([label, key]) => ({ label, key })) }
}

/** Rates are averaged over this many intervals, so that periodic heartbeats do not draw a sawtooth. */
const rateIntervals = 5

/** One point per sample; null where the process was down or its counter was reset. */
export function pointsOf(
  samples: readonly MetricSample[],
  { key, rate }: Pick<Series, 'key' | 'rate'>,
): (number | null)[] {
  let start = 0
  return samples.map(({ time, values }, index) => {
    const value = values[key]
    if (value === undefined || !rate) return value ?? null
    if (value < (samples[index - 1]?.values[key] ?? Infinity)) start = index
    const from = samples[Math.max(start, index - rateIntervals)]!
    return time > from.time ? ((value - from.values[key]!) / (time - from.time)) * 1_000 : null
  })
}
