/**
 * Reads the outline of YAML that may not parse. A parser notices an unclosed quote or bracket only where the text stops
 * making sense, but the indentation shows where the value should have ended.
 */
import { DecodeError } from '../../../api/machinery/codec/json.ts'
import { parseYamlTree } from '../../../api/machinery/codec/yaml-tree.ts'

export interface Opening {
  readonly character: string
  readonly line: number
  readonly column: number
  /** The line before which it should have been closed, or the line of a bracket that does not match it. */
  readonly due: number
  /** The column of a bracket that does not match it. */
  readonly mismatch?: number
}

export interface Outline {
  /** `block` is a block scalar's text, and `flow` continues a value in quotes or brackets. */
  readonly roles: readonly ('structure' | 'block' | 'flow')[]
  /** The first quote or bracket that is not closed. */
  readonly unclosed: Opening | undefined
  /** Quotes that are closed, but only after lines that look like further fields. */
  readonly overlong: readonly Opening[]
}

export const indentOf = (line: string): number => line.search(/[^ ]|$/)
export const isContent = (line: string): boolean => /^\s*[^\s#]/.test(line)
export const isKeyLine = (line: string): boolean => /^[ -]*\w[\w./-]*:(?: |$)/.test(line)
export const closers: Readonly<Record<string, string>> = { '[': ']', '{': '}', '"': '"', "'": "'" }
export const isQuote = (character: string): boolean => character === '"' || character === "'"

/** The indentation with its dashes, the key, and any anchor or tag. */
const lead = /^([ \t]*(?:-[ \t]+)*)((?:"[^"]*" *|'[^']*' *|[^\s"'[{#](?:(?!\s#).)*?):(?:[ \t]+|$))?(?:[&!]\S*[ \t]+)*/

export const valueColumn = (line: string): number => lead.exec(line)![0].length

interface Span {
  /** The line that closes the value. */
  readonly end: number | undefined
  /** The first opening that outlasts its indentation. */
  readonly suspect: Opening | undefined
}

/** Follows a value in quotes or brackets. It stops at the first suspect unless `isThorough`. */
function spanAt(lines: readonly string[], first: number, start: number, owner: number, isThorough: boolean): Span {
  const open: (Omit<Opening, 'due'> & { readonly indent: number })[] = []
  let suspect: Opening | undefined
  let previous = ','
  for (let line = first; line < lines.length; line++) {
    const text = lines[line]!
    const indent = text.search(/\S|$/)
    const inner = open.at(-1)
    if (inner && isContent(text)) {
      const isOutside = indent < inner.indent || (indent === inner.indent && !/[\]}]/.test(text.charAt(indent)))
      if (isOutside || (isQuote(inner.character) && open.length > 1)) suspect ??= { ...inner, due: line }
      if (suspect && !isThorough) return { end: undefined, suspect }
    }
    for (let column = line === first ? start : indent; column < text.length; column++) {
      const character = text[column]!
      const top = open.at(-1)
      if (top && isQuote(top.character)) {
        if (top.character === '"' ? character === '\\' : text.startsWith("''", column)) column++
        else if (character === top.character) open.pop()
      } else if (character === '#' && (column === 0 || text[column - 1] === ' ')) break
      else if ('[{'.includes(character) || (isQuote(character) && '[{,:'.includes(previous)))
        open.push({ character, line, column, indent: line === first ? owner : indent })
      else if (top && ']}'.includes(character)) {
        if (character !== closers[top.character])
          return { end: undefined, suspect: suspect ?? { ...top, due: line, mismatch: column } }
        open.pop()
      }
      if (open.length === 0) return { end: line, suspect }
      if (character !== ' ' && character !== '\t') previous = character
    }
  }
  return { end: undefined, suspect: suspect ?? { ...open.at(-1)!, due: lines.length } }
}

function parses(value: string): boolean {
  try {
    parseYamlTree(`key: ${value}\n`)
    return true
  } catch (error) {
    if (error instanceof DecodeError) return false
    throw error
  }
}

function read(lines: readonly string[]): Outline {
  const roles = lines.map((): Outline['roles'][number] => 'structure')
  const overlong: Opening[] = []
  let unclosed: Opening | undefined
  /** The column of the key or dash whose plain value the next lines may continue. */
  let plainOwner = Infinity
  for (let line = 0; line < lines.length; line++) {
    const text = lines[line]!
    if (!isContent(text)) continue
    const [{ length: column }, dashes = '', key] = lead.exec(text)!
    if (!key && indentOf(text) > plainOwner) continue
    const owner = key || !dashes.includes('-') ? dashes.length : dashes.lastIndexOf('-')
    const character = text.charAt(column)
    plainOwner = /[^|>"'[{#&!]/.test(character) && text.slice(column) !== '-' ? owner : Infinity
    if (character === '|' || character === '>') {
      const given = Number(/^.[-+]?(\d)/.exec(text.slice(column))?.[1] ?? 0)
      let margin = given > 0 ? owner + given : undefined
      for (let next; (next = lines[line + 1]) !== undefined; roles[++line] = 'block')
        if (next.trim() !== '' && indentOf(next) < (margin ??= Math.max(indentOf(next), owner + 1))) break
    } else if (closers[character]) {
      // Only the first unclosed value is followed to the end of the text, which keeps this linear.
      const { end, suspect } = spanAt(lines, line, column, owner, !unclosed)
      const isOverlong = suspect !== undefined && isQuote(suspect.character)
      const isClosed =
        end !== undefined &&
        (!isOverlong ||
          parses(
            lines
              .slice(line, end + 1)
              .join('\n')
              .slice(column),
          ))
      if (!isClosed) unclosed ??= suspect
      else if (isOverlong && isKeyLine(lines[suspect.due] ?? '')) overlong.push(suspect)
      const last = isClosed ? end : Math.max(line, (suspect?.due ?? 0) - 1)
      while (line < last) roles[++line] = 'flow'
    }
  }
  return { roles, unclosed, overlong }
}

const outlines = new WeakMap<readonly string[], Outline>()

export function outlineOf(lines: readonly string[]): Outline {
  if (!outlines.has(lines)) outlines.set(lines, read(lines))
  return outlines.get(lines)!
}
