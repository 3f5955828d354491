import { expect, test } from 'vitest'
import { show, withLab } from '../../testing/mount.ts'
import ResourceGraph from './ResourceGraph.vue'

test('each standalone pod has its own card and status', async () => {
  const { cluster } = withLab('empty')
  const statuses = {
    done: { phase: 'Succeeded' },
    evicted: { phase: 'Failed', reason: 'Evicted', message: 'The node was low on resource: memory.' },
    fine: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
  }
  for (const [name, status] of Object.entries(statuses))
    cluster.put({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, namespace: 'default' },
      spec: { containers: [] },
      status,
    })
  const view = show(ResourceGraph)
  const cards = () => view.findAll('[aria-label="Standalone pods in default"] .card')
  await expect
    .poll(() => cards().map((card) => `${card.get('.pod').text()}: ${card.get('.summary').text()}`), {
      timeout: 20_000,
    })
    .toEqual(['done: completed', 'evicted: Evicted', 'fine: 1 ready'])
  expect(cards().map((card) => card.classes('fault'))).toEqual([false, true, false])
  expect(new Set(cards().map((card) => card.attributes('style'))).size).toBe(3)
  view.unmount()
})
