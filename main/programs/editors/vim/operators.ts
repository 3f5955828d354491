import type { Position } from '../text-buffer.ts'
import { checkSize } from './buffer.ts'
import { charWidth, columnAt, indentOf, indexAt, nextIndex, whitespace } from './columns.ts'
import type { Editor } from './editor.ts'
import { fail, notSimulated } from './errors.ts'
import { setIndent, shiftLine, yamlIndent } from './indent.ts'
import { contentOf, partsOf, rowsOf, type Region } from './region.ts'

const isEmpty = ({ kind, start, end }: Region): boolean =>
  kind === 'char' && start.row === end.row && start.column >= end.column

export function yank(editor: Editor, region: Region, register?: string): void {
  editor.registers.yank(register, contentOf(editor, region))
  editor.report(region.end.row - region.start.row + 1, 'lines yanked')
}

/** Deletes a region. `keepLine` leaves one line, empty or with only its indent, for the insert that follows. */
export function remove(editor: Editor, region: Region, register?: string, keepLine = false): void {
  const { buffer } = editor
  const { kind, start, end } = region
  editor.moveTo(start)
  if (isEmpty(region) || buffer.isEmpty) return
  const count = end.row - start.row + 1
  if (kind !== 'block' || count > 1 || buffer.line !== '')
    editor.registers.delete(register, contentOf(editor, region), region.numbered ?? false)
  if (kind === 'char') buffer.replaceText(start, end, [''])
  else if (kind === 'block') {
    buffer.column = partsOf(editor, region, start.row)[0].length
    mapRegion(editor, region, () => '')
  } else if (keepLine) {
    const indent = editor.options.autoindent ? indentOf(buffer.line) : ''
    buffer.replace(start.row, count, [indent])
    buffer.column = indent.length
  } else {
    buffer.replace(start.row, count, [])
    editor.moveTo(editor.startOfRow(start.row))
    editor.report(count, 'fewer lines')
  }
}

/** Rewrites the part of each line that is inside the region. */
function mapRegion(editor: Editor, region: Region, change: (text: string, before: string) => string): void {
  const lines = rowsOf(region).map((row) => {
    const [before, inside, after] = partsOf(editor, region, row)
    const changed = change(inside, before)
    return changed === inside ? editor.buffer.lines[row]! : before + changed + after
  })
  editor.buffer.replace(region.start.row, lines.length, lines)
}

export function changeCase(editor: Editor, region: Region, how: string): void {
  const convert = (char: string): string => {
    const upper = how === 'U' || (how === '~' && char === char.toLowerCase())
    return upper ? char.toUpperCase() : char.toLowerCase()
  }
  editor.moveTo(region.start)
  const { buffer, options } = editor
  const lines = rowsOf(region).map((row) => {
    const line = buffer.lines[row]!
    const [before, inside] = partsOf(editor, region, row)
    const [from, to] =
      region.kind === 'block'
        ? [indexAt(line, region.left, options.tabstop), indexAt(line, region.right, options.tabstop)]
        : [before.length, before.length + inside.length]
    return line.slice(0, from) + line.slice(from, to).replace(/\p{L}/gu, convert) + line.slice(to)
  })
  buffer.replace(region.start.row, lines.length, lines)
  editor.report(region.end.row - region.start.row + 1, 'lines changed')
}

/** Visual mode `r`: replaces every character of the region with `char`. */
export function fill(editor: Editor, region: Region, char: string): void {
  const { tabstop } = editor.options
  editor.moveTo(region.kind === 'line' ? { row: region.start.row, column: 0 } : region.start)
  mapRegion(editor, region, (text, before) => {
    if (region.kind !== 'block') return char.repeat([...text].length)
    const width = columnAt(before + text, Infinity, tabstop) - columnAt(before, Infinity, tabstop)
    return char.repeat(Math.floor(width / (char === '\t' ? 1 : charWidth(char, 0, tabstop))))
  })
}

export function shift(editor: Editor, region: Region, steps: number): void {
  const { buffer, options } = editor
  const rows = rowsOf(region)
  checkSize(steps * editor.shiftWidth * rows.length)
  editor.moveTo(region.start)
  for (const row of rows) {
    const line = buffer.lines[row]!
    // With `smartindent`, vim treats a `#` comment as a preprocessor line and does not shift it.
    const pinned = options.smartindent && line.startsWith('#')
    if (line === '' || (pinned && region.kind !== 'block')) buffer.setLine(row, line)
    else if (region.kind === 'block') shiftBlockLine(editor, row, region.left, steps)
    else shiftLine(editor, row, steps)
  }
  editor.moveTo(region.kind === 'block' ? region.start : editor.startOfRow(region.start.row))
  const times = Math.abs(steps)
  editor.report(rows.length, `lines ${steps > 0 ? '>' : '<'}ed ${times} time${times === 1 ? '' : 's'}`)
}

