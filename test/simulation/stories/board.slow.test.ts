import { beforeAll, expect, test } from 'vitest'
import { storySnapshots } from '../../../main/cluster/lab-snapshot.ts'
import { parseSpec } from '../../../main/cluster/spec/spec.ts'
import { createDiagnoser } from '../../../main/explain/diagnosis/diagnose.ts'
import { tellStory } from '../../../main/explain/story/story.ts'
import { layOut } from '../../../main/explain/story/storyboard/layout/layout.ts'
import { rowsMax } from '../../../main/explain/story/storyboard/rows.ts'
import type { Storyboard } from '../../../preload/contract/storyboard.ts'
import { naming } from '../../support/facts.ts'
import { runInSequence } from '../../support/sequence.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine, TestTerminal } from '../support/test-terminal.ts'
import { illegible, rooms } from './legibility.ts'
import { applying, probedWeb, newestStory, type LabStory } from './lab-story.ts'

let lab: SimulatedLab
function board(): Storyboard {
  const { board } = newestStory(lab)
  expect(illegible(board!)).toEqual([])
  expect(board!.rows.length).toBeLessThanOrEqual(rowsMax)
  return board!
}
async function run(line: string, waitMs = 60_000): Promise<Storyboard> {
  const { code, err } = await runOnMachine(lab, line, 'controlplane')
  expect(code, err).toBe(0)
  await lab.cluster.kernel.runFor(waitMs)
  return board()
}
const rowsOf = ({ rows }: Storyboard, key: RegExp) => rows.filter((row) => key.test(row.key))
/** The key of a row for several objects is their owner's, if they have one, and their kind. */
const foldedRows = (picture: Storyboard, kind: string) => rowsOf(picture, new RegExp(` ${kind}$`))
const shortTexts = ({ states }: Storyboard['rows'][number]) => states.map(({ texts }) => texts.at(-1))

/** For the test of wording. */
const outage: { during?: LabStory; after?: LabStory } = {}

runInSequence()
beforeAll(async () => {
  lab = await bootedLab({ workers: 6 })
  await lab.cluster.kernel.runFor(70_000)
  await run(probedWeb)
})

test('a rolling update shows the two ReplicaSets in turn, and the arrow from the first Ready pod', async () => {
  const picture = await run('kubectl set image deployment/web nginx=nginx:1.27')
  const [newer, older] = rowsOf(picture, /^ReplicaSet/)
  expect([newer, older].map(shortTexts)).toEqual([
    ['1', '2', '3'],
    ['3', '2', '1', '0'],
  ])
  expect(shortTexts(rowsOf(picture, /^Deployment/)[0])).toEqual(['nginx', 'nginx:1.27'])
  const { cause, time } = picture.marks.find(({ row }) => row === older.key)!
  expect(time).toBe(older.states[1].from)
  expect(
    picture.rows.find(({ key }) => key === cause!.row)!.states.find(({ from }) => from === cause!.time)!.tone,
  ).toBe('good')
  expect(picture.spans.filter(({ repeats }) => repeats)).toHaveLength(1)
})

test('once the timeline has dropped the versions, the events give each row its words', async () => {
  await run('kubectl scale deployment web --replicas=4')
  const snapshots = storySnapshots(lab.cluster)
  const dropped = { ...snapshots, versions: { ...snapshots.versions, since: () => Infinity } }
  const query = { subject: newestStory(lab).subject, deltas: false, board: true }
  const picture = tellStory(lab.cluster.observer.history, query, dropped).board!
  expect(rowsOf(picture, /^Service/)[0].states[0].texts[0]).toMatch(naming(4, 'endpoints'))
  expect(illegible(picture)).toEqual([])
})

test('an outage shows the statuses that are stale, and the requests that fail meanwhile', async () => {
  const { cluster } = lab
  const target = { kind: 'Service', namespace: 'default', name: 'web' } as const
  const { id } = await cluster.kernel.settle(cluster.load.start({ target, rate: 5 }))
  await cluster.kernel.runFor(10_000)
  const { out: node } = await runOnMachine(
    lab,
    'kubectl get pods -l app=web -o jsonpath={.items[0].spec.nodeName}',
    'controlplane',
  )
  const tones = (key: RegExp) => rowsOf(board(), key)[0].states.map(({ tone }) => tone)
  cluster.fault({ type: 'powerOff', machine: node })
  await cluster.kernel.runFor(25_000)
  expect(tones(/^Node/)).toEqual(['plain', 'stale'])
  expect(tones(/^heartbeat/)).toEqual(['good', 'stale'])
  outage.during = newestStory(lab)
  expect(tones(/^requests/).at(-1)).toBe('failed')

  await cluster.kernel.runFor(75_000)
  const { failed } = cluster.load.results({ id })[0].summary
  expect(tones(/^Pod\/default\/web/)).toEqual(['good', 'stale', 'pending'])
  outage.after = newestStory(lab)
  expect(tones(/^requests/)).toEqual(['good', 'failed', 'good'])
  expect(shortTexts(rowsOf(board(), /^requests/)[0])[1]).toMatch(naming(failed))
  expect(outage.after.outcome.sentence).toMatch(naming(failed, 'Service web'))
  expect(JSON.stringify(outage.after.chapters)).not.toContain('traffic-client')

  cluster.fault({ type: 'powerOn', machine: node })
  await cluster.kernel.runFor(60_000)
  expect(board().marks[0].row).toBe(`actor ${node}`)
  expect(rowsOf(await run('kubectl create configmap unrelated'), /^requests/)).toEqual([])
  await cluster.kernel.settle(cluster.load.remove(id))
})

