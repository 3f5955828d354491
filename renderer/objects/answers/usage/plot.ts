/** The geometry of a usage chart, in percent of a plot. */
import type { Amounts, UsageChart, UsageMark, UsageSample } from '../../../../preload/contract/topics/usage.ts'

export type Resource = keyof Amounts
export type Scale = (value: number) => number

const mebibyte = 2 ** 20
const minuteMs = 60_000
/** Each span in minutes, with the minutes between its ticks. */
const spans = [
  [3, 1],
  [5, 1],
  [10, 2],
  [15, 5],
  [30, 5],
] as const

/** Rounds as `kubectl top` does. */
export const figureText = (resource: Resource, amount: number): string =>
  resource === 'cpu' ? `${Math.ceil(amount / 1e6)}m` : `${Math.floor(amount / mebibyte)}Mi`

/** Chooses the shortest span that holds all that is known. */
export function buildTimeAxis({ from, at, samples, bounds, marks }: UsageChart): {
  minutes: number
  start: number
  x: Scale
  ticks: number[]
} {
  const first = Math.max(from, Math.min(at, ...[samples, bounds, marks].map(([each]) => each?.time ?? at)))
  const [minutes, step] = spans.find(([span]) => span * minuteMs >= at - first) ?? spans[4]
  const start = at - minutes * minuteMs
  const stepMs = step * minuteMs
  const ticks = Array.from({ length: minutes / step }, (_, index) => (Math.ceil(start / stepMs) + index) * stepMs)
  return { minutes, start, ticks, x: (time) => Math.max(0, (100 * (time - start)) / (at - start)) }
}

/**
 * Finds the top of a plot: its highest request or limit, or a round amount above a higher usage. A node's bounds would
 * flatten a small usage, so they are then left above the plot.
 */
export function findTop({ samples, bounds }: UsageChart, resource: Resource, isNode = false): number {
  const all = bounds.flatMap(({ request, limit }) => [request[resource], limit[resource]])
  const used = Math.max(0, ...samples.map((sample) => sample[resource]))
  const bound = Math.max(0, ...all.filter((amount) => !isNode || used === 0 || amount <= 5 * used))
  // Usage at a limit is measured a little above it.
  if (bound > 0 && used <= 1.02 * bound) return bound
  if (resource === 'memory') return 2 ** Math.ceil(Math.log2(Math.max(used, 4 * mebibyte)))
  const power = 10 ** Math.floor(Math.log10(Math.max(used, 1e7)))
  return power * ([1, 2, 5].find((factor) => factor * power >= used) ?? 10)
}

/** Splits samples at each gap, and at each of `breaks`. */
export function splitRuns(samples: readonly UsageSample[], breaks: readonly UsageMark[]): UsageSample[][] {
  const runs: UsageSample[][] = []
  for (const sample of samples) {
    const last = runs.at(-1)?.at(-1)
    if (!last || sample.followsGap || breaks.some(({ time }) => time > last.time && time <= sample.time)) runs.push([])
    runs.at(-1)!.push(sample)
  }
  return runs
}

/** Draws a request or a limit as steps, and leaves out the times without one. */
export function drawSteps(
  { bounds, from, at }: UsageChart,
  part: 'request' | 'limit',
  resource: Resource,
  x: Scale,
  y: Scale,
): string {
  return bounds
    .map((each, index) => {
      const amount = each[part][resource]
      const move = bounds[index - 1]?.[part][resource] ? 'L' : 'M'
      return amount ? `${move}${x(Math.max(from, each.time))} ${y(amount)}H${x(bounds[index + 1]?.time ?? at)}` : ''
    })
    .join('')
}

/** Gives one label to marks that are less than `room` apart. It stands on the newest of them. */
export function labelMarks(
  marks: readonly UsageMark[],
  x: Scale,
  room: number,
): { left: number; text: string; isTrouble: boolean }[] {
  const groups: UsageMark[][] = []
  for (const mark of marks.toReversed()) {
    const newest = groups[0]?.at(-1)
    if (newest && x(newest.time) - x(mark.time) < room) groups[0]!.unshift(mark)
    else groups.unshift([mark])
  }
  return groups.map((group) => {
    const { time, kind, label } = group.at(-1)!
    const kinds = [...new Set(group.map((each) => each.kind))]
    const several = kinds.length === 1 ? `${kind} ×${group.length}` : kinds.join(', ')
    return {
      left: x(time),
      // Several scalings are named by where they ended.
      text: group.length === 1 || kinds.join() === 'scaled' ? label : several,
      isTrouble: group.some((each) => each.kind !== 'scaled'),
    }
  })
}
