import type { Chart } from '../charts/series.ts'

export const charts: readonly Chart[] = [
  {
    title: 'Writes per second',
    series: [
      { label: 'revisions', key: 'revision', rate: true },
      { label: 'fsyncs', key: 'fsyncs', rate: true },
    ],
  },
  {
    title: 'Database',
    bytes: true,
    series: [
      { label: 'size', key: 'dbSizeBytes' },
      { label: 'in use', key: 'dbSizeInUseBytes' },
    ],
  },
  { title: 'Keys', series: [{ label: 'stored', key: 'keys' }] },
]
