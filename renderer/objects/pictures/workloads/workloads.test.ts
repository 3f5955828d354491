import { beforeAll, expect, test } from 'vitest'
import { h } from 'vue'
import type {
  CronJob,
  DaemonSet,
  Deployment,
  Node,
  PodTemplateSpec,
  StatefulSet,
} from '../../../../main/api/generated/types.ts'
import type { PodLife } from '../../../../preload/contract/topics/pod-lives.ts'
import { useDiscovery } from '../../../shared/api/discovery.ts'
import { loadKinds } from '../../../shared/api/kinds.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { show, withLab } from '../../../testing/mount.ts'
import { objectOf, ownedBy, readerOf } from '../../../testing/object-reader.ts'
import { sampleOf, served } from '../../../testing/sample-objects.ts'
import { changeText } from '../../answers/rollout/changes.ts'
import { deploymentProgress, rolloutOf } from '../../answers/rollout/deployment-progress.ts'
import type { RolloutRevision } from '../../answers/rollout/revisions.ts'
import { statefulSetProgress } from '../../answers/rollout/stateful-set-progress.ts'
import { daemonSetNodes } from '../../candidates/daemon-set-nodes.ts'
import { typeOf } from '../../../../main/explain/objects/relations/object-reader.ts'
import { cronJobModel } from './cron-job.ts'
import { ordinalsOf } from './ordinals.ts'
import { picture } from './picture.ts'
import { replicaVerdict } from './pod-timeline.ts'
import { activityScale } from './time-scale.ts'

const start = '2026-01-05T09:00:00Z'
const at = (seconds: number): number => Date.parse(start) + seconds * 1_000
const templateOf = (image: string): PodTemplateSpec => ({ spec: { containers: [{ name: 'c', image }] } })

function podOf(name: string, owner: ApiObject, isReady: boolean, metadata: object = {}): ApiObject {
  const conditions = [{ type: 'Ready', status: isReady ? 'True' : 'False', lastTransitionTime: start }]
  const fields = { spec: { ...templateOf('a').spec, nodeName: 'worker-1' }, status: { phase: 'Running', conditions } }
  return objectOf('Pod', name, fields, { ...ownedBy(owner), ...metadata })
}

beforeAll(loadKinds)

const stuck = { type: 'Progressing', status: 'False', reason: 'ProgressDeadlineExceeded', lastUpdateTime: start }
const quota = { type: 'ReplicaFailure', status: 'True', message: 'pods "x" is forbidden: exceeded quota: small' }