function shiftBlockLine({ buffer, options, shiftWidth }: Editor, row: number, left: number, steps: number): void {
  const line = buffer.lines[row]!
  const column = (index: number): number => columnAt(line, index, options.tabstop)
  if (column(line.length) < left) return
  let from = indexAt(line, left, options.tabstop)
  if (column(from) < left && line[from] !== '\t') from = nextIndex(line, from)
  const textAt = from + indentOf(line.slice(from)).length
  const target = Math.max(left, column(textAt) + steps * shiftWidth)
  from = steps > 0 ? line.slice(0, from).search(/[ \t]*$/) : Math.min(textAt, indexAt(line, target, options.tabstop))
  const gap = whitespace(column(from), target, { ...options, expandtab: options.expandtab || steps < 0 })
  buffer.setLine(row, line.slice(0, from) + gap + line.slice(textAt))
}

/** The `=` operator: reindents the region's lines. */
export function reindent(editor: Editor, region: Region): void {
  if (editor.options.indentexpr === '') notSimulated('= without `:filetype indent on` in a YAML file')
  editor.moveTo(region.start)
  for (const row of rowsOf(region))
    setIndent(editor, row, editor.buffer.lines[row]!.trim() === '' ? 0 : yamlIndent(editor, row))
  editor.moveTo(editor.startOfRow(region.start.row))
  editor.report(region.end.row - region.start.row + 1, 'lines indented')
}

export function join(editor: Editor, first: number, last: number, withSpaces: boolean): void {
  const { buffer } = editor
  if (last > buffer.lastRow) fail()
  let text = buffer.lines[first]!
  let previous = text
  let column = 0
  const moved: [string, Position][] = []
  for (let row = first + 1; row <= last; row++) {
    const line = buffer.lines[row]!
    const next = withSpaces ? line.slice(indentOf(line).length) : line
    column = text.length
    if (withSpaces && text !== '' && /^[^)]/s.test(next) && !previous.endsWith('\t')) {
      if (!previous.endsWith(' ')) text += ' '
      if (editor.options.joinspaces && /[.?!] ?$/.test(previous)) text += ' '
    }
    for (const [name, mark] of buffer.marks) {
      const offset = mark.column - (line.length - next.length)
      if (mark.row === row) moved.push([name, { row: first, column: Math.max(column, text.length + offset) }])
    }
    text += previous = next
  }
  buffer.replace(first, last - first + 1, [text])
  for (const [name, mark] of moved) buffer.marks.set(name, mark)
  editor.moveTo({ row: first, column })
}

/** CTRL-A and CTRL-X: adds to the number at or after the cursor. */
export function increment(editor: Editor, amount: number): void {
  const { buffer } = editor
  const formats = editor.options.nrformats
  const prefixed = [formats.includes('hex') ? '0[xX][\\da-fA-F]+|' : '', formats.includes('bin') ? '0[bB][01]+|' : '']
  const numbers = [...buffer.line.matchAll(new RegExp(`${prefixed.join('')}-?\\d+`, 'g'))]
  const found = numbers.find((number) => number.index + number[0].length > buffer.column) ?? fail()
  const isOctal = formats.includes('octal') && /^-?0[0-7]+$/.test(found[0])
  const [, sign, prefix = '', digits] = /^(-?)(0[xXbB])?(.+)$/.exec(found[0])!
  const radix = isOctal ? 8 : prefix === '' ? 10 : /x/i.test(prefix) ? 16 : 2
  const value = BigInt(radix === 10 ? found[0] : (prefix || '0o') + digits!) + BigInt(amount)
  const magnitude = radix === 10 ? (value < 0n ? -value : value) : BigInt.asUintN(64, value)
  let text = (isOctal && magnitude > 0n ? '0' : '') + magnitude.toString(radix)
  if (digits!.startsWith('0') && (radix !== 10 || !formats.includes('octal'))) text = text.padStart(digits!.length, '0')
  if (/[A-F]\d*$/.test(digits!)) text = text.toUpperCase()
  text = (radix !== 10 ? sign! + prefix : value < 0n ? '-' : '') + text
  buffer.setLine(
    buffer.row,
    buffer.line.slice(0, found.index) + text + buffer.line.slice(found.index + found[0].length),
  )
  editor.moveTo({ row: buffer.row, column: found.index + text.length - 1 })
}
