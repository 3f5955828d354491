import { expect, test } from 'vitest'
import type { Pod } from '../../../main/api/generated/types.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { byUrgency, standingSentence, workloadOf } from './workloads.ts'

const deployment = (name: string, replicas: number, namespace = 'default') =>
  ({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name, namespace }, spec: { replicas } }) as ApiObject
const pod = (isReady: boolean, owner = 'a', deletionTimestamp?: string) =>
  ({
    metadata: { name: 'p', deletionTimestamp, ownerReferences: [{ uid: owner, controller: true }] },
    status: { phase: 'Running', conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }] },
  }) as Pod

test.each([
  [[pod(true), pod(true), pod(true, 'a', 'now')], '', 'has 2 of 2 pods ready'],
  [[pod(true)], '1 too few', 'has 1 of 2 pods ready'],
  [[pod(true), pod(false)], '1 not ready', 'has 1 of 2 pods ready'],
  [[pod(true), pod(true), pod(true)], '1 too many', 'has 3 pods, and wants 2'],
  [[pod(true), pod(true), pod(false, 'b')], 'Rolling out', 'has not finished its rollout'],
])('a Deployment that wants two pods, case %#', (pods, gap, words) => {
  const workload = workloadOf(deployment('web', 2), pods)
  expect([workload.gap, standingSentence([workload])]).toEqual([gap, `Deployment \`web\` ${words}.`])
})

test('the user’s gap comes first, and the system’s workloads last', () => {
  const workloads = [
    workloadOf(deployment('a', 1, 'kube-system')),
    workloadOf(deployment('b', 1), [pod(true)]),
    workloadOf(deployment('c', 1)),
  ].sort(byUrgency)
  expect(workloads.map(({ object }) => object.metadata.name)).toEqual(['c', 'b', 'a'])
  expect(standingSentence(workloads.slice(2))).toBe('You have no Deployment or other workload.')
})
