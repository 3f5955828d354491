/** Cuts a long document down to the lines that decide what one place in it means. */
import { indentOf, isContent, outlineOf } from './outline.ts'

/** A parser notices a wrong indentation up to a few lines later. */
const linesBefore = 6
const linesAfter = 2
/** Further lines show whether an edit fits what follows it. */
const contextLines = 3

export interface Excerpt {
  /** The lines that it keeps, in order. */
  readonly kept: readonly number[]
  /** The lines that may be at fault. */
  readonly suspects: readonly number[]
}

export const isItem = (line: string): boolean => /^ *-/.test(line)

/** A list may start in the column of its key, and is still inside it. */
const depthOf = (line: string): number => indentOf(line) + (isItem(line) ? 0.5 : 0)

export const keyColumn = (line: string): number => /^ *(?:- +)*/.exec(line)![0].length

export function excerptAround(lines: readonly string[], near: number): Excerpt {
  const { roles } = outlineOf(lines)
  // A block scalar's first line sets its indentation, and the others add nothing.
  const telling = [...lines.keys()].filter(
    (at) => isContent(lines[at]!) && (roles[at] !== 'block' || roles[at - 1] !== 'block' || Math.abs(at - near) <= 1),
  )
  const middle = telling.findLastIndex((at) => at <= near)
  let from = Math.max(0, middle - linesBefore)
  let to = middle + linesAfter + contextLines + 1
  while (from > 0 && roles[telling[from]!] !== 'structure') from--
  while (to < telling.length && roles[telling[to]!] === 'flow') to++
  const ancestors: number[] = []
  let depth = depthOf(lines[telling[from] ?? 0] ?? '')
  for (const at of telling.slice(0, from).reverse())
    if (roles[at] === 'structure' && depthOf(lines[at]!) < depth) {
      depth = depthOf(lines[at]!)
      ancestors.unshift(at)
    }
  const window = [...ancestors, ...telling.slice(from, to)]
  return {
    kept: [...new Set([...window, ...typeLines(lines, window)])].sort((a, b) => a - b),
    suspects: [...ancestors, ...telling.slice(from, middle + linesAfter + 1)],
  }
}

/** Finds the `apiVersion` and `kind` of the document, and of the `List` items that the window reaches. */
function typeLines(lines: readonly string[], window: readonly number[]): number[] {
  const isType = (at: number, column: number): boolean =>
    keyColumn(lines[at]!) === column && /^[ -]*(?:apiVersion|kind):/.test(lines[at]!)
  const top = indentOf(lines.find(isContent) ?? '')
  const found = [...lines.keys()].filter((at) => isType(at, top))
  const first = found.some((at) => /List\W*$/.test(lines[at]!)) ? window.find((at) => isItem(lines[at]!)) : undefined
  if (first === undefined) return found
  const item = lines[first]!
  for (let at = first; at < lines.length; at++) {
    if (at > window.at(-1)! && isContent(lines[at]!) && depthOf(lines[at]!) <= depthOf(item)) break
    if (isType(at, keyColumn(item))) found.push(at)
  }
  return found
}
