import { expect, test } from 'vitest'
import type { ApiRequest } from '../../../../preload/contract/api.ts'
import { reportOf } from '../../problems/report.ts'
import { readFromApi } from './from-api.ts'
import { problemList } from '../../problems/problem-list.ts'

const json = (body: object, status = 200) => ({ status, body: JSON.stringify(body) })
const budgets = { resource: 'poddisruptionbudgets', responseKind: { kind: 'PodDisruptionBudget' }, scope: 'Namespaced' }
const discovery = { items: [{ metadata: { name: 'policy' }, versions: [{ version: 'v1', resources: [budgets] }] }] }

function server(answers: Record<string, { status: number; body: string }>) {
  const requests: ApiRequest[] = []
  const send = async (request: ApiRequest) => {
    requests.push(request)
    return answers[request.path] ?? json(request.path === '/apis' ? discovery : { apiVersion: 'v1', items: [] })
  }
  return { requests, send }
}

test('it reads every page in the namespace, with GET requests only', async () => {
  const service = (name: string) => ({ metadata: { name, namespace: 'shop' }, spec: { selector: { app: name } } })
  const path = '/api/v1/namespaces/shop/services?limit=500'
  const { requests, send } = server({
    [path]: json({ apiVersion: 'v1', metadata: { continue: 'a/b' }, items: [service('web')] }),
    [`${path}&continue=a%2Fb`]: json({ apiVersion: 'v1', items: [service('db')] }),
  })
  const { snapshot, gaps, outage } = await readFromApi(send, 0, { namespace: 'shop' })
  expect([gaps, outage]).toEqual([[], undefined])
  expect(reportOf(snapshot).problems.map(({ culprit }) => culprit?.metadata.name)).toEqual(['db', 'web'])
  expect(new Set(requests.map(({ method }) => method))).toEqual(new Set(['GET']))
  expect(requests.map(({ path }) => path)).toEqual(
    expect.arrayContaining([
      '/api/v1/nodes?limit=500',
      '/apis/policy/v1/namespaces/shop/poddisruptionbudgets?limit=500',
    ]),
  )
})

test('a list that cannot be read is a gap, and its objects are not missing', async () => {
  const { send } = server({
    '/api/v1/secrets?limit=500': json({ message: 'secrets is forbidden' }, 403),
    '/readyz': { status: 500, body: '[-]etcd failed: reason withheld' },
  })
  const { snapshot, gaps, outage } = await readFromApi(send, 0)
  expect(gaps).toEqual([{ plural: 'secrets', status: 403, message: 'secrets is forbidden', isFailure: false }])
  expect([snapshot.lacks('Secret', 'a', 'shop'), snapshot.lacks('ConfigMap', 'a', 'shop')]).toEqual([false, true])
  expect(outage?.cause).toContain('`etcd`')
})

test('without a response nothing is known', async () => {
  const { snapshot, gaps } = await readFromApi(() => Promise.reject(new Error('connection refused')), 0)
  expect(snapshot.knows('Pod')).toBe(false)
  expect(gaps).toContainEqual({ plural: 'pods', status: undefined, message: 'connection refused', isFailure: true })
})

type Answer = { status: number; body: string } | Error
const pods = '/api/v1/pods?limit=500'
const page = (name: string, token?: string) =>
  json({ apiVersion: 'v1', metadata: { continue: token }, items: [{ metadata: { name, namespace: 'shop' } }] })

/** Gives `answer` for `path`, the first `times` that it is asked. Pods have two pages. */
function faulty(path: string, answer: Answer, times = Infinity) {
  const { send } = server({ [pods]: page('a', 'next'), [`${pods}&continue=next`]: page('b') })
  return async (request: ApiRequest) => {
    if (request.path !== path || times-- <= 0) return send(request)
    if (answer instanceof Error) throw answer
    return answer
  }
}

const faults: [string, string, Answer][] = [
  ['a 504', pods, json({ message: 'Timeout' }, 504)],
  ['throttling', pods, json({ message: 'Too many requests' }, 429)],
  ['an expired second page', `${pods}&continue=next`, json({ message: 'too old' }, 410)],
  ['a dropped connection', `${pods}&continue=next`, new Error('socket hang up')],
  ['a page that points to itself', `${pods}&continue=next`, page('b', 'next')],
  ['a failed discovery', '/apis', json({ message: 'unavailable' }, 503)],
  ['a malformed discovery', '/apis', json({ items: [null] })],
  ['an empty discovery', '/api', json({})],
  ...['<html>', '', 'null', '{}', '[]', '{"items":[', '{"items":{}}', '{"items":[1]}', '{"kind":"Status"}'].map(
    (body): [string, string, Answer] => [`the answer ${body}`, pods, { status: 200, body }],
  ),
]

test.each(faults)('%s is tried again, and makes the check incomplete if it stays', async (_, path, answer) => {
  const passing = await readFromApi(faulty(path, answer, 2), 0)
  expect(passing.gaps).toEqual([])
  expect(passing.snapshot.list('Pod').map(({ metadata }) => metadata.name)).toEqual(['a', 'b'])
  const { snapshot, gaps } = await readFromApi(faulty(path, answer), 0)
  expect(problemList(reportOf(snapshot), {}, gaps).incomplete).toBe(true)
})

test.each([
  [pods, 401, true],
  [pods, 404, true],
  [pods, 403, false],
  ['/apis/policy/v1/poddisruptionbudgets?limit=500', 404, true],
  ['/apis/node.k8s.io/v1/runtimeclasses?limit=500', 404, false],
])('%s with a %i is not tried again, and is a failure: %s', async (path, status, isFailure) => {
  const { gaps } = await readFromApi(faulty(path, json({}, status), 1), 0)
  expect(gaps).toMatchObject([{ status, isFailure }])
})

