import type { Position } from '../text-buffer.ts'
import { lastIndex } from './columns.ts'
import type { Editor } from './editor.ts'
import { fail, notSimulated } from './errors.ts'
import { compilePattern, spansLines } from './pattern.ts'

export function patternFor(editor: Editor, text: string, smartCase = true): RegExp {
  const { ignorecase, smartcase } = editor.options
  const hasCapital = /\p{Lu}/u.test(text.replace(/\\./g, ''))
  return compilePattern(text, ignorecase && !(smartCase && smartcase && hasCapital))
}

/** Compiles a pattern and stores it as the last search pattern. An empty pattern reuses the last one. */
export function usePattern(editor: Editor, text: string, smartCase = true): RegExp {
  const { search } = editor
  if (text !== '') Object.assign(search, { pattern: text, smartCase })
  if (search.pattern === '') fail('E35: No previous regular expression')
  search.highlighted = true
  editor.registers.setText('/', search.pattern)
  return patternFor(editor, search.pattern, search.smartCase)
}

/** Finds the next match after or before a position, and reports whether the search wrapped around. */
export function findMatch(
  editor: Editor,
  pattern: RegExp,
  from: Position,
  forward: boolean,
): (Position & { readonly wrapped: boolean }) | undefined {
  const { lines } = editor.buffer
  for (let step = 0; step <= lines.length; step++) {
    const unwrapped = from.row + (forward ? step : -step)
    const row = (unwrapped + lines.length) % lines.length
    const wrapped = row !== unwrapped
    if (wrapped && !editor.options.wrapscan) break
    const line = lines[row]!
    const columns = [...line.matchAll(pattern)]
      .map((match) => match.index)
      .filter(
        (column) => step > 0 || (forward ? Math.min(column, lastIndex(line)) > from.column : column < from.column),
      )
    const column = forward ? columns[0] : columns.at(-1)
    if (column !== undefined) return { row, column, wrapped }
  }
  return undefined
}

/** Searches for the last pattern, or fails with vim's message. */
export function searchFrom(editor: Editor, from: Position, forward: boolean, count = 1): Position {
  const pattern = usePattern(editor, '')
  const text = editor.search.pattern
  if (spansLines(text)) notSimulated('Searching across lines')
  const [edge, other] = forward ? ['BOTTOM', 'TOP'] : ['TOP', 'BOTTOM']
  const missing = editor.options.wrapscan
    ? `E486: Pattern not found: ${text}`
    : `E38${forward ? 5 : 4}: Search hit ${edge} without match for: ${text}`
  editor.showMessage(`${forward ? '/' : '?'}${text}`)
  for (; count > 0; count--) {
    const found = findMatch(editor, pattern, from, forward) ?? fail(missing)
    if (found.wrapped) editor.showMessage(`search hit ${edge}, continuing at ${other}`)
    from = { row: found.row, column: found.column }
  }
  return from
}
