import { columnAt, indentOf, whitespace } from './columns.ts'
import type { Editor } from './editor.ts'

export function indentWidth({ buffer, options }: Editor, row: number): number {
  const line = buffer.lines[row] ?? ''
  return columnAt(line, indentOf(line).length, options.tabstop)
}

/** Sets a line's indent width, keeping the cursor on the same character. */
export function setIndent({ buffer, options }: Editor, row: number, width: number): void {
  const line = buffer.lines[row]!
  const before = indentOf(line).length
  const indent = whitespace(0, Math.max(0, width), options)
  buffer.setLine(row, indent + line.slice(before))
  if (row === buffer.row) buffer.column = Math.max(0, buffer.column + indent.length - before)
}

/** Shifts a line right by `steps` times `shiftwidth`, or left if `steps` is negative. */
export function shiftLine(editor: Editor, row: number, steps: number, round = editor.options.shiftround): void {
  const { shiftWidth } = editor
  const levels = indentWidth(editor, row) / shiftWidth
  const from = round ? (steps < 0 ? Math.ceil(levels) : Math.floor(levels)) : levels
  setIndent(editor, row, Math.round((from + steps) * shiftWidth))
}

const comment = /^\s*#/
const listItem = /^\s*-( |$)/
const mapKey = /^\s*[^\s#](?:(?!: ).)*:( |$)|^\s*:( |$)/

/** Computes a line's indent from the lines above it, as vim's YAML indent script does. */
export function yamlIndent(editor: Editor, row: number): number {
  const { lines } = editor.buffer
  const line = lines[row]!
  const width = (at: number): number => indentWidth(editor, at)
  const above = (from: number, fits: (at: number) => boolean = () => true): number => {
    let at = from - 1
    while (at >= 0 && (lines[at]!.trim() === '' || !fits(at))) at--
    return at
  }
  const outer = (from: number, limit: number): number =>
    above(from, (at) => width(at) < limit || comment.test(lines[at]!))
  const enclosing = (kind: RegExp): number => {
    let at = outer(row, width(row) + 1)
    while (at >= 0 && !kind.test(lines[at]!)) at = outer(at, width(at))
    return at
  }
  if (above(row) < 0) return 0
  if (comment.test(line) && comment.test(lines[row - 1]!)) return width(row - 1)
  if (/^\s*[\]}]/.test(line)) return width(outer(row, width(row)))
  const previous = above(row, (at) => !comment.test(lines[at]!))
  if (previous < 0) return width(above(row))
  const text = lines[previous]!
  if (/[{[:]$|[:-] [|>][-+]?(\s+#.*|\s*)$/.test(text)) return width(previous) + editor.shiftWidth
  const explicit = /[:-] [|>][-+]?(\d+)[-+]?(#.*|\s*)$/.exec(text)
  if (explicit) return width(previous) + Number(explicit[1])
  if (listItem.test(line)) return width(enclosing(listItem))
  const dashOffset = (at: number): number => (/^\s*- /.test(lines[at] ?? '') ? 2 : 0)
  if (mapKey.test(line)) return width(enclosing(mapKey)) + dashOffset(enclosing(mapKey))
  return width(previous) + (dashOffset(previous) || (mapKey.test(text) ? editor.shiftWidth : 0))
}
