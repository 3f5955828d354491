/** Holds the workloads' pictures against their controllers. SEED and COUNT choose other random objects. */
import { beforeAll, expect, test } from 'vitest'
import type {
  CronJob,
  DaemonSet,
  Deployment,
  Job,
  Node,
  Pod,
  PodSpec,
  PodTemplateSpec,
  StatefulSet,
} from '../../../main/api/generated/types.ts'
import { daemonSetKind } from '../../../main/api/kinds/apps/daemon-set.ts'
import { deploymentKind } from '../../../main/api/kinds/apps/deployment.ts'
import { replicaSetKind } from '../../../main/api/kinds/apps/replica-set.ts'
import { statefulSetKind } from '../../../main/api/kinds/apps/stateful-set.ts'
import { cronJobKind } from '../../../main/api/kinds/batch/cron-job.ts'
import { jobKind } from '../../../main/api/kinds/batch/job.ts'
import { nodeKind } from '../../../main/api/kinds/core/cluster/node.ts'
import { podKind } from '../../../main/api/kinds/core/pod/pod.ts'
import type { Kind } from '../../../main/api/kinds/kind.ts'
import type { KubeObject } from '../../../main/api/machinery/object.ts'
import { isPodActive, isPodReady } from '../../../main/api/machinery/pod.ts'
import { replicasOf, sumOf } from '../../../main/api/workloads/deployment/replicas.ts'
import { Random } from '../../../main/kernel/random.ts'
import { workloadHistory } from '../../../main/explain/observer/timeline/workload-history.ts'
import type { WorkloadHistory } from '../../../preload/contract/topics/pod-lives.ts'
import { deploymentProgress, rolloutOf } from '../../../renderer/objects/answers/rollout/deployment-progress.ts'
import { podsOf, type Progress } from '../../../renderer/objects/answers/rollout/progress.ts'
import { statefulSetProgress } from '../../../renderer/objects/answers/rollout/stateful-set-progress.ts'
import { daemonSetNodes } from '../../../renderer/objects/candidates/daemon-set-nodes.ts'
import { cronJobModel } from '../../../renderer/objects/pictures/workloads/cron-job.ts'
import { jobModel } from '../../../renderer/objects/pictures/workloads/job.ts'
import { replacementsIn } from '../../../renderer/objects/pictures/workloads/lives.ts'
import { availableIn, countSteps } from '../../../renderer/objects/pictures/workloads/pod-counts.ts'
import type { ObjectReader } from '../../../main/explain/objects/relations/object-reader.ts'
import { referenceTo } from '../../../main/explain/objects/object.ts'
import { readerOf } from '../../../renderer/testing/object-reader.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

const seed = Number(process.env['SEED'] ?? 1)
const count = Number(process.env['COUNT'] ?? 6)
const random = new Random(seed)
const pick = <const T>(...items: readonly T[]): T => items[random.below(items.length)] as T
const namesOf = (prefix: string): string[] => Array.from({ length: count }, (_, index) => `${prefix}${index}`)
const namespace = 'default'
let lab: SimulatedLab

beforeAll(async () => {
  lab = await bootedLab({ seed, freeze: false })
})

const now = (): number => lab.cluster.kernel.now()
const run = (ms: number): Promise<unknown> => lab.cluster.kernel.runFor(ms)
/** Without a request, so that no time passes between two lists. */
const list = <T extends KubeObject>(kind: Kind<T>, at = now()): T[] =>
  lab.cluster.timeline.objects.list(kind.storagePrefix ?? '', kind.namespaced ? namespace : '', at) as T[]
const snapshot = (): ObjectReader => readerOf([...list(podKind), ...list(replicaSetKind)])
const patch = <T extends KubeObject>(kind: Kind<T>, name: string, body: object): Promise<T> =>
  lab.settle(lab.client.patch(kind, name, kind.namespaced ? namespace : undefined, 'merge', body))

function create<T extends KubeObject>(kind: Kind<T>, name: string, spec: object): Promise<T> {
  const object = { apiVersion: `${kind.group}/v1`, kind: kind.kind, metadata: { name, namespace }, spec }
  return lab.settle(lab.client.create(kind, object as unknown as T))
}

function selected(
  name: string,
  spec: Partial<PodSpec> = {},
  delaySeconds = 0,
): { selector: object; template: PodTemplateSpec } {
  const probe = delaySeconds > 0 && {
    readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: delaySeconds, periodSeconds: 2 },
  }
  const containers = [{ name: 'c', image: 'nginx:1.27', ...probe }]
  return {
    selector: { matchLabels: { app: name } },
    template: { metadata: { labels: { app: name } }, spec: { containers, ...spec } },
  }
}

