/** In CSS px, before the map is scaled. */
export interface Rect {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

export interface Circle {
  readonly x: number
  readonly y: number
  readonly radius: number
}

export const squareAround = ({ x, y, radius }: Circle): Rect => ({
  x: x - radius,
  y: y - radius,
  width: 2 * radius,
  height: 2 * radius,
})

/** The CSS that puts an absolutely positioned element on a rectangle. */
export function place({ x, y, width, height }: Rect): Record<string, string> {
  return { left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` }
}

export const clamp = (value: number, low: number, high: number): number => Math.min(high, Math.max(low, value))

/** The cell at `index` of a grid that fills `area` from left to right. */
export function cellOf(
  area: Rect,
  columns: number,
  height: number,
  gap: { x: number; y: number },
  index: number,
): Rect {
  const width = (area.width - gap.x * (columns - 1)) / columns
  return {
    x: area.x + (index % columns) * (width + gap.x),
    y: area.y + Math.floor(index / columns) * (height + gap.y),
    width,
    height,
  }
}