test.each([
  [{}, 'The rollout waits for new to become ready (running, not ready). Then it scales revision 1 from 1 to 0.'],
  [{ isReady: true }, 'The rollout waits until 09:00:10 (in 6s), when new has been ready for minReadySeconds (10).'],
  [{ spec: { paused: true } }, 'The rollout is paused'],
  [{ spec: { strategy: { type: 'Recreate' } } }, 'Recreate starts no new pod yet: it waits for old to terminate.'],
  [{ failure: quota }, 'ReplicaSet web-2 cannot create 1 pod, and keeps trying: exceeded quota: small.'],
  [{ progressing: stuck }, 'The progress deadline passed at 09:00:00; nothing is rolled back automatically.'],
])(
  'a rollout with %j says what it waits for',
  (given: { isReady?: boolean; spec?: object; failure?: object; progressing?: object }, text) => {
    const strategy = { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
    const deployment = objectOf('Deployment.apps', 'web', {
      spec: { replicas: 1, strategy, template: templateOf('2'), ...given.spec },
      status: { conditions: given.progressing ? [given.progressing] : [] },
    })
    const setOf = (revision: string, status: object): ApiObject =>
      objectOf(
        'ReplicaSet.apps',
        `web-${revision}`,
        { spec: { replicas: 1, minReadySeconds: 10, template: templateOf(revision) }, status },
        { ...ownedBy(deployment), annotations: { 'deployment.kubernetes.io/revision': revision } },
      )
    const [old, next] = [
      setOf('1', { availableReplicas: 1 }),
      setOf('2', { conditions: given.failure ? [given.failure] : [] }),
    ]
    const pods = [podOf('old', old, true), ...(given.failure ? [] : [podOf('new', next, given.isReady ?? false)])]
    const rollout = rolloutOf(deployment as Deployment, readerOf([old, next, ...pods]))
    expect(deploymentProgress(rollout, at(4)).sentence).toContain(text)
  },
)

function statefulSet(spec: object, readiness: readonly boolean[], revisions: string) {
  const set = objectOf('StatefulSet.apps', 'db', {
    spec: { replicas: 2, selector: {}, serviceName: 'db', template: templateOf('a'), ...spec },
    status: { currentRevision: 'a', updateRevision: 'b' },
  }) as StatefulSet
  const pods = readiness.map((isReady, ordinal) =>
    podOf(`db-${ordinal}`, set, isReady, { labels: { 'controller-revision-hash': revisions[ordinal] } }),
  )
  return { set, pods }
}

test.each([
  [
    {},
    [false],
    'b',
    'With OrderedReady, it waits for db-0 to become ready (running, not ready). Then it will create db-1.',
  ],
  [{}, [true, false], 'ba', 'is not replaced while it is not ready: delete it to go on.'],
  [{ updateStrategy: { type: 'OnDelete' } }, [true, true], 'aa', 'db-0 and db-1 keep an old revision: with OnDelete,'],
  [
    { updateStrategy: { rollingUpdate: { partition: 1 } } },
    [true, true],
    'ab',
    'db-0 keeps an old revision: partition 1',
  ],
  [{ podManagementPolicy: 'Parallel' }, [false], 'b', 'The next step is to create db-1.'],
])('a StatefulSet with %j and ready pods %j says what it waits for', (spec, readiness, revisions, text) => {
  const { set, pods } = statefulSet(spec, readiness, revisions)
  expect(statefulSetProgress(set, readerOf(pods), at(1)).sentence).toContain(text)
})

test('a claim that outlives its pod keeps its row, and a huge StatefulSet has few rows', () => {
  const volumeClaimTemplates = [{ metadata: { name: 'data' } }]
  const claims = ['data-db-0', 'data-db-4', 'data-db-x-1'].map((name) => objectOf('PersistentVolumeClaim', name))
  const rowsOf = (replicas: number) => {
    const { set, pods } = statefulSet({ replicas, volumeClaimTemplates }, [true], 'b')
    const reader = readerOf([...pods, ...claims])
    return ordinalsOf(set, reader, statefulSetProgress(set, reader, at(1)), [], 3)
  }
  expect(rowsOf(1).rows.map(({ name, note }) => [name, note])).toEqual([
    ['db-0', ''],
    ['db-4', 'scaled away, claim kept'],
  ])
  expect(rowsOf(1e9).unshown).toBe(1e9 - 3)
})

test('a skipped node names its selector, affinity or taint', () => {
  const nodeSelectorTerms = [{ matchExpressions: [{ key: 'zone', operator: 'NotIn', values: ['a'] }] }]
  const affinity = { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } }
  const set = objectOf('DaemonSet.apps', 'agent', {
    spec: { template: { spec: { nodeSelector: { disk: 'ssd' }, affinity } } },
  })
  const nodes = [
    objectOf('Node', 'a', {}, { labels: { disk: 'hdd' } }),
    objectOf('Node', 'b', {}, { labels: { disk: 'ssd', zone: 'a' } }),
    objectOf('Node', 'c', { spec: { taints: [{ key: 'gpu', effect: 'NoSchedule' }] } }, { labels: { disk: 'ssd' } }),
  ]
  expect(daemonSetNodes(set as DaemonSet, nodes as Node[], []).map(({ reason }) => reason)).toEqual([
    'nodeSelector needs disk=ssd, not disk=hdd.',
    'Node affinity needs zone NotIn (a), not zone=a.',
    'The taint gpu:NoSchedule is not tolerated.',
  ])
})

