import type { IBuffer, Terminal } from '@xterm/xterm'
import type { EditedLine } from '../../../../preload/contract/terminal-marks.ts'

/** A column, and a range of rows that count from the start of the scrollback. */
export interface Cells {
  readonly column: number
  readonly firstRow: number
  readonly lastRow: number
}

/** Where the first visible cell stands in the window, and its size, in px. */
export interface Grid {
  readonly left: number
  readonly top: number
  readonly cellWidth: number
  readonly cellHeight: number
}

export const screenOf = (terminal: Terminal): HTMLElement | undefined =>
  terminal.element?.querySelector<HTMLElement>('.xterm-screen') ?? undefined

/** Measures the terminal's cells. Returns undefined while the terminal is hidden. */
export function gridOf(terminal: Terminal): Grid | undefined {
  const box = screenOf(terminal)?.getBoundingClientRect()
  if (!box?.width) return undefined
  return { left: box.left, top: box.top, cellWidth: box.width / terminal.cols, cellHeight: box.height / terminal.rows }
}

/** Finds the rows of the line that is being edited, with its prompt, and the cursor's column. */
export function editedCells(buffer: IBuffer, { text, cursor }: EditedLine): Cells {
  const continues = (row: number): boolean => buffer.getLine(row)?.isWrapped ?? false
  let firstRow = buffer.baseY + buffer.cursorY
  let lastRow = firstRow
  // A pasted block has line breaks of its own.
  for (let breaks = text.slice(0, cursor).split('\n').length - 1; firstRow > 0; firstRow--)
    if (!continues(firstRow) && breaks-- === 0) break
  for (let breaks = text.slice(cursor).split('\n').length - 1; lastRow < buffer.length - 1; lastRow++)
    if (!continues(lastRow + 1) && breaks-- === 0) break
  return { column: buffer.cursorX, firstRow, lastRow }
}