test('a server without aggregated discovery has unchecked kinds', async () => {
  const { gaps } = await readFromApi(faulty('/apis', json({ kind: 'APIGroupList', groups: [] })), 0)
  expect(gaps).toMatchObject([{ plural: 'API groups', isFailure: false }])
})

const now = Date.UTC(2026, 0, 5, 9)
const ago = (seconds: number): string => new Date(now - seconds * 1_000).toISOString()
const listOf = (apiVersion: string, ...items: object[]) => json({ apiVersion, items })
const inShop = (name: string) => ({ name, namespace: 'shop', uid: name, creationTimestamp: ago(300) })

async function listed(answers: Parameters<typeof server>[0], namespace?: string) {
  const { snapshot, gaps } = await readFromApi(server(answers).send, now, { namespace })
  return problemList(reportOf(snapshot), { namespace }, gaps)
}

test('the log of a container that failed gives its error, and is unchecked if it cannot be read', async () => {
  const lastState = { terminated: { exitCode: 1, reason: 'Error' } }
  const status = { name: 'app', restartCount: 3, state: { waiting: { reason: 'CrashLoopBackOff' } }, lastState }
  const spec = { nodeName: 'a', containers: [{ name: 'app', image: 'app' }] }
  const answers = {
    [pods]: listOf('v1', { metadata: inShop('web'), spec, status: { phase: 'Running', containerStatuses: [status] } }),
    '/api/v1/nodes?limit=500': listOf('v1', {
      metadata: { name: 'a' },
      status: { conditions: [{ type: 'Ready', status: 'True' }] },
    }),
  }
  const log = '/api/v1/namespaces/shop/pods/web/log?container=app&previous=true&tailLines=20&limitBytes=8000'
  const body = 'starting\n{"ts":"09:00:00","level":"error","msg":"cannot migrate","error":"table is locked"}\n'
  const read = await listed({ ...answers, [log]: { status: 200, body } })
  expect(read.problems[0]?.cause).toContain('`cannot migrate: table is locked`')
  expect(read.problems[0]?.evidence.at(-1)?.text).toBe(body.trim())
  const denied = await listed({ ...answers, [log]: json({ message: 'no' }, 403) })
  expect(denied).toMatchObject({ errors: 1, incomplete: undefined, unchecked: [{ resource: 'logs', message: 'no' }] })
})

test('a stopped scheduler is found from any namespace, and an unread Lease is not called checked', async () => {
  const lease = (name: string, seconds: number) => ({
    metadata: { name, namespace: 'kube-system' },
    spec: { renewTime: ago(seconds) },
  })
  const path = '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases?limit=500'
  const leases = { [path]: listOf('coordination.k8s.io/v1', lease('kube-scheduler', 200), lease('apiserver-a', 1)) }
  const pending = {
    '/api/v1/namespaces/shop/pods?limit=500': listOf('v1', { metadata: inShop('web'), spec: { containers: [] } }),
  }
  for (const answers of [leases, { ...leases, ...pending }])
    expect((await listed(answers, 'shop')).problems).toMatchObject([
      { object: { kind: 'Lease', name: 'kube-scheduler' } },
    ])
  const denied = await listed({ ...pending, [path]: json({}, 403) }, 'shop')
  expect(denied.problems[0]?.checked?.join()).not.toContain('Lease')
  expect(denied.unchecked).toMatchObject([{ resource: 'leases in kube-system' }])
})

test('an API that is not served is an error, which quotes a reason that no rule knows', async () => {
  const resources = [{ resource: 'apiservices', responseKind: { kind: 'APIService' }, scope: 'Cluster' }]
  const conditions = [
    { type: 'Available', status: 'False', reason: 'Odd', message: 'why', lastTransitionTime: ago(99) },
  ]
  const answers = {
    '/apis': json({
      items: [{ metadata: { name: 'apiregistration.k8s.io' }, versions: [{ version: 'v1', resources }] }],
    }),
    '/apis/apiregistration.k8s.io/v1/apiservices?limit=500': listOf('apiregistration.k8s.io/v1', {
      metadata: { name: 'v1beta1.metrics.k8s.io' },
      spec: { service: { name: 'metrics', namespace: 'kube-system' } },
      status: { conditions },
    }),
  }
  expect((await listed(answers)).problems).toMatchObject([
    { severity: 'error', culprit: { field: 'spec.service.name' } },
  ])
  expect((await listed(answers, 'shop')).problems).toMatchObject([{ cause: expect.stringMatching(/`Odd`.*`why`/) }])
})

test('a cloud’s node that joins or is removed, and a pod that waits for one, are quiet', async () => {
  const node = (name: string, age: number, taints: object[] = []) => ({
    metadata: { name, creationTimestamp: ago(age) },
    spec: { providerID: name, taints },
    status: { conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: ago(age) }] },
  })
  const conditions = [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message: '' }]
  const pod = (name: string) => ({ metadata: inShop(name), spec: { containers: [] }, status: { conditions } })
  const removed = node('going', 900, [{ key: 'ToBeDeletedByClusterAutoscaler', effect: 'NoSchedule' }])
  const nodes = await listed({ '/api/v1/nodes?limit=500': listOf('v1', node('new', 40), node('late', 900), removed) })
  expect(nodes.problems.map(({ object }) => object?.name)).toEqual(['late'])
  const event = { metadata: inShop('e'), involvedObject: { uid: 'awaited' }, reason: 'TriggeredScaleUp' }
  const waiting = await listed({
    [pods]: listOf('v1', pod('awaited'), pod('stuck')),
    '/api/v1/events?limit=500': listOf('v1', event),
  })
  expect(waiting.problems.map(({ object }) => object?.name)).toEqual(['stuck'])
})
