import { fitting } from '../picture/use-size.ts'

export interface NodeLayout {
  readonly columns: number
  readonly shownCount: number
  /** A node has one bar for each resource, and not two. */
  readonly isBrief: boolean
  readonly hasCounts: boolean
  /** How many of a node's pods are listed. */
  readonly podCount: number
  /** A pod's memory stands beside its CPU. */
  readonly isWide: boolean
  readonly hasTrend: boolean
}

/** In px. A card's size includes the gap after it, and its counts may take two lines. */
const card = { width: 238, wide: 300, bare: 110, counted: 162, full: 216 }
const [marginX, marginY, trendHeight, podHeadHeight, podHeight] = [16, 38, 108, 25, 27]

/** Gives the room to the nodes first, then to the trend, and then to each node's details. */
export function layOutNodes(count: number, width: number, height: number, offersTrend: boolean): NodeLayout {
  const columnsMax = fitting(width - marginX, card.width)
  const room = height - marginY
  const rowsNeeded = Math.max(1, Math.ceil(count / columnsMax))
  const hasTrend = offersTrend && room - trendHeight >= (rowsNeeded > 1 ? 2 * card.bare : card.counted)
  const cardsHeight = room - (hasTrend ? trendHeight : 0)
  const rows = Math.min(rowsNeeded, fitting(cardsHeight, card.bare))
  const columns = Math.max(1, Math.min(columnsMax, Math.ceil(count / rows)))
  const rowHeight = cardsHeight / rows
  return {
    columns,
    shownCount: Math.min(count, rows * columns),
    isBrief: rowHeight < card.full,
    hasCounts: rowHeight >= card.counted,
    podCount: Math.max(0, Math.floor((rowHeight - card.full - podHeadHeight) / podHeight)),
    isWide: (width - marginX) / columns >= card.wide,
    hasTrend,
  }
}
