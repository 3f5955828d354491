import { expect, test } from 'vitest'
import { bareApp } from '../testing/app.ts'
import { assumptionsFor, checkInput, checkRun, describeRun, RehearsalError } from './input.ts'
import { targetsOf } from './targets.ts'
import { workloadsOf } from './workloads.ts'

const objects = bareApp('web')

test.each([
  [{ objects: objects.slice(1) }, 'the input has no workload'],
  [{ objects: Array.from({ length: 1000 }, (_, index) => bareApp(`app-${index}`)).flat() }, 'has 1000 workloads'],
  [{ objects: bareApp('web', { spec: { replicas: 5000 } }) }, 'has 5000 replicas'],
  [{ objects: [...objects, ...objects] }, 'Deployment default/web twice'],
  [{ objects: [null] }, 'object 1 of the input needs apiVersion'],
  [{ objects, seeds: [-1] }, 'a seed must be a whole number'],
  [{ objects, scenarios: ['upgrade'] }, 'needs a previous release'],
  [{ objects, assumptions: { sigterm: 'wait' } }, 'sigterm must be one of'],
  [{ objects, assumptions: { propagationSeconds: { min: 3, max: 1 } } }, 'must be at least 3'],
  [{ objects, assumptions: { workloads: { api: {} } } }, 'no workload of the input'],
  [{ objects, waivers: [{ workload: 'web', reason: ' ' }] }, 'a waiver needs a reason'],
  [{ objects, waivers: [{ reason: 'all' }] }, 'a waiver needs at least one of'],
  [{ objects, waivers: [{ kind: 'Service', reason: 'x' }] }, "a waiver's kind must be one of"],
  [{ objects, cluster: { zones: 4 } }, 'zones must be a whole number from 1 to 3'],
])('refuses bad input %#', (input, message) => {
  expect(() => checkInput(input as never)).toThrow(RehearsalError)
  expect(() => checkInput(input as never)).toThrow(message)
})

test('a run is the same after it has been saved', () => {
  const run = describeRun({ objects, cluster: { kubernetesVersion: '1.35' } }, { scenario: 'drain', seed: 7 })
  expect(checkRun(JSON.parse(JSON.stringify(run)))).toEqual(run)
})

test('the more specific assumption wins', () => {
  const workloads = { 'Deployment/web': { startupSeconds: 9 }, web: { startupSeconds: 8, sigterm: 'finish' as const } }
  const { assumptions } = checkInput({ objects, assumptions: { requestSeconds: 2, workloads } })
  expect(assumptionsFor(assumptions, { namespace: 'default', kind: 'Deployment', name: 'web' })).toMatchObject({
    startupSeconds: 9,
    sigterm: 'finish',
    requestSeconds: 2,
  })
})

test('the cluster has room for the requests, and a node for each replica that needs its own', () => {
  const container = { resources: { requests: { cpu: '4' } }, ports: [{ containerPort: 80, hostPort: 80 }] }
  expect(checkInput({ objects: bareApp('web', { spec: { replicas: 5 }, container }) }).cluster).toMatchObject({
    nodes: 5,
    cpu: 64,
  })
})

test.each([
  [[{ port: 3000 }], [3000]],
  [
    [
      { name: 'admin', port: 9000 },
      { name: 'http', port: 80 },
    ],
    [80],
  ],
  [[{ name: 'http-metrics', port: 9090 }], []],
  [[{ name: 'tcp-postgresql', port: 15432 }, { port: 6379 }], []],
  [[{ name: 'mountd', port: 892 }, { port: 2049 }], []],
  [[{ port: 53, protocol: 'UDP' }], []],
  [[{ port: 5432, appProtocol: 'http' }], [5432]],
])('of the Service ports %j, %j get requests', (ports, expected) => {
  const all = [objects[0]!, { ...objects[1]!, spec: { selector: { app: 'web' }, ports } }]
  expect(targetsOf(all, 'default', workloadsOf(all, 'default')).map(({ port }) => port.port)).toEqual(expected)
})

test("a workload's extra Service for metrics gets no requests", () => {
  const [own, metrics] = [bareApp('state-metrics'), { ...objects[1]!, metadata: { name: 'web-metrics' } }]
  const all = [...objects, metrics, ...own]
  expect(targetsOf(all, 'default', workloadsOf(all, 'default')).map(({ name }) => name)).toEqual([
    'web',
    'state-metrics',
  ])
})

test("a port named http gets requests, whatever its target port's name", () => {
  const all = bareApp('web', {
    container: { ports: [{ name: 'metrics', containerPort: 9090 }] },
    service: { ports: [{ name: 'http', port: 80, targetPort: 'metrics' }] },
  })
  expect(targetsOf(all, 'default', workloadsOf(all, 'default'))).toMatchObject([{ url: 'http://web.default:80/' }])
})
