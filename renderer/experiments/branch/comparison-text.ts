import type { Comparison, ObjectComparison, TrafficComparison } from '../../../preload/contract/comparison.ts'
import type { TrafficCounts, TrafficSecond } from '../../../preload/contract/traffic.ts'
import { countText } from '../../../main/text/number.ts'
import { clockText } from '../../../main/text/time.ts'

export function countsText({ changed, added, removed }: ObjectComparison['counts']): string {
  return `${countText(changed)} changed, ${countText(added)} added, ${countText(removed)} removed in the branch`
}

export function foldedText(folded: ObjectComparison['folded']): string {
  return Object.entries(folded)
    .sort(([, a], [, b]) => b - a)
    .map(([kind, count]) => `${kind} ${countText(count)}`)
    .join(', ')
}

export function missingText({ side, reason, nearest }: NonNullable<Comparison['missing']>, at: number): string {
  return reason === 'not-yet'
    ? `The ${side} has not reached ${clockText(at)} yet; its clock is at ${clockText(nearest)}. ` +
        `Choose an earlier time, or let the ${side} run.`
    : `The ${side} has no record of ${clockText(at)}; its timeline starts at ${clockText(nearest)}. ` +
        `Compare at a later time: both labs must have reached it.`
}

/** A warning if the two sides sent too different a number of requests to compare totals; otherwise ''. */
export function unequalLoadText({ original, branch }: TrafficComparison): string {
  if (!original || !branch) return ''
  const [a, b] = [original, branch].map(({ summary }) => summary.ok + summary.failed) as [number, number]
  // Requests that time out finish later, so totals differ slightly even at the same rate.
  const slack = Math.max(original.run.rate, branch.run.rate) * 6
  return Math.abs(a - b) > slack ? 'The two sides sent different numbers of requests, so compare their rates.' : ''
}

/** Sums the seconds of [from, to) into at most `count` equal intervals. */
export function buckets(seconds: readonly TrafficSecond[], from: number, to: number, count: number): TrafficCounts[] {
  const widthMs = Math.max(1, Math.ceil((to - from) / 1_000 / count)) * 1_000
  const sums = Array.from({ length: Math.ceil((to - from) / widthMs) }, () => ({ ok: 0, failed: 0 }))
  for (const { time, ok, failed } of seconds) {
    const sum = sums[Math.floor((time - from) / widthMs)]
    if (!sum) continue
    sum.ok += ok
    sum.failed += failed
  }
  return sums
}
