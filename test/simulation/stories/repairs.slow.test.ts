import { beforeAll, expect, test } from 'vitest'
import { storySnapshots } from '../../../main/cluster/lab-snapshot.ts'
import { tellStory } from '../../../main/explain/story/story.ts'
import { naming } from '../../support/facts.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'
import { applying, begunBy, newestStory, type LabStory } from './lab-story.ts'

let lab: SimulatedLab
async function run(line: string, waitMs = 40_000): Promise<LabStory> {
  const { code, err } = await runOnMachine(lab, line, 'controlplane')
  expect(code, err).toBe(0)
  await lab.cluster.kernel.runFor(waitMs)
  return newestStory(lab)
}
const typesOf = ({ steps }: LabStory, object: RegExp): string[] =>
  steps.filter(({ about }) => about.some((key) => object.test(key))).map(({ type }) => type)

beforeAll(async () => {
  lab = await bootedLab({ workers: 2 })
  await lab.cluster.kernel.runFor(70_000)
})

test('a repair says which problem it ended, unless diagnoses are hidden', async () => {
  await run('kubectl create deployment db --image=postgres')
  const { outcome, subject } = await run('kubectl set env deployment/db POSTGRES_PASSWORD=example')
  expect(outcome).toMatchObject({ state: 'done', isDiagnosis: true })
  expect(outcome.sentence).toMatch(naming('POSTGRES_PASSWORD'))
  const hidden = tellStory(
    lab.cluster.observer.history,
    { subject, deltas: false, diagnoses: false },
    storySnapshots(lab.cluster),
  )
  expect(hidden.outcome.sentence).not.toContain('POSTGRES_PASSWORD')
  expect((await run('kubectl scale deployment db --replicas=2')).outcome.isDiagnosis).toBe(false)
})

test('a binding’s story has the pod whose request it allows, and its deletion the refusal', async () => {
  const list =
    'curl -fsk -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)" https://kubernetes/api/v1/namespaces/default/pods >/dev/null'
  const container = (name: string, script: string): object => ({
    name,
    image: 'curlimages/curl',
    command: ['sh', '-c', script],
  })
  const spec = {
    initContainers: [container('first', `until ${list}; do sleep 3; done`)],
    containers: [container('main', `while true; do ${list}; sleep 3; done`)],
  }
  await run(applying({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'lister' }, spec }))
  const granted = await run('kubectl create rolebinding reads --clusterrole=view --serviceaccount=default:default')
  expect(granted.chapters[0].sentence).toMatch(naming('ClusterRole view', 'ServiceAccount default'))
  expect(typesOf(granted, /lister$/)).toEqual(expect.arrayContaining(['decided', 'phase']))
  const revoked = await run('kubectl delete rolebinding reads')
  expect(revoked.steps.filter(({ failed }) => failed).map(({ about }) => about)).toEqual([['Pod/default/lister']])
})

test('a CronJob’s runs belong to the repair that lets them run, and later to themselves', async () => {
  await run(`kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- true`, 0)
  await lab.cluster.kernel.runFor(70_000)
  await run('mv /etc/kubernetes/manifests/kube-controller-manager.yaml /tmp/', 120_000)
  const repair = await run('mv /tmp/kube-controller-manager.yaml /etc/kubernetes/manifests/', 400_000)
  const jobs = new Set(
    repair.steps
      .filter(({ type }) => type === 'created')
      .flatMap(({ about }) => about.filter((key) => key.startsWith('Job/'))),
  )
  expect(jobs.size).toBeGreaterThanOrEqual(3)
  expect(jobs.size).toBeLessThanOrEqual(5)
  expect(newestStory(lab, begunBy('CronJob tick')).chapters.length).toBeGreaterThan(0)
})

test('a label’s story has the call that a policy now allows', async () => {
  const ingress = [{ from: [{ podSelector: { matchLabels: { access: 'yes' } } }] }]
  await run('kubectl run web --image=nginx --port=80 --expose')
  await run(`kubectl run client --image=busybox -- sh -c 'while true; do wget -qO- -T2 web; sleep 3; done'`)
  const spec = { podSelector: { matchLabels: { run: 'web' } }, ingress }
  const policy = await run(
    applying({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'few' }, spec }),
    70_000,
  )
  expect(policy.chapters[0].sentence).toMatch(/run=web.*access=yes/)
  expect(typesOf(await run('kubectl label pod client access=yes'), /client$/)).toContain('allowed')
})

test('a command that fails without a refused request is told with its own error', async () => {
  await run('kubectl run bare --image=nginx', 10_000)
  await runOnMachine(lab, 'kubectl scale pod bare --replicas=2; kubectl drain worker-1 worker-2', 'controlplane')
  expect(newestStory(lab).outcome).toMatchObject({
    state: 'failed',
    sentence: expect.stringContaining('unable to drain'),
  })
  await run('kubectl uncordon worker-1 worker-2')
})

test('a deleted Service’s story has the removal of its rules', async () => {
  await run('kubectl run spare --image=nginx --port=80 --expose')
  expect(typesOf(await run('kubectl delete service spare'), /^Service.*spare$/)).toContain('rules')
})

test('Helm says that its timeout ended the wait', async () => {
  await run('helm create /tmp/shop')
  await runOnMachine(lab, 'helm install shop /tmp/shop --set image.tag=absent --wait --timeout 20s', 'controlplane')
  expect(newestStory(lab).outcome).toMatchObject({
    state: 'failed',
    sentence: expect.stringMatching(/Deployment shop.* 20 s/),
  })
})
