import type { Terminal } from '@xterm/xterm'
import { gridOf, partsInSight } from '../cells/cells.ts'
import { margin, placeCard, type Size } from '../cells/placement.ts'
import { cellsOf } from '../cells/buffer-lines.ts'
import { linksOf, rangeOf, type ScreenLink } from './screen-links.ts'
import type { MarkedLine, SpanIndex } from './span-index.ts'

/** In px from the window's top left corner. */
export interface Box {
  readonly left: number
  readonly top: number
  readonly right: number
  readonly bottom: number
}

export interface LinkBoxes {
  /** One for each visible row of the link. */
  readonly link: readonly Box[]
  /** From the link to the end of its line's text. */
  readonly line: Box
  /** The right edge of the table around the line. */
  readonly tableRight: number
  readonly screenTop: number
}

/** About as many rows as a card reaches above and below its own. */
const nearRows = 4

/** Measures where a link is drawn. Returns undefined while it is out of sight. */
export function boxesOf(terminal: Terminal, spans: SpanIndex, link: ScreenLink): LinkBoxes | undefined {
  const grid = gridOf(terminal)
  if (!grid) return undefined
  const buffer = terminal.buffer.normal
  const x = (column: number): number => grid.left + column * grid.cellWidth
  const y = (row: number): number => grid.top + (row - buffer.viewportY) * grid.cellHeight
  const rightOf = (line: MarkedLine): number =>
    x(line.lastRow > line.firstRow ? terminal.cols : cellsOf(buffer, line, 0, line.text.trimEnd().length).end.x)

  const own = partsInSight(terminal, rangeOf(terminal, link)).map(({ row, left, right }): Box => {
    const top = grid.top + row * grid.cellHeight
    return { left: x(left), right: x(right), top, bottom: top + grid.cellHeight }
  })
  if (!own[0]) return undefined
  const { firstRow, lastRow } = link.line
  const near = spans
    .read(
      Math.max(firstRow - nearRows, buffer.viewportY),
      Math.min(lastRow + nearRows, buffer.viewportY + terminal.rows - 1),
    )
    .filter((line) => linksOf(line).length > 0)
  return {
    link: own,
    line: { left: own[0].left, right: rightOf(link.line), top: y(firstRow), bottom: y(lastRow + 1) },
    tableRight: Math.max(...near.map(rightOf)),
    screenTop: grid.top,
  }
}

const gap = 24

/** Places a card beside the table, or else beside the line, or else under or over the line. */
export function placeBeside(
  { line, tableRight, screenTop }: Omit<LinkBoxes, 'link'>,
  card: Size,
  window: Size,
): Pick<Box, 'left' | 'top'> {
  const edge = [tableRight, line.right].find((right) => right + gap + card.width + margin <= window.width)
  if (edge !== undefined) {
    const centred = Math.max(screenTop, (line.top + line.bottom - card.height) / 2)
    return { left: edge + gap, top: Math.max(margin, Math.min(centred, window.height - margin - card.height)) }
  }
  // At the line's end it leaves the names in the rows around free.
  const at = placeCard({ ...line, left: Math.max(line.left, line.right - card.width) }, card, window, 'below')
  return { left: at.left, top: at.side === 'below' ? at.top : window.height - at.bottom - card.height }
}
