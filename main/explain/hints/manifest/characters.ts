/** Finds characters that come from copying a page. They have one cause, so one mistake and its fix cover a document. */
import type { Document } from './document.ts'
import type { Mistake } from './mistake.ts'
import { isContent, outlineOf, valueColumn } from './outline.ts'
import { lineRange, lineStart } from './ranges.ts'
import { compareCosts, costOf, editsTo, fixTo, noCost, schemaCost, withLines, type Cost } from './trial.ts'

const tabWidths = [2, 4, 8, 6, 1, 10, 12, 0]
const harmTrialsMax = 8

/** Changes the lines in which YAML's syntax applies. */
function rewritten({ lines }: Document, change: (line: string) => string): string[] {
  const { roles } = outlineOf(lines)
  return lines.map((line, at) => (roles[at] === 'block' ? line : change(line)))
}

const changedLines = ({ lines }: Document, after: readonly string[]): number[] =>
  [...lines.keys()].filter((at) => after[at] !== lines[at])

function mistakeAt(document: Document, after: readonly string[], line: number, text: string): Mistake {
  const { from, to } = editsTo(document, document.lines.with(line, after[line]!))[0]!
  return { type: 'syntax', line, from, to, text }
}

/** Leaves those inside a sentence, where they are only text. */
function straightened(line: string): string {
  const straight = (quote: string): string => ('‘’'.includes(quote) ? "'" : '"')
  if (!/[“”„‘’]/.test(line) || !isContent(line)) return line
  const column = valueColumn(line)
  const value = line.slice(column)
  const key = line.slice(0, column).replace(/^([ -]*)[“„‘](.*)[”“’]:/, '$1"$2":')
  if (/^[[{]/.test(value))
    return key + value.replace(/[“”„‘’](?<=(?:[[{,]|:) {0,4}.)|[“”’](?= {0,4}(?:[,\]}:]|$))/g, straight)
  if (!/^(?:[“”„‘’]|"[^"]*$|'[^']*$)/.test(value)) return key + value
  const closed = value.replace(/[“”’](?=[,\]]? *(?:#.*)?$)/, straight)
  return key + (closed !== value || /["']$/.test(value) ? closed.replace(/^[“”„‘’]/, straight) : value)
}

export function typographicQuotes(document: Document): Mistake | undefined {
  if (!/[“”„‘’]/.test(document.text)) return undefined
  const straight = rewritten(document, straightened)
  const changed = changedLines(document, straight)
  if (changed.length === 0) return undefined
  const cost = costOf(withLines(document, straight))
  const gain = compareCosts(costOf(document), cost)
  if (gain < 0) return undefined
  const isHarmful = (at: number): boolean =>
    compareCosts(costOf(withLines(document, straight.with(at, document.lines[at]!))), cost) > 0
  const line = (gain > 0 ? changed.slice(0, harmTrialsMax).find(isHarmful) : undefined) ?? changed[0]!
  const text = 'typographic quotes count as part of the text. Type straight quotes instead'
  const fix = fixTo(document, straight, 'Use straight quotes')
  return { ...mistakeAt(document, straight, line, text), fix, level: gain > 0 ? undefined : 'remark' }
}

export function noBreakSpaces(document: Document): Mistake | undefined {
  if (!document.text.includes('\u00a0')) return undefined
  const plain = rewritten(document, (line) =>
    line.replace(/^[ \u00a0-]*(?:[\w./"'-]+:[ \u00a0]*)?/, (lead) => lead.replaceAll('\u00a0', ' ')),
  )
  const [line] = changedLines(document, plain)
  if (line === undefined) return undefined
  const gain = compareCosts(costOf(document), costOf(withLines(document, plain)))
  if (gain < 0) return undefined
  const text = 'this line has a no-break space. Replace it with an ordinary space'
  const fix = fixTo(document, plain, 'Use ordinary spaces')
  return { ...mistakeAt(document, plain, line, text), fix, level: gain > 0 ? undefined : 'remark' }
}

/** Finds the tab at a syntax error, and the width of a tab that makes the document fit best. */
export function tabs(document: Document, errorLine: number): Mistake | undefined {
  const { lines } = document
  const { roles } = outlineOf(lines)
  const isTabbed = (at: number): boolean =>
    /^[ -]*\t/.test(lines[at] ?? '') && (roles[at] === 'structure' || (at === errorLine && roles[at] === 'block'))
  if (!isTabbed(errorLine)) return undefined
  const spaced = (width: number): string[] =>
    lines.map((line, at) =>
      isTabbed(at)
        ? line.replace(/^[ \t-]*/, (lead) => lead.replaceAll('-\t', '- ').replaceAll('\t', ' '.repeat(width)))
        : line,
    )
  // Another syntax error hides the schema, but not in the lines above it.
  const costAbove = (result: Document): Cost =>
    result.errorLine === undefined ? noCost : schemaCost(withLines(result, result.lines.slice(0, result.errorLine)))
  const [best] = tabWidths
    .map((width) => withLines(document, spaced(width)))
    .map((result) => ({ result, cost: costOf(result), above: costAbove(result) }))
    .sort((a, b) => compareCosts(a.cost, b.cost) || compareCosts(a.above, b.above))
  const after = best!.result.lines
  const text = 'this line is indented with a tab, which YAML does not allow. Use spaces instead'
  const fix =
    compareCosts(best!.cost, costOf(document)) < 0 ? fixTo(document, after, 'Replace tabs with spaces') : undefined
  return { ...mistakeAt(document, after, errorLine, text), fix }
}

export function codeFence(document: Document, errorLine: number): Mistake | undefined {
  const fences = [...document.lines.keys()].filter((at) => document.lines[at]!.startsWith('```'))
  const [line] = fences
  if (line === undefined || line > errorLine + 1) return undefined
  const edits = fences.map((at) => ({ from: lineStart(document, at), to: lineStart(document, at + 1), insert: '' }))
  const text = 'this line is a Markdown code fence, not YAML. Remove it'
  return { type: 'syntax', line, ...lineRange(document, line), text, fix: { title: 'Remove the code fence', edits } }
}
