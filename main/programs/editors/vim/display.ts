import { LimitExceeded } from '../../../node/runtime/processes/budget/limits.ts'
import { charWidth, indentOf, indexAt } from './columns.ts'
import type { Editor } from './editor.ts'
import { VimError } from './errors.ts'
import { keyName } from './input.ts'
import { selectionRegion, type Region } from './region.ts'
import { gutterWidth, revealCursor, textWidth } from './scroll.ts'
import { findMatch, patternFor } from './search.ts'
import { yamlSpans, type Span } from './yaml-syntax.ts'

/** Highlight styles, as ANSI SGR parameters. */
const styles = { selected: '7', match: '30;43', special: '34', number: '33', error: '97;41', mode: '1', prompt: '32' }

/** One screen column. The second half of a wide character has no text. */
interface Cell {
  readonly text: string
  style: string
}

const styled = (text: string, style: string): string => (style && text ? `\x1b[${style}m${text}\x1b[m` : text)

function render(cells: readonly Cell[]): string {
  let result = ''
  for (let from = 0, to = 0; from < cells.length; from = to) {
    let text = ''
    for (; cells[to]?.style === cells[from]!.style; to++) text += cells[to]!.text
    result += styled(text, cells[from]!.style)
  }
  return result
}

/** Replaces control characters with `^X` or `<xx>`, so that they never reach the terminal. */
function printable(text: string): string {
  return text.replace(/\p{Cc}/gu, (char) => {
    const code = char.charCodeAt(0)
    return code < 128 ? `^${String.fromCharCode(code ^ 64)}` : `<${code.toString(16)}>`
  })
}

function listChars({ options }: Editor): Partial<Record<string, string>> {
  if (!options.list) return {}
  return Object.fromEntries([...options.listchars.matchAll(/(\w+):(.[^,]*)/gu)].map(([, name, text]) => [name, text]))
}

/** The cells of a line up to a screen column, with their syntax and search colours. */
function cellsOf(editor: Editor, line: string, limit: number, spans: readonly Span[]): Cell[] {
  const { list, tabstop } = editor.options
  const marks = listChars(editor)
  const [textStart, textEnd] = [indentOf(line).length, line.trimEnd().length]
  const colours = new Array<string>(Math.min(line.length, 2 * limit)).fill('')
  for (const { from, to, style } of spans) colours.fill(style, from, to)
  const cells: Cell[] = []
  let index = 0
  for (const char of line) {
    if (cells.length >= limit) return cells
    const width = charWidth(char, cells.length, tabstop)
    let shown: string | undefined
    if (char === '\t' && list) {
      const [head, fill = ' ', end] = [...(marks.tab ?? '^I')]
      shown = !marks.tab ? '^I' : end && width === 1 ? end : head + fill.repeat(width - (end ? 2 : 1)) + (end ?? '')
    } else if (char === ' ')
      shown = (index >= textEnd ? marks.trail : index < textStart ? marks.lead : '') || marks.space
    else if (char === '\xa0') shown = marks.nbsp
    else if (char !== '\t' && /\p{Cc}/u.test(char)) shown = printable(char)
    const style = colours[index] === styles.match || !shown ? colours[index]! : styles.special
    const texts = shown ? [...shown] : char === '\t' ? [...' '.repeat(width)] : width === 2 ? [char, ''] : [char]
    for (const text of texts) cells.push({ text, style })
    index += char.length
  }
  if (marks.eol) cells.push({ text: marks.eol, style: styles.special })
  return cells
}

/**
 * Adjusts a screen column for `list` mode, where a tab is shown as `^I` (two columns) unless `listchars` has `tab:`.
 */
function shownColumn(editor: Editor, line: string, column: number): number {
  const { list, listchars, tabstop } = editor.options
  if (!list || listchars.includes('tab:') || !line.includes('\t')) return column
  return (
    cellsOf(editor, line.slice(0, indexAt(line, column, tabstop)), Infinity, []).length -
    Number(listchars.includes('eol:'))
  )
}

function restyle(cells: Cell[], from: number, to: number, style: string): void {
  while (cells.length < to) cells.push({ text: ' ', style: '' })
  for (const cell of cells.slice(from, to)) cell.style = cell.style ? `${cell.style};${style}` : style
}

function markSelection(editor: Editor, cells: Cell[], row: number, { kind, start, end, left, right }: Region): void {
  const line = editor.buffer.lines[row]!
  const inChars = (at: typeof start): number | undefined =>
    kind === 'char' && row === at.row && line !== '' ? editor.screenColumn(at) : undefined
  const [from, to] = kind === 'block' ? [left, right] : [inChars(start) ?? 0, inChars(end) ?? Infinity]
  const last = Math.min(cells.length + Number(kind !== 'block'), to === Infinity ? to : shownColumn(editor, line, to))
  restyle(cells, shownColumn(editor, line, from), last, styles.selected)
}

/** The pattern to highlight: the one being typed (`incsearch`), or the last search pattern (`hlsearch`). */
function litPattern(editor: Editor): { pattern: RegExp; typing: boolean } | undefined {
  const { commandLine, options, search } = editor
  const typing = options.incsearch && commandLine !== undefined && commandLine.prompt !== ':' && commandLine.text !== ''
  if (typing) return { pattern: patternFor(editor, commandLine.text), typing }
  if (!options.hlsearch || !search.highlighted) return undefined
  return { pattern: patternFor(editor, search.pattern, search.smartCase), typing }
}

/** Returns undefined if the pattern is incomplete or too slow, so that nothing is highlighted. */
function unlessInvalid<T>(compute: () => T): T | undefined {
  try {
    return compute()
  } catch (error) {
    if (error instanceof VimError || error instanceof LimitExceeded) return undefined
    throw error
  }
}

