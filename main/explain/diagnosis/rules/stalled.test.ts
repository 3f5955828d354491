import { expect, test } from 'vitest'
import type { ApiObject } from '../../objects/object.ts'
import { Snapshot } from '../snapshot.ts'
import { stalledWorkload } from './stalled.ts'

/** An old Deployment that was scaled at an unknown time, as a replay of the past has it. */
function findingAt(observedGeneration: number): string | undefined {
  const managedFields = [{ manager: 'kubectl', subresource: 'scale' }]
  const created = { creationTimestamp: new Date(0).toISOString(), generation: 2, managedFields }
  const deployment = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { namespace: 'default', name: 'web', uid: 'web', ...created },
    spec: { replicas: 5, selector: { matchLabels: { app: 'web' } } },
    status: { observedGeneration },
  } as ApiObject
  const snapshot = new Snapshot(
    (kind) => (kind === 'Deployment' ? [deployment] : []),
    () => 600_000,
  )
  return stalledWorkload(deployment, { ready: 4, desired: 5 }, snapshot)?.code
}

test('a scale that the controller has yet to see is not taken for an old shortfall', () => {
  expect([1, 2].map(findingAt)).toEqual([undefined, 'replicas-missing'])
})