test.each([
  [{ schedule: '0 12 * * *', timeZone: 'Asia/Tokyo' }, 'The next run is at 2026-01-06 12:00 Asia/Tokyo, in 17h.'],
  [
    { suspend: true },
    'It is suspended, so no run starts. If it is resumed, the last missed run (09:02) is due at once.',
  ],
  [
    { concurrencyPolicy: 'Forbid', startingDeadlineSeconds: 45 },
    'Forbid holds the run of 09:02. It starts when Job last ends, or is skipped if that is after 09:02:45.',
  ],
  [
    { concurrencyPolicy: 'Replace', startingDeadlineSeconds: 10 },
    'The next run is at 09:03 UTC, in 30s. If last is still active then, Replace deletes it first.',
  ],
  [{ schedule: '0 0 31 2 *' }, 'Its schedule matches no time in the next five years.'],
])('a CronJob with %j says when it runs', (spec, text) => {
  const status = { active: 'concurrencyPolicy' in spec ? [{ name: 'last' }] : [] }
  const cronJob = objectOf(
    'CronJob.batch',
    'tick',
    { spec: { schedule: '* * * * *', ...spec }, status },
    { creationTimestamp: start },
  )
  expect(cronJobModel(cronJob as CronJob, [], at(150), 2).sentence).toBe(text)
})

test('a replacement names who deleted the pod and who replaced it', () => {
  const lifeOf = (name: string, seconds: number): PodLife => ({
    uid: name,
    name,
    ownerUid: 'web',
    ownerName: 'web',
    states: [{ time: at(seconds), state: 'available' }],
  })
  const lives: PodLife[] = [
    { ...lifeOf('a', 0), end: { time: at(9), how: 'deleted' } },
    { ...lifeOf('b', 9), replaces: 'a' },
  ]
  const set = { apiVersion: 'apps/v1', kind: 'ReplicaSet', metadata: { name: 'web', uid: 'web' } } as const
  const verdict = (all: readonly PodLife[]): string =>
    replicaVerdict({ wait: 'nothing', mark: 'running', sentence: 'Fine.' }, all, () => 'kubectl delete', [set])
  expect(verdict(lives)).toBe('a was deleted by kubectl delete at 09:00:09, so ReplicaSet web created b to keep 1 pod.')
  expect(verdict([...lives, lifeOf('c', 20)])).toBe('Fine.')
})

test('a revision names what it changed', () => {
  const revisionOf = (number: number, template: PodTemplateSpec): RolloutRevision => ({
    number,
    template,
    source: objectOf('ReplicaSet.apps', 'web'),
    pods: [],
    cause: undefined,
  })
  const withEnv = { spec: { containers: [{ name: 'c', image: 'b', env: [{ name: 'A', value: '1' }] }] } }
  expect(changeText(revisionOf(1, templateOf('a')), revisionOf(2, withEnv))).toBe(
    'Revision 2 changes the image from a to b and env.',
  )
})

test('the time axis shortens quiet periods, and then stands still', () => {
  const changes = [0, 1, 2, 600, 601, 602].map(at)
  const [soon, later] = [700, 7_000].map((seconds) => activityScale(changes, at(-50), at(seconds)))
  expect(soon?.isSettled).toBe(true)
  expect(changes.map((time) => Math.round(soon?.percentOf(time) ?? 0))).toEqual([14, 21, 29, 57, 64, 71])
  expect([later?.ticks, later?.cuts]).toEqual([soon?.ticks, soon?.cuts])
})

test.each(picture)('$types is drawn in both forms', async ({ types, component }) => {
  const soon = { timeout: 40_000, interval: 5 }
  withLab('standard')
  const discovery = useDiscovery()
  await expect.poll(() => discovery.loaded, soon).toBe(true)
  const objects = served.map(sampleOf).filter((object) => types.includes(typeOf(object)))
  expect(objects).toHaveLength(types.length)
  for (const object of objects) {
    const view = show({ render: () => h('div', h(component, { object })) })
    await expect.poll(() => view.find('[data-yaml]').exists(), soon).toBe(true)
    expect(view.text()).not.toMatch(/undefined|NaN/)
    view.unmount()
  }
})
