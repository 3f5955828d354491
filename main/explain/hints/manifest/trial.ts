/** Tries a change to a document's lines, to see whether it is a repair. */
import type { ManifestFix, TextEdit } from '../../../../preload/contract/manifest-check.ts'
import { DecodeError } from '../../../api/machinery/codec/json.ts'
import type { Prose } from '../../../text/marked-text.ts'
import { validationErrors } from '../base/validation.ts'
import { examine, objectsIn, type Document, type SchemaViolation } from './document.ts'
import { lineStart } from './ranges.ts'

export const withLines = ({ kinds, start }: Document, lines: readonly string[]): Document =>
  examine(kinds, lines, start)

export const problemsIn = (document: Document): SchemaViolation[] =>
  objectsIn(document).flatMap(({ problems }) => problems)

/** What each fault adds to a document's cost. Wrong indentation often leaves a key without a value. */
export const costs = { syntax: 1e12, lineAfterSyntax: 1e6, noKind: 100_000, problem: 100, invalid: 2, empty: 1 }
const invalidCountedMax = 40

function invalidCount({ resource, value }: Document): number {
  try {
    return resource ? Math.min(validationErrors(resource, value).length, invalidCountedMax) : 0
  } catch (error) {
    if (error instanceof DecodeError) return 1
    throw error
  }
}

/** Scores how well a document fits its schema, and lower is better. A later syntax error is better than an early one. */
export function schemaCost(document: Document): number {
  if (document.errorLine !== undefined) return costs.syntax - costs.lineAfterSyntax * document.errorLine
  let cost = 0
  for (const { resource, problems, entries } of objectsIn(document)) {
    cost += costs.empty * entries.filter(({ node }) => node.kind === 'plain' && node.text === '').length
    cost += resource ? costs.problem * problems.length : costs.noKind
  }
  return cost
}

/** Like `schemaCost`, with the API server's validation. */
export function costOf(document: Document): number {
  return objectsIn(document).reduce((cost, each) => cost + costs.invalid * invalidCount(each), schemaCost(document))
}

/** Finds the smallest edit of each changed line. The number of lines must be the same. */
export function editsTo(document: Document, lines: readonly string[]): TextEdit[] {
  return lines.flatMap((after, line) => {
    const before = document.lines[line] ?? ''
    if (before === after) return []
    const shared = Math.min(before.length, after.length)
    let [head, tail] = [0, 0]
    while (head < shared && before[head] === after[head]) head++
    while (head + tail < shared && before.at(-1 - tail) === after.at(-1 - tail)) tail++
    const start = lineStart(document, line)
    return { from: start + head, to: start + before.length - tail, insert: after.slice(head, after.length - tail) }
  })
}

export const fixTo = (document: Document, lines: readonly string[], title: Prose): ManifestFix => ({
  title,
  edits: editsTo(document, lines),
})
