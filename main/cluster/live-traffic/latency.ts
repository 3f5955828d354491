import type { TrafficLatency } from '../../../preload/contract/traffic.ts'

/** Each bin is 8 % wider than the last, so its middle is within 4 % of any value in it. */
const growth = 1.08
const smallestMs = 0.01

export function latencyBin(ms: number): number {
  return Math.max(0, Math.floor(Math.log(ms / smallestMs) / Math.log(growth)))
}

/** Nearest-rank percentiles of a histogram of counts by bin. */
export function percentiles(histogram: ReadonlyMap<number, number>): TrafficLatency | undefined {
  const bins = [...histogram].sort(([a], [b]) => a - b)
  const total = bins.reduce((sum, [, count]) => sum + count, 0)
  if (total === 0) return undefined
  const at = (percent: number): number => {
    let left = Math.ceil((total * percent) / 100)
    const [bin] = bins.find(([, count]) => (left -= count) <= 0)!
    return Number((smallestMs * growth ** (bin + 0.5)).toPrecision(3))
  }
  return { p50: at(50), p90: at(90), p99: at(99) }
}
