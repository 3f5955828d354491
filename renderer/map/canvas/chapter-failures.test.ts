import { expect, test } from 'vitest'
import type { Chapter, Hop } from '../../../preload/contract/story.ts'
import { failedHops } from './failed-hops.ts'
import { losesRequests } from './lost-requests.ts'

const report: Hop = { from: 'kubelet@worker-1', to: 'kube-apiserver@controlplane', kind: 'write', label: 'patch' }
const lookup: Hop = { from: 'default/a@worker-1', to: 'kube-system/dns@worker-2', kind: 'traffic', label: 'A' }
const connection: Hop = { from: 'default/a@worker-1', to: 'default/b@worker-2', kind: 'traffic', label: 'TCP' }

test('of a failed chapter’s messages, only the connection that failed is red', () => {
  const steps = [
    { failed: false, hops: [lookup] },
    { failed: true, hops: [connection] },
    { failed: true, hops: [report] },
  ]
  const chapter = { failed: true, hops: [lookup, connection, report], steps } as unknown as Chapter
  expect(failedHops(chapter)).toEqual([connection])
})

const seconds = [0, 0, 2, 3, 1, 0, 0].map((failed, index) => ({ time: index * 1_000, failed }))

test.each([
  { refuses: true, failing: [1, 2, 3, 4] },
  { refuses: false, failing: [3] },
])('a Service with refuses=$refuses loses requests in the seconds $failing', ({ refuses, failing }) => {
  const found = seconds.filter(({ time }) => losesRequests(seconds, time + 500, refuses))
  expect(found.map(({ time }) => time / 1_000)).toEqual(failing)
})
