/** Finds a mistake in indentation or punctuation, by trying small edits until the document fits its schema. */
import { DecodeError } from '../../../api/machinery/codec/json.ts'
import { code } from '../base/advice.ts'
import type { ClusterState } from '../base/cluster-state.ts'
import { validationErrors } from '../base/validation.ts'
import { examine, type Document } from './document.ts'

interface Edit {
  readonly line: number
  readonly replacement: readonly string[]
  readonly text: string
  readonly isShift?: boolean
  readonly isPunctuation?: boolean
}

export interface LineAdvice {
  /** Counts from 0. */
  readonly line: number
  readonly text: string
}

/** A parser notices a wrong indentation up to a few lines later. */
const linesBefore = 6
const linesMax = 400
const shifts = [-1, 1, -2, 2, -3, 3, -4, 4, -6, 6, -8, 8]

const indentOf = (line: string): number => line.search(/\S|$/)
const isContent = (line: string): boolean => /^\s*[^\s#]/.test(line)
const spaces = (count: number): string => (count === 1 ? '1 space' : `${count} spaces`)
const labelOf = (line: string): string => code(/^(?:- )?[^\s:]*/.exec(line.trim())?.[0].replace('{', '') ?? '')

/** Counts the lines from `at` on, up to the first that ends the block. */
function blockLength(lines: readonly string[], at: number, ends: (line: string) => boolean): number {
  const rest = lines.slice(at + 1)
  const end = rest.findIndex((line) => isContent(line) && ends(line))
  return rest.slice(0, end < 0 ? undefined : end).findLastIndex(isContent) + 2
}

function* shiftsAt(lines: readonly string[], line: number): Generator<Edit> {
  const own = lines[line] ?? ''
  const indent = indentOf(own)
  const isItem = (text: string): boolean => text.trim().startsWith('-')
  const withChildren = blockLength(
    lines,
    line,
    (next) => indentOf(next) < indent + (isItem(next) && !isItem(own) ? 0 : 1),
  )
  const withSiblings = blockLength(lines, line, (next) => indentOf(next) < indent)
  for (const count of new Set([1, withChildren, withSiblings]))
    for (const shift of new Set([...shifts, -indent, indentOf(lines[line - 1] ?? '') - indent])) {
      // A parser stops where the indentation of the first line ends, and ignores the rest.
      if (shift === 0 || indent + shift < 0 || (shift > 0 && line === lines.findIndex(isContent))) continue
      const moved = (text: string): string => ' '.repeat(Math.max(0, indentOf(text) + shift)) + text.trimStart()
      const problem = `${labelOf(own)} is ${indent === 0 ? 'not indented' : `indented by ${spaces(indent)}`}`
      const below = count === 2 ? 'the line below it' : `the ${count - 1} lines below it`
      const remedy = indent + shift === 0 ? 'Remove the indentation' : `Indent it by ${spaces(indent + shift)}`
      const text = `${problem}. ${remedy}${count > 1 ? `, and move ${below} by the same amount` : ''}`
      yield { line, replacement: lines.slice(line, line + count).map(moved), text, isShift: count === 1 }
    }
}

function* punctuationAt(lines: readonly string[], line: number): Generator<Edit> {
  const own = lines[line] ?? ''
  const label = labelOf(own)
  const item = `${label} starts a list item. Put ${code('- ')} before it`
  const edits: [RegExp, string, string][] = [
    [/^( *) {2}(?=\w)/, '$1- ', item],
    [/^( *)(?=\w)/, '$1- ', item],
    [/^( *)- /, '$1  ', `${label} does not start a new list item. Replace its dash with a space`],
    [/^( *)- /, '$1', `${label} is not a list item. Remove its dash`],
    [/^( *)-(?=[\w"'])/, '$1- ', 'there is no space after the dash of this list item. Add one'],
    [/^([ -]*[\w./-]+):(?=\S)/, '$1: ', `there is no space after the colon of ${label}. Add one`],
    [
      /^([ -]*\w[\w./-]*) *= *(?!.*: )/,
      '$1: ',
      'YAML does not use `=` after a key. Replace it with a colon and a space',
    ],
    [
      /^([ -]*\w[\w./-]*)(?: *; *| +(?![ =])|$)(?!.*: )/,
      '$1: ',
      `there is no colon after ${code(/\w[\w./-]*/.exec(own)?.[0] ?? '')}. Add one`,
    ],
    [
      /^([ -]*[\w./-]+: +)([*@%`][^']*|[^'"\s][^']*: [^']*)$/,
      "$1'$2'",
      `the value of ${label} has a character with a special meaning in YAML. Put the value in quotes`,
    ],
    [/^([^"]*"[^"]*?)(\]?)$/, '$1"$2', 'a quote is not closed. Add the closing `"`'],
    [/^([^']*'[^']*?)(\]?)$/, "$1'$2", "a quote is not closed. Add the closing `'`"],
    [/^(.*\{[^}]*)$/, '$1}', 'a `{` is not closed. Add the missing `}`'],
    [/^(.*\[[^\]]*)$/, '$1]', 'a `[` is not closed. Add the missing `]`'],
  ]
  for (const [pattern, replacement, text] of edits)
    if (pattern.test(own)) yield { line, replacement: [own.replace(pattern, replacement)], text, isPunctuation: true }
}

function invalidCount({ resource, value }: Document): number {
  try {
    return resource ? validationErrors(resource, value).length : 0
  } catch (error) {
    if (error instanceof DecodeError) return 1
    throw error
  }
}

/** Scores a document, and lower is better. A key without a value costs a little, as wrong indentation often leaves one. */
function costOf(document: Document): number {
  const { errorLine, resource, problems, entries } = document
  if (errorLine !== undefined) return Infinity
  const empty = entries.filter(({ node }) => node.kind === 'plain' && node.text === '').length
  if (!resource) return 1_000 + empty
  return (problems.length > 0 ? 100 * problems.length : 2 * invalidCount(document)) + empty
}

/** Finds the first line whose typographic quotes do harm. In a comment or a sentence, they are only text. */
export function typographicQuotes(cluster: ClusterState, document: Document): LineAdvice | undefined {
  const { lines } = document
  const straight = lines.map((line) => line.replace(/[“”„]/g, '"').replace(/(?<!\p{L})[‘’]|[‘’](?!\p{L})/gu, "'"))
  const changed = [...lines.keys()].filter((at) => straight[at] !== lines[at])
  if (changed.length === 0 || lines.length > linesMax) return undefined
  const cost = costOf(examine(cluster, straight))
  if (cost >= costOf(document)) return undefined
  const line = changed.find((at) => costOf(examine(cluster, straight.with(at, lines[at] ?? ''))) > cost)
  return line === undefined
    ? undefined
    : { line, text: 'typographic quotes count as part of the text. Type straight quotes instead' }
}

interface Repair {
  readonly edit: Edit
  readonly result: Document
}

/** Explains a line that every repair makes part of the text that began above it. */
function continuation(lines: readonly string[], line: number, repairs: readonly Repair[]): string | undefined {
  const isText = ({ edit, result }: Repair): boolean =>
    !edit.isPunctuation && !result.entries.some((entry) => entry.line === line)
  const owner = repairs[0]?.result.entries.findLast((entry) => entry.line < line)
  if (!owner?.key || !repairs.every(isText) || /^[ -]*[\w./-]+:(?: |$)/.test(lines[line] ?? '')) return undefined
  const above = lines.slice(owner.line + 1, line).findLast(isContent)
  const indent = above === undefined ? (lines[owner.line] ?? '').indexOf(owner.key) + 2 : indentOf(above)
  return `this line continues the value of ${code(owner.key)}, so it must be further right than that key. Indent each line of the value by ${spaces(indent)}`
}

/** Names the indentation for each parent that a line could have. */
function possibleParents(lines: readonly string[], line: number, repairs: readonly Repair[]): string {
  const choices = new Map<string, number>()
  for (const { edit, result } of repairs) {
    const parent = result.entries.find((entry) => entry.line === line)?.parent
    if (parent && !edit.isPunctuation) choices.set(parent, indentOf(result.lines[line] ?? ''))
  }
  const ways = [...choices].map(([parent, indent]) => `by ${spaces(indent)} for ${code(parent)}`)
  const remedy =
    ways.length === 2 ? `Indent it ${ways.join(', or ')}` : 'Line it up with the other fields of the same parent'
  return `${labelOf(lines[line] ?? '')} is not indented correctly. ${remedy}`
}

/** Finds the one edit near a line that improves the document most. */
export function layoutMistake(cluster: ClusterState, document: Document, near: number): LineAdvice | undefined {
  const { lines } = document
  if (lines.length > linesMax) return undefined
  const before = costOf(document)
  const tried: { edit: Edit; result: Document; cost: number }[] = []
  for (let line = Math.max(0, near - linesBefore); line <= near + 2; line++) {
    if (!isContent(lines[line] ?? '')) continue
    for (const edit of [...punctuationAt(lines, line), ...shiftsAt(lines, line)]) {
      const { length } = edit.replacement
      const result = examine(cluster, lines.toSpliced(line, length, ...edit.replacement))
      const cost = costOf(result)
      // A changed dash or colon that leaves other problems is more likely a new mistake than a repair.
      const isClean = !result.problems.some(
        (each) => edit.isPunctuation || each.line === near || (each.line >= line && each.line < line + length),
      )
      // Among equal results, prefer even indentation and then the smaller edit.
      const unevenness = result.lines.filter((each) => isContent(each) && indentOf(each) % 2 === 1).length
      if (cost <= before - 2 && cost < Infinity && isClean)
        tried.push({ edit, result, cost: cost + unevenness / 1_000 + length / 1_000_000 })
    }
  }
  const least = Math.min(...tried.map(({ cost }) => cost))
  const best = tried.filter(({ cost }) => cost === least)
  const [first] = best
  // An edit that only trades one validation error for another explains nothing.
  if (!first || (before < 100 && first.cost >= 2)) return undefined
  const { line, text, isShift } = first.edit
  const isOneLine = best.every(({ edit }) => edit.line === line)
  const continued = isOneLine ? continuation(lines, line, best) : undefined
  if (continued) return { line, text: continued }
  if (new Set(best.map(({ result }) => JSON.stringify(result.value))).size > 1)
    return isOneLine ? { line, text: possibleParents(lines, line, best) } : undefined
  const parent = first.result.entries.find((entry) => entry.line === line)?.parent
  return { line, text: isShift && parent ? `${text}, so that it belongs to ${code(parent)}` : text }
}
