import { expect, it } from 'vitest'
import { differencesMax } from '../../../preload/contract/comparison.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { compareObjects, type ObjectSource } from './object-differences.ts'

const groups: Record<string, string> = { Lease: 'coordination.k8s.io', Deployment: 'apps', Widget: 'example.test' }
const object = (kind: string, name: string, rest: object = {}, metadata: object = {}): KubeObject => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace: 'default', ...metadata },
  ...rest,
})

function source(changed: KubeObject[], unchanged: KubeObject[] = [], read: string[] = []): ObjectSource {
  const all = [...changed, ...unchanged]
  const names = (objects: KubeObject[], kind: string): string[] =>
    objects.filter((each) => each.kind === kind).map(({ metadata }) => metadata.name!)
  return {
    inventory: [...new Set(all.map(({ kind }) => kind))].map((kind) => ({
      storagePrefix: kind,
      group: groups[kind] ?? '',
      kind,
      changed: names(changed, kind),
      unchanged: names(unchanged, kind),
    })),
    read(kind, keys) {
      read.push(...keys)
      const find = (key: string) => all.find((each) => each.kind === kind && each.metadata.name === key) ?? null
      return Promise.resolve(keys.map(find))
    },
  }
}

const lines = async (a: ObjectSource, b: ObjectSource): Promise<string[]> =>
  (await compareObjects(a, b)).differences.map(({ type, kind, name }) => `${type} ${kind} ${name}`)

it('lists what the user wrote before what controllers made, and reads nothing that both sides left alone', async () => {
  const owned = { ownerReferences: [{ kind: 'ReplicaSet', name: 'web-1', controller: true }] }
  const [same, deleted] = [object('ConfigMap', 'same'), object('Secret', 'deleted')]
  const read: string[] = []
  const original = source([], [same, deleted, object('Deployment', 'web', { spec: { replicas: 1 } })], read)
  const branch = source(
    [
      object('Pod', 'web-1-a', {}, owned),
      object('Deployment', 'web', { spec: { replicas: 2 } }),
      object('Widget', 'w'),
    ],
    [same],
  )
  expect(await lines(original, branch)).toEqual([
    'changed Deployment web',
    'removed Secret deleted',
    'added Widget w',
    'added Pod web-1-a',
  ])
  expect(read).not.toContain('same')
})

it('folds Events, lease renewals and heartbeats, but not a new leader or condition', async () => {
  const side = (time: string, leader: string, ready: string): ObjectSource =>
    source([
      object('Event', time),
      object('Lease', 'node', { spec: { holderIdentity: 'node', renewTime: time } }, { managedFields: [{ time }] }),
      object('Lease', 'leader', { spec: { holderIdentity: leader, renewTime: time } }),
      object('Node', 'quiet', { status: { conditions: [{ status: 'True', lastHeartbeatTime: time }] } }),
      object('Node', 'failing', { status: { conditions: [{ status: ready, lastHeartbeatTime: time }] } }),
      object('ConfigMap', 'same-write', { data: { a: 'b' } }),
    ])
  const [original, branch] = [side('t1', 'a', 'True'), side('t2', 'b', 'Unknown')]
  expect(await lines(original, branch)).toEqual(['changed Lease leader', 'changed Node failing'])
  expect((await compareObjects(original, branch)).folded).toEqual({ Event: 2, Lease: 1, Node: 1 })
})

it("keeps the user's fields that have a bookkeeping name", async () => {
  const side = (uid: string): ObjectSource =>
    source([
      object('ConfigMap', 'data', { data: { uid } }),
      object('ConfigMap', 'label', {}, { labels: { generation: uid } }),
      object('Widget', 'spec', { spec: { startTime: uid } }),
    ])
  expect(await lines(side('1'), side('2'))).toHaveLength(3)
})

it('counts every difference, and lists a bounded number', async () => {
  const many = Array.from({ length: differencesMax + 300 }, (_, index) => object('ConfigMap', `c${index}`))
  const { differences, counts } = await compareObjects(source([]), source(many))
  expect(differences).toHaveLength(differencesMax)
  expect(counts).toEqual({ changed: 0, added: many.length, removed: 0 })
})
