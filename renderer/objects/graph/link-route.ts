import { busHeight, type Placement } from './layout.ts'
import type { GraphEdge } from './model.ts'

type Point = readonly [x: number, y: number]

/** SVG paths of a link. */
export interface Route {
  /** The shared segment, which may overlap other links and so is never drawn as broken. */
  readonly bus?: string
  readonly line: string
  readonly head: string
  readonly middle: Point
}

export function curve([x1, y1]: Point, [x2, y2]: Point): Route {
  const base = x2 - Math.sign(x2 - x1) * 6
  const x = (x1 + base) / 2
  return {
    line: `M${x1} ${y1}C${x} ${y1} ${x} ${y2} ${base} ${y2}`,
    head: `M${x2} ${y2}L${base} ${y2 - 3.5}v7z`,
    middle: [x, (y1 + y2) / 2],
  }
}

/** `pitch` is the distance between columns, and `card` the width of a card. */
export function routeLink(
  type: GraphEdge['type'],
  from: Placement,
  to: Placement,
  { pitch, card }: { pitch: number; card: number },
): Route {
  const [left, targetLeft] = [from.column * pitch, to.column * pitch]
  if (type !== 'uses' || (from.top === to.top && to.column === from.column + 1)) {
    const rightwards = left < targetLeft
    return curve(
      [left + (rightwards ? card : 0), from.top + from.height / 2],
      [targetLeft + (rightwards ? 0 : card), to.top + to.height / 2],
    )
  }
  const gutter = left + card + 11
  const [x, y] = [targetLeft + card / 2, to.top - busHeight + 12]
  const turn = 5 * Math.sign(x - gutter)
  return {
    bus:
      `M${left + card} ${from.top + from.height - 12}h6q5 0 5 5` +
      `V${y - 5}q0 5 ${turn} 5H${x - turn}q${turn} 0 ${turn} 5`,
    line: `M${x} ${y + 5}V${to.top - 6}`,
    head: `M${x} ${to.top}l-3.5 -6h7z`,
    middle: [x, y + 11],
  }
}
