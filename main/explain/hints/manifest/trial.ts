/** Tries a change to a document's lines, to see whether it is a repair. */
import type { ManifestFix, TextEdit } from '../../../../preload/contract/manifest-check.ts'
import { DecodeError } from '../../../api/machinery/codec/json.ts'
import type { Prose } from '../../../text/marked-text.ts'
import { sharedEnds } from '../../../text/shared-ends.ts'
import { validationErrors } from '../base/validation.ts'
import { examine, objectsIn, type Document, type SchemaViolation } from './document.ts'
import { lineStart } from './ranges.ts'

export const withLines = ({ kinds, start }: Document, lines: readonly string[]): Document =>
  examine(kinds, lines, start)

export const problemsIn = (document: Document): SchemaViolation[] =>
  objectsIn(document).flatMap(({ problems }) => problems)

/** How badly a document fits its schema. */
export interface Cost {
  /** Minus the line of the syntax error, because a later one is better. It is -Infinity without one. */
  readonly syntax: number
  readonly withoutKind: number
  readonly problems: number
  /** One for each key without a value, which wrong indentation often leaves, and `invalidFlaws` for each invalid field. */
  readonly flaws: number
}

export const invalidFlaws = 2
const invalidCountedMax = 40

/** Makes a comparison in which the first of the fields that differs decides, and lower comes first. */
export const byFields =
  <K extends string>(...fields: K[]) =>
  (a: Record<K, number>, b: Record<K, number>): number => {
    const field = fields.find((each) => a[each] !== b[each])
    return field ? a[field] - b[field] : 0
  }

export const compareProblems = byFields('syntax', 'withoutKind', 'problems')
export const compareCosts = byFields('syntax', 'withoutKind', 'problems', 'flaws')
export const noCost: Cost = { syntax: -Infinity, withoutKind: 0, problems: 0, flaws: 0 }

function invalidCount({ resource, value }: Document): number {
  try {
    return resource ? Math.min(validationErrors(resource, value).length, invalidCountedMax) : 0
  } catch (error) {
    if (error instanceof DecodeError) return 1
    throw error
  }
}

export function schemaCost(document: Document): Cost {
  if (document.errorLine !== undefined) return { ...noCost, syntax: -document.errorLine }
  const cost = { ...noCost }
  for (const { resource, problems, entries } of objectsIn(document)) {
    cost.flaws += entries.filter(({ node }) => node.kind === 'plain' && node.text === '').length
    if (resource) cost.problems += problems.length
    else cost.withoutKind++
  }
  return cost
}

/** Like `schemaCost`, with the API server's validation. */
export function costOf(document: Document): Cost {
  const cost = schemaCost(document)
  return {
    ...cost,
    flaws: objectsIn(document).reduce((sum, each) => sum + invalidFlaws * invalidCount(each), cost.flaws),
  }
}

/** Finds the smallest edit of each changed line. The number of lines must be the same. */
export function editsTo(document: Document, lines: readonly string[]): TextEdit[] {
  return lines.flatMap((after, line) => {
    const before = document.lines[line] ?? ''
    if (before === after) return []
    const { head, tail } = sharedEnds(before, after)
    const start = lineStart(document, line)
    return { from: start + head, to: start + before.length - tail, insert: after.slice(head, after.length - tail) }
  })
}

export const fixTo = (document: Document, lines: readonly string[], title: Prose): ManifestFix => ({
  title,
  edits: editsTo(document, lines),
})
