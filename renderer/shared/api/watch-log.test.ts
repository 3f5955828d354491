import { expect, it } from 'vitest'
import { referenceTo, type ApiObject } from '../../../main/explain/objects/object.ts'
import { lifeOf } from '../../../main/explain/story/storyboard/life/life.ts'
import type { Life } from '../../../preload/contract/life.ts'
import { WatchLog } from './watch-log.ts'

const connectedAt = Date.parse('2026-01-01T12:00:00Z')
const stamp = (minutes: number): string => new Date(connectedAt + minutes * 60_000).toISOString()
const object = (kind: string, name: string, rest: object, metadata: object = {}): ApiObject => ({
  apiVersion: /Set|Revision/.test(kind) ? 'apps/v1' : 'v1',
  kind,
  metadata: {
    name,
    uid: name,
    ...(kind !== 'Node' && { namespace: 'shop' }),
    creationTimestamp: stamp(-60),
    ...metadata,
  },
  ...rest,
})
const node = (status: string, heartbeat = 0): ApiObject =>
  object('Node', 'a', {
    status: {
      conditions: [{ type: 'Ready', status, lastTransitionTime: stamp(-10), lastHeartbeatTime: stamp(heartbeat) }],
    },
  })
const event = (about: ApiObject, reason: string, minutes: number, type = 'Normal'): ApiObject =>
  object('Event', `${about.metadata.name}.${reason}`, {
    involvedObject: referenceTo(about),
    reason,
    type,
    lastTimestamp: stamp(minutes),
  })
const life = (log: WatchLog, of: ApiObject, others: readonly ApiObject[] = []): Life | null =>
  lifeOf(
    { ...referenceTo(of), room: 12 },
    log.source((type) => others.filter(({ kind }) => type.startsWith(kind))),
  )
const told = (found: Life | null): string[] =>
  found!.board.rows[0]!.states.map(({ from, texts }) => `${(from! - connectedAt) / 60_000} ${texts[0]}`)

it('tells the time before connecting from Events and timestamps, and marks what it did not watch', () => {
  const log = new WatchLog()
  log.record(node('True'), false, connectedAt)
  log.setConnected(false, connectedAt + 60_000)
  log.setConnected(true, connectedAt + 120_000)
  log.record(node('Unknown'), false, connectedAt + 120_000)
  const found = life(log, node('True'), [event(node('True'), 'NodeNotReady', -20)])
  expect(told(found)).toEqual(['-60 created', '-20 NotReady', '-10 Ready', '2 NotReady'])
  expect(found!.board.marks).toEqual([])
  expect(found!.board.spans).toMatchObject([
    { until: connectedAt },
    { from: connectedAt + 60_000, until: connectedAt + 120_000 },
  ])
})

it('does not date a pod’s state from before its last restart', () => {
  const pod = object('Pod', 'web', {
    spec: { nodeName: 'a', containers: [{ name: 'web' }] },
    status: {
      phase: 'Running',
      conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: stamp(-50) }],
      containerStatuses: [{ ready: true, restartCount: 2, state: { running: { startedAt: stamp(-5) } } }],
    },
  })
  const log = new WatchLog()
  log.record(pod, false, connectedAt)
  const events = [event(pod, 'BackOff', -8, 'Warning'), event(pod, 'Killing', -90)]
  expect(told(life(log, pod, events))).toEqual(['-60 created', '-8 BackOff', '-5 Ready after restart 2'])
})

it('reads ControllerRevisions, and says that the last one was rolled back', () => {
  const spec = (image: string): object => ({ template: { spec: { containers: [{ name: 'db', image }] } } })
  const set = object('StatefulSet', 'db', { spec: { replicas: 0, ...spec('db:1') } })
  const revisions = [1, 2].map((tag) =>
    object(
      'ControllerRevision',
      `db-${tag}`,
      { data: { spec: spec(`db:${tag}`) } },
      { creationTimestamp: stamp(-60 / tag), ownerReferences: [{ uid: 'db' }] },
    ),
  )
  const log = new WatchLog()
  log.record(set, false, connectedAt)
  const found = life(log, set, revisions)
  expect(told(found)).toEqual(['-60 image db:1', '-30 image db:2, since replaced', '0 0 of 0 ready'])
  expect(found!.edits.map(({ revision }) => revision)).toEqual(['ControllerRevision db-2'])
})

