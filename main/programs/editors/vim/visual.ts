import { isBefore } from './buffer.ts'
import { columnAt, cutAt, indexAt, previousIndex } from './columns.ts'
import type { Editor, SelectionSize } from './editor.ts'
import { fail, notSimulated } from './errors.ts'
import { insert } from './insert.ts'
import { rowsOf, selectionRegion, type Region } from './region.ts'
import type { RegionKind } from './registers.ts'
import { textObject } from './text-objects.ts'
import { Walker } from './walker.ts'

/** `v`, `V` and CTRL-V start a selection, change its kind, or end it. */
export function toggleSelection(editor: Editor, kind: RegionKind, count = 1): void {
  const { selection, buffer } = editor
  if (selection?.kind === kind) endSelection(editor)
  else if (selection) selection.kind = kind
  else {
    editor.selection = { kind, anchor: buffer.cursor }
    if (count > 1 && kind === 'line')
      buffer.cursor = editor.positionInRow(Math.min(buffer.lastRow, buffer.row + count - 1))
    else if (count > 1) editor.moveTo(editor.inside({ row: buffer.row, column: buffer.column + count - 1 }))
  }
}

/** Remembers the selection for `gv` and the marks `<` and `>`. */
export function endSelection(editor: Editor): void {
  const { selection, buffer } = editor
  if (!selection) return
  const reversed = isBefore(buffer, selection.anchor)
  buffer.marks.set(reversed ? '>' : '<', selection.anchor).set(reversed ? '<' : '>', buffer.cursor)
  editor.lastSelection = { kind: selection.kind, reversed, toLineEnd: editor.wantedColumn === Infinity }
  editor.selection = undefined
}

/** `gv`: restores the previous Visual selection. */
export function reselect(editor: Editor): void {
  const { buffer } = editor
  const { kind, reversed, toLineEnd } = editor.lastSelection ?? fail()
  const [anchor, cursor] = [...(reversed ? '><' : '<>')].map((name) => buffer.marks.get(name) ?? fail())
  if (anchor!.row > buffer.lastRow) fail()
  endSelection(editor)
  editor.selection = { kind, anchor: anchor! }
  editor.selection.anchor = editor.inside(anchor!)
  editor.moveTo(editor.inside(cursor!))
  if (toLineEnd) editor.wantedColumn = Infinity
}

/**
 * Visual mode `o`: moves the cursor to the other end of the selection. In a block, `O` moves it to the other corner on
 * the same line.
 */
export function swapEnds(editor: Editor, sameLine: boolean): void {
  const { buffer, options } = editor
  const selection = editor.selection!
  let [anchor, cursor] = [buffer.cursor, selection.anchor]
  if (sameLine && selection.kind === 'block') {
    const at = (row: number, column: number) => ({ row, column: indexAt(buffer.lines[row]!, column, options.tabstop) })
    ;[anchor, cursor] = [at(cursor.row, editor.screenColumn(anchor)), at(anchor.row, editor.screenColumn(cursor))]
  }
  selection.anchor = anchor
  editor.moveTo(cursor)
}

export function selectObject(editor: Editor, around: boolean, key: string, count: number): void {
  const { buffer } = editor
  const selection = editor.selection!
  const grows = selection.anchor.row !== buffer.row || (key !== 'p' && selection.anchor.column !== buffer.column)
  if (grows) notSimulated('Extending a selection by a text object')
  const { from, to, extent } = textObject(editor, around, key, count)
  const end = new Walker(buffer.lines, to)
  if (extent === 'exclusive' && isBefore(from, to)) end.back()
  if (extent === 'lines') selection.kind = 'line'
  else if (selection.kind === 'line' || !/w/i.test(key)) selection.kind = 'char'
  selection.anchor = from
  editor.moveTo(end.position)
}

export function selectionSize(editor: Editor): SelectionSize {
  const { kind, start, end, left, right } = selectionRegion(editor, false)
  const rows = end.row - start.row + 1
  if (editor.wantedColumn === Infinity) return { kind, rows, columns: Infinity }
  if (kind !== 'char') return { kind, rows, columns: right - left }
  const last = isBefore(editor.buffer, editor.selection!.anchor) ? editor.selection!.anchor : editor.buffer
  return { kind, rows, columns: editor.screenColumnAfter(last) - (rows === 1 ? editor.screenColumn(start) : 0) }
}

/** A region of the given size that starts at the cursor, for repeating a Visual command with `.`. */
export function regionOfSize(editor: Editor, { kind, rows, columns }: SelectionSize, takesLineEnd: boolean): Region {
  const { buffer } = editor
  const anchor = buffer.cursor
  const left = editor.screenColumn(anchor)
  editor.selection = { kind, anchor }
  editor.wantedColumn = kind === 'line' ? 0 : columns - 1 + (kind === 'char' && rows > 1 ? 0 : editor.cursorColumn())
  buffer.cursor = editor.positionInRow(Math.min(buffer.lastRow, anchor.row + rows - 1))
  const region = selectionRegion(editor, takesLineEnd)
  editor.selection = undefined
  if (kind === 'char') return region
  const right = kind === 'line' || region.ragged ? region.right : left + columns
  return { ...region, start: anchor, left, right }
}

/** Visual block `I`, `A` and `c`: the text typed on the first line is copied to the other lines. */
export async function insertInBlock(editor: Editor, region: Region, how: string, count: number): Promise<boolean> {
  const { buffer } = editor
  const { tabstop } = editor.options
  const column = how === 'A' ? region.right : region.left
  const split = (line: string): [string, string] | undefined => {
    const missing = column - columnAt(line, line.length, tabstop)
    if (how === 'A' && region.ragged) return [line, '']
    if (missing <= 0) return cutAt(line, column, tabstop)
    return how === 'A' ? [line + ' '.repeat(missing), ''] : undefined
  }
  editor.moveTo(region.start)
  const { row, line } = buffer
  const pads = how === 'A' && !region.ragged && columnAt(line, line.length, tabstop) < column
  if (pads) buffer.setLine(row, split(line)![0])
  const at = how === 'A' && region.ragged ? line.length : indexAt(buffer.line, column, tabstop)
  const [before, after] = [buffer.line.slice(0, at), buffer.line.slice(at)]
  buffer.column = at
  const lineCount = buffer.lines.length
  const unmoved = await insert(editor, { count })
  const typed = buffer.line.slice(at, buffer.line.length - after.length)
  const interrupted = editor.input.command.at(-1) === '\x03'
  if (
    interrupted ||
    buffer.row !== row ||
    buffer.lines.length !== lineCount ||
    !buffer.line.startsWith(before) ||
    !typed
  )
    return unmoved
  for (const other of rowsOf(region).slice(1)) {
    const parts = split(buffer.lines[other]!)
    if (parts) buffer.setLine(other, parts.join(typed))
  }
  editor.moveTo(how === 'c' ? { row, column: previousIndex(buffer.line, at + typed.length) } : region.start)
  return unmoved
}
