import { durationText } from '../../../main/text/time.ts'
import type { Chart } from '../charts/series.ts'

export const charts: readonly Chart[] = [
  {
    title: 'Requests per second',
    series: [
      { label: 'reads', key: 'reads', rate: true },
      { label: 'writes', key: 'writes', rate: true },
    ],
  },
  {
    title: 'Latency',
    format: durationText,
    series: [
      { label: 'p50', key: 'p50' },
      { label: 'p99', key: 'p99' },
    ],
  },
  { title: 'Watches', series: [{ label: 'open', key: 'watches' }] },
]
