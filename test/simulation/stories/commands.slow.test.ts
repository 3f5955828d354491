import { beforeAll, describe, expect, test } from 'vitest'
import { naming } from '../../support/facts.ts'
import { judgePicture } from '../dashboards/captions/picture-judge.ts'
import { runInSequence } from '../../support/sequence.ts'
import { adminShell } from '../support/admin-shell.ts'
import { storyOf } from '../support/history.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'
import { outcomeClaims } from './story-judge.ts'
import { applying, codeOf, codesOf, inOrder, probedWeb, newestStory, type LabStory } from './lab-story.ts'

let lab: SimulatedLab
const { ok } = adminShell(() => lab)
async function run(line: string, waitMs = 30_000): Promise<LabStory> {
  expect(await runOnMachine(lab, line, 'controlplane')).toMatchObject({ code: 0 })
  await lab.cluster.kernel.runFor(waitMs)
  return newestStory(lab)
}

/** For the test of wording. */
const kept: Record<string, LabStory> = {}

runInSequence()
beforeAll(async () => {
  lab = await bootedLab()
  await lab.cluster.kernel.runFor(20_000)
  await run(probedWeb, 70_000)
})

test('follows a rolling restart through the readiness probe, and tells its repetition once', async () => {
  const { subject, chapters, outcome } = await run('kubectl rollout restart deployment web', 70_000)
  const every = storyOf(lab, subject, undefined, true).chapters
  expect(codesOf(every)).toMatch(
    inOrder(
      'Deployment updated',
      'ReplicaSet created',
      'Pod created',
      'Pod bound',
      'Pod called StartContainer',
      'Pod phase Ready',
      'ReplicaSet scaled down',
      'repetition',
    ),
  )
  const ready = every.find((each) => codeOf(each) === 'Pod phase Ready')!
  expect(ready.sentence).toMatch(naming('readiness probe', `web-…${ready.about[0]!.slice(-6)}`))
  expect(chapters.filter((each) => codeOf(each) === 'repetition')).toEqual([chapters.at(-1)])
  expect(chapters.at(-1)!.steps.find((step) => codeOf(step) === 'Pod phase Ready')!.about).toHaveLength(2)
  expect(outcome.state).toBe('done')
  expect(outcome.sentence).toMatch(naming('Service web', 3))
})

test('wording: it is a restart only when the time of the restart is new', async () => {
  const asked = async (line: string): Promise<string> =>
    (await run(line, 70_000)).steps.map(({ sentence }) => sentence).join('\n')
  expect(await asked('kubectl rollout restart deployment web')).toContain('restart Deployment web')
  const removal = '{"spec":{"template":{"metadata":{"annotations":{"kubectl.kubernetes.io/restartedAt":null}}}}}'
  expect(await asked(`kubectl patch deployment web -p '${removal}'`)).toMatch(
    /remove the annotation \S+restartedAt from the pod template of Deployment web/,
  )
})

test('tells the replacement of pods that are deleted together as one burst', async () => {
  await run('kubectl create deployment burst --image=nginx --replicas=5 && kubectl expose deployment burst --port=80')
  const { chapters } = await run('kubectl delete pods -l app=burst')
  expect(chapters[1]!.steps.find((step) => codeOf(step) === 'Pod created')!.about).toHaveLength(5)
  expect(codesOf(chapters)).not.toContain('repetition')
})

test('a second deletion that shortens the grace period is a deletion, and ends with the pod', async () => {
  await run('kubectl run stubborn --image=busybox -- sleep 9999', 10_000)
  await run('kubectl delete pod stubborn --wait=false', 10_000)
  const story = await run('kubectl delete pod stubborn --now')
  expect(codesOf(story.steps)).toMatch(inOrder('Pod terminating', 'Pod shut down', 'Pod deleted'))
  expect(codesOf(story.steps)).not.toContain('Pod updated')
})

test('wording: deleting a mirror pod stops and replaces no container', async () => {
  const { chapters, steps, outcome } = await run('kubectl delete pod -n kube-system kube-scheduler-controlplane')
  expect(codesOf(steps)).toMatch(inOrder('Pod terminating', 'Pod deleted', 'Pod created'))
  const text = [outcome.title, ...[...chapters, ...steps].map(({ sentence }) => sentence)].join('\n')
  expect(text).toContain('no container stops')
  expect(text).not.toMatch(/have stopped|s to stop|replaced/)
})

