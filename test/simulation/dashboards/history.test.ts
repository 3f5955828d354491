import { beforeAll, expect, test } from 'vitest'
import { runInSequence } from '../../support/sequence.ts'
import { lastCommand, recordsOf, storyOf } from '../support/history.ts'
import { bootedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'

let lab

runInSequence()

beforeAll(async () => {
  lab = await bootedLab()
  await lab.cluster.kernel.runFor(20_000)
})

async function run(line) {
  await runOnMachine(lab, line, 'controlplane')
  await lab.cluster.kernel.runFor(40_000)
  return lastCommand(lab)
}
const commands = () => lab.cluster.observer.history.commands.list()
const titles = (subject, at?) => storyOf(lab, subject, at).steps.map(({ actor, title }) => `${actor}: ${title}`)

test.each([
  ['kubectl get pods', { title: 'kubectl get', exitCode: 0, notable: false }],
  ['kubectl get pods | grep nothing', { title: 'kubectl get', exitCode: 0, notable: false }],
  ['kubectl gte pods', { argv: ['kubectl', 'gte', 'pods'], exitCode: 1, failed: true, rootIds: [] }],
  ['kubectl create configmap a', { changed: true, failed: false, notable: true }],
  ['kubectl create configmap a', { changed: false, failed: true, notable: true }],
  ['kubectl create configmap b --dry-run=server', { changed: false, notable: false }],
  [
    'kubectl -n default create configmap c --dry-run=server',
    { invocation: { program: 'kubectl', subcommands: ['create', 'configmap'] } },
  ],
  ['ssh worker-1 crictl ps', { title: 'crictl ps', machine: 'worker-1', exitCode: 0 }],
])('logs %s', async (line, summary) => {
  await run(line)
  expect(commands()[0]).toMatchObject(summary)
})

test('keeps a lesson’s scripts out, also through ssh', async () => {
  const before = commands().length
  await run(
    'export ORRERY_UNTRACED=1; kubectl create configmap fault; ssh worker-1 crictl ps; ssh controlplane kubectl get pods',
  )
  expect(commands()).toHaveLength(before)
  expect(storyOf(lab, { type: 'object', key: 'ConfigMap/default/fault' })).toMatchObject({ steps: [], partial: true })
})

test('tells a pod’s life, from the command that led to it until its deletion', async () => {
  await run('kubectl create service clusterip web --tcp=80')
  const created = await run('kubectl create deployment web --image=nginx --replicas=3')
  const pod = { type: 'object', key: storyOf(lab, created).lead }
  const running = lab.cluster.kernel.now()
  await run('kubectl scale deployment web --replicas=0')
  const start = [
    'kubectl: Request sent',
    'Deployment controller: ReplicaSet created',
    'ReplicaSet controller: Pod created',
    'scheduler: Pod scheduled',
    'kubelet: Pod Ready',
    'EndpointSlice controller: Endpoints ready',
  ]
  const end = [
    'kubectl: Request sent',
    'Deployment controller: ReplicaSet scaled down',
    'ReplicaSet controller: Pod terminating',
    'EndpointSlice controller: Endpoints withdrawn',
    'kubelet: Pod deleted',
  ]
  const main = (all) => all.filter((title) => [...start, ...end].includes(title))
  expect(main(titles(pod))).toEqual([...start, ...end])
  expect(main(titles(pod, running))).toEqual(start)
  expect(storyOf(lab, pod).partial).toBe(false)
  expect(storyOf(lab, pod).steps.map(({ sentence }) => sentence)).toContainEqual(expect.stringContaining('from 3 to 0'))
})

test('gives a picture the request of the step, for the pod that stands for the command', async () => {
  const subject = await run('kubectl scale deployment web --replicas=4')
  const { steps, lead } = storyOf(lab, subject)
  const step = steps.find(({ component }) => component === 'scheduler')
  const { focus } = recordsOf(lab, 'request', { subject, step: step.focus })
  expect(focus.map(({ objects, facts }) => [objects, facts.summary.resource])).toEqual([[[lead], 'pods/binding']])
})

test('finds the pods of a Deployment, and says that an older object’s start is unknown', () => {
  const { records } = recordsOf(lab, 'request', { subject: { type: 'object', key: 'Deployment/default/web' } })
  expect(records.filter(({ facts }) => facts.summary.resource === 'pods/binding')).toHaveLength(7)
  expect(storyOf(lab, { type: 'command', id: 'unknown' })).toMatchObject({ steps: [], partial: true })
})
