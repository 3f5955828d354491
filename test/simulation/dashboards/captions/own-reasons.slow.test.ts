import { beforeAll, expect, test } from 'vitest'
import { standardSpec, withCloud } from '../../../../main/cluster/spec/spec.ts'
import type { Subject } from '../../../../preload/contract/history.ts'
import { naming } from '../../../support/facts.ts'
import { runInSequence } from '../../../support/sequence.ts'
import { lastCommand, storyOf } from '../../support/history.ts'
import { createLab } from '../../support/simulated-lab.ts'
import { runOnMachine } from '../../support/test-terminal.ts'
import { judgePicture } from './picture-judge.ts'

const lab = createLab({ spec: withCloud(standardSpec('test', 1, 2)) })
const { cluster } = lab

runInSequence()

beforeAll(async () => {
  cluster.boot()
  await lab.settle(cluster.ready)
  await cluster.kernel.runFor(20_000)
})

/** The sentences of a story whose steps all have their own picture. */
function sentencesOf(subject: Subject): string {
  const story = storyOf(lab, subject)
  const { steps } = story
  const faults = new Set<string>()
  const check = (sentence: string, holds: boolean, truth: string): void => {
    if (!holds) faults.add(`"${sentence}" But ${truth}`)
  }
  for (const step of steps) judgePicture({ lab, subject, story, at: undefined, step, check })
  expect.soft([...faults]).toEqual([])
  return steps.map(({ sentence }) => sentence).join('\n')
}

async function run(line: string, waitMs = 30_000): Promise<string> {
  const { code, err } = await runOnMachine(lab, line, 'controlplane')
  expect(code, err).toBe(0)
  const subject = lastCommand(lab)
  await cluster.kernel.runFor(waitMs)
  return sentencesOf(subject)
}

const apply = (yaml: string): string => `kubectl apply -f - <<'EOF'\n${yaml}\nEOF`
const workload = (kind: string, name: string, more = ''): string =>
  apply(`{apiVersion: apps/v1, kind: ${kind}, metadata: {name: ${name}}, spec: {${more} selector: {matchLabels: {app: ${name}}},
  template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: a, image: nginx}]}}}}`)

test('a rolling update names maxSurge, maxUnavailable and the available pods', async () => {
  await run('kubectl create deployment web --image=nginx --replicas=3')
  await run('kubectl expose deployment web --port=80 --type=LoadBalancer')
  const story = await run('kubectl rollout restart deployment web', 60_000)
  expect(story).toMatch(naming(4, 'maxSurge', 1, 3))
  expect(story).toMatch(naming(3, 'maxUnavailable', 0, 4))
})

test('admission charges a quota, and a namespace’s deletion draws each kind', async () => {
  await run('kubectl create namespace shop')
  await run('kubectl -n shop create quota size --hard=pods=5')
  const story = await run('kubectl -n shop create deployment till --image=nginx')
  expect(story).toMatch(naming('admission', 'API server', 'ResourceQuota size'))
  expect(story).not.toMatch(/ReplicaSet controller .*ResourceQuota/)
  expect(await run('kubectl delete namespace shop')).toMatch(
    naming('Namespace shop', 'being deleted', 'Deployment till'),
  )
})

test('the workload controllers give their figures', async () => {
  const claims =
    'volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}],'
  const stateful = await run(workload('StatefulSet', 'db', claims), 60_000)
  expect(stateful).toMatch(naming('StatefulSet db', 1, 'none'))
  expect(stateful).toMatch(naming('data-db-0', '1Gi'))
  expect(await run(workload('DaemonSet', 'agent'))).toMatch(naming('DaemonSet agent', 2, 'nodes', 'none'))
  expect(await run('kubectl rollout restart daemonset agent')).toMatch(naming('maxUnavailable', 1, 0, 2))
  expect(await run('kubectl create job once --image=busybox -- true')).toMatch(naming('Job once', 'one', 'Complete'))
  await run('kubectl create cronjob tick --image=busybox --schedule="* * * * *" -- true', 80_000)
  expect(sentencesOf({ type: 'object', key: 'CronJob/default/tick' })).toMatch(/\* \* \* \* \*.*\d\d:\d\d UTC/)
  expect(await run('kubectl delete cronjob/tick statefulset/db daemonset/agent')).toMatch(
    /belonged to (CronJob tick|StatefulSet db|DaemonSet agent)/,
  )
  await run('kubectl delete pvc --all')
})

test('a drain and a budget', async () => {
  await run('kubectl create pdb web --selector=app=web --min-available=2')
  expect(await run('kubectl drain worker-1 --ignore-daemonsets --force --delete-emptydir-data')).toMatch(
    naming('worker-1', 'cordoned', 'controller'),
  )
  await run('kubectl uncordon worker-1')
  await run('kubectl delete pdb web')
})

test('the scheduler says whom it preempted, and for whom', async () => {
  const pod = (name: string, spec = ''): string =>
    apply(`{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {${spec} nodeSelector: {kubernetes.io/hostname: worker-1},
  containers: [{name: a, image: nginx, ports: [{containerPort: 80, hostPort: 8080}]}]}}`)
  await run('kubectl create priorityclass urgent --value=1000')
  await run(pod('low'))
  expect(await run(pod('high', 'priorityClassName: urgent,'), 60_000)).toMatch(
    naming('Pod high', 1000, 'worker-1', 0, 'preemption', 'Pod low'),
  )
})

test('the kubelet gives the figures of an eviction', async () => {
  const command = '[sh, -c, "dd if=/dev/zero of=/tmp/x bs=1M count=20; sleep 999"]'
  await run(
    apply(`{apiVersion: v1, kind: Pod, metadata: {name: hog}, spec: {containers: [{name: a, image: busybox, command: ${command},
  resources: {limits: {ephemeral-storage: 10Mi}}}]}}`),
    60_000,
  )
  expect(sentencesOf({ type: 'object', key: 'Pod/default/hog' })).toMatch(naming('20Mi', 'eviction', '10Mi'))
})

test('a node’s death names the grace period and the toleration', async () => {
  cluster.fault({ type: 'powerOff', machine: 'worker-2' })
  await cluster.kernel.runFor(420_000)
  const story = sentencesOf(lastCommand(lab))
  expect(story).toMatch(naming('heartbeat', '50 s', 'grace period', '50 s'))
  expect(story).toMatch(naming('unreachable', 'worker-2', '300 s'))
})