const script = (line: string): PodTemplateSpec => ({
  spec: {
    restartPolicy: 'Never',
    terminationGracePeriodSeconds: 1,
    containers: [{ name: 'c', image: 'busybox:1.36', command: ['sh', '-c', line] }],
  },
})

function historyOf(workload: KubeObject): WorkloadHistory {
  const query = { ...referenceTo(workload), uid: workload.metadata.uid ?? '' }
  const history = workloadHistory(lab.cluster.timeline.objects, query, 0, now())
  if (!history) throw new Error('no history')
  return history
}

async function removeAll(...kinds: readonly Kind[]): Promise<void> {
  for (const kind of kinds)
    await lab.settle(lab.client.deleteCollection(kind, { namespace, propagationPolicy: 'Background' }))
  await lab.pollEachSecond(() => list(podKind).length === 0, 120_000, 'the pods to go')
}

test('a rollout stays within the drawn bounds, and takes no step while its verdict waits', async () => {
  for (const name of namesOf('deploy')) {
    const rollingUpdate = pick(
      { maxSurge: 1, maxUnavailable: 0 },
      { maxSurge: 0, maxUnavailable: 1 },
      { maxSurge: '50%', maxUnavailable: '34%' },
      {},
    )
    const strategy = random.chance(0.25) ? { type: 'Recreate' } : { rollingUpdate }
    await create(deploymentKind, name, {
      ...selected(name, {}, pick(0, 3)),
      replicas: 1 + random.below(4),
      minReadySeconds: pick(0, 0, 4),
      strategy,
    })
  }
  for (const name of namesOf('set').slice(0, count / 2)) {
    const updateStrategy = pick({ type: 'OnDelete' }, {}, { rollingUpdate: { partition: 1 } })
    const settings = {
      podManagementPolicy: pick('OrderedReady', 'Parallel'),
      minReadySeconds: pick(0, 3),
      updateStrategy,
    }
    await create(statefulSetKind, name, {
      ...selected(name, {}, pick(0, 3)),
      ...settings,
      replicas: 2 + random.below(2),
    })
  }
  function states(): { name: string; progress: Progress; pods: Pod[] }[] {
    const reader = snapshot()
    const pods = list(podKind)
    const progressOf = (each: Deployment | StatefulSet): Progress =>
      each.kind === 'Deployment'
        ? deploymentProgress(rolloutOf(each as Deployment, reader), now())
        : statefulSetProgress(each as StatefulSet, reader, now())
    return [...list(deploymentKind), ...list(statefulSetKind)].map((each) => ({
      name: each.metadata.name,
      progress: progressOf(each),
      pods: pods.filter(({ metadata }) => metadata.labels?.['app'] === each.metadata.name),
    }))
  }
  await lab.pollEachSecond(() => states().every(({ progress }) => progress.wait === 'nothing'), 120_000)
  await run(2_000)
  const startedAt = now()
  const template = { metadata: { annotations: { version: '2' } } }
  for (const { metadata } of list(deploymentKind))
    await patch(deploymentKind, metadata.name, { spec: { template, paused: metadata.name === 'deploy0' } })
  for (const { metadata } of list(statefulSetKind)) await patch(statefulSetKind, metadata.name, { spec: { template } })

  const seen = new Set<string>()
  const activeUids = (pods: readonly Pod[]): unknown[] => pods.filter(isPodActive).map(({ metadata }) => metadata.uid)
  const isResting = ({ wait }: Progress): boolean => ['nothing', 'pause', 'partition', 'on-delete'].includes(wait)
  const waitKey = ({ wait, pods = [] }: Progress): string => [wait, ...pods.map(({ metadata }) => metadata.uid)].join()
  let before = states()
  const stalls = new Map<string, number>()
  for (let restingSamples = 0; restingSamples < 6;) {
    expect(now() - startedAt).toBeLessThan(180_000)
    await run(500)
    const after = states()
    for (const [index, { name, progress, pods }] of after.entries()) {
      const earlier = before[index] ?? { progress, pods }
      const what = `${name}: ${progress.sentence}`
      seen.add(progress.wait)
      if (progress.wait === 'readiness') expect(progress.pods?.map(isPodReady), what).not.toContain(true)
      if (progress.wait === 'min-ready') expect(progress.until, what).toBeGreaterThan(now())
      const isSameWait = progress.wait !== 'controller' && waitKey(progress) === waitKey(earlier.progress)
      if (isSameWait) expect(activeUids(pods), what).toEqual(activeUids(earlier.pods))
      // Where nothing holds the controller back, it acts.
      const isStalled = progress.wait === 'controller' && progress.sentence === earlier.progress.sentence
      stalls.set(name, isStalled ? (stalls.get(name) ?? 0) + 1 : 0)
      expect(stalls.get(name), what).toBeLessThan(6)
    }
    restingSamples = after.every(({ progress }) => isResting(progress)) ? restingSamples + 1 : 0
    before = after
  }
  expect([...seen]).toEqual(expect.arrayContaining(['nothing', 'pause', 'readiness']))

  for (const deployment of list(deploymentKind)) {
    const { lives, bounds } = historyOf(deployment)
    const steps = countSteps(lives, startedAt, now())
    const { name } = deployment.metadata
    expect(bounds).toHaveLength(1)
    expect(lives).toHaveLength((deployment.spec?.replicas ?? 0) * (name === 'deploy0' ? 1 : 2))
    expect(replacementsIn(lives), name).toEqual([])
    // maxSurge bounds the ReplicaSets' sizes. A busy controller can create a new pod just before it deletes an old one.
    const podsMax = bounds[0]?.podsMax ?? 0
    for (const [index, { time, total }] of steps.entries()) {
      const sets = list(replicaSetKind, time).filter(({ metadata }) => metadata.labels?.['app'] === name)
      expect(sumOf(sets, replicasOf), name).toBeLessThanOrEqual(podsMax)
      if (total > podsMax) expect((steps[index + 1]?.time ?? Infinity) - time, name).toBeLessThan(1_000)
    }
    expect(Math.min(...steps.map(availableIn)), name).toBeGreaterThanOrEqual(bounds[0]?.availableMin ?? Infinity)
    expect(steps.map(availableIn).at(-1), name).toBe(deployment.status?.availableReplicas)
  }
  await removeAll(deploymentKind, statefulSetKind)
})

