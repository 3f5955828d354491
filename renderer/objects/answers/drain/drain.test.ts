import { expect, it } from 'vitest'
import type { Node } from '../../../../main/api/generated/types.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { objectOf, readerOf } from '../../../testing/object-reader.ts'
import { describeDrain, type Drain } from './drain.ts'
import { drainedPods } from './plan.ts'

const ready = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] }
const pod = (name: string, metadata: object = {}, spec: object = {}): ApiObject =>
  objectOf('Pod', name, { spec: { nodeName: 'n', ...spec }, status: ready }, { labels: { app: 'a' }, ...metadata })
const owner = (kind: string): object => ({
  ownerReferences: [{ apiVersion: 'apps/v1', kind, name: 'set', uid: 'set', controller: true }],
})

function drainOf(objects: readonly ApiObject[], status = 'True'): Drain {
  const node = objectOf('Node', 'n', { status: { conditions: [{ type: 'Ready', status }] } }) as ApiObject & Node
  const reader = readerOf(objects)
  return describeDrain(node, drainedPods(node, reader), [], reader)
}

it('asks only for the flags that some pod needs', () => {
  const mirror = pod('static', { annotations: { 'kubernetes.io/config.mirror': 'x' } }, { volumes: [{ emptyDir: {} }] })
  expect(drainOf([mirror])).toMatchObject({ command: 'kubectl drain n', verdict: 'A drain has nothing to evict.' })
  const { command, candidates } = drainOf([pod('orphan', owner('DaemonSet'), { volumes: [{ emptyDir: {} }] })])
  expect(command).toBe('kubectl drain n --delete-emptydir-data --force')
  expect(candidates.map(({ fate }) => fate)).toEqual(['lost'])
})

it('says that pods stay Terminating on a node that does not respond', () => {
  expect(drainOf([pod('a')], 'Unknown').verdict).toMatch(/cannot finish.*a would stay Terminating, because its kubelet/)
})

it('knows that a template with nodeName comes back', () => {
  const set = objectOf('ReplicaSet.apps', 'set', { spec: { template: { spec: { nodeName: 'n' } } } })
  expect(drainOf([set, pod('a', owner('ReplicaSet'))]).candidates[0]?.fate).toBe('returns')
})

it.each([
  [0, 'replaced'],
  [1, 'may-stall'],
  [2, 'stalls'],
])('with one allowed disruption and %i of three pods not replaced, forecasts %s', (losses, fate) => {
  const budget = objectOf('PodDisruptionBudget.policy', 'b', {
    spec: { selector: {}, minAvailable: 2 },
    status: { disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3 },
  })
  const pods = [0, 1, 2].map((index) => pod(`p${index}`, index < losses ? {} : owner('ReplicaSet')))
  const { candidates } = drainOf([budget, objectOf('ReplicaSet.apps', 'set'), ...pods])
  expect(candidates.map((each) => [each.fate, each.responsible?.name])).toEqual(Array(3).fill([fate, 'b']))
})
