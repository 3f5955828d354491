import { expect, test } from 'vitest'
import type { Pod } from '../../../main/api/generated/types.ts'
import { standingSentence, waitReasons } from './standing.ts'

const message =
  '0/4 nodes are available: 1 node(s) had untolerated taint(s), 3 Insufficient cpu. preemption: 0/4 nodes are available: 4 No preemption victims found for incoming pod.'
const fresh = { metadata: { namespace: 'default', name: 'web-7887448d46-ncl59' }, spec: {} } as Pod
const stuck = {
  ...fresh,
  status: { conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }] },
} as Pod

test('a waiting pod’s reasons are the filters’ results, without those of preemption', () => {
  expect(waitReasons(stuck)).toEqual(['1 node: Untolerated taint', '3 nodes: Insufficient cpu'])
  expect(waitReasons(fresh)).toEqual(['Not tried yet'])
})

test('the present says that no node fits only if that holds for every waiting pod', () => {
  expect([[], [stuck], [stuck, fresh]].map(standingSentence)).toEqual([
    'No pod is waiting for a node.',
    'Pod `web-7887448d46-ncl59` is waiting, because no node fits it.',
    '2 pods are waiting for a node.',
  ])
})
