import type { Position } from '../text-buffer.ts'
import { isBefore } from './buffer.ts'
import { firstNonBlank, indexAt, lastIndex, nextIndex, previousIndex, stepIndex } from './columns.ts'
import { readCommandLine } from './command-line.ts'
import type { Editor } from './editor.ts'
import { fail, notSimulated } from './errors.ts'
import { isCharacter } from './input.ts'
import { untilDelimiter } from './pattern.ts'
import { searchFrom, usePattern } from './search.ts'
import { Walker } from './walker.ts'

export interface Motion {
  readonly to: Position
  /** Whether an operator excludes the target character, includes it, or acts linewise. */
  readonly extent: 'exclusive' | 'inclusive' | 'lines'
  /** The start of the affected text, if it is not the cursor. */
  readonly from?: Position
  /** The column that later vertical motions keep, if it differs from the target's. */
  readonly wantedColumn?: number
  /** Whether the motion is a jump: it sets the `'` mark, and text deleted with it goes into register 1. */
  readonly jump?: boolean
  /** Whether the motion fell short of its count. The cursor still moves, and then the command fails. */
  readonly incomplete?: boolean
}

interface MotionRequest {
  readonly editor: Editor
  readonly key: string
  readonly count: number
  readonly hasCount: boolean
  /** The pending operator, if any. */
  readonly operator?: string
}

type Handler = (request: MotionRequest) => Motion | Promise<Motion>

const exclusive = (to: Position): Motion => ({ to, extent: 'exclusive' })
const inclusive = (to: Position): Motion => ({ to, extent: 'inclusive' })
const toRow = (editor: Editor, row: number): Motion => ({ to: editor.startOfRow(row), extent: 'lines', jump: true })

/**
 * The row `lines` below the cursor (above if negative), clamped to the buffer. Fails if the cursor cannot move at all.
 */
export function rowAfter({ buffer }: Editor, lines: number): number {
  const row = Math.max(0, Math.min(buffer.lastRow, buffer.row + lines))
  return lines !== 0 && row === buffer.row ? fail() : row
}

function vertical(editor: Editor, lines: number): Motion {
  const to = editor.positionInRow(rowAfter(editor, lines))
  return { to, extent: 'lines', wantedColumn: editor.wantedColumn }
}

function lineStart(editor: Editor, lines: number): Motion {
  return { to: editor.startOfRow(rowAfter(editor, lines)), extent: 'lines' }
}

function sideways({ editor, key, count, operator }: MotionRequest, forward: boolean): Motion {
  const { buffer } = editor
  const wraps = key === ' ' || key === 'Backspace'
  const walker = new Walker(buffer.lines, buffer)
  for (let step = 0; step < count; step++) {
    const limit = editor.selection || operator ? walker.line.length : lastIndex(walker.line)
    if (forward ? walker.column < limit : walker.column > 0)
      walker.column = stepIndex(walker.line, walker.column, forward ? 1 : -1)
    else if (wraps && walker.row !== (forward ? buffer.lastRow : 0)) {
      walker.row += forward ? 1 : -1
      walker.column = forward ? 0 : editor.selection || operator ? walker.line.length : lastIndex(walker.line)
    } else if (step === 0 && !operator) fail()
    else break
  }
  return exclusive(walker.position)
}

function word({ editor, key, count, operator }: MotionRequest): Motion {
  const { buffer } = editor
  const walker = new Walker(buffer.lines, buffer, /[WBE]/.test(key))
  const name = key.toLowerCase()
  // `cw` keeps the blanks after the word.
  const changes = name === 'w' && operator === 'c' && !walker.onBlank
  let complete = true
  for (let left = count; left > 0 && complete; left--) {
    if (name === 'b') complete = walker.previousWord()
    else if (name === 'ge') complete = walker.previousWordEnd()
    else if (name === 'e' || changes) complete = walker.wordEnd(changes && left === count)
    else complete = walker.nextWord(operator !== undefined && left === 1)
  }
  const backward = name === 'b' || name === 'ge'
  const incomplete = !complete && (backward || !operator)
  if (!backward && walker.atLineEnd && walker.column > 0 && !editor.selection && isBefore(buffer, walker))
    return { ...inclusive({ row: walker.row, column: lastIndex(walker.line) }), incomplete }
  return { ...(name.endsWith('e') || changes ? inclusive : exclusive)(walker.position), incomplete }
}

