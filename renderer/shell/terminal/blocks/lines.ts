import type { IBuffer } from '@xterm/xterm'

/** A line of the scrollback, with the rows that it wraps into. */
export interface Line {
  readonly text: string
  readonly firstRow: number
  readonly lastRow: number
}

export function lineAt(buffer: IBuffer, row: number): Line {
  let firstRow = row
  while (firstRow > 0 && buffer.getLine(firstRow)?.isWrapped) firstRow--
  let lastRow = firstRow
  // This trims only the cells that were never written, such as the one before a wide character that did not fit.
  let text = buffer.getLine(firstRow)?.translateToString(true) ?? ''
  while (buffer.getLine(lastRow + 1)?.isWrapped) text += buffer.getLine(++lastRow)!.translateToString(true)
  return { text, firstRow, lastRow }
}

/** The lines that start in row `from` or below it, and above row `to`. */
export function* linesOf(buffer: IBuffer, from = 0, to = buffer.length): Generator<Line> {
  for (let row = from; row < to;) {
    const line = lineAt(buffer, row)
    yield line
    row = line.lastRow + 1
  }
}

export const cursorRow = ({ baseY, cursorY }: IBuffer): number => baseY + cursorY
