export interface Point {
  readonly x: number
  readonly y: number
}

/** A polyline with the distance from its start to each point. */
export interface Route {
  readonly points: readonly Point[]
  readonly distances: readonly number[]
}

export function polyline(...points: Point[]): Route {
  let total = 0
  const distances = points.map(({ x, y }, index) => {
    const before = points[Math.max(0, index - 1)]!
    return (total += Math.hypot(x - before.x, y - before.y))
  })
  return { points, distances }
}

const curveSegments = 32

/** An S-curve that leaves and arrives vertically. */
export function curve(from: Point, to: Point): Point[] {
  return Array.from({ length: curveSegments + 1 }, (_, index) => {
    const t = index / curveSegments
    return {
      x: from.x + (to.x - from.x) * t * t * (3 - 2 * t),
      y: from.y + (to.y - from.y) * (1.5 * t * (1 - t) + t ** 3),
    }
  })
}

export const reversed = (route: Route): Route => polyline(...[...route.points].reverse())
export const lengthOf = (route: Route): number => route.distances.at(-1)!
export const pathText = (route: Route): string =>
  `M${route.points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`

/** The point at fraction `t` of the route's length. */
export function pointAt(route: Route, t: number): Point {
  const { points, distances } = route
  const wanted = t * lengthOf(route)
  let index = 1
  while (index < points.length - 1 && distances[index]! < wanted) index++
  const [from, to] = [points[index - 1]!, points[index]!]
  const part = (wanted - distances[index - 1]!) / (distances[index]! - distances[index - 1]! || 1)
  return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part }
}