test('a deleted or released pod is paired with its replacement, and a scaled one is not', async () => {
  const deployment = await create(deploymentKind, 'web', { ...selected('web'), replicas: 3 })
  const set = await create(statefulSetKind, 'db', { ...selected('db'), replicas: 1 })
  await run(10_000)
  for (const replicas of [2, 3]) {
    await patch(deploymentKind, 'web', { spec: { replicas } })
    await run(5_000)
  }
  const webPods = (): string[] =>
    list(podKind).flatMap(({ metadata }) => (metadata.labels?.['app'] === 'web' ? metadata.name : []))
  const original = webPods()
  const [deleted = '', released = ''] = original
  for (const name of [deleted, 'db-0']) await lab.settle(lab.client.delete(podKind, name, namespace))
  await run(10_000)
  const [first] = webPods().filter((name) => !original.includes(name))
  await patch(podKind, released, { metadata: { labels: { app: 'none' } } })
  await run(5_000)
  const [second] = webPods().filter((name) => !original.includes(name) && name !== first)
  const pairs = (workload: KubeObject): unknown[] =>
    replacementsIn(historyOf(workload).lives).map(({ old, life }) => [old.name, old.end?.how, life.name])
  expect(pairs(deployment)).toEqual([
    [deleted, 'deleted', first],
    [released, 'released', second],
  ])
  expect(pairs(set)).toEqual([['db-0', 'deleted', 'db-0']])
  await removeAll(deploymentKind, statefulSetKind, podKind)
})

