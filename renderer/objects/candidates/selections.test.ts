import { beforeAll, expect, it } from 'vitest'
import { loadKinds } from '../../shared/api/kinds.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { objectOf, readerOf } from '../../testing/object-reader.ts'
import { show, withLab } from '../../testing/mount.ts'
import CandidateTable from './CandidateTable.vue'
import { nodeCandidates, pastCandidates } from './pod-nodes.ts'
import { selectionOf } from './selections.ts'
import type { Decision } from '../../../preload/contract/topics/scheduler.ts'

beforeAll(loadKinds)

const pod = (name: string, labels: object, fields: object = {}, metadata: object = {}): ApiObject =>
  objectOf('Pod', name, fields, { labels, ...metadata })
const controlledBy = ({ apiVersion, kind, metadata: { name, uid } }: ApiObject): object => ({
  ownerReferences: [{ apiVersion, kind, name, uid, controller: true }],
})

function answer(object: ApiObject, ...others: ApiObject[]): string[] {
  const { verdict = '', candidates = [] } = selectionOf(object, readerOf([object, ...others]), 0) ?? {}
  return [verdict, ...candidates.map(({ reference, result }) => `${reference.name}: ${result}`)]
}

it('lists a policy’s pods, and then the nearest misses', () => {
  const policy = objectOf('NetworkPolicy.networking.k8s.io', 'p', {
    spec: { podSelector: { matchLabels: { app: 'web' } } },
  })
  const host = pod('host', { app: 'web' }, { spec: { hostNetwork: true } })
  expect(answer(policy, pod('far', {}), pod('typo', { app: 'wbe' }), pod('web', { app: 'web' }), host)).toEqual([
    'It restricts the ingress of 1 of 4 pods in default.',
    'web: Selected',
    'host: Host network',
    'typo: Not selected',
    'far: Not selected',
  ])
})

it('gives no verdict while the candidates cannot be read', () => {
  const budget = objectOf('PodDisruptionBudget.policy', 'b')
  expect(selectionOf(budget, readerOf([budget], ['Pod']), 0)).toBeUndefined()
})

it('counts a Deployment’s pods through its ReplicaSets', () => {
  const labels = { app: 'web', 'pod-template-hash': 'x' }
  const deployment = objectOf('Deployment.apps', 'web', { spec: { selector: { matchLabels: { app: 'web' } } } })
  const set = objectOf(
    'ReplicaSet.apps',
    'web-x',
    { spec: { selector: { matchLabels: labels } } },
    controlledBy(deployment),
  )
  const pods = [
    pod('own', labels, {}, controlledBy(set)),
    pod('evicted', labels, { status: { phase: 'Failed' } }, controlledBy(set)),
    pod('bare', { app: 'web' }),
    pod('foreign', labels, {}, controlledBy(objectOf('Job.batch', 'job'))),
  ]
  expect(answer(deployment, set, ...pods)).toEqual([
    'It counts 1 of 4 pods in default as its own. Its selector matches 2 more that it does not own.',
    'own: Owned',
    'evicted: Finished',
    'bare: Not adopted',
    'foreign: Other owner',
  ])
})

const late = { volumeBindingMode: 'WaitForFirstConsumer', provisioner: 'example.com/disk' }
const user = (spec: object): ApiObject =>
  pod(
    'db',
    {},
    { spec: { containers: [], volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'c' } }], ...spec } },
  )

it.each([
  [undefined, [], 'there is no StorageClass fast'],
  [{ provisioner: 'kubernetes.io/no-provisioner' }, [], 'StorageClass fast has no provisioner'],
  [{ provisioner: 'example.com/disk' }, [], 'waits for example.com/disk to create one'],
  [late, [], 'waits for a pod that uses it'],
  [late, [user({})], 'until pod db is scheduled'],
  [late, [user({ nodeName: 'n' })], 'db bypassed the scheduler'],
])('says what a claim without a match waits for: %j', (fields, pods, expected) => {
  const claim = objectOf('PersistentVolumeClaim', 'c', { spec: { storageClassName: 'fast' } })
  const classes = fields ? [objectOf('StorageClass.storage.k8s.io', 'fast', fields)] : []
  expect(answer(claim, ...classes, ...pods)[0]).toContain(expected)
})

it('gives each node’s own figures, and all the changes that it needs', async () => {
  const load = (used: number, total: number): object => ({
    requested: { milliCpu: used, memory: 0 },
    allocatable: { milliCpu: total, memory: 1 },
  })
  const short = { plugin: 'NodeResourcesFit', reasons: ['Insufficient cpu'], change: '500m more cpu free' }
  const cordon = [{ plugin: 'NodeUnschedulable', reasons: [], change: 'uncordon' }]
  const taint = { plugin: 'TaintToleration', reasons: ['node(s) had untolerated taint(s)'], change: 'tolerate it' }
  const nodes = [
    { node: 'small', ...load(0, 1000), failures: [taint, { ...short, change: 'a smaller request' }] },
    ...Array.from({ length: 20 }, (_, index) => ({ node: `full-${index}`, ...load(2500, 4000), failures: [short] })),
    { node: 'cordoned', ...load(0, 4000), failures: cordon },
  ]
  withLab()
  const candidates = nodeCandidates({ requests: { milliCpu: 2000, memory: 0 }, node: '', nodes }, 'Best')
  const view = show(CandidateTable, { props: { noun: 'Node', candidates } })
  const reasons = (): string[] => view.findAll('.reason').map((cell) => cell.text())
  expect(reasons()).toEqual([
    'Cordoned. To fit: uncordon.',
    'Insufficient cpu (needs 2000m, 1500m free). To fit: 500m more cpu free.',
    'Untolerated taint; insufficient cpu (needs 2000m, 1000m free of only 1000m). To fit, 2 changes: tolerate it; a smaller request.',
  ])
  await view.get('input').setValue('full-17')
  expect(view.get('.names').text()).toBe('full-17')
  view.unmount()
})

it('puts a tainted node that the pod selects before the nodes that it does not', () => {
  const node = (name, ...plugins) => ({
    node: name,
    failures: plugins.map((plugin) => ({ plugin, reasons: [plugin], change: plugin })),
  })
  const nodes = [
    node('a', 'TaintToleration', 'NodeAffinity'),
    node('b', 'NodeAffinity'),
    node('c', 'TaintToleration'),
    node('d', 'NodePorts', 'NodeResourcesFit'),
  ]
  const rows = nodeCandidates({ requests: { milliCpu: 0, memory: 0 }, node: '', nodes }, 'Best')
  expect(rows.map(({ reference }) => reference.name)).toEqual(['d', 'c', 'b', 'a'])
})

it('a past choice gives no advice about nodes that may have changed', () => {
  const failure = { plugin: 'NodeUnschedulable', reasons: [], change: 'uncordon' }
  const decision = {
    node: 'b',
    scored: [],
    loads: [],
    rejected: [{ node: 'a', ...failure }],
    explained: [{ node: 'a', failures: [failure] }],
  }
  expect(pastCandidates(decision as unknown as Decision).map(({ reason }) => reason)).toEqual([
    'At that time: cordoned.',
  ])
})
