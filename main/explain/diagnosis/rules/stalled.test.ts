import { expect, test } from 'vitest'
import type { ObjectWrite } from '../../../../preload/contract/evidence.ts'
import type { ApiObject } from '../../objects/object.ts'
import { Snapshot } from '../snapshot.ts'
import { stalledWorkload } from './stalled.ts'

/** An old Deployment that was scaled at an unknown time, as a replay of the past has it. */
function findingAt(observedGeneration: number, writes: readonly ObjectWrite[] = []): string | undefined {
  const managedFields = [{ manager: 'kubectl', subresource: 'scale' }]
  const created = { creationTimestamp: new Date(0).toISOString(), generation: 3, managedFields }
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
    { writes: () => writes },
  )
  return stalledWorkload(deployment, { ready: 4, desired: 5 }, snapshot)?.code
}

test('a scale that the controller has yet to see is not taken for an old shortfall', () => {
  expect([2, 3].map((observed) => findingAt(observed))).toEqual([undefined, 'replicas-missing'])
})

test("a user's write dates only the scale that it made, and not an autoscaler's later one", () => {
  const object = { group: 'apps', kind: 'Deployment', namespace: 'default', name: 'web' }
  const created: ObjectWrite = { object, verb: 'created', time: 0, user: 'admin', program: 'kubectl' }
  const changed = (generation: number): ObjectWrite => ({
    ...created,
    verb: 'changed',
    after: { metadata: { generation } },
  })
  const found = [created, changed(2), changed(3)].map((write) => findingAt(2, [write]))
  expect(found).toEqual([undefined, undefined, 'replicas-missing'])
})
