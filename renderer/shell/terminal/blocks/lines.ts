import type { IBuffer } from '@xterm/xterm'
import { lineAt, type BufferLine } from '../links/buffer-lines.ts'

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
