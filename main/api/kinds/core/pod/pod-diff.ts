/**
 * A unified diff of two values' JSON with three lines of context, which the API server adds when it rejects a pod
 * update. Like upstream, it matches lines with the Ratcliff-Obershelp algorithm: the longest common run first, then the
 * parts before and after it.
 */
import { escapeHtml } from '../../../machinery/go-text.ts'

const contextLines = 3

/** A run of equal lines, starting at line `a` of the old text and line `b` of the new. */
interface Run {
  readonly a: number
  readonly b: number
  readonly size: number
}

export function unifiedDiff(a: unknown, b: unknown): string {
  const [left, right] = [linesOf(a), linesOf(b)]
  let text = ''
  for (const hunk of hunksOf(equalRuns(left, right), left.length, right.length)) {
    const [first, last] = [hunk[0]!, hunk.at(-1)!]
    text += `@@ -${range(first.a, last.a + last.size)} +${range(first.b, last.b + last.size)} @@\n`
    for (const [index, { a: fromA, b: fromB, size }] of hunk.entries()) {
      for (const line of left.slice(fromA, fromA + size)) text += ` ${line}\n`
      const next = hunk[index + 1]
      if (!next) continue
      for (const line of left.slice(fromA + size, next.a)) text += `-${line}\n`
      for (const line of right.slice(fromB + size, next.b)) text += `+${line}\n`
    }
  }
  return text
}

function linesOf(value: unknown): string[] {
  return escapeHtml(JSON.stringify(value, null, 1)).split('\n')
}

function range(from: number, to: number): string {
  const length = to - from
  return length === 1 ? String(from + 1) : `${length === 0 ? from : from + 1},${length}`
}

/** difflib's autojunk heuristic: very frequent lines in a long text are ignored for matching. */
function isPopular(count: number, length: number): boolean {
  return length >= 200 && count > Math.floor(length / 100) + 1
}

function equalRuns(a: readonly string[], b: readonly string[]): Run[] {
  const places = new Map<string, number[]>()
  for (const [index, line] of b.entries()) {
    const known = places.get(line)
    if (known) known.push(index)
    else places.set(line, [index])
  }
  for (const [line, found] of places) if (isPopular(found.length, b.length)) places.delete(line)
  const runs: Run[] = []
  const match = (fromA: number, toA: number, fromB: number, toB: number): void => {
    const run = longestRun(a, b, places, fromA, toA, fromB, toB)
    if (run.size === 0) return
    if (fromA < run.a && fromB < run.b) match(fromA, run.a, fromB, run.b)
    const before = runs.at(-1)
    if (before && before.a + before.size === run.a && before.b + before.size === run.b)
      runs[runs.length - 1] = { ...before, size: before.size + run.size }
    else runs.push(run)
    if (run.a + run.size < toA && run.b + run.size < toB) match(run.a + run.size, toA, run.b + run.size, toB)
  }
  match(0, a.length, 0, b.length)
  return runs
}

function longestRun(
  a: readonly string[],
  b: readonly string[],
  places: ReadonlyMap<string, readonly number[]>,
  fromA: number,
  toA: number,
  fromB: number,
  toB: number,
): Run {
  let best: Run = { a: fromA, b: fromB, size: 0 }
  let lengths = new Map<number, number>()
  for (let i = fromA; i < toA; i++) {
    const next = new Map<number, number>()
    for (const j of places.get(a[i]!) ?? []) {
      if (j < fromB) continue
      if (j >= toB) break
      const size = (lengths.get(j - 1) ?? 0) + 1
      next.set(j, size)
      if (size > best.size) best = { a: i - size + 1, b: j - size + 1, size }
    }
    lengths = next
  }
  let { a: startA, b: startB, size } = best
  while (startA > fromA && startB > fromB && a[startA - 1] === b[startB - 1]) {
    startA--
    startB--
    size++
  }
  while (startA + size < toA && startB + size < toB && a[startA + size] === b[startB + size]) size++
  return { a: startA, b: startB, size }
}

/** Groups changes into hunks with their context lines. Nearby changes share a hunk. */
function hunksOf(runs: readonly Run[], lengthA: number, lengthB: number): Run[][] {
  const all = [...runs]
  if (all[0]?.a !== 0 || all[0].b !== 0) all.unshift({ a: 0, b: 0, size: 0 })
  const end = all.at(-1)!
  if (end.a + end.size !== lengthA || end.b + end.size !== lengthB) all.push({ a: lengthA, b: lengthB, size: 0 })
  if (all.length === 1) return []
  const hunks: Run[][] = []
  let hunk: Run[] = []
  for (const [index, run] of all.entries()) {
    const tail = Math.min(run.size, contextLines)
    const cutStart = { a: run.a + run.size - tail, b: run.b + run.size - tail, size: tail }
    if (index === 0) hunk = [cutStart]
    else if (index === all.length - 1) hunks.push([...hunk, { ...run, size: tail }])
    else if (run.size > 2 * contextLines) {
      hunks.push([...hunk, { ...run, size: contextLines }])
      hunk = [cutStart]
    } else hunk.push(run)
  }
  return hunks
}