function paragraph({ editor: { buffer }, key, count }: MotionRequest): Motion {
  const { lines, lastRow } = buffer
  const step = key === '}' ? 1 : -1
  let { row } = buffer
  for (let left = count; left > 0; left--) {
    for (let passedText = false; !passedText || lines[row] !== ''; row += step) {
      passedText ||= lines[row] !== ''
      if (lines[row + step] !== undefined) continue
      if (left > 1) fail()
      break
    }
  }
  const atEnd = step > 0 && row === lastRow && lines[row] !== ''
  return { ...(atEnd ? inclusive({ row, column: lastIndex(lines[row]!) }) : exclusive({ row, column: 0 })), jump: true }
}

function bracket({ editor, count, hasCount }: MotionRequest): Motion {
  const { buffer } = editor
  if (hasCount) return count > 100 ? fail() : toRow(editor, Math.ceil((count * buffer.lines.length) / 100) - 1)
  const pairs = '()[]{}'
  const from = Math.min(buffer.column, lastIndex(buffer.line))
  const offset = buffer.line.slice(from).search(/[()[\]{}]/)
  if (offset < 0) fail()
  const walker = new Walker(buffer.lines, { row: buffer.row, column: from + offset })
  const index = pairs.indexOf(walker.char)
  if (!walker.toUnmatched(pairs[index ^ 1]!, walker.char, index % 2 === 0)) fail()
  return { ...inclusive(walker.position), jump: true }
}

async function find({ editor, key, count }: MotionRequest): Promise<Motion> {
  const repeats = key === ';' || key === ','
  if (!repeats) {
    const char = await editor.input.next()
    editor.lastFind = isCharacter(char) ? { key, char } : fail()
  }
  const { key: kind, char } = editor.lastFind ?? fail()
  const { row, line } = editor.buffer
  const forward = /[ft]/.test(kind) !== (key === ',')
  const stopsShort = /t/i.test(kind)
  let { column } = editor.buffer
  // A repeated `t` or `T` skips the adjacent match, where it stopped last time.
  if (repeats && stopsShort && count === 1) column += forward ? 1 : -1
  for (let left = count; left > 0; left--) {
    column = forward ? line.indexOf(char, column + 1) : column <= 0 ? -1 : line.lastIndexOf(char, column - 1)
    if (column < 0) fail()
  }
  if (stopsShort) column = forward ? previousIndex(line, column) : nextIndex(line, column)
  return (forward ? inclusive : exclusive)({ row, column })
}

async function mark({ editor, key }: MotionRequest): Promise<Motion> {
  const name = (await editor.input.next()).replace('`', "'")
  const at = editor.buffer.marks.get(name) ?? (name === "'" ? { row: 0, column: 0 } : fail('E20: Mark not set'))
  if (at.row > editor.buffer.lastRow) fail('E19: Mark has invalid line number')
  return key === "'" ? toRow(editor, at.row) : { ...exclusive(editor.inside(at)), jump: true }
}

