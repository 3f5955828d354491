import type { Position } from '../text-buffer.ts'
import { isBefore } from './buffer.ts'
import { columnAt, cutAt, indentOf, indexAt, nextIndex } from './columns.ts'
import type { Editor } from './editor.ts'
import type { Motion } from './motions.ts'
import type { RegionKind, Register } from './registers.ts'

/** The text that an operator works on. */
export interface Region {
  readonly kind: RegionKind
  readonly start: Position
  /** Exclusive in a characterwise region. */
  readonly end: Position
  /** A block's screen columns: `left` is inclusive and `right` is exclusive. */
  readonly left: number
  readonly right: number
  /** Whether `$` has extended the block to the end of each line. */
  readonly ragged?: boolean
  /** Whether deleted text goes into register 1 even if it is less than a line. */
  readonly numbered?: boolean
}

export function lineRegion(first: number, last: number, column = 0): Region {
  return { kind: 'line', start: { row: first, column }, end: { row: last, column: 0 }, left: 0, right: 0 }
}

export function rowsOf({ start, end }: Region): number[] {
  return Array.from({ length: end.row - start.row + 1 }, (_, at) => start.row + at)
}

export function motionRegion({ buffer }: Editor, motion: Motion, operator: string): Region {
  const from = motion.from ?? buffer.cursor
  const [start, last] = isBefore(motion.to, from) ? [motion.to, from] : [from, motion.to]
  if (motion.extent === 'lines') return lineRegion(start.row, last.row, start.column)
  const line = buffer.lines[last.row]!
  const inIndent = start.column <= indentOf(buffer.lines[start.row]!).length
  let end = last
  if (motion.extent === 'inclusive')
    end = { row: last.row, column: Math.min(line.length, nextIndex(line, last.column)) }
  else if (last.column === 0 && last.row > start.row) {
    // Vim's rule for a motion that ends at the start of a line (:help exclusive-linewise).
    if (inIndent) return lineRegion(start.row, last.row - 1, start.column)
    end = { row: last.row - 1, column: buffer.lines[last.row - 1]!.length }
  }
  const leavesBlanks = inIndent && end.row > start.row && buffer.lines[end.row]!.slice(end.column).trim() === ''
  if (operator === 'd' && leavesBlanks) return lineRegion(start.row, end.row, start.column)
  return { kind: 'char', start, end, left: 0, right: 0, numbered: motion.jump }
}

/**
 * The region of the Visual selection. With `takesLineEnd`, a selection that covers the end of its last line includes
 * the line break.
 */
export function selectionRegion(editor: Editor, takesLineEnd: boolean): Region {
  const { buffer, options } = editor
  const { kind, anchor } = editor.selection!
  const ends = [kind === 'line' ? { row: anchor.row, column: 0 } : anchor, buffer.cursor] as const
  const [start, last] = isBefore(ends[1], ends[0]) ? [ends[1], ends[0]] : ends
  if (kind === 'line') return { kind, start, end: last, left: 0, right: 0 }
  if (kind === 'char') {
    const line = buffer.lines[last.row]!
    const wraps = last.column >= line.length && takesLineEnd && last.row < buffer.lastRow
    const column = Math.min(line.length, nextIndex(line, last.column))
    return { kind, start, end: wraps ? { row: last.row + 1, column: 0 } : { row: last.row, column }, left: 0, right: 0 }
  }
  const ragged = editor.wantedColumn === Infinity
  const left = Math.min(editor.screenColumn(start), editor.screenColumn(last))
  const widest = (most: number, line: string): number =>
    Math.max(most, columnAt(line, line.length, options.tabstop) + 1)
  const right = ragged
    ? buffer.lines.slice(start.row, last.row + 1).reduce(widest, 0)
    : Math.max(editor.screenColumnAfter(start), editor.screenColumnAfter(last))
  const column = indexAt(buffer.lines[start.row]!, left, options.tabstop)
  return { kind, start: { row: start.row, column }, end: last, left, right, ragged }
}

/** A row's text before, inside and after a region. */
export function partsOf({ buffer, options }: Editor, region: Region, row: number): [string, string, string] {
  const line = buffer.lines[row]!
  if (region.kind === 'line') return ['', line, '']
  if (region.kind === 'block') {
    const [head, after] = cutAt(line, region.right, options.tabstop)
    return [...cutAt(head, region.left, options.tabstop), after]
  }
  const from = row === region.start.row ? region.start.column : 0
  const to = row === region.end.row ? region.end.column : line.length
  return [line.slice(0, from), line.slice(from, to), line.slice(to)]
}

export function contentOf(editor: Editor, region: Region): Register {
  const { kind, left, right } = region
  const lines = rowsOf(region).map((row) => {
    const line = editor.buffer.lines[row]!
    const short = kind === 'block' && editor.screenColumn({ row, column: line.length }) < left
    return short ? ' '.repeat(right - left) : partsOf(editor, region, row)[1]
  })
  return { kind, lines, width: right - left - Number(region.ragged ?? false) }
}