test('wording: requests fail during an outage, and are counted after it', () => {
  const { outcome, board } = outage.after!
  expect(outage.during!.outcome.sentence).toContain('Requests to Service web are failing.')
  expect(outcome.sentence).toMatch(/\d+ requests to Service web failed\./)
  expect(shortTexts(rowsOf(board!, /^requests/)[0]).join()).toMatch(/^ok,\d+ fail,ok$/)
})

test('a wait names what it is for, unless diagnoses are hidden', async () => {
  const spec = { containers: [{ name: 'a', image: 'nginx', envFrom: [{ configMapRef: { name: 'settings' } }] }] }
  const picture = await run(applying({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'reader' }, spec }))
  expect(picture.spans.find(({ until }) => until === undefined)!.texts[0]).toContain('ConfigMap settings')
  expect(picture.marks.at(-1)!.cause!.row).toBe('ConfigMap/default/settings')
  const query = { subject: newestStory(lab).subject, deltas: false, board: true, diagnoses: false }
  expect(
    JSON.stringify(tellStory(lab.cluster.observer.history, query, storySnapshots(lab.cluster)).board),
  ).not.toContain('settings')
})

test('a deleted EndpointSlice leaves its Service without endpoints, until the controller makes another', async () => {
  const [service] = rowsOf(await run('kubectl delete endpointslice -l kubernetes.io/service-name=web'), /^Service/)
  expect(service.states.map(({ tone }) => tone)).toEqual(['plain', 'failed', 'plain'])
})

test('a postStart hook is a named wait', async () => {
  const hooked = { name: 'hooked', image: 'nginx', lifecycle: { postStart: { exec: { command: ['sleep', '20'] } } } }
  const overrides = JSON.stringify({ spec: { containers: [hooked] } })
  const { spans } = await run(`kubectl run hooked --image=nginx --overrides='${overrides}'`)
  expect(spans.map(({ texts }) => texts[0])).toContainEqual(expect.stringMatching(/^20.* postStart hook/))
})

test('what a rollback repaired is not said to have worked', async () => {
  await run('kubectl set image deployment/web nginx=nginx:1.277', 120_000)
  await run('kubectl rollout undo deployment/web')
  const snapshot = storySnapshots(lab.cluster).before(
    lab.cluster.observer.history.commands.get((newestStory(lab).subject as { id: string }).id)!,
  )!
  const found = createDiagnoser(snapshot)(snapshot.get('Deployment', 'web', 'default') ?? undefined)!
  expect(found.history?.unchanged).toBeUndefined()
  expect(found.suspects![0].field).toMatch(/image$/)
})

test('a refused eviction has its budget and its pod, and what frees it is drawn when it came', async () => {
  const { kernel } = lab.cluster
  await run('kubectl create deployment pay --image=nginx; kubectl create pdb pay --selector=app=pay --min-available=1')
  const line = 'kubectl get pods -l app=pay -o jsonpath={.items[0].spec.nodeName}'
  const { out: node } = await runOnMachine(lab, line, 'controlplane')
  const command = `kubectl drain ${node} --pod-selector=app=pay`
  new TestTerminal(lab, { machine: 'controlplane', command, tty: false, stdin: false })
  await kernel.runFor(100_000)
  const drain = () => newestStory(lab, ({ title }) => title.includes('drain')).board!
  const blocked = drain()
  expect(blocked.rows.map(({ key }) => key.split('/')[0])).toEqual([
    'Node',
    'evictions',
    'PodDisruptionBudget',
    'Deployment',
    'Pod',
  ])
  expect(blocked.marks.flatMap(({ row, cause }) => (cause ? [[cause.row, row]] : []))).toEqual([
    ['PodDisruptionBudget/default/pay', 'evictions'],
  ])
  expect(blocked.spans.find(({ until }) => until === undefined)!.texts[0]).toMatch(naming('budget pay'))

  const scaledAt = kernel.now()
  await run('kubectl scale deployment pay --replicas=2')
  const freed = drain()
  expect(illegible(freed)).toEqual([])
  const { rows, times } = layOut(freed, { ...rooms[0], timeText: (time) => String(Math.round(time - scaledAt)) })
  const { x } = rows.find(({ row }) => row.key === 'Deployment/default/pay')!.states[1]
  const [nearest] = times.toSorted((a, b) => Math.abs(a.at - x) - Math.abs(b.at - x))
  expect(Math.abs(Number(nearest.text))).toBeLessThan(1_000)
  await run(`kubectl delete pdb pay; kubectl uncordon ${node}`)
})

