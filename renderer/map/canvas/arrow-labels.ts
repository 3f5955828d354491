import { squareAround, type Rect } from './geometry.ts'
import { lengthOf, pointAt, polyline, type Point, type Route } from './route.ts'

export interface LabelledArrow {
  readonly route: Route
  readonly text: string
  readonly width: number
}

export interface ArrowLabel extends Rect {
  readonly text: string
  /** From a point of its arrow to the label's edge. */
  readonly stem: readonly [Point, Point]
}

const height = 20
/** The best first. Two arrows on one wire so get a side each. */
const fractions = [0.5, 0.62, 0.38, 0.74, 0.26, 0.86, 0.14]
const gaps = [6, 12, 20, 30, 44, 62]
const sides = [
  [0, -1],
  [0, 1],
  [1, 0],
  [-1, 0],
  [-1, -1],
  [1, -1],
  [-1, 1],
  [1, 1],
] as const
/** The px between a wire and any label, and between another wire and a stem. */
const clearance = 3

export const overlap = (a: Rect, b: Rect): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height

/** Covers a route with squares. */
function dotsAlong(route: Route, radius = clearance): Rect[] {
  const count = Math.ceil(lengthOf(route) / (2 * clearance)) || 1
  return Array.from({ length: count + 1 }, (_, index) => squareAround({ ...pointAt(route, index / count), radius }))
}

/** The same for both directions of a wire. */
const wireKey = ({ points }: Route): string =>
  [points[0]!, points.at(-1)!]
    .map(({ x, y }) => `${x} ${y}`)
    .sort()
    .join()

function placesBeside({ route, text, width }: LabelledArrow, gap: number): ArrowLabel[] {
  return fractions.flatMap((fraction) => {
    const from = pointAt(route, fraction)
    return sides.map(([dx, dy]) => {
      const to = { x: from.x + dx * gap, y: from.y + dy * gap }
      const [x, y] = [to.x + ((dx - 1) * width) / 2, to.y + ((dy - 1) * height) / 2]
      return { x, y, width, height, text, stem: [from, to] }
    })
  })
}

/**
 * Puts each text once beside one of its arrows, clear of every wire and of `taken`, and ties it to that arrow with a
 * stem. The stem crosses another wire only where it must. A text without room is left out.
 */
export function placeLabels(
  arrows: readonly LabelledArrow[],
  wires: readonly Route[],
  taken: readonly Rect[],
  room: { readonly width: number; readonly height: number },
): ArrowLabel[] {
  const routes = new Map([...wires, ...arrows.map(({ route }) => route)].map((route) => [wireKey(route), route]))
  const dots = [...routes].flatMap(([wire, route]) => dotsAlong(route).map((dot) => ({ ...dot, wire })))
  const labels: ArrowLabel[] = []
  const hits = (rect: Rect, others: readonly Rect[]): boolean => others.some((other) => overlap(rect, other))

  function fits(label: ArrowLabel, foreign: readonly Rect[], mayCross: boolean): boolean {
    const { x, y, width } = label
    if (x < 0 || y < 0 || x + width > room.width || y + height > room.height) return false
    const stem = dotsAlong(polyline(...label.stem), 0)
    return (
      ![label, ...stem].some((part) => hits(part, taken) || hits(part, labels)) &&
      !hits(label, dots) &&
      !(mayCross ? stem.slice(0, 1) : stem).some((dot) => hits(dot, foreign))
    )
  }

  function bestPlace(alike: readonly LabelledArrow[]): ArrowLabel | undefined {
    const byWire = new Map(alike.map((arrow) => [wireKey(arrow.route), arrow]))
    for (const mayCross of [false, true])
      for (const gap of gaps)
        for (const [own, arrow] of byWire) {
          const foreign = dots.filter(({ wire }) => wire !== own)
          const found = placesBeside(arrow, gap).find((label) => fits(label, foreign, mayCross))
          if (found) return found
        }
    return undefined
  }

  for (const text of new Set(arrows.map((arrow) => arrow.text))) {
    const label = text && bestPlace(arrows.filter((arrow) => arrow.text === text))
    if (label) labels.push(label)
  }
  return labels
}
