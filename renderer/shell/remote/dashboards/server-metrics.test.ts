import { expect, test } from 'vitest'
import { apiServerMetrics, etcdMetrics } from './server-metrics.ts'

test('sums a metric across labels, and leaves out what the server does not export', () => {
  const page = `# TYPE apiserver_request_total counter
apiserver_request_total{code="200",resource="pods",verb="LIST"} 1e+02
apiserver_request_total{code="503",resource="pods",verb="LIST"} 2
apiserver_request_total_other 7
apiserver_storage_objects{resource="pods"} -1
`
  const { vitals, rankings } = apiServerMetrics(page)
  expect(vitals.map(({ value }) => value)).toEqual(['102', '2', '0'])
  expect(rankings['Top requests']).toEqual([{ label: 'LIST pods', value: 102 }])
  expect(etcdMetrics(page).vitals).toEqual([])
})
