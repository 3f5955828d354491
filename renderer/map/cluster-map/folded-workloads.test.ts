import { expect, test } from 'vitest'
import { besideOwners, isTold } from './folded-workloads.ts'

const object = (kind, name, owner?) => ({
  kind,
  metadata: { name, namespace: 'shop', uid: `${kind}-${name}`, ownerReferences: owner && [owner.metadata] },
})
const [web, cache] = [object('Deployment', 'web'), object('Deployment', 'cache')]

test('a ReplicaSet stands after its Deployment, and last if it has none', () => {
  const [owned, orphan] = [object('ReplicaSet', 'web-1', web), object('ReplicaSet', 'old-1')]
  expect(besideOwners([web, cache], [orphan, owned])).toEqual([web, owned, cache, orphan])
})

test('a step tells of an object by its kind, namespace and name', () => {
  const steps = [{ about: ['Deployment/shop/web', 'Service/shop/cache', 'Deployment/default/cache'] }]
  expect([web, cache].map((item) => isTold(item, steps))).toEqual([true, false])
})