test('wording: a pod that a Node owns is no mirror pod', async () => {
  const uid = (await ok('kubectl get node worker-1 -o jsonpath={.metadata.uid}')).trim()
  const metadata = { name: 'owned', ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: 'worker-1', uid }] }
  await run(
    applying({ apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers: [{ name: 'a', image: 'nginx' }] } }),
  )
  const { steps } = await run('kubectl delete pod owned')
  expect(codesOf(steps)).toMatch(inOrder('Pod terminating', 'Pod deleted'))
  expect(steps.map(({ sentence }) => sentence).join('\n')).not.toMatch(/mirror|no container stops/)
})

test('starts a pod only after its claim is bound and it is scheduled', async () => {
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
  const containers = [{ name: 'a', image: 'nginx', volumeMounts: [{ name: 'f', mountPath: '/data' }] }]
  const volumes = [{ name: 'f', persistentVolumeClaim: { claimName: 'files' } }]
  const { steps, outcome } = await run(
    applying(
      { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'files' }, spec: claim },
      { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'writer' }, spec: { containers, volumes } },
    ),
  )
  expect(codesOf(steps)).toMatch(
    inOrder(
      'PersistentVolume created',
      'PersistentVolumeClaim reached Bound',
      'Pod bound',
      'Pod called StartContainer',
    ),
  )
  const binding = steps.find(({ type, about }) => type === 'bound' && about[0] === 'Pod/default/writer')!
  expect(binding.sentence).toMatch(naming('Pod writer', 'claim'))
  expect(outcome.state).toBe('done')
  await run('kubectl delete pod writer')
})

test('draws the Deployment that the namespace controller deletes', async () => {
  await run('kubectl create namespace shop; kubectl -n shop create deployment till --image=nginx')
  const story = await run('kubectl delete namespace shop')
  const { steps, subject, outcome } = story
  const step = steps.find(
    ({ actor, about }) => actor === 'namespace controller' && about.includes('Deployment/shop/till'),
  )!
  expect(step).toMatchObject({
    type: 'deleted',
    component: 'controllers',
    focus: { objects: ['Deployment/shop/till'] },
  })
  judgePicture({
    lab,
    subject,
    story,
    at: undefined,
    step,
    check: (_, holds, truth) => expect(holds, truth).toBe(true),
  })
  expect(outcome.type).toBe('done')
})

test('begins a drain with the cordon', async () => {
  const { steps, chapters, outcome } = await run('kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data')
  expect(chapters[0]!.steps).toContainEqual(expect.objectContaining({ type: 'cordoned', about: ['Node//worker-1'] }))
  expect(codesOf(steps)).toMatch(
    inOrder('Node cordoned', 'Pod terminating', 'Pod created', 'Pod bound', 'Pod phase Ready'),
  )
  expect(outcome).toMatchObject({ state: 'done', title: expect.stringContaining('worker-1') })
  await run('kubectl uncordon worker-1')
})

test('shows the Ready pod that helm install --wait waited for', async () => {
  const { chapters, steps, outcome } = await run('cd; helm create shop; helm install shop ./shop --wait')
  expect(chapters[0]!.title).toMatch(naming(4))
  expect(codesOf(steps)).toMatch(inOrder('Pod called StartContainer', 'Pod phase Ready', 'Secret updated'))
  expect(outcome.state).toBe('done')
  expect(outcome.sentence).toMatch(naming('Service shop', 1))
})

test('ends with the API server’s own work on a CustomResourceDefinition', async () => {
  const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }]
  const spec = { group: 'example.com', scope: 'Cluster', names: { kind: 'Box', plural: 'boxes' }, versions }
  const [apiVersion, kind] = ['apiextensions.k8s.io/v1', 'CustomResourceDefinition']
  const created = await run(applying({ apiVersion, kind, metadata: { name: 'boxes.example.com' }, spec }), 5_000)
  expect([created.chapters.map(codeOf), created.outcome.state]).toEqual([[`${kind} created`, `${kind} noted`], 'done'])
  expect(created.chapters[1]!.sentence).toMatch(naming('boxes', 'served'))
  kept.removal = await run('kubectl delete crd boxes.example.com', 5_000)
  expect(kept.removal.outcome.state).toBe('done')
})

