import { beforeAll, expect, test } from 'vitest'
import type { LoggedRequest } from '../../../preload/contract/topics/api-server.ts'
import type { RequestDetail } from '../../../preload/contract/dashboards.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'

let lab: SimulatedLab
beforeAll(async () => {
  lab = await bootedLab()
  await lab.cluster.kernel.runFor(20_000)
})

async function spansOf(command: string, name: RegExp) {
  const ids: number[] = []
  const stop = lab.cluster.kernel.trace.onSpan(
    (span, phase) => phase === 'start' && name.test(span.name) && ids.push(span.id),
  )
  await runOnMachine(lab, `kubectl ${command}`, 'controlplane')
  await lab.cluster.kernel.runFor(2_000)
  stop()
  return ids
}

async function stagesOf(command: string) {
  const [id] = await spansOf(command, /^POST .*\/pods$/)
  let detail!: RequestDetail
  lab.cluster.observer.requests.listenRequest(id!, (sent) => (detail = sent))()
  return detail.stages
}

test('a created pod passes every stage', async () => {
  const stages = await stagesOf('run one --image=nginx')
  expect(stages.map(({ outcome }) => outcome)).toEqual(Array(8).fill('passed'))
  expect(stages[2]!.facts).toContainEqual(['Matching rule', expect.stringContaining('verbs: ["*"]')])
  expect(stages[3]!.deltas.map(({ label }) => label)).toEqual([
    'ServiceAccount',
    'Priority',
    'DefaultTolerationSeconds',
  ])
  expect(stages[6]!.deltas[0]!.label).toBe('put /registry/pods/default/one')
  const watchers = stages[7]!.facts.map(([, user]) => user)
  expect(watchers).toContain('system:kube-scheduler')
  expect(watchers.join()).not.toContain('system:node:')
})

test.each([
  ['two --as=jane', 'Authorization', 'No rule allows it'],
  ['two -n absent', 'Mutating admission', 'Rejected by NamespaceLifecycle'],
  ['Not_Valid', 'Validation', 'Invalid'],
  ['one', 'etcd', 'Conflict'],
])('kubectl run %s fails in %s', async (rest, name, summary) => {
  const stages = await stagesOf(`run --image=nginx ${rest}`)
  expect(stages.filter(({ outcome }) => outcome === 'failed')).toMatchObject([{ name, summary }])
  expect(stages[7]!.summary).toBe('Not reached')
})

test("the request log distinguishes a quota's 403 from the authorizer's", async () => {
  await spansOf('create quota none -n kube-public --hard=pods=0', /^POST/)
  await stagesOf('run a --image=nginx -n kube-public')
  await stagesOf('run a --image=nginx -n kube-public --as=jane')
  const server = lab.cluster.machines.get('controlplane')!.process('kube-apiserver')!
  const { recent } = server.view('requests') as { recent: LoggedRequest[] }
  const forbidden = recent.filter(({ code, path }) => code === 403 && path.includes('kube-public/pods'))
  expect(forbidden.map(({ refusedAt }) => refusedAt)).toEqual(['Validating admission', 'Authorization'])
})

test('a dry run stores nothing', async () => {
  expect((await stagesOf('run dry --image=nginx --dry-run=server'))[6]).toMatchObject({
    summary: 'Dry run',
    deltas: [],
  })
})

test.each([3, 40])('a reconcile that creates %i pods lists its own writes', async (count) => {
  const [id] = await spansOf(
    `create deployment web${count} --image=nginx --replicas=${count}`,
    new RegExp(`^sync replicaset default/web${count}`),
  )
  await lab.cluster.kernel.runFor(5_000)
  let titles: string[] = []
  lab.cluster.observer.requests.listenReconciles([id!], (writes) => (titles = writes[id!]!.map(({ title }) => title)))()
  expect(titles.filter((title) => !title.endsWith('events'))).toEqual([
    ...Array(count).fill('create pods'),
    'update replicasets/status',
  ])
})
