/**
 * Finds a mistake in indentation or punctuation, by trying small edits until the document fits its schema. Hundreds are
 * tried on an excerpt, and only the best few on the whole document.
 */
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { joined, prose, type Prose } from '../../../text/marked-text.ts'
import { code } from '../base/advice.ts'
import { isCollection, isJson, objectsIn, type Document, type DocumentEntry, type SchemaViolation } from './document.ts'
import { excerptAround, isItem, keyColumn } from './excerpt.ts'
import { shownField } from './field-names.ts'
import type { Mistake } from './mistake.ts'
import { indentOf, isContent, isKeyLine, outlineOf } from './outline.ts'
import { lineRange } from './ranges.ts'
import {
  byFields,
  compareCosts,
  compareProblems,
  costOf,
  editsTo,
  invalidFlaws,
  noCost,
  problemsIn,
  schemaCost,
  withLines,
  type Cost,
} from './trial.ts'

interface Edit {
  readonly line: number
  /** It changes this many lines, each by itself. */
  readonly count: number
  change(line: string): string
  readonly text: Prose
  readonly title: Prose
  readonly isPunctuation?: boolean
}

export type LayoutSearch = typeof layoutMistake

const shifts = [-1, 1, -2, 2, -3, 3, -4, 4, -6, 6, -8, 8]
const excerptLinesMax = 120
const lineLengthMax = 400
const blockEndsMax = 3
const wholeTrialsMax = 16

const spaces = (count: number): string => (count === 1 ? '1 space' : `${count} spaces`)
const labelOf = (line: string): Prose => code(/^(?:- )?[^\s:]*/.exec(line.trim())?.[0].replace('{', '') ?? '')
const entriesIn = (document: Document): DocumentEntry[] => objectsIn(document).flatMap(({ entries }) => entries)

/** Counts the lines from `at` on, up to the first that ends the block. */
function blockLength(lines: readonly string[], at: number, ends: (line: string) => boolean): number {
  const rest = lines.slice(at + 1)
  const end = rest.findIndex((line) => isContent(line) && ends(line))
  return rest.slice(0, end < 0 ? undefined : end).findLastIndex(isContent) + 2
}

/** Moves a line to each of the `columns` nearby: alone, with its children, and with its later siblings. */
function* shiftsAt(lines: readonly string[], line: number, columns: ReadonlySet<number>): Generator<Edit> {
  const own = lines[line] ?? ''
  const indent = indentOf(own)
  const withChildren = blockLength(
    lines,
    line,
    (next) => indentOf(next) < indent + (isItem(next) && !isItem(own) ? 0 : 1),
  )
  const withSiblings = blockLength(lines, line, (next) => indentOf(next) < indent)
  // A parser stops where the indentation of the first line ends, and ignores the rest.
  const isFirst = line === lines.findIndex(isContent)
  // A block that was pasted at the end of a deep one may belong to any ancestor.
  const outward = [...columns].filter((column) => column < indent).map((column) => column - indent)
  for (const shift of new Set([...shifts, -indent, indentOf(lines[line - 1] ?? '') - indent, ...outward])) {
    if (shift === 0 || !columns.has(indent + shift) || (shift > 0 && isFirst)) continue
    // A block that is too far left takes in the siblings that follow it, so it may end at any of them.
    const ends = lines
      .slice(line, line + withChildren)
      .flatMap((next, count) => (shift > 1 && indentOf(next) === indent + shift && isKeyLine(next) ? count : []))
    for (const count of new Set([
      1,
      withChildren,
      withSiblings,
      ...ends.slice(0, blockEndsMax),
      ...ends.slice(-blockEndsMax),
    ])) {
      const change = (text: string): string =>
        text && ' '.repeat(Math.max(0, indentOf(text) + shift)) + text.slice(indentOf(text))
      const problem = prose`${labelOf(own)} is ${indent === 0 ? 'not indented' : `indented by ${spaces(indent)}`}`
      const below = count === 2 ? 'the line below it' : `the ${count - 1} lines below it`
      const title =
        indent + shift === 0
          ? 'Remove the indentation'
          : `Indent it by ${spaces(indent + shift)}${indent > 0 ? ' in total' : ''}`
      const text = prose`${problem}. ${title}${count > 1 ? `, and move ${below} by the same amount` : ''}`
      yield { line, count, change, text, title }
    }
  }
}

