import { fitting } from '../picture/use-size.ts'

export interface NodeLayout {
  readonly columns: number
  readonly shownCount: number
  /** A node has one bar for each resource, and not two. */
  readonly isBrief: boolean
  /** How many of a node's pods are listed. */
  readonly podCount: number
  readonly hasTrend: boolean
}

/** In px. A card's size includes the gap after it, and its height a second line of counts. */
const card = { width: 238, brief: 158, full: 216 }
const [marginX, marginY, trendHeight, podHeadHeight, podHeight] = [16, 38, 108, 25, 27]
/** A narrower card would cut its pods' names. */
const podsWidthMin = 250

/** Gives the room to the nodes first, then to the trend, and then to each node's details. */
export function layOutNodes(count: number, width: number, height: number, offersTrend: boolean): NodeLayout {
  const columnsMax = fitting(width - marginX, card.width)
  const room = height - marginY
  const rowsNeeded = Math.max(1, Math.ceil(count / columnsMax))
  const hasTrend = offersTrend && room - trendHeight >= Math.min(rowsNeeded, 2) * card.brief
  const cardsHeight = room - (hasTrend ? trendHeight : 0)
  const rows = Math.min(rowsNeeded, fitting(cardsHeight, card.brief))
  const columns = Math.max(1, Math.min(columnsMax, Math.ceil(count / rows)))
  const rowHeight = cardsHeight / rows
  const isBrief = rowHeight < card.full
  const listsPods = !isBrief && (width - marginX) / columns >= podsWidthMin
  const podCount = listsPods ? Math.max(0, Math.floor((rowHeight - card.full - podHeadHeight) / podHeight)) : 0
  return { columns, shownCount: Math.min(count, rows * columns), isBrief, podCount, hasTrend }
}
