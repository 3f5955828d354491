import type { IBuffer } from '@xterm/xterm'

export interface PinnedLines {
  readonly lines: readonly string[]
  /** The rows of output between them and the first row that shows. */
  readonly skipped: number
}

/** A screen with fewer rows keeps only the output's line. */
const rowsForCommand = 8

/**
 * The command entered in row `start` and the first line of its output, such as a table's header, while that line is
 * above a screen of `rows` rows.
 */
export function pinnedLines(buffer: IBuffer, start: number, rows: number): PinnedLines | undefined {
  let first = start + 1
  while (buffer.getLine(first)?.isWrapped) first++
  if (buffer.type === 'alternate' || first >= buffer.viewportY) return undefined
  const textAt = (row: number): string => buffer.getLine(row)?.translateToString(true) ?? ''
  while (first < buffer.viewportY - 1 && textAt(first).trim() === '') first++
  const lines = (rows < rowsForCommand ? [first] : [start, first]).map(textAt)
  return { lines, skipped: buffer.viewportY + lines.length - first - 1 }
}
