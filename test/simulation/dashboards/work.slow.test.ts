import { afterAll, beforeAll, expect, test } from 'vitest'
import { workOf } from '../../../main/explain/story/work/work.ts'
import { componentDeclarations, type ComponentName } from '../../../preload/contract/components.ts'
import type { RecordKind } from '../../../preload/contract/topics/records.ts'
import type { WorkItem } from '../../../preload/contract/work.ts'
import { standardSpec, withCloud } from '../../../main/cluster/spec/spec.ts'
import { lastCommand, recordsOf } from '../support/history.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine, TestTerminal } from '../support/test-terminal.ts'

let lab: SimulatedLab
beforeAll(async () => {
  lab = await bootedLab({ spec: withCloud(standardSpec('cloud', 1, 2)) })
  await lab.cluster.kernel.runFor(30_000)
})
afterAll(() => lab.cluster.stop())

const components = Object.keys(componentDeclarations) as ComponentName[]
const work = (component: ComponentName, at?: number) =>
  workOf(lab.cluster.observer.history, { component, subject: lastCommand(lab), at })

async function run(command: string): Promise<void> {
  await runOnMachine(lab, command, 'controlplane')
  await lab.cluster.kernel.runFor(20_000)
}
const titles = (component: ComponentName, at?: number) =>
  work(component, at).groups.flatMap(({ title, isRoutine }) => (isRoutine ? [] : title))
const idle = () => components.filter((component) => work(component).groups.length === 0)
const items = (component: ComponentName, title: RegExp) =>
  work(component).groups.find((group) => title.test(group.title))!.items
const picked = <K extends RecordKind>(kind: K, { pick }: WorkItem) =>
  recordsOf(lab, kind, { subject: lastCommand(lab), pick }).focus.map(({ facts }) => facts)

