import type { Chart } from '../charts/series.ts'

export const charts: readonly Chart[] = [
  {
    title: 'Pending pods',
    series: [
      { label: 'active', key: 'active' },
      { label: 'backoff', key: 'backoff' },
      { label: 'unschedulable', key: 'unschedulable', failure: true },
    ],
  },
  {
    title: 'Attempts per second',
    series: [
      { label: 'scheduled', key: 'scheduled', rate: true },
      { label: 'failed', key: 'failed', rate: true, failure: true },
    ],
  },
]
