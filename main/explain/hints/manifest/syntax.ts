/** Explains a document that is not YAML. */
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code } from '../base/advice.ts'
import { codeFence, tabs } from './characters.ts'
import { isJson, type Document } from './document.ts'
import type { LayoutSearch } from './layout.ts'
import type { Mistake } from './mistake.ts'
import { closers, isContent, isQuote, outlineOf, type Opening } from './outline.ts'
import { lineRange, lineStart } from './ranges.ts'
import { compareCosts, costOf, fixTo, withLines } from './trial.ts'

const atLine = (document: Document, line: number, text: Prose): Mistake => ({
  type: 'syntax',
  line,
  ...lineRange(document, line),
  text,
})

/** Finds where a line's content ends, before any comment. */
function contentEnd(line: string): number {
  const comment = line.indexOf(' #', Math.max(line.lastIndexOf('"'), line.lastIndexOf("'")))
  return (comment < 0 ? line : line.slice(0, comment)).trimEnd().length
}

const lastContentBefore = (lines: readonly string[], end: number): number =>
  lines.slice(0, end).findLastIndex(isContent)

/** Lists the texts that close an opening, the likeliest first. */
function closings(lines: readonly string[], { character, line, column, due, mismatch }: Opening): string[][] {
  const closer = closers[character]!
  const at = isQuote(character) ? line : mismatch === undefined ? lastContentBefore(lines, due) : due
  const text = lines[at]!
  const closed = (from: number, to = from): string[] => lines.with(at, text.slice(0, from) + closer + text.slice(to))
  if (mismatch !== undefined) return [closed(mismatch), closed(mismatch, mismatch + 1)]
  const end = contentEnd(text)
  if (!isQuote(character)) return [closed(end)]
  const other =
    end - 1 > column && isQuote(text.charAt(end - 1)) && text.indexOf(text.charAt(end - 1), column) === end - 1
  // Between brackets, the value may end before the line does.
  const inside = [...text.slice(0, end).matchAll(/ ?[,\]}]/g)].map(({ index }) => index).filter((at) => at > column)
  const ends = new Set([...inside.slice(0, 2), ...inside.slice(-2)])
  return [other ? closed(end - 1, end) : closed(end), ...Array.from(ends, (at) => closed(at))]
}

function notClosed(document: Document, opening: Opening, text: Prose): Mistake {
  const { character, line, column, due } = opening
  const [best, second] = closings(document.lines, opening)
    .filter((lines) => (outlineOf(lines).unclosed?.line ?? Infinity) > line)
    .map((lines) => withLines(document, lines))
    .filter(({ errorLine }) => (errorLine ?? Infinity) > due)
    .map((result) => ({ result, cost: costOf(result) }))
    .sort((a, b) => compareCosts(a.cost, b.cost))
  const mistake = { ...atLine(document, line, text), from: lineStart(document, line) + column }
  if (!best) return mistake
  const fix = fixTo(document, best.result.lines, prose`Add the closing ${code(closers[character]!)}`)
  const isOnly = !second || compareCosts(second.cost, best.cost) !== 0 || !isQuote(character)
  return isOnly ? { ...mistake, fix } : { ...mistake, guess: fix.edits }
}

function unclosed(document: Document, errorLine: number): Mistake | undefined {
  const opening = outlineOf(document.lines).unclosed
  if (!opening || opening.line > errorLine) return undefined
  const closer = code(closers[opening.character]!)
  const text = isQuote(opening.character)
    ? prose`a quote is not closed. Add the closing ${closer}`
    : prose`a ${code(opening.character)} is not closed. Add the missing ${closer}`
  return notClosed(document, opening, text)
}

/** Finds quotes that a later one happens to close, so that the document is valid YAML. */
export function* overlongQuotes(document: Document): Generator<Mistake> {
  for (const { line, column, character } of outlineOf(document.lines).overlong) {
    const text = prose`this quote is not closed in its line, so the fields below it are part of the text. Add the closing ${code(character)}`
    yield { ...atLine(document, line, text), from: lineStart(document, line) + column, level: 'remark' }
  }
}

/** Finds a line between brackets that lacks its comma. */
function missingComma(document: Document, errorLine: number): Mistake | undefined {
  const { lines } = document
  if (outlineOf(lines).roles[errorLine] !== 'flow') return undefined
  const line = lastContentBefore(lines, errorLine)
  const own = lines[line] ?? ''
  const repaired = lines.with(line, `${own.slice(0, contentEnd(own))},${own.slice(contentEnd(own))}`)
  if ((withLines(document, repaired).errorLine ?? Infinity) <= errorLine) return undefined
  const mistake = atLine(document, line, 'there is no comma at the end of this line. Add one')
  return { ...mistake, fix: fixTo(document, repaired, 'Add a comma') }
}

function template(document: Document, errorLine: number): Mistake | undefined {
  const { roles } = outlineOf(document.lines)
  const isAction = (text: string, at: number): boolean =>
    at <= errorLine + 1 && roles[at] === 'structure' && /^[^"'#{]*\{\{/.test(text) && text.includes('}}')
  const line = document.lines.findIndex(isAction)
  if (line < 0) return undefined
  return atLine(document, line, 'this is a template, not a finished manifest. Render it with Helm first')
}

/** Explains the errors that the parser reports at their own place. */
function parserError(document: Document, line: number): Mistake | undefined {
  const { offset = 0, problem } = document.error ?? {}
  const from = document.start + offset
  if (problem === undefined)
    return atLine(
      document,
      line,
      'this value has no JSON form, so kubectl cannot send it. If it is text, put it in quotes',
    )
  if (problem.startsWith('control characters')) {
    const fix = { title: 'Remove the character', edits: [{ from, to: from + 1, insert: '' }] }
    const text = prose`this line has the control character ${code(document.text.charAt(offset))}, which YAML does not allow. Remove it`
    return { type: 'syntax', line, from, to: from + 1, text, fix }
  }
  if (/escape|hexdecimal/.test(problem))
    return atLine(
      document,
      line,
      'between double quotes, a backslash starts an escape such as `\\n`. For a backslash itself, write `\\\\`',
    )
  const anchor = /^unknown anchor '(.*)'/.exec(problem)?.[1]
  if (anchor === undefined) return undefined
  // The sentence leaves out the name, which may be a password that starts with `*`.
  const text =
    'a value that starts with `*` is an alias, and there is no anchor of that name above this line. Add the anchor, or put the value in quotes if it is text'
  return { type: 'syntax', line, from, to: from + anchor.length + 1, text }
}

export function notYaml(document: Document, errorLine: number, search: LayoutSearch): Mistake {
  const general = isJson(document)
    ? 'this is not valid JSON. Check the commas, quotes and brackets in this line and the line above it'
    : 'this is not valid YAML. Check the indentation, colons and quotes in this line and the line above it'
  return (
    codeFence(document, errorLine) ??
    template(document, errorLine) ??
    unclosed(document, errorLine) ??
    tabs(document, errorLine) ??
    parserError(document, errorLine) ??
    missingComma(document, errorLine) ??
    search(document, errorLine) ??
    atLine(document, errorLine, general)
  )
}
