import { expect, test } from 'vitest'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { readyInPast } from './past-counts.ts'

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
  ['agrees with its own pods', two, two, undefined],
  ['still counts a deleted pod', one, one, { value: 2, isBehind: true }],
  ['counts a pod that a later chapter makes ready', two, one, { value: 1, isBehind: false }],
])('a status that %s', (_, recorded, drawn, expected) => {
  expect(readyInPast(web as unknown as ApiObject, { recorded, drawn })).toEqual(expected)
})
