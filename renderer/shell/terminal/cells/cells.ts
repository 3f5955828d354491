import type { IBuffer, IBufferRange, Terminal } from '@xterm/xterm'
import type { CSSProperties } from 'vue'
import type { EditedLine } from '../../../../preload/contract/terminal-marks.ts'
import { cursorRow, firstRowOf, lastRowOf } from './buffer-lines.ts'

/** A column, and a range of rows that count from the start of the scrollback. */
export interface Cells {
  readonly column: number
  readonly firstRow: number
  readonly lastRow: number
}

/** In px. */
export interface CellSize {
  readonly cellWidth: number
  readonly cellHeight: number
}

/** Also where the first visible cell stands in the window. */
export interface Grid extends CellSize {
  readonly left: number
  readonly top: number
}

/** The columns from `left` up to `right` in one row, which counts from the top of the screen. */
export interface RowPart {
  readonly row: number
  readonly left: number
  readonly right: number
}

export const screenOf = (terminal: Terminal): HTMLElement | undefined =>
  terminal.element?.querySelector<HTMLElement>('.xterm-screen') ?? undefined

/** Reads styles, which needs no layout, so it can be called for every key. Returns undefined before the first drawing. */
export function cellSizeOf(terminal: Terminal): CellSize | undefined {
  const { width = '', height = '' } = screenOf(terminal)?.style ?? {}
  const size = { cellWidth: parseFloat(width) / terminal.cols, cellHeight: parseFloat(height) / terminal.rows }
  return size.cellHeight > 0 ? size : undefined
}

/** The style in which text that lies over a terminal's rows keeps to their columns. */
export const typeOf = (terminal: Terminal, cellHeight: number): CSSProperties => ({
  lineHeight: `${cellHeight}px`,
  fontSize: `${terminal.options.fontSize}px`,
  letterSpacing: terminal.element?.querySelector<HTMLElement>('.xterm-rows')?.style.letterSpacing,
})

/** Cuts a range of cells into its rows, as far as they are in sight. */
export function partsInSight({ buffer, cols, rows }: Terminal, { start, end }: IBufferRange): RowPart[] {
  const top = buffer.normal.viewportY
  const parts: RowPart[] = []
  for (let y = Math.max(start.y, top + 1); y <= Math.min(end.y, top + rows); y++)
    parts.push({ row: y - 1 - top, left: y === start.y ? start.x - 1 : 0, right: y === end.y ? end.x : cols })
  return parts
}

/** Measures the terminal's cells. Returns undefined while the terminal is hidden. */
export function gridOf(terminal: Terminal): Grid | undefined {
  const box = screenOf(terminal)?.getBoundingClientRect()
  if (!box?.width) return undefined
  return { left: box.left, top: box.top, cellWidth: box.width / terminal.cols, cellHeight: box.height / terminal.rows }
}

/** Finds the rows of the line that is being edited, with its prompt, and the cursor's column. */
export function editedCells(buffer: IBuffer, { text, cursor }: EditedLine): Cells {
  let firstRow = firstRowOf(buffer, cursorRow(buffer))
  let lastRow = lastRowOf(buffer, firstRow)
  // A pasted block has line breaks of its own.
  for (let breaks = text.slice(0, cursor).split('\n').length - 1; breaks > 0 && firstRow > 0; breaks--)
    firstRow = firstRowOf(buffer, firstRow - 1)
  for (let breaks = text.slice(cursor).split('\n').length - 1; breaks > 0 && lastRow < buffer.length - 1; breaks--)
    lastRow = lastRowOf(buffer, lastRow + 1)
  return { column: buffer.cursorX, firstRow, lastRow }
}