test("a CronJob's next runs, and a Job's next retry, come when they are shown", async () => {
  await create(jobKind, 'failing', { template: script('exit 1'), backoffLimit: 3 })
  const keepsAll = { successfulJobsHistoryLimit: 20, failedJobsHistoryLimit: 20 }
  for (const name of namesOf('cron')) {
    const minute = new Date(now()).getUTCMinutes()
    await create(cronJobKind, name, {
      ...keepsAll,
      schedule: pick(
        '* * * * *',
        '*/2 * * * *',
        '@every 100s',
        `${(minute + 2) % 60},${(minute + 48) % 60} * * * *`,
        '*/2 9,14 * * *',
      ),
      timeZone: pick(undefined, 'Asia/Kathmandu', 'America/New_York'),
      suspend: random.chance(0.15),
      concurrencyPolicy: pick('Allow', 'Forbid', 'Replace'),
      startingDeadlineSeconds: pick(undefined, undefined, 0, 20),
      jobTemplate: { spec: { template: script('true') } },
    })
  }
  await create(cronJobKind, 'held', {
    ...keepsAll,
    schedule: '* * * * *',
    concurrencyPolicy: 'Forbid',
    jobTemplate: { spec: { template: script('sleep 80') } },
  })
  const jobsOf = ({ metadata }: CronJob): Job[] =>
    list(jobKind).filter((job) => job.metadata.ownerReferences?.[0]?.uid === metadata.uid)
  const createdAt = ({ metadata }: KubeObject): number => Date.parse(metadata.creationTimestamp ?? '')
  const shown = list(cronJobKind).map((cronJob) => ({ cronJob, runs: cronJobModel(cronJob, [], now(), 8).runs }))
  const retries = new Set<number>()
  const heldTimes = new Set<number>()
  const failingPods = (): Pod[] => list(podKind).filter(({ metadata }) => metadata.name.startsWith('failing'))
  for (let step = 0; step < 80; step++) {
    await run(3_000)
    const job = list(jobKind).find(({ metadata }) => metadata.name === 'failing') as Job
    const { retryAt } = jobModel(job, failingPods(), now())
    if (retryAt) retries.add(Math.round(retryAt))
    const held = list(cronJobKind).find(({ metadata }) => metadata.name === 'held') as CronJob
    const waiting = cronJobModel(held, jobsOf(held), now(), 1).runs.find(({ note }) => note === 'held by Forbid')
    if (waiting) heldTimes.add(waiting.time)
  }
  const [, ...retried] = failingPods()
    .map(createdAt)
    .sort((a, b) => a - b)
  expect(retries.size).toBe(3)
  // The controller batches its syncs by a second.
  for (const [index, at] of [...retries].entries()) expect([0, 1_000]).toContain((retried[index] ?? 0) - at)

  const end = now() - 2_000
  for (const { cronJob, runs } of shown.filter(({ cronJob }) => cronJob.metadata.name !== 'held')) {
    const planned = runs.filter(({ state, time }) => state === 'planned' && time < end).map(({ time }) => time)
    const created = jobsOf(cronJob).map(createdAt)
    expect(
      created.filter((time) => time < end),
      JSON.stringify(cronJob.spec),
    ).toEqual(planned)
  }
  const held = list(cronJobKind).find(({ metadata }) => metadata.name === 'held') as CronJob
  const late = cronJobModel(held, jobsOf(held), now(), 0).runs.filter(({ note }) => note.includes('late'))
  expect(late).not.toEqual([])
  expect([...heldTimes]).toEqual(expect.arrayContaining(late.map(({ time }) => time)))
  await removeAll(cronJobKind, jobKind)
})

test("a DaemonSet's table of nodes equals where its pods are, also after the nodes change", async () => {
  async function changeNodes(): Promise<void> {
    for (const { metadata } of list(nodeKind).filter(({ metadata }) => metadata.name.startsWith('worker'))) {
      const labels = { disk: pick('ssd', 'ssd', 'hdd', null), cores: pick('2', '8', null) }
      const taints = pick(
        [],
        [],
        [{ key: 'team', value: 'a', effect: pick('NoSchedule', 'NoExecute', 'PreferNoSchedule') }],
      )
      await patch(nodeKind, metadata.name, {
        metadata: { labels },
        spec: { taints: [...taints], unschedulable: random.chance(0.2) },
      })
    }
  }
  const term = (): object => ({
    matchExpressions: [
      pick(
        { key: 'disk', operator: pick('In', 'NotIn'), values: ['hdd'] },
        { key: 'cores', operator: 'Gt', values: ['4'] },
        { key: 'disk', operator: pick('Exists', 'DoesNotExist') },
      ),
    ],
  })
  await changeNodes()
  for (const name of namesOf('daemon')) {
    const nodeSelectorTerms = random.chance(0.5) ? [term()] : [term(), term()]
    const spec = {
      ...(random.chance(0.3) && { nodeSelector: { disk: 'ssd' } }),
      ...(random.chance(0.5) && {
        affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } },
      }),
      tolerations: [
        ...pick(
          [],
          [{ operator: 'Exists' }],
          [{ key: 'team', value: pick('a', 'b') }],
          [{ key: 'team', operator: 'Exists', effect: 'NoSchedule' }],
        ),
      ],
    }
    await create(daemonSetKind, name, selected(name, spec))
  }
  const tableOf = (set: DaemonSet, nodes: readonly Node[], reader: ObjectReader) =>
    daemonSetNodes(set, nodes, podsOf(set, reader))
  const outcomes = new Set<string>()
  for (let round = 0; round < 3; round++) {
    await run(15_000)
    const [reader, nodes] = [snapshot(), list(nodeKind)]
    for (const set of list(daemonSetKind)) {
      const table = tableOf(set, nodes, reader)
      const what = JSON.stringify([set.spec?.template.spec, table.map(({ reason }) => reason)])
      const placed = podsOf(set, reader)
        .filter(isPodActive)
        .map(({ spec }) => spec?.nodeName)
      expect(
        table.filter(({ outcome }) => outcome !== 'rejected').map(({ reference }) => reference.name),
        what,
      ).toEqual(placed.sort())
      expect(
        table.filter(({ path }) => !path),
        what,
      ).toHaveLength(set.status?.desiredNumberScheduled ?? -1)
      for (const { outcome } of table) outcomes.add(outcome)
    }
    await changeNodes()
  }
  expect([...outcomes].sort()).toEqual(['chosen', 'rejected'])
})