test('before the first command, the last work is the system’s own', () => {
  const { groups, last } = workOf(lab.cluster.observer.history, { component: 'scheduler', subject: undefined })
  expect(groups).toEqual([])
  expect(last!.follow).toMatch(/^Pod\/kube-system\//)
})

test('a Deployment’s pods are listed by each component that worked on them, for all nodes', async () => {
  const before = lab.cluster.kernel.now()
  await run('kubectl create deployment web --image=nginx --replicas=3')
  expect(idle()).toEqual(['cloud', 'kube-proxy', 'dns'])
  expect(titles('api-server')[0]).toBe('Checked and stored 1 change of yours')
  expect(titles('etcd')).toEqual(['Saved changes to 5 keys'])
  expect(titles('controllers')).toEqual([
    'deployment-controller created 1 ReplicaSet',
    'replicaset-controller created 3 Pods',
  ])
  expect(titles('runtime')).toEqual([
    'Set up the network of 3 pods',
    'Pulled 1 image on 2 nodes',
    'Started 3 containers',
  ])
  const placed = items('scheduler', /^Chose a node for 3 pods$/).map(({ label, note }) => `${label} ${note!.slice(2)}`)
  const started = items('kubelet', /^Started 3 pods$/)
  expect(started.map(({ label, note }) => `${label} ${note!.slice(3)}`).sort()).toEqual(placed.sort())
  for (const item of started) expect(picked('pod-lane', item)).toMatchObject([{ name: item.label, outcome: 'ready' }])
  expect(titles('kubelet', before)).toEqual([])
})

test('a Service gives work to the cloud, kube-proxy and DNS', async () => {
  await run('kubectl expose deployment web --port=80 --type=LoadBalancer')
  expect(idle()).toEqual(['scheduler', 'kubelet', 'runtime'])
  expect(titles('cloud')).toEqual(['Set up 1 cloud load balancer'])
  expect(titles('kube-proxy')).toEqual(['Added the rules for Service web on 3 nodes'])
  expect(items('dns', /^Learned the name of 1 Service$/)[0]!.label).toBe('web.default.svc')
  expect(work('scheduler').idleReason).toBe('created no pod')
})

test('an item opens its record as it was then, although the pod has since been removed', async () => {
  await run('kubectl run once --image=busybox --rm -i --restart=Never -- wget -qO- web')
  expect(titles('dns')).toEqual(['Answered 1 lookup'])
  expect(titles('kube-proxy')).toEqual(['Its rules for Service web forwarded 1 connection'])
  const [call] = picked('cri-call', items('runtime', /^Pulled/)[0]!)
  expect(call!.calls.at(-1)!.method).toBe('PullImage')
  expect(picked('pod-lane', items('kubelet', /^Started/)[0]!)).toMatchObject([{ action: 'start' }])
})

test.each([
  ['kubectl get pods', 'Answered 1 read', 'only read data'],
  ['kubectl get pods --as=jane', 'Refused 1 request of yours', 'was refused'],
])('only the API server works for %s', async (command, title, reason) => {
  await run(command)
  expect(titles('api-server')).toEqual([title])
  expect(idle()).toEqual(components.filter((name) => name !== 'api-server'))
  expect(work('kubelet').idleReason).toBe(reason)
})

test('the kubelet’s part in a read of a log counts, although it changes no pod', async () => {
  await run('kubectl logs deploy/web')
  expect(titles('kubelet')).toEqual(['Sent the log of 1 pod'])
})

test('a pod that ends by itself was not stopped by the kubelet, unlike one that is deleted', async () => {
  await run('kubectl create job hello --image=busybox -- echo hello')
  expect(titles('kubelet')).toEqual(['Started 1 pod', 'Reported 1 pod as completed'])
  await run('kubectl scale deployment web --replicas=2')
  expect(titles('kubelet')).toEqual(['Stopped 1 pod'])
})

test('a pod’s earlier start is not the work of a command that ends its program', async () => {
  await run('kubectl exec deploy/web -- nginx -s stop')
  expect(titles('kubelet')).toEqual(['Passed your command into 1 pod', 'Restarted containers of 1 pod'])
})

test('a typed line is one subject, and its steps are the states in which the work ended', async () => {
  const terminal = new TestTerminal(lab, { machine: 'controlplane' })
  await terminal.type(
    'kubectl create deployment shop --image=httpd --replicas=2; kubectl expose deployment shop --port=80\r',
    30_000,
  )
  terminal.close()
  const subject = { ...lastCommand(lab), withLine: true } as const
  const ofLine = (component: ComponentName) => workOf(lab.cluster.observer.history, { component, subject })
  expect(work('scheduler').groups).toEqual([])
  expect(ofLine('scheduler').steps).toHaveLength(2)

  const { steps, groups } = ofLine('kube-proxy')
  const rules = steps.map(({ pick }) => recordsOf(lab, 'rule-change', { subject, pick }).focus[0]!.facts.endpoints)
  expect(rules).toEqual([2, 2, 2])
  expect(steps.map(({ isIntermediate }) => isIntermediate)).toEqual([false, false, false])
  const added = groups.find(({ title }) => title.startsWith('Added'))!
  expect(added.items.map(({ isIntermediate }) => isIntermediate)).toEqual([true, true, true])
})

test('an idle component names the last command that it worked for', async () => {
  await run('kubectl scale deployment shop --replicas=3')
  const { id } = lastCommand(lab)
  await run('kubectl create configmap settings')
  expect(work('scheduler')).toMatchObject({ groups: [], idleReason: 'created no pod', last: { follow: id } })
  await run('kubectl create service externalname far --external-name=example.com')
  const learned = lastCommand(lab)
  await run('kubectl get services')
  expect(work('dns').last).toMatchObject({ follow: learned.id })
})

test('a failure names no cause', async () => {
  await run('kubectl run bad --image=nginx:nope')
  expect(work('kubelet').groups).toMatchObject([{ title: 'Tried to start 1 pod', failed: true }])
  expect(titles('runtime')).toEqual(['Set up the network of 1 pod', 'Failed to pull 1 image'])
})

test('a scheduler that is not running gets no excuse', async () => {
  await run('mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/')
  await run('kubectl run waiting --image=nginx')
  expect(work('scheduler')).toMatchObject({ groups: [], steps: [], idleReason: undefined, partial: false })
})

test('an election is work, although it writes no object', async () => {
  const own = await bootedLab({ spec: standardSpec('election', 1, 1) })
  await own.cluster.kernel.runFor(30_000)
  own.cluster.fault({ type: 'kill', processId: 'kube-scheduler@controlplane' })
  await own.cluster.kernel.runFor(40_000)
  const { history } = own.cluster.observer
  const subject = { type: 'command', id: history.commands.list().find(({ origin }) => origin === 'fault')!.id } as const
  expect(workOf(history, { component: 'scheduler', subject }).groups).toMatchObject([
    { items: [{ label: 'controlplane', pick: { kind: 'component-decision' } }] },
  ])
  await own.cluster.stop()
})
