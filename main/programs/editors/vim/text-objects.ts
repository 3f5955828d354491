import type { Position } from '../text-buffer.ts'
import { indentOf, isBlank, lastIndex } from './columns.ts'
import type { Editor } from './editor.ts'
import { fail, notSimulated } from './errors.ts'
import { isCancel, keyName } from './input.ts'
import type { Motion } from './motions.ts'
import { Walker } from './walker.ts'

type TextObject = Motion & { readonly from: Position }

const brackets = ['()b', '[]', '{}B', '<>']

/** Resolves a text object such as `iw`, `a"`, `i{` or `ap`. */
export function textObject(editor: Editor, around: boolean, key: string, count: number): TextObject {
  if (isCancel(key)) fail()
  if (key === 'w' || key === 'W') return words(editor, around, key === 'W', count)
  if (key === 'p') return paragraphs(editor, around, count)
  if (/^["'`]$/.test(key)) return quoted(editor, around, key)
  const pair = brackets.find((names) => key.length === 1 && names.includes(key))
  return pair ? bracketed(editor, around, pair, count) : notSimulated(`The text object ${keyName(key)}`)
}

function words({ buffer }: Editor, around: boolean, big: boolean, count: number): TextObject {
  const start = new Walker(buffer.lines, buffer, big)
  start.toRunStart()
  const end = new Walker(buffer.lines, start, big)
  for (let left = count; left > 0; left--) {
    if (left < count && !(end.forward() && (!end.atLineEnd || end.column === 0 || end.forward()))) fail()
    if (end.onBlank === around) {
      if (!end.wordEnd(true, true)) fail()
    } else {
      end.nextWord(true)
      if (end.column > 0) end.back()
      else if (end.row > 0 && end.back() && end.column > 0) end.back()
    }
  }
  // If no white space follows the word, `aw` includes the white space before it, unless that is the indent.
  if (around && !start.onBlank && !end.onBlank) {
    const kept = start.line.slice(0, start.column).replace(/[ \t]+$/, '')
    if (kept !== '') start.column = kept.length
  }
  return { from: start.position, to: end.position, extent: 'inclusive' }
}

function paragraphs({ buffer }: Editor, around: boolean, count: number): TextObject {
  const { lines, lastRow } = buffer
  const white = (row: number): boolean => lines[row]!.trim() === ''
  let first = buffer.row
  while (first > 0 && white(first - 1) === white(buffer.row)) first--
  let last = first - 1
  const runs = around ? 2 * count : count
  for (let run = 1; run <= runs; run++) {
    if (last === lastRow) {
      if (!around || run < runs || white(first)) fail()
      while (first > 0 && white(first - 1)) first--
    } else for (const kind = white(++last); last < lastRow && white(last + 1) === kind;) last++
  }
  return { from: { row: first, column: 0 }, to: { row: last, column: 0 }, extent: 'lines' }
}

function quoted({ buffer }: Editor, around: boolean, quote: string): TextObject {
  const { row, line, column } = buffer
  const quotes = [...line.matchAll(/\\.|["'`]/g)].filter(([text]) => text === quote).map(({ index }) => index)
  const on = quotes.indexOf(column)
  const opening =
    on >= 0
      ? on - (on % 2)
      : Math.max(
          0,
          quotes.findLastIndex((at) => at < column),
        )
  let start = quotes[opening] ?? fail()
  let end = (quotes[opening + 1] ?? fail()) + 1
  if (!around) [start, end] = [start + 1, end - 1]
  else if (isBlank(line[end])) while (isBlank(line[end])) end++
  else while (isBlank(line[start - 1])) start--
  return { from: { row, column: start }, to: { row, column: end }, extent: 'exclusive' }
}

function bracketed({ buffer }: Editor, around: boolean, pair: string, count: number): TextObject {
  const [open, close] = [pair[0]!, pair[1]!]
  const column = open === '{' ? Math.max(buffer.column, indentOf(buffer.line).length) : buffer.column
  const from = { row: buffer.row, column: column + Number(buffer.line[column] === open) }
  // If the cursor is not inside a pair of brackets, use the next pair.
  const inside = new Walker(buffer.lines, from).toUnmatched(open, close, false)
  const start = new Walker(buffer.lines, from)
  for (let left = count; left > 0; left--) if (!start.toUnmatched(open, close, !inside)) fail()
  const end = new Walker(buffer.lines, start)
  if (!end.toUnmatched(close, open, true)) fail()
  if (around) return { from: start.position, to: end.position, extent: 'inclusive' }
  start.forward()
  if (start.atLineEnd) start.forward()
  // If the closing bracket is on its own line, exclude that line's indent from the text object.
  const ownLine = end.column <= indentOf(end.line).length
  if (ownLine && end.row === start.row) return { from: end.position, to: end.position, extent: 'exclusive' }
  if (ownLine) return { from: start.position, to: { row: end.row, column: 0 }, extent: 'exclusive' }
  return {
    from: start.position,
    to: { row: end.row, column: Math.min(end.column, lastIndex(end.line)) },
    extent: 'exclusive',
  }
}
