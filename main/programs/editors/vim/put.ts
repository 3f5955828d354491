import { checkSize } from './buffer.ts'
import { columnAt, cutAt, lastIndex, stepIndex } from './columns.ts'
import type { Editor } from './editor.ts'
import { fail } from './errors.ts'
import { remove } from './operators.ts'
import type { Region } from './region.ts'
import { textOf, type Register } from './registers.ts'

export function registerToPut(editor: Editor, name = '"'): Register {
  return editor.registers.get(name) ?? fail(`E353: Nothing in register ${name}`)
}

/** `p` and `P`: puts a register's text after or before the cursor. */
export function put(editor: Editor, text: Register, after: boolean, count: number): void {
  const { buffer } = editor
  checkSize(textOf(text).length * count, (text.lines.length - Number(text.kind !== 'line')) * count)
  if (text.kind === 'line') return putLines(editor, buffer.row + Number(after), text.lines, count)
  const at = { row: buffer.row, column: after ? stepIndex(buffer.line, buffer.column, 1) : buffer.column }
  if (text.kind === 'block') return putBlock(editor, text, editor.screenColumn(at), count)
  const lines = textOf(text).repeat(count).split('\n')
  if (lines.length === 1 && lines[0] === '') return
  buffer.replaceText(at, at, lines)
  editor.moveTo(lines.length > 1 ? at : { row: at.row, column: at.column + lastIndex(lines[0]!) })
}

export function putLines(editor: Editor, row: number, lines: readonly string[], count = 1): void {
  editor.buffer.replace(row, 0, Array.from({ length: count }, () => lines).flat())
  editor.moveTo(editor.startOfRow(row))
  editor.report(lines.length * count, 'more lines')
}

function putBlock(editor: Editor, text: Register, column: number, count: number): void {
  const { buffer } = editor
  const { tabstop } = editor.options
  const padded = (piece: string, width: number): string =>
    piece + ' '.repeat(Math.max(0, width - columnAt(piece, piece.length, tabstop)))
  const lines = text.lines.map((piece, at) => {
    const [before, after] = cutAt(buffer.lines[buffer.row + at] ?? '', column, tabstop)
    const full = padded(piece, text.width ?? 0)
    return padded(before, column) + full.repeat(count - 1) + (after === '' ? piece : full) + after
  })
  const start = cutAt(buffer.line, column, tabstop)[0].length
  buffer.replace(buffer.row, Math.min(lines.length, buffer.lines.length - buffer.row), lines)
  editor.moveTo({ row: buffer.row, column: start })
}

/**
 * Visual mode `p` and `P`: replaces the selection with a register's text. `P` leaves the unnamed register unchanged.
 */
export function putOver(editor: Editor, region: Region, text: Register, count: number, isCapital: boolean): void {
  const { buffer } = editor
  const { start, end, kind } = region
  remove(editor, region, isCapital ? '_' : undefined)
  if (kind === 'line') {
    const wasAll = buffer.isEmpty
    putLines(editor, start.row, text.lines, count)
    if (wasAll) buffer.replace(buffer.lastRow, 1, [])
  } else if (text.kind === 'line') {
    if (kind === 'char') buffer.replaceText(start, start, ['', ''])
    putLines(editor, kind === 'char' ? start.row + 1 : isCapital ? start.row : end.row + 1, text.lines, count)
  } else if (kind === 'block' && text.kind === 'char' && text.lines.length === 1) {
    const first = buffer.cursor
    for (let row = end.row; row >= start.row; row--) {
      const [before, after] = cutAt(buffer.lines[row]!, region.left, editor.options.tabstop)
      if (columnAt(before, before.length, editor.options.tabstop) < region.left) continue
      buffer.setLine(row, before + text.lines[0]!.repeat(count) + after)
    }
    editor.moveTo({ row: first.row, column: first.column + lastIndex(text.lines[0]!.repeat(count)) })
  } else put(editor, text, false, count)
  // Update the last selection, so that `gv` selects the text that was put.
  const rows = text.kind === 'block' && kind !== 'line' ? text.lines.length : text.lines.length * count
  const asLines = kind === 'line' || text.kind === 'line'
  const row = buffer.row + (asLines || text.kind === 'block' ? rows - 1 : (text.lines.length - 1) * count)
  const width = text.lines.at(-1)!.length
  const column = asLines
    ? lastIndex(buffer.lines[row]!)
    : text.kind === 'block'
      ? buffer.column + width - 1
      : row > buffer.row
        ? width - 1
        : buffer.column
  const from = asLines ? { row: buffer.row, column: 0 } : start
  buffer.marks.set('<', from).set('>', { row, column: Math.max(0, column) })
}
