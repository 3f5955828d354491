import type { TrafficCounts, TrafficSecond } from '../../../preload/contract/traffic.ts'
import { durationText } from '../../../main/text/time.ts'
import { perSecondText, successText } from './format.ts'

export type Split = 'versions' | 'pods'

/** One row of the chart. Paths are in seconds since the chart's start (x), and from 0 at the top to 1 (y). */
export interface Lane {
  readonly name: string
  readonly type: 'success' | 'latency' | 'share'
  readonly area: string
  /** Failed requests, or the p50 latency. */
  readonly overlay: string
  /** The summary value for the chart's whole time range. */
  readonly value: string
  valueAt(second: TrafficSecond): string
}

/** The minimum height of a failure bar, so that one failure among hundreds is visible. */
const failedMin = 0.2

const total = ({ ok, failed }: TrafficCounts): number => ok + failed
const sum = (counts: readonly TrafficCounts[]): TrafficCounts =>
  counts.reduce((a, b) => ({ ok: a.ok + b.ok, failed: a.failed + b.failed }), { ok: 0, failed: 0 })

export function lanesOf(seconds: readonly TrafficSecond[], from: number, split: Split): Lane[] {
  const bars = (span: (second: TrafficSecond) => readonly [bottom: number, top: number]): string =>
    seconds
      .map((second) => {
        const [bottom, top] = span(second)
        const x = (second.time - from) / 1_000
        return top > bottom ? `M${x} ${+(1 - top).toFixed(3)}h1V${+(1 - bottom).toFixed(3)}h-1z` : ''
      })
      .join('')
  const lost = (counts: TrafficCounts, scale: number): number =>
    counts.failed && Math.max(failedMin, counts.failed / scale)

  const all = sum(seconds)
  const slowest = Math.max(0, ...seconds.map(({ latency }) => latency?.p99 ?? 0))
  const shares = seconds.flatMap((second) => second[split])
  const busiest = Math.max(1, ...shares.map(total))
  return [
    {
      name: 'Success rate',
      type: 'success',
      area: bars((second) => [0, 1 - lost(second, total(second))]),
      overlay: bars((second) => [1 - lost(second, total(second)), 1]),
      value: successText(all),
      valueAt: successText,
    },
    {
      name: 'Latency, p50 and p99',
      type: 'latency',
      area: bars(({ latency }) => [0, (latency?.p99 ?? 0) / slowest]),
      overlay: bars(({ latency }) => [0, (latency?.p50 ?? 0) / slowest]),
      value: slowest ? `≤ ${durationText(slowest)}` : '–',
      valueAt: ({ latency }) => (latency ? durationText(latency.p99) : '–'),
    },
    // Newest first, because a rollout's new pods are of most interest.
    ...[...new Set(shares.map(({ name }) => name))].reverse().map((name): Lane => {
      const of = (second: TrafficSecond): TrafficCounts =>
        second[split].find((share) => share.name === name) ?? { ok: 0, failed: 0 }
      return {
        name,
        type: 'share',
        area: bars((second) => [0, of(second).ok / busiest]),
        overlay: bars((second) => [1 - lost(of(second), busiest), 1]),
        value: `${Math.round((100 * total(sum(seconds.map(of)))) / total(all))}%`,
        valueAt: (second) => perSecondText(total(of(second))),
      }
    }),
  ]
}