function textRows(editor: Editor, lit: RegExp | undefined): { rows: string[]; cursor: [number, number]; end: number } {
  const { buffer, options, height, left } = editor
  const [gutter, width] = [gutterWidth(editor), textWidth(editor)]
  const selected = editor.selection && selectionRegion(editor, false)
  const cursorColumn = shownColumn(editor, buffer.line, editor.cursorColumn())
  const rulers = options.colorcolumn.split(',').map((column) => Number(column) - 1)
  const rows: string[] = []
  let cursor: [number, number] = [0, 0]
  let row = editor.top
  for (; row <= buffer.lastRow && rows.length < height; row++) {
    const line = buffer.lines[row]!
    const here = row === buffer.row
    // If the cursor's line is taller than the screen, show the part that contains the cursor.
    const skipped = here && options.wrap ? Math.max(0, Math.floor(cursorColumn / width) - height + 1) * width : left
    const limit = skipped + (options.wrap ? (height - rows.length) * width : width)
    const spans = editor.filetypes.syntax && options.syntax === 'yaml' ? yamlSpans(line) : []
    for (const { index, 0: text } of (lit && unlessInvalid(() => [...line.matchAll(lit)])) ?? [])
      spans.push({ from: index, to: index + text.length, style: styles.match })
    const cells = cellsOf(editor, line, limit, spans)
    if (selected && row >= selected.start.row && row <= selected.end.row) markSelection(editor, cells, row, selected)
    for (const column of [...rulers, options.cursorcolumn && !here ? cursorColumn : -1])
      if (column >= 0 && column < Math.max(cells.length, skipped + width)) restyle(cells, column, column + 1, '100')
    if (here && options.cursorline && !selected) restyle(cells, 0, Math.max(cells.length, skipped + width), '4')
    const offset = cursorColumn - skipped
    if (here) cursor = [rows.length + Math.floor(offset / width), gutter + (offset % width)]
    const number = options.relativenumber && !(here && options.number) ? Math.abs(row - buffer.row) : row + 1
    const end = Math.min(limit, Math.max(cells.length, skipped + 1, here ? cursorColumn + 1 : 0))
    for (let at = skipped; at < end; at += width) {
      const label = gutter === 0 ? '' : `${at === skipped ? number : ''} `.padStart(gutter)
      rows.push(styled(label, styles.number) + render(cells.slice(at, at + width)))
    }
  }
  while (rows.length < height) rows.push(styled('~', styles.special))
  return { rows, cursor, end: row }
}

function modeLabel({ mode, selection, options, input }: Editor): string {
  const visual = selection && { char: 'VISUAL', line: 'VISUAL LINE', block: 'VISUAL BLOCK' }[selection.kind]
  const name = visual ?? (mode === 'normal' ? '' : mode.toUpperCase() + (options.paste ? ' (paste)' : ''))
  return (
    (name && options.showmode ? `-- ${name} --` : '') + (input.recording ? `recording @${input.recording.name}` : '')
  )
}

function statusRow(editor: Editor, end: number): string {
  const { buffer, options, top, message, screen } = editor
  const text = printable(message || modeLabel(editor)).slice(0, screen.columns - 1)
  const left = styled(text, message ? (editor.isError ? styles.error : '') : styles.mode)
  const below = buffer.lines.length - end
  const place =
    top === 0 ? (below > 0 ? 'Top' : 'All') : below > 0 ? `${Math.floor((top * 100) / (top + below))}%` : 'Bot'
  const [index, column] = [buffer.line === '' ? 0 : buffer.column + 1, editor.cursorColumn() + 1]
  const ruler = `${buffer.row + 1},${index === column ? index : `${index}-${column}`}`.padEnd(14) + place
  const pending =
    options.showcmd && editor.mode === 'normal' && !message ? editor.input.command.map(keyName).join('') : ''
  const right = (pending && pending.slice(-10).padEnd(11)) + (options.ruler ? ruler.padEnd(17) : ' '.repeat(17))
  const gap = screen.columns - 1 - text.length - right.length
  return gap < 1 ? left : left + ' '.repeat(gap) + right.trimEnd()
}

export async function draw(editor: Editor): Promise<void> {
  const { buffer, screen, commandLine, output } = editor
  const { cursor, top } = { cursor: buffer.cursor, top: editor.top }
  const lit = unlessInvalid(() => litPattern(editor))
  if (lit?.typing) {
    const found = unlessInvalid(() => findMatch(editor, lit.pattern, cursor, commandLine!.prompt === '/'))
    buffer.cursor = found ?? cursor
  }
  revealCursor(editor)
  const view = textRows(editor, lit?.pattern)
  if (lit?.typing) [buffer.cursor, editor.top] = [cursor, top]
  const last = screen.rows - 1
  if (output.length > 0) {
    const prompt = 'Press ENTER or type command to continue'
    const wrapped = output
      .slice(-last)
      .flatMap((line) => printable(line).match(new RegExp(`.{1,${screen.columns}}|^`, 'gu'))!)
    return screen.draw(
      [...view.rows, ...wrapped].slice(-last).concat(styled(prompt, styles.prompt)),
      last,
      prompt.length,
    )
  }
  if (!commandLine) return screen.draw([...view.rows, statusRow(editor, view.end)], ...view.cursor)
  const column = printable(commandLine.prompt + commandLine.text.slice(0, commandLine.index)).length
  const hidden = Math.max(0, column - screen.columns + 2)
  const note = editor.isError ? `  [${editor.message}]` : ''
  const text = printable(commandLine.prompt + commandLine.text + note).slice(hidden, hidden + screen.columns - 1)
  await screen.draw([...view.rows, text], last, column - hidden)
}
