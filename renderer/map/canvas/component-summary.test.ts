import { expect, it } from 'vitest'
import { componentSummary, summaryTopics } from './component-summary.ts'

it("summarises a component's state in one line", () => {
  expect(componentSummary('etcd', { revision: 1204, keys: 1 })).toBe('revision 1\u2009204')
  expect(
    componentSummary(summaryTopics['kube-scheduler'], {
      active: [],
      backoff: [],
      unschedulable: [{}],
      counts: { active: 2, backoff: 1, unschedulable: 40 },
    }),
  ).toBe('3 waiting, 40 unschedulable')
  expect(
    componentSummary(summaryTopics['kube-controller-manager'], [
      { depth: 1, processing: 2 },
      { depth: 0, processing: 0 },
    ]),
  ).toBe('3 keys to reconcile')
  expect(
    componentSummary('controllers', [
      { depth: 0, processing: 0 },
      { depth: 0, processing: 0 },
    ]),
  ).toBe('all 2 idle')
  expect(componentSummary('queues', { counts: { active: 0, backoff: 0, unschedulable: 0 } })).toBe('no pod waits')
  expect(componentSummary(summaryTopics['kube-apiserver'], {})).toBe('')
  expect(componentSummary('etcd', undefined)).toBe('')
})
