import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { fail, usageError } from '../../lib/distribution.ts'

/** The lists of cut, such as `1,3-5,7-`. The parsers exit the program if one is invalid. */

type Range = readonly [from: number, to: number]

export async function gnuRanges(context: ProcessContext, list: string, byFields: boolean): Promise<Range[]> {
  const invalid = (fields: string, bytes = fields): Promise<never> => usageError(context, byFields ? fields : bytes)
  const fromZero = (): Promise<never> =>
    invalid('fields are numbered from 1', 'byte/character positions are numbered from 1')
  const ranges: Range[] = []
  for (let at = 0; at <= list.length; at++) {
    const [whole, first, dash, last] = /^(\d*)(?:(-)(\d*))?/.exec(list.slice(at))!
    at += whole.length
    const rest = list.slice(at)
    if (dash !== undefined && /^0+$/.test(first!)) return fromZero()
    if (rest.startsWith('-')) return invalid('invalid field range', 'invalid byte or character range')
    if (/^[^, \t]/.test(rest))
      return invalid(`invalid field value '${rest}'`, `invalid byte/character position '${rest}'`)
    if (whole === '-') return invalid('invalid range with no endpoint: -')
    const range: Range = dash ? [Number(first || 1), Number(last || Infinity)] : [Number(first), Number(first)]
    if (range[0] === 0) return fromZero()
    if (range[1] < range[0]) return invalid('invalid decreasing range')
    ranges.push(range)
  }
  return ranges
}

export async function busyboxRanges(context: ProcessContext, list: string): Promise<Range[]> {
  const ranges: Range[] = []
  for (const part of list.split(',').filter((each) => each !== '')) {
    const [first = '', last] = part.split(/-(.*)/s)
    const wrong = [first, last ?? ''].find((number) => /\D/.test(number))
    if (wrong !== undefined) return fail(context, `invalid number '${wrong}'`)
    const from = Math.max(1, Number(first))
    const to = last === undefined ? from : Number(last) || Infinity
    if (to < from) return fail(context, `${to}<${from - 1}`)
    ranges.push([from, to])
  }
  return ranges.length > 0 ? ranges : fail(context, 'missing list of positions')
}

/** Sorts the ranges and merges those that overlap, or returns the gaps between them. */
export function disjointRanges(ranges: readonly Range[], complement: boolean): Range[] {
  const merged: [number, number][] = []
  for (const [from, to] of ranges.toSorted(([one], [other]) => one - other)) {
    const last = merged.at(-1)
    if (last && from <= last[1]) last[1] = Math.max(last[1], to)
    else merged.push([from, to])
  }
  if (!complement) return merged
  const gaps = [0, ...merged.map(([, to]) => to)].map((end, index): Range => [
    end + 1,
    (merged[index]?.[0] ?? Infinity) - 1,
  ])
  return gaps.filter(([from, to]) => from <= to && from < Infinity)
}