test('wording: the judge can read what outcomes claim', async () => {
  const claims = ({ outcome }: LabStory, pattern: RegExp) =>
    [...`${outcome.title}. ${outcome.sentence}`.matchAll(pattern)].map(([, ...groups]) => groups)
  expect(claims(await run('kubectl scale deployment burst --replicas=2'), outcomeClaims.ready)).toEqual([
    ['burst', '2'],
  ])
  expect(claims(await run('kubectl set image deployment/burst nginx=nginx:1.27'), outcomeClaims.runs)).toEqual([
    ['burst', 'nginx:1.27'],
  ])
  expect(claims(kept.removal, outcomeClaims.gone)).toEqual([['CustomResourceDefinition', 'boxes.example.com']])
})

describe('a kubectl outside the lab', () => {
  const [maps, pods] = ['configmaps', 'pods'].map((resource) => `/api/v1/namespaces/default/${resource}`)
  const named = (name: string, apiVersion = 'v1', kind = 'ConfigMap'): object => ({
    apiVersion,
    kind,
    metadata: { name },
  })
  type Request = readonly [method: string, path: string, code: number, body?: object]
  let sessions = 0

  async function send(command: string, ...requests: Request[]): Promise<LabStory> {
    const headers = {
      'user-agent': 'kubectl/v1.35.0',
      'content-type': 'application/json',
      'kubectl-command': `kubectl ${command}`,
      'kubectl-session': `${++sessions}`,
    }
    for (const [method, path, code, object] of requests) {
      const body = object && { body: new TextEncoder().encode(JSON.stringify(object)) }
      const answer = new Promise((onHead) =>
        lab.cluster.inputs.send({ method, path, headers, ...body }, { onHead, onData: () => {}, onEnd: () => {} }),
      )
      expect(await lab.settle(answer), `${method} ${path}`).toMatchObject({ status: code })
      await lab.cluster.kernel.runFor(3_000)
    }
    return newestStory(lab, ({ title }) => title === `kubectl ${command}`)
  }
  const failures = ({ steps }: LabStory): string[] => steps.filter(({ failed }) => failed).map(({ title }) => title)

  test('has not failed when a 404 confirms a deletion', async () => {
    await ok('kubectl create configmap note; kubectl run guest --image=nginx; sleep 10')
    const eviction = named('guest', 'policy/v1', 'Eviction')
    for (const story of [
      await send('delete', ['DELETE', `${maps}/note`, 200], ['GET', `${maps}/note`, 404]),
      await send('drain', ['POST', `${pods}/guest/eviction`, 201, eviction], ['GET', `${pods}/guest`, 404]),
    ])
      expect([story.outcome.state, failures(story)]).toEqual(['done', []])
    const { outcome, steps } = await send('wait', ['GET', `${pods}/guest`, 404])
    expect([outcome.state, steps[0]!.failed]).toEqual(['done', false])
  })

  test('has failed when it deletes what is not there', async () => {
    expect((await send('delete', ['DELETE', `${maps}/note`, 404])).outcome.state).toBe('failed')
  })

  test('has failed when the first object of an apply is refused, and not when both are created', async () => {
    const create = (name: string, code: number): Request[] => [
      ['GET', `${maps}/${name}`, 404],
      ['POST', maps, code, named(name)],
    ]
    const { outcome, chapters } = await send('apply', ...create('Bad', 422), ...create('good', 201))
    expect(chapters.map(codeOf)).toEqual(['rejected', 'ConfigMap created'])
    expect(chapters[0]!.title).toMatch(naming(422))
    expect(outcome).toMatchObject({ state: 'failed', sentence: expect.stringContaining('metadata.name') })
    expect((await send('apply', ...create('one', 201), ...create('two', 201))).outcome.state).toBe('done')
  })
})
