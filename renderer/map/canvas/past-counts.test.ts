import { expect, test } from 'vitest'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { differingReadyCount } from './past-counts.ts'

const web = { kind: 'Deployment', metadata: { name: 'web', namespace: 'default' }, status: { readyReplicas: 2 } }
const pod = (owner: string, more = {}): ApiObject =>
  ({
    kind: 'Pod',
    metadata: {
      namespace: 'default',
      labels: { 'pod-template-hash': 'abc' },
      ownerReferences: [{ kind: 'ReplicaSet', name: `${owner}-abc` }],
      ...more,
    },
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  }) as unknown as ApiObject
const two = [pod('web'), pod('web'), pod('web-canary')]
const one = [pod('web'), pod('web', { deletionTimestamp: '2026-01-01T00:00:00Z' })]

test.each([
  { status: 'agrees with its own pods', pods: two, count: undefined },
  { status: 'still counts a deleted pod', pods: one, count: 1 },
])('a status that $status', ({ pods, count }) => {
  expect(differingReadyCount(web as unknown as ApiObject, pods)).toBe(count)
})
