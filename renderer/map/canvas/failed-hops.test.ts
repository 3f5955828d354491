import { expect, test } from 'vitest'
import type { Chapter, Hop } from '../../../preload/contract/story.ts'
import { failedHops } from './failed-hops.ts'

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
