/**
 * `accent` is the path of what the caption describes, `quiet` a standing connection, `flow` the last minute's work, and
 * `missing` a connection not made.
 */
export type WireTone = 'accent' | 'quiet' | 'flow' | 'failed' | 'missing'

/** An arrow between the elements whose `data-anchor` are `from` and `to`. */
export interface Wire {
  readonly from: string
  readonly to: string
  readonly tone?: WireTone
  /** In px. `flowWidth` gives it for a count. */
  readonly width?: number
  /** Sends a dot along it, once. */
  readonly travelling?: boolean
  /** Meets the larger box opposite the smaller one, instead of at its middle. */
  readonly straight?: boolean
  /** Leaves out the arrowhead. */
  readonly plain?: boolean
  /** Runs up or down, even between boxes that do not stand above each other. */
  readonly vertical?: boolean
}

export interface Box {
  readonly left: number
  readonly top: number
  readonly right: number
  readonly bottom: number
}

export interface WireShape {
  readonly line: string
  readonly head: string
}

/** SVG paths from one box's side to the facing side of another: sideways where there is room, else up or down. */
export function wireShape(from: Box, to: Box, straight = false, vertical = false): WireShape {
  const isSideways = !vertical && (to.left >= from.right || to.right <= from.left)
  const turn = (box: Box): Box =>
    isSideways ? box : { left: box.top, right: box.bottom, top: box.left, bottom: box.right }
  const point = (along: number, across: number): string =>
    (isSideways ? [along, across] : [across, along]).map((value) => value.toFixed(1)).join(' ')
  const [a, b] = [turn(from), turn(to)]
  const direction = b.left >= a.left ? 1 : -1
  const [start, end] = direction > 0 ? [a.right, b.left] : [a.left, b.right]
  const [top, bottom] = [Math.max(a.top, b.top), Math.min(a.bottom, b.bottom)]
  const across = (box: Box): number => (straight && top < bottom ? top + bottom : box.top + box.bottom) / 2
  const [startY, endY] = [across(a), across(b)]
  const neck = end - 6 * direction
  const middle = (start + neck) / 2
  return {
    line: `M${point(start, startY)}C${point(middle, startY)} ${point(middle, endY)} ${point(neck, endY)}L${point(end - direction, endY)}`,
    head: `M${point(end, endY)}L${point(neck, endY - 3.5)}L${point(neck, endY + 3.5)}Z`,
  }
}