async function search({ editor, key, count }: MotionRequest): Promise<Motion> {
  const { buffer, search: state } = editor
  let from = buffer.cursor
  if (key === '/' || key === '?') {
    const typed = (await readCommandLine(editor, key)) ?? fail()
    const [pattern, offset = ''] = untilDelimiter(typed, key)
    if (!/^([-+]?\d*)$/.test(offset)) notSimulated(`The search offset ${offset}`)
    Object.assign(state, { forward: key === '/', offset: typed === '' ? state.offset : offset })
    usePattern(editor, pattern)
  } else if (key === '*' || key === '#') {
    const at = (words: RegExp) => [...buffer.line.matchAll(words)].find((it) => it.index + it[0].length > buffer.column)
    const keyword = at(/[\w\xc0-\u024f]+/g)
    const found = keyword ?? at(/[^ \t\w]+/g) ?? fail('E348: No string under cursor')
    from = { row: buffer.row, column: found.index }
    Object.assign(state, { forward: key === '*', offset: '' })
    usePattern(editor, keyword ? `\\<${found[0]}\\>` : found[0].replace(/[\\/.*$^~[]/g, '\\$&'), false)
  }
  const to = editor.inside(searchFrom(editor, from, state.forward !== (key === 'N'), count))
  if (state.offset === '') return { ...exclusive(to), jump: true }
  const row = to.row + Number(state.offset.replace(/^[-+]$/, '$&1'))
  return { to: editor.inside({ row, column: 0 }), extent: 'lines', jump: true }
}

function onScreen({ editor, key, count, operator }: MotionRequest): Motion {
  const { top, buffer } = editor
  const bottom = Math.min(buffer.lastRow, top + editor.height - 1)
  const middle = Math.floor((top + bottom) / 2)
  const margin = operator ? 0 : editor.options.scrolloff
  if (key === 'M') return toRow(editor, middle)
  if (key === 'H') return toRow(editor, Math.max(top + count - 1, top > 0 ? Math.min(middle, top + margin) : 0))
  return toRow(
    editor,
    Math.min(bottom - count + 1, bottom < buffer.lastRow ? Math.max(middle, bottom - margin) : bottom),
  )
}

function lineEnd({ editor, key, count }: MotionRequest): Motion {
  editor.wantedColumn = Infinity
  const row = rowAfter(editor, count - 1)
  const line = editor.buffer.lines[row]!
  if (key === 'g_') return inclusive({ row, column: lastIndex(line.trimEnd()) })
  return { ...inclusive(editor.inside({ row, column: line.length })), wantedColumn: Infinity }
}

function toColumn({ editor, count }: MotionRequest): Motion {
  const { row, line } = editor.buffer
  const to = editor.inside({ row, column: indexAt(line, count - 1, editor.options.tabstop) })
  return { ...exclusive(to), wantedColumn: count - 1 }
}

/** Builds a map from rows that each assign one value to several keys. */
export function byKey<T>(rows: readonly (readonly [readonly string[], T])[]): ReadonlyMap<string, T> {
  return new Map(rows.flatMap(([keys, value]) => keys.map((key): [string, T] => [key, value])))
}

export const motions = byKey<Handler>([
  [['h', 'Left', 'Backspace'], (request) => sideways(request, false)],
  [['l', 'Right', ' '], (request) => sideways(request, true)],
  [['j', 'Down', '\x0e'], ({ editor, count }) => vertical(editor, count)],
  [['k', 'Up', '\x10'], ({ editor, count }) => vertical(editor, -count)],
  [['+', 'Enter'], ({ editor, count }) => lineStart(editor, count)],
  [['-'], ({ editor, count }) => lineStart(editor, -count)],
  [['_'], ({ editor, count }) => lineStart(editor, count - 1)],
  [['0', 'Home'], ({ editor }) => exclusive({ row: editor.buffer.row, column: 0 })],
  [['^'], ({ editor: { buffer } }) => exclusive({ row: buffer.row, column: firstNonBlank(buffer.line) })],
  [['$', 'End', 'g_'], lineEnd],
  [['|'], toColumn],
  [['G'], ({ editor, count, hasCount }) => toRow(editor, hasCount ? count - 1 : Infinity)],
  [['gg'], ({ editor, count }) => toRow(editor, count - 1)],
  [['w', 'W', 'b', 'B', 'e', 'E', 'ge', 'gE'], word],
  [['{', '}'], paragraph],
  [['%'], bracket],
  [['f', 'F', 't', 'T', ';', ','], find],
  [["'", '`'], mark],
  [['/', '?', 'n', 'N', '*', '#'], search],
  [['H', 'M', 'L'], onScreen],
])