it.each([
  ['before', [3]],
  ['after', [2, 3]],
])('tells a rollout once that began in the second of connecting, just %s it', (_, seenTags) => {
  const spec = (tag: number): object => ({ template: { spec: { containers: [{ name: 'db', image: `db:${tag}` }] } } })
  const set = (tag: number): ApiObject => object('StatefulSet', 'db', { spec: { replicas: 0, ...spec(tag) } })
  const revisions = [1, 2, 3].map((tag) =>
    object(
      'ControllerRevision',
      `db-${tag}`,
      { data: { spec: spec(tag) } },
      { creationTimestamp: stamp((tag - 3) * 30), ownerReferences: [{ uid: 'db' }] },
    ),
  )
  const log = new WatchLog()
  for (const tag of seenTags) log.record(set(tag), false, connectedAt + tag * 100)
  const found = life(log, set(3), revisions)
  expect(
    told(found)
      .join()
      .match(/db:\d|since replaced/g),
  ).toEqual(['db:1', 'db:2', 'db:3'])
  expect(found!.edits).toHaveLength(2)
})

it('orders the ReplicaSets of one second by their revisions, not by their names', () => {
  const template = (tag: number): object => ({ spec: { containers: [{ name: 'api', image: `api:${tag}` }] } })
  const deployment = object('Deployment', 'api', {
    apiVersion: 'apps/v1',
    spec: { replicas: 1, template: template(3) },
  })
  const sets = [3, 2, 1].map((tag) =>
    object(
      'ReplicaSet',
      `api-${4 - tag}`,
      { spec: { replicas: 1, template: template(tag) } },
      {
        annotations: { 'deployment.kubernetes.io/revision': String(tag) },
        ownerReferences: [{ kind: 'Deployment', name: 'api', uid: 'api' }],
      },
    ),
  )
  const log = new WatchLog()
  for (const each of [deployment, ...sets]) log.record(each, false, connectedAt)
  const [own, ...owned] = life(log, deployment, sets)!.board.rows
  expect(own!.states.slice(0, 3).map(({ texts }) => texts[0])).toEqual(['image api:1', 'image api:2', 'image api:3'])
  expect(owned.map(({ key }) => key.slice(-5))).toEqual(['api-3', 'api-2', 'api-1'])
})

it('keeps no heartbeat, Secret or pod’s variable, and drops the oldest versions at its limit', () => {
  const log = new WatchLog({ ageMs: Infinity, bytes: 2_000 })
  const { trails } = log.source(() => [])
  const secret = object('Secret', 'db', { data: { password: 'aHVudGVyMg==' } })
  log.record(secret, false, connectedAt)
  log.record(
    object('Pod', 'web', { spec: { containers: [{ name: 'c', env: [{ name: 'A', value: 'hunter2' }] }] } }),
    false,
    connectedAt,
  )
  expect(life(log, secret)).toBeNull()
  expect(JSON.stringify(trails.of('Pod', 'shop', 'web')!.last)).not.toContain('hunter2')

  for (let beat = 0; beat < 50; beat++) log.record(node('True', beat), false, connectedAt + beat)
  expect(trails.of('Node', '', 'a')!.versions()).toHaveLength(1)
  for (let flap = 50; flap < 100; flap++) log.record(node(flap % 2 ? 'True' : 'False'), false, connectedAt + flap)
  expect(trails.of('Node', '', 'a')!.versions()).toHaveLength(4)
  expect(log.source(() => []).since).toBe(connectedAt + 96)
})
