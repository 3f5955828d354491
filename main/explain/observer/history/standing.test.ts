import { expect, test } from 'vitest'
import { briefOf } from '../../objects/kinds.ts'
import type { ApiObject } from '../../objects/object.ts'
import { standingOf } from './standing.ts'

const objectOf = (apiVersion: string, kind: string, spec: object, status: object) =>
  ({
    apiVersion,
    kind,
    metadata: { name: 'a', generation: 1 },
    spec,
    status: { observedGeneration: 1, ...status },
  }) as never

test('a rollout whose new pod fails counts the new, the old and the unready pods', () => {
  const status = { replicas: 4, updatedReplicas: 1, readyReplicas: 3, availableReplicas: 3 }
  const { sentence, isSettled } = standingOf(objectOf('apps/v1', 'Deployment', { replicas: 3 }, status), 0)
  expect(isSettled).toBe(false)
  expect(sentence).toMatch(/1 new .* 3 old .* 1 .* not ready/)
})

test.each([
  [{ rollingUpdate: { partition: 2 } }, true],
  [{ type: 'OnDelete' }, true],
  [{ rollingUpdate: { partition: 1 } }, false],
])('a StatefulSet with one of three pods updated and the strategy %j', (updateStrategy, isSettled) => {
  const status = { replicas: 3, updatedReplicas: 1, readyReplicas: 3 }
  const set = objectOf('apps/v1', 'StatefulSet', { replicas: 3, updateStrategy }, status)
  expect(standingOf(set, 0).isSettled).toBe(isSettled)
})

test.each([
  ['1Gi', false],
  ['2048Mi', true],
  ['5Gi', true],
])('a claim that asks for 2Gi and has %s', (storage, isSettled) => {
  const spec = { resources: { requests: { storage: '2Gi' } } }
  const claim = objectOf('v1', 'PersistentVolumeClaim', spec, { phase: 'Bound', capacity: { storage } })
  expect(standingOf(claim, 0).isSettled).toBe(isSettled)
})

test('the replicas of a custom resource are not counted as pods', () => {
  const custom: ApiObject = objectOf('example.com/v1', 'Deployment', { replicas: 5 }, {})
  expect(briefOf(custom)).toBeUndefined()
  expect(standingOf(custom as never, 0).isSettled).toBe(true)
})