test('orphaned pods have a row that says that they kept running', async () => {
  const [kept] = rowsOf(await run('kubectl delete deployment pay --cascade=orphan'), /^kept/)
  expect(kept.labels[0]).toMatch(naming(2))
  await run('kubectl delete replicaset -l app=pay')
})

test('a load balancer has a row, also while it has no address', async () => {
  const [balancer] = rowsOf(
    await run('kubectl expose deployment web --name=outer --type=LoadBalancer --port=80'),
    /^balancer/,
  )
  expect(balancer.states.map(({ tone }) => tone)).toEqual(['pending'])
  await run('kubectl delete service outer')
})

test('a Secret’s edit shows no value', async () => {
  await run('kubectl create secret generic db --from-literal=word=first-value')
  const picture = await run(`kubectl patch secret db -p '{"stringData":{"word":"second-value"}}'`)
  expect(picture.rows[0].states).toHaveLength(2)
  expect(JSON.stringify(picture)).not.toMatch(
    new RegExp(['value', btoa('first-value'), btoa('second-value')].join('|')),
  )
})

test('a chart of 30 objects folds, and its failing pod stays', async () => {
  const manifests = Array.from({ length: 10 }, (_, index) => [
    `kubectl create deployment part${index} --image=${index === 7 ? 'nginx:absent' : 'nginx'}`,
    `kubectl create service clusterip part${index} --tcp=80`,
    `kubectl create configmap part${index}`,
  ]).flat()
  const write = manifests.map((line, index) => `${line} --dry-run=client -o yaml > /tmp/shop/templates/${index}.yaml`)
  const picture = await run(
    `helm create /tmp/shop; rm -r /tmp/shop/templates/*; ${write.join('; ')}; helm install shop /tmp/shop`,
  )
  expect(rowsOf(picture, /^Pod\/default\/part7-/)[0].states.at(-1)!.tone).toBe('failed')
  expect(picture.rows.some(({ labels }) => /^\d+ /.test(labels[0]))).toBe(true)
})

test('a drain of many workloads fits', async () => {
  const picture = await run('kubectl drain worker-1 worker-2 --ignore-daemonsets --delete-emptydir-data --force')
  expect(rowsOf(picture, /Node/)).not.toEqual([])
  const [folded] = foldedRows(picture, 'Deployment')
  expect(folded.labels[0]).toMatch(/^\d+ .*Deployments$/)
  expect(folded.states.at(-1)!.texts[0]).toMatch(/^\d+\D+\d+ pods ready$/)
})

test('500 pods are one row with their count', async () => {
  await run('kubectl uncordon worker-1 worker-2')
  const picture = await run('kubectl create deployment many --image=nginx --replicas=500', 120_000)
  const [folded] = foldedRows(picture, 'Pod')
  expect(folded.labels[0]).toMatch(/^\d+ .*Pods$/)
  expect(folded.states.at(-1)!.texts[0]).toMatch(naming(500, 500))
})

test('a lost leader has a row for its Lease, for each instance, and for the pods that kept running', async () => {
  lab = await bootedLab({ spec: parseSpec({ controlPlanes: 3, nodes: 1 }, 'test', 1) })
  await run('kubectl create deployment web --image=nginx --replicas=2')
  const line = 'kubectl -n kube-system get lease kube-controller-manager -o jsonpath={.spec.holderIdentity}'
  const holder = async () => (await runOnMachine(lab, line, 'controlplane')).out.split('_')[0]
  const former = await holder()
  lab.cluster.fault({ type: 'freeze', processId: `kube-controller-manager@${former}` })
  await lab.cluster.kernel.runFor(30_000)
  const picture = board()
  const tones = (key: RegExp) => rowsOf(picture, key).map(({ states }) => states.map(({ tone }) => tone))
  const leader = await holder()
  expect(tones(/^Lease/)).toEqual([['plain', 'stale', 'failed', 'plain']])
  expect(tones(/^Pod/)).toEqual([['good', 'failed'], ['plain', 'good'], ['plain']])
  expect(
    rowsOf(picture, /^Pod/)
      .map(({ labels }) => labels.at(-1))
      .slice(0, 2),
  ).toEqual([former, leader])
  expect(tones(/^kept/)).toEqual([['good']])
})
