import { minuteMs, trendStepMs, type TrendStep } from '../../../preload/contract/tally.ts'
import { settled } from '../charts/scale.ts'

type Value = number | null

/** A step's count or sum a second. A gap stays null. */
export const ratesOf = (trend: readonly (TrendStep | null)[], field: 'count' | 'sum'): Value[] =>
  trend.map((step) => step && (step[field] * 1_000) / step.countedMs)

const perMinute = minuteMs / trendStepMs

/**
 * What was counted in the minute up to each step. Rare work is not scaled up, as it would be in a rate. The first minute
 * is left out, because what came before it is not known.
 */
export const minuteCounts = (trend: readonly (TrendStep | null)[]): Value[] =>
  trend.slice(perMinute).map((step, index) => {
    const minute = trend.slice(index + 1, index + 1 + perMinute)
    return step && minute.reduce((sum, each) => sum + (each?.count ?? 0), 0)
  })

/** Leaves out whole minutes before the first value, so that a young lab's chart is not mostly a gap. */
export function sinceFirstCount(values: readonly Value[]): Value[] {
  const first = values.findIndex((value) => value !== null)
  const minutes = first < 0 ? 0 : Math.ceil((values.length - first) / perMinute)
  return values.slice(-Math.max(2, minutes) * perMinute)
}

/** An SVG path in a box of 100 by 100, which a gap interrupts. */
export function trendPath(values: readonly Value[], top: number): string {
  return values
    .map((value, index) => {
      if (value === null) return ''
      const point = `${((100 * (index + 0.5)) / values.length).toFixed(2)} ${(100 - 100 * Math.min(1, top && value / top)).toFixed(1)}`
      return (values[index - 1] ?? null) === null ? `M${point}h0` : `L${point}`
    })
    .join('')
}

/** The stretches without a value, as shares of the width. */
export function gapsOf(values: readonly Value[]): { readonly from: number; to: number }[] {
  const gaps: { readonly from: number; to: number }[] = []
  values.forEach((value, index) => {
    if (value !== null) return
    if (values[index - 1] === null) gaps.at(-1)!.to = (index + 1) / values.length
    else gaps.push({ from: index / values.length, to: (index + 1) / values.length })
  })
  return gaps
}

/** The index of the step with the steepest rise, if that stands out. Work mostly falls because it is done. */
export function steepestRise(all: readonly Value[]): number | undefined {
  const values = settled(all)
  const changes = values.map((value, index) => {
    const before = values[index - 1] ?? null
    return value === null || before === null ? 0 : value - before
  })
  const steepest = Math.max(...changes)
  return steepest > 0.3 * Math.max(...values.map((value) => value ?? 0)) ? changes.indexOf(steepest) : undefined
}
