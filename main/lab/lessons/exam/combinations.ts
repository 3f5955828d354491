import type { Parameters } from '../format/lesson.ts'

/** The index of each parameter's value. */
export type Choice = Readonly<Record<string, number>>

/** The combinations that a seed picks from. They hold every pair of values of any two parameters, and are few enough
 *  to be tested one by one: about ten for four parameters of three values, against 81. */
export function combinationsOf(parameters: Parameters = {}): Choice[] {
  const names = Object.keys(parameters)
  const counts = names.map((name) => parameters[name]!.length)
  return coveringRows(counts).map((row) => Object.fromEntries(names.map((name, index) => [name, row[index]!])))
}

const rowsByCounts = new Map<string, number[][]>()

function coveringRows(counts: readonly number[]): number[][] {
  const key = counts.join()
  if (!rowsByCounts.has(key)) rowsByCounts.set(key, greedyRows(counts))
  return rowsByCounts.get(key)!
}

/** Takes the row with the most pairs that are still missing, until none is. */
function greedyRows(counts: readonly number[]): number[][] {
  const all = counts.reduce<number[][]>(
    (rows, count) => rows.flatMap((row) => Array.from({ length: count }, (_, value) => [...row, value])),
    [[]],
  )
  if (counts.length < 3) return all
  const candidates = all.map((row) => ({
    row,
    pairs: row.flatMap((value, a) => row.slice(0, a).map((other, b) => `${a}=${value} ${b}=${other}`)),
  }))
  const missing = new Set(candidates.flatMap(({ pairs }) => pairs))
  const rows: number[][] = []
  while (missing.size > 0) {
    const gains = candidates.map(({ pairs }) => pairs.filter((pair) => missing.has(pair)).length)
    const { row, pairs } = candidates[gains.indexOf(Math.max(...gains))]!
    for (const pair of pairs) missing.delete(pair)
    rows.push(row)
  }
  return rows
}
