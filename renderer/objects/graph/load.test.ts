import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { show } from '../../testing/mount.ts'
import { pass, setUpTraffic } from '../../testing/traffic.ts'
import ResourceGraph from './ResourceGraph.vue'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => {
  vi.restoreAllMocks()
  vi.useRealTimers()
})

test('the graph shows the rate at the Service and at each pod', async () => {
  await setUpTraffic()
  const graph = show(ResourceGraph)
  onTestFinished(() => graph.unmount())
  await pass()
  expect(graph.findAll('.load').map((load) => load.text())).toEqual(['18/s✕2/s', '18/s'])
  expect(graph.findAll('.application .link.loaded')).toHaveLength(1)
})
