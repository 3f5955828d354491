import type { IBuffer, IBufferCellPosition, IBufferRange } from '@xterm/xterm'

/** A line as it was printed, which may wrap into several rows. Rows count from 0, at the top of the scrollback. */
export interface BufferLine {
  readonly firstRow: number
  readonly lastRow: number
  readonly text: string
}

export function firstRowOf(buffer: IBuffer, row: number): number {
  while (row > 0 && buffer.getLine(row)?.isWrapped) row--
  return row
}

export function lastRowOf(buffer: IBuffer, row: number): number {
  while (row + 1 < buffer.length && buffer.getLine(row + 1)?.isWrapped) row++
  return row
}

/** Leaves out the cell that stays empty when a wide character wraps, but keeps printed spaces. */
const rowText = (buffer: IBuffer, row: number, end?: number): string =>
  buffer.getLine(row)?.translateToString(true, 0, end) ?? ''

export function lineAt(buffer: IBuffer, row: number): BufferLine {
  const firstRow = firstRowOf(buffer, row)
  const lastRow = lastRowOf(buffer, firstRow)
  let text = ''
  for (let each = firstRow; each <= lastRow; each++) text += rowText(buffer, each)
  return { firstRow, lastRow, text }
}

/** The lines from the one in row `from` to the last one that starts above row `to`. */
export function* linesOf(buffer: IBuffer, from: number, to: number): Generator<BufferLine> {
  for (let row = from; row < to;) {
    const line = lineAt(buffer, row)
    yield line
    row = line.lastRow + 1
  }
}

/** Every line of a buffer, down to the last one that has text. */
export function printedLines(buffer: IBuffer): BufferLine[] {
  const lines = [...linesOf(buffer, 0, buffer.length)]
  lines.length = lines.findLastIndex(({ text }) => text !== '') + 1
  return lines
}

/** Counts the lines from the one in row `from` to the one in row `to`. Upwards, the count is negative. */
export function linesBetween(buffer: IBuffer, from: number, to: number): number {
  if (to < from) return -linesBetween(buffer, to, from)
  let count = 0
  for (let row = from + 1; row <= to; row++) if (!buffer.getLine(row)?.isWrapped) count++
  return count
}

export const cursorRow = (buffer: IBuffer): number => buffer.baseY + buffer.cursorY

/** The length of the text before the cursor in its line. */
export function cursorOffset(buffer: IBuffer): number {
  const last = cursorRow(buffer)
  let offset = rowText(buffer, last, buffer.cursorX).length
  for (let row = firstRowOf(buffer, last); row < last; row++) offset += rowText(buffer, row).length
  return offset
}

/** The first and last cell of a stretch of a line's text, counted from 1 as in a link. */
export function cellsOf(buffer: IBuffer, line: BufferLine, at: number, length: number): IBufferRange {
  let start: IBufferCellPosition | undefined
  let end = { x: 1, y: line.firstRow + 1 }
  let offset = 0
  for (let row = line.firstRow; row <= line.lastRow && offset < at + length; row++) {
    const cells = buffer.getLine(row)!
    const rowEnd = Math.min(offset + rowText(buffer, row).length, at + length)
    for (let x = 0; offset < rowEnd;) {
      const cell = cells.getCell(x)!
      offset += cell.getChars().length || 1
      if (offset > at) start ??= { x: x + 1, y: row + 1 }
      x += cell.getWidth() || 1
      end = { x, y: row + 1 }
    }
  }
  return { start: start ?? end, end }
}
