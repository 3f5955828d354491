import type { UtilizationPoint } from '../configuration/plugin-arguments.ts'
import { maxNodeScore } from '../framework/plugin.ts'

/** Interpolates linearly between the shape's points, whose scores range from 0 to 10. */
export function ratioRate(shape: readonly UtilizationPoint[]): (asked: number, allocatable: number) => number {
  const points = shape.map(({ utilization = 0, score = 0 }) => ({ utilization, score: score * (maxNodeScore / 10) }))
  return (asked, allocatable) => {
    const used = asked > allocatable ? 100 : Math.trunc((asked * 100) / allocatable)
    const after = points.findIndex(({ utilization }) => used <= utilization)
    if (after === 0) return points[0]!.score
    if (after < 0) return points.at(-1)?.score ?? 0
    const [from, to] = [points[after - 1]!, points[after]!]
    return (
      from.score +
      Math.trunc(((to.score - from.score) * (used - from.utilization)) / (to.utilization - from.utilization))
    )
  }
}
