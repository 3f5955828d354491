import { expect, it } from 'vitest'
import { componentSummary } from './component-summary.ts'

const idle = { depth: 0, processing: 0 }

it.each([
  [{ etcd: { revision: 7, keys: 1204 } }, 'stores 1\u2009204 keys'],
  [{ queues: { counts: { active: 2, backoff: 1, unschedulable: 40 } } }, '3 waiting, 40 unschedulable'],
  [{ queues: { counts: { active: 0, backoff: 0, unschedulable: 0 } } }, 'no pod waits'],
  [{ controllers: [{ depth: 1, processing: 2 }, idle] }, 'working on 3 objects'],
  [{ controllers: [idle, idle] }, 'all 2 idle'],
  [{}, ''],
])('%j reads "%s"', (topics: Record<string, unknown>, words) => {
  expect(componentSummary({ view: (topic: string) => topics[topic] } as never)).toBe(words)
})