function* punctuationAt(lines: readonly string[], line: number): Generator<Edit> {
  const own = lines[line] ?? ''
  if (own.length > lineLengthMax) return
  const label = labelOf(own)
  const item = prose`${label} starts a list item. Put ${code('- ')} before it`
  const unclosed = (quote: string): [Prose, Prose] => [
    prose`a quote is not closed. Add the closing ${code(quote)}`,
    prose`Add the closing ${code(quote)}`,
  ]
  const edits: [pattern: RegExp, replacement: string, text: Prose, title: Prose][] = [
    [/^( *) {2}(?=[\w"'])/, '$1- ', item, 'Add a dash'],
    [/^( *)(?=[\w"'])/, '$1- ', item, 'Add a dash'],
    [
      /^( *)- /,
      '$1  ',
      prose`${label} does not start a new list item. Replace its dash with a space`,
      'Remove the dash',
    ],
    [/^( *)- /, '$1', prose`${label} is not a list item. Remove its dash`, 'Remove the dash'],
    [/^( *)-(?=[\w"'])/, '$1- ', 'there is no space after the dash of this list item. Add one', 'Add a space'],
    [/^([ -]*[\w./-]+):(?=\S)/, '$1: ', prose`there is no space after the colon of ${label}. Add one`, 'Add a space'],
    [
      /^([ -]*\w[\w./-]*) *= *(?!.*: )/,
      '$1: ',
      'YAML does not use `=` after a key. Replace it with a colon and a space',
      'Use a colon',
    ],
    [
      /^([ -]*\w[\w./-]*)(?: *; *| +(?![ =])|$)(?![^"'{#]*: )/,
      '$1: ',
      prose`there is no colon after ${code(/\w[\w./-]*/.exec(own)?.[0] ?? '')}. Add one`,
      'Add a colon',
    ],
    [
      /^([ -]*[\w./-]+: +| *- +(?=[*@%`]))([*@%`][^']*?|[^'"\s[{][^']*?:(?: [^']*?)?)( +#.*)?$/,
      "$1'$2'$3",
      prose`the value of ${label} has a character with a special meaning in YAML. Put the value in quotes`,
      'Add quotes',
    ],
    [/^([^"]*"[^"]*?)(\]?)$/, '$1"$2', ...unclosed('"')],
    [/^([^']*'[^']*?)(\]?)$/, "$1'$2", ...unclosed("'")],
    [/([[,] *"[^",]*)(, *"[^\s,\]])/, '$1"$2', ...unclosed('"')],
    [/(\[(?: *"[^"]*",)* *"[^"]*")( +")/, '$1,$2', 'there is no comma between two items. Add one', 'Add a comma'],
  ]
  for (const [pattern, replacement, text, title] of edits) {
    const change = (each: string): string => each.replace(pattern, replacement).trimEnd()
    if (pattern.test(own)) yield { line, count: 1, change, text, title, isPunctuation: true }
  }
}

const reaches = ({ line, count }: Edit, at: number): boolean => at >= line && at < line + count

/** Recognizes a typo or a wrong scalar, which no layout causes. */
function isOwnMistake(problem: SchemaViolation): boolean {
  if (problem.type === 'unknown-field') return nearestNames(problem.key, problem.within.fields.keys()).length > 0
  return problem.type === 'wrong-type' && problem.wanted.is === 'scalar' && !isCollection(problem.node)
}

/** Lists by how much each line is indented under the one above it, if it is. */
const stepsIn = (lines: readonly string[]): number[] =>
  lines.map((line, at) => indentOf(line) - keyColumn(lines[at - 1] ?? line)).filter((step) => step > 0)

interface Candidate {
  readonly edit: Edit
  /** The excerpt's, after the edit. */
  readonly cost: Cost
  /** Decides between equal costs, and lower is better. */
  readonly rank: Parameters<typeof compareRanks>[0]
}

/** In this order: fields that do not become text, even indentation, a small edit, and the error's line. */
const compareRanks = byFields('fieldsLost', 'misread', 'uneven', 'size', 'elsewhere')
const compareCandidates = (a: Candidate, b: Candidate): number =>
  compareCosts(a.cost, b.cost) || compareRanks(a.rank, b.rank)

/** Finds the edits that leave no problem of their own in the excerpt, the best first. */
function promisingEdits(document: Document, near: number): Candidate[] {
  const { lines, errorLine } = document
  const { kept, suspects } = excerptAround(lines, near)
  if (kept.length > excerptLinesMax) return []
  const { roles } = outlineOf(lines)
  const clipped = (at: number): string => {
    const line = lines[at]!
    return line.length > lineLengthMax && at !== near ? `${/^[ -]*(?:[\w./-]+: )?/.exec(line)![0]}x` : line
  }
  const excerpt = kept.map(clipped)
  if (excerpt.join('').length > excerptLinesMax * lineLengthMax) return []
  const faulty = new Set(problemsIn(document).map(({ line }) => line))
  const columns = new Set([0, ...excerpt.flatMap((line) => [indentOf(line), keyColumn(line), keyColumn(line) + 2])])
  const steps = stepsIn(excerpt)
  const usualStep = steps.filter((step) => step === 4).length > steps.length / 2 ? 4 : 2
  const followsText = (line: number): boolean =>
    roles[line - 1] === 'block' || /\s[|>][-+]?$/.test(lines[line - 1] ?? '')
  const found: Candidate[] = []
  for (const line of suspects)
    for (const edit of [
      ...punctuationAt(lines, line),
      ...(roles[line] === 'flow' ? [] : shiftsAt(lines, line, columns)),
    ]) {
      const after = excerpt.map((text, at) => (reaches(edit, kept[at]!) ? edit.change(text) : text))
      const result = withLines(document, after)
      if (result.errorLine !== undefined) continue
      const problems = problemsIn(result)
      // An edit that leaves a problem behind is more likely a new mistake than a repair.
      const isLeft = (problem: SchemaViolation): boolean => {
        const at = kept[problem.line]!
        if (errorLine !== undefined) return (edit.isPunctuation || reaches(edit, at)) && !isOwnMistake(problem)
        return at === near || at === line || !faulty.has(at) || (reaches(edit, at) && !isOwnMistake(problem))
      }
      if (problems.some(isLeft)) continue
      const entries = entriesIn(result)
      const isKey = entries.some((entry) => entry.keyNode && kept[entry.line] === line)
      const fields = entries.filter(({ isField }) => isField).length
      const misread = followsText(line) ? Boolean(edit.isPunctuation) && isKey : !edit.isPunctuation && !isKey
      const uneven = after.filter((each) => indentOf(each) % 2 === 1).length
      const unusual = stepsIn(after).filter((step) => step !== usualStep).length
      const rank = {
        fieldsLost: -fields,
        misread: Number(misread && !isItem(lines[line]!)),
        uneven: uneven + unusual,
        size: edit.count,
        elsewhere: Number(line !== near),
      }
      found.push({ edit, cost: schemaCost(result), rank })
    }
  return found.sort(compareCandidates)
}

interface Repair extends Candidate {
  /** The whole document after the edit. */
  readonly result: Document
}

/** Explains a line that every repair makes part of the text that began above it. */
function continuation(lines: readonly string[], line: number, repairs: readonly Repair[]): Prose | undefined {
  const isText = ({ edit, result }: Repair): boolean =>
    !edit.isPunctuation && !entriesIn(result).some((entry) => entry.line === line)
  const owner = repairs[0] && entriesIn(repairs[0].result).findLast((entry) => entry.line < line)
  if (!owner?.key || !repairs.every(isText) || isKeyLine(lines[line] ?? '')) return undefined
  const above = lines.slice(owner.line + 1, line).findLast(isContent)
  const indent = above === undefined ? (lines[owner.line] ?? '').indexOf(owner.key) + 2 : indentOf(above)
  return prose`this line continues the value of ${code(owner.key)}, so it must be further right than that key. Indent each line of the value by ${spaces(indent)}`
}

/** Names the indentation for each parent that a line could have. */
function possibleParents(lines: readonly string[], line: number, repairs: readonly Repair[]): Prose {
  const choices = new Map<string, number>()
  for (const { edit, result } of repairs) {
    const parent = entriesIn(result).find((entry) => entry.line === line)?.parent
    if (parent && !edit.isPunctuation) choices.set(parent, indentOf(result.lines[line] ?? ''))
  }
  const ways = [...choices].map(([parent, indent]) => prose`by ${spaces(indent)} in total for ${shownField(parent)}`)
  const remedy =
    ways.length === 2
      ? prose`Indent it ${joined(ways, ', or ')}`
      : 'Line it up with the other fields of the same parent'
  return prose`${labelOf(lines[line] ?? '')} is not indented correctly. ${remedy}`
}

/** Finds the edits near a line that improve the document most. */
function bestRepairs(document: Document, near: number): Repair[] {
  const before = costOf(document)
  const repairs: Repair[] = []
  let parsed: Cost | undefined
  for (const { edit, cost: local, rank } of promisingEdits(document, near).slice(0, wholeTrialsMax)) {
    if (parsed && compareProblems(local, parsed) > 0) break
    const lines = document.lines.map((line, at) => (reaches(edit, at) ? edit.change(line) : line))
    const result = withLines(document, lines)
    const cost = costOf(result)
    // An edit that only trades one validation error for another explains nothing.
    if (compareCosts({ ...cost, flaws: cost.flaws + invalidFlaws }, before) > 0) continue
    if (compareProblems(before, noCost) === 0 && cost.flaws >= invalidFlaws) continue
    if (result.errorLine === undefined) parsed = local
    // A later syntax error hides the schema, so the excerpt's cost counts instead.
    repairs.push({
      edit,
      result,
      rank,
      cost: result.errorLine === undefined ? cost : { ...local, syntax: cost.syntax },
    })
  }
  const [best] = repairs.toSorted(compareCandidates)
  return repairs.filter((each) => compareCandidates(each, best!) === 0)
}

export function layoutMistake(document: Document, near: number): Mistake | undefined {
  const { lines } = document
  const best = isJson(document) ? [] : bestRepairs(document, near)
  const [first] = best
  if (!first) return undefined
  const { line, text, title, count, isPunctuation } = first.edit
  const edits = editsTo(document, first.result.lines)
  const place = { type: 'syntax', line, ...lineRange(document, line) } as const
  const isOneLine = best.every(({ edit }) => edit.line === line)
  const isParsed = first.result.errorLine === undefined
  const continued = isOneLine && isParsed ? continuation(lines, line, best) : undefined
  if (continued) return { ...place, text: continued, guess: edits }
  if (new Set(best.map(({ result }) => JSON.stringify(isParsed ? result.value : result.lines))).size > 1)
    return isOneLine ? { ...place, text: possibleParents(lines, line, best), guess: edits } : undefined
  const parent = count === 1 && !isPunctuation && entriesIn(first.result).find((entry) => entry.line === line)?.parent
  return {
    ...place,
    text: parent ? prose`${text}, so that it belongs to ${shownField(parent)}` : text,
    fix: { title, edits },
  }
}
