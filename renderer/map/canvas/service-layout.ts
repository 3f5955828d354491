import { cellOf, clamp, type Rect } from './geometry.ts'

const barHeight = 30
const gap = { x: 8, y: 6 }
/** Between the nodes and the Services, for the pod network and the Services' lines. */
export const linesHeight = 24
const chipWidthMin = 184
/** Services that do not fit in the rows are shown as a count. */
const rowsMost = 4
/** No layout tells larger numbers apart. */
export const servicesMax = 200

export interface ServiceGrid {
  readonly columns: number
  readonly rows: number
  /** With the lines above it. */
  readonly height: number
}

/** A few Services get a bar each across the map, and more share rows. `width` and `height` are the map's. */
export function serviceGrid(count: number, width: number, height: number, isStrip: boolean): ServiceGrid {
  const rowsMax = isStrip ? clamp(Math.floor(height / 160), 1, rowsMost) : height >= 380 ? 2 : 1
  const columnsMax = Math.max(1, Math.floor((width + gap.x) / (chipWidthMin + gap.x)))
  // One place is kept from the start, so that the first Service moves nothing.
  const rows =
    count <= Math.min(2, rowsMax)
      ? Math.max(count, Number(height >= 320))
      : Math.min(rowsMax, Math.ceil(count / columnsMax))
  return {
    rows,
    columns: clamp(Math.ceil(count / Math.max(1, rows)), 1, columnsMax),
    height: rows > 0 ? linesHeight + rows * (barHeight + gap.y) - gap.y : 10,
  }
}

/** The Services' places, from the top of `area`. If they are too few, the last one is for the count of the rest. */
export function layOutServices(
  count: number,
  { rows, columns }: ServiceGrid,
  area: Rect,
): { services: Rect[]; otherServices?: Rect } {
  const places = Array.from({ length: Math.min(count, rows * columns) }, (_, index) =>
    cellOf(area, columns, barHeight, gap, index),
  )
  return places.length < count ? { services: places.slice(0, -1), otherServices: places.at(-1) } : { services: places }
}
