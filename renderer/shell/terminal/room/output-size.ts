import type { IBuffer } from '@xterm/xterm'
import type { Extent } from './claim.ts'

/** Only the end of a long output can be in sight. */
const measuredRowsMax = 200
/** Prose may wrap, but a line with aligned columns must not. */
const columnGap = /\S {2,}\S/

type Rows = Pick<IBuffer, 'baseY' | 'cursorY' | 'getLine'>

/** Measures a command line and its output, from its row down to the cursor. Without a row, the screen was cleared. */
export function outputSize(buffer: Rows, screen: Extent, commandRow: number | undefined): Extent {
  const cursorRow = buffer.baseY + buffer.cursorY
  // Nothing has scrolled out since a clear while the cursor is above the last row.
  const firstRow = commandRow ?? (buffer.cursorY < screen.rows - 1 ? buffer.baseY : 0)
  let columns = 0
  let text = ''
  for (let row = cursorRow - 1; row >= Math.max(firstRow, cursorRow - measuredRowsMax); row--) {
    const line = buffer.getLine(row)
    text = (line?.translateToString(text === '', 0, screen.columns) ?? '') + text
    if (line?.isWrapped) continue
    if (columnGap.test(text)) columns = Math.max(columns, text.trimEnd().length)
    text = ''
  }
  return { rows: cursorRow - firstRow + 1, columns }
}
