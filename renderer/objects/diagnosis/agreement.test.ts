import { afterEach, beforeAll, expect, test, vi } from 'vitest'
import { loadKinds } from '../../shared/api/kinds.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { show, withLab } from '../../testing/mount.ts'
import ProblemCount from './ProblemCount.vue'
import { findProblems } from '../../../main/explain/diagnosis/problems.ts'
import Problems from './Problems.vue'

vi.mock('../../../main/explain/diagnosis/problems.ts', { spy: true })
beforeAll(loadKinds)
afterEach(() => vi.useRealTimers())
const pass = () => vi.advanceTimersByTimeAsync(2_500)

const longAgo = '2020-01-01T00:00:00Z'
const gatewayApi = 'gateway.networking.k8s.io/v1'
const is = (status) => (type, reason) => ({ type, status, reason, lastTransitionTime: longAgo })
const [yes, no, unknown] = ['True', 'False', 'Unknown'].map(is)
const conditions = (...all) => ({ conditions: all })
const clusterScoped =
  /^(GatewayClass|Custom.*|APIService|Certificate.+|FlowSchema|ServiceCIDR|Validating.*|.*Volume.*)$/

function object(apiVersion, kind, name, spec = {}, status = undefined) {
  const namespace = clusterScoped.test(kind) ? undefined : 'default'
  return { apiVersion, kind, metadata: { name, namespace, creationTimestamp: longAgo }, spec, status }
}

function definition(group, kind, plural, status = conditions(yes('Established'))) {
  const scope = clusterScoped.test(kind) ? 'Cluster' : 'Namespaced'
  const spec = { group, scope, names: { kind, plural }, versions: [{ name: 'v1', served: true, storage: true }] }
  return object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', `${plural}.${group}`, spec, status)
}

const gateway = (name, gatewayClassName, status) => object(gatewayApi, 'Gateway', name, { gatewayClassName }, status)
const route = (name, parent, accepted, backend = 'kubernetes') =>
  object(
    gatewayApi,
    'HTTPRoute',
    name,
    { parentRefs: [{ name: parent }], rules: [{ backendRefs: [{ name: backend }] }] },
    accepted && { parents: [{ parentRef: { name: parent }, conditions: [accepted] }] },
  )
const autoscaler = (name, condition, currentReplicas = 1) =>
  object(
    'autoscaling/v2',
    'HorizontalPodAutoscaler',
    name,
    { scaleTargetRef: { kind: 'Deployment', name }, maxReplicas: 3 },
    { ...conditions(condition), desiredReplicas: 1, currentReplicas },
  )
const database = (name, condition) => object('example.test/v1', 'Database', name, {}, conditions(condition))
const serving = conditions(yes('Accepted'), yes('Programmed'))
const backend = (name) => ({ defaultBackend: { service: { name, port: { number: 80 } } } })

const definitions = [
  definition('gateway.networking.k8s.io', 'GatewayClass', 'gatewayclasses'),
  definition('gateway.networking.k8s.io', 'Gateway', 'gateways'),
  definition('gateway.networking.k8s.io', 'HTTPRoute', 'httproutes'),
  definition('example.test', 'Database', 'databases'),
]

/** Each object, its mark, and the reason of the entry that lists it. */
const cases = [
  [object(gatewayApi, 'GatewayClass', 'good', {}, conditions(yes('Accepted'))), 'running'],
  [object(gatewayApi, 'GatewayClass', 'orphan', { controllerName: 'a.test/b' }), 'pending', 'No controller'],
  [gateway('good', 'good', serving), 'running'],
  [gateway('orphan', 'orphan', conditions(unknown('Accepted'))), 'pending', 'No controller'],
  [gateway('classless', 'typo', conditions(unknown('Accepted'))), 'failed', 'GatewayClass not found'],
  [gateway('refused', 'good', conditions(no('Accepted', 'InvalidParameters'))), 'failed', 'InvalidParameters'],
  [
    gateway('waiting', 'good', conditions(yes('Accepted'), no('Programmed', 'AddressNotAssigned'))),
    'pending',
    'AddressNotAssigned',
  ],
  [
    gateway('tls', 'good', {
      ...serving,
      listeners: [{ name: 'https', ...conditions(no('ResolvedRefs', 'InvalidCertificateRef')) }],
    }),
    'failed',
    'InvalidCertificateRef',
  ],
  [route('good', 'good', yes('Accepted')), 'running'],
  [route('refused', 'good', no('Accepted', 'NotAllowedByListeners')), 'failed', 'NotAllowedByListeners'],
  [route('parentless', 'typo'), 'failed', 'Gateway not found'],
  [route('unserved', 'classless'), 'pending', 'GatewayClass not found'],
  [object('v1', 'Service', 'lost', { selector: { app: 'typo' }, ports: [{ port: 80 }] }), 'failed', 'No matching pods'],
  [route('lost', 'good', yes('Accepted'), 'lost'), 'pending', 'No matching pods'],
  [object('networking.k8s.io/v1', 'Ingress', 'lost', backend('lost')), 'pending', 'No matching pods'],
  [object('networking.k8s.io/v1', 'Ingress', 'typo', backend('typo')), 'failed', 'Service not found'],
  [autoscaler('good', yes('ScalingActive')), 'running'],
  [autoscaler('blind', no('ScalingActive', 'FailedGetResourceMetric')), 'pending', 'FailedGetResourceMetric'],
  [autoscaler('targetless', no('AbleToScale', 'FailedGetScale')), 'failed', 'FailedGetScale'],
  [database('good', yes('Ready')), 'running'],
  [database('unready', no('Ready', 'Provisioning')), 'pending', 'Provisioning'],
  [database('failed', yes('Failed', 'DiskFull')), 'failed', 'DiskFull'],
  [
    object('policy/v1', 'PodDisruptionBudget', 'short', {}, { currentHealthy: 1, desiredHealthy: 2 }),
    'pending',
    'InsufficientPods',
  ],
  [
    object('v1', 'ReplicationController', 'refused', { replicas: 1 }, conditions(yes('ReplicaFailure'))),
    'failed',
    'FailedCreate',
  ],
  [object('v1', 'PersistentVolume', 'stuck', {}, { phase: 'Failed' }), 'failed', 'Failed'],
  [
    object('storage.k8s.io/v1', 'VolumeAttachment', 'stuck', {}, { attachError: { message: 'busy' } }),
    'failed',
    'Failed',
  ],
  [
    object('certificates.k8s.io/v1', 'CertificateSigningRequest', 'denied', {}, conditions(yes('Denied'))),
    'failed',
    'Failed',
  ],
  [
    object('flowcontrol.apiserver.k8s.io/v1', 'FlowSchema', 'dangling', {}, conditions(yes('Dangling'))),
    'failed',
    'Failed',
  ],
  [
    object('networking.k8s.io/v1', 'ServiceCIDR', 'going', {}, conditions(no('Ready', 'Terminating'))),
    'failed',
    'Terminating',
  ],
  [
    object(
      'admissionregistration.k8s.io/v1',
      'ValidatingAdmissionPolicy',
      'typo',
      {},
      { typeChecking: { expressionWarnings: [{ fieldRef: 'spec', warning: 'undefined field' }] } },
    ),
    'failed',
    'Failed',
  ],
  [
    object(
      'apiregistration.k8s.io/v1',
      'APIService',
      'v1.gone.test',
      { service: { name: 'gone', namespace: 'default' } },
      conditions(no('Available', 'ServiceNotFound')),
    ),
    'failed',
    'ServiceNotFound',
  ],
  [definition('example.test', 'Database', 'twins', conditions(no('NamesAccepted'))), 'failed', 'Failed'],
]

test('marks and Problems agree for every kind, also for one that is defined while the window is open', async () => {
  vi.useFakeTimers()
  const { cluster, requestLog } = withLab('empty')
  const badge = show(ProblemCount)
  const list = show(Problems)
  await pass()
  requestLog.length = 0
  for (const each of definitions) cluster.put(each)
  const stored = cases.map(([each]) => cluster.put(each))
  await pass()

  const problems = vi.mocked(findProblems).mock.results.at(-1).value
  const entryOf = ({ metadata: { uid } }) =>
    problems.find(({ diagnosis, affected }) =>
      [diagnosis.origin, ...affected].some((each) => each.metadata.uid === uid),
    )
  const { health } = useCluster()
  const nameOf = ({ kind, metadata }) => `${kind} ${metadata.name}`
  expect(stored.map((each) => [nameOf(each), health(each).mark, entryOf(each)?.diagnosis.reason])).toEqual(
    cases.map(([each, mark, reason]) => [nameOf(each), mark, reason]),
  )
  expect(list.findAll('[aria-label="Root causes"] > li')).toHaveLength(problems.length)
  expect(badge.text()).toBe(String(problems.length))
  // The inspector finds the new kinds through discovery.
  expect(requestLog).toContain('GET /apis')

  const repaired = cluster.put(database('failed', yes('Ready')))
  await pass()
  expect(health(repaired).mark).toBe('running')
  expect(badge.text()).toBe(String(problems.length - 1))
  badge.unmount()
  list.unmount()
})

test('a healthy autoscaler or custom resource changes without a new count', async () => {
  vi.useFakeTimers()
  const { cluster } = withLab('empty')
  for (const each of [...definitions, autoscaler('good', yes('ScalingActive'))]) cluster.put(each)
  const badge = show(ProblemCount)
  await pass()
  vi.mocked(findProblems).mockClear()
  cluster.put(autoscaler('good', yes('ScalingActive'), 2))
  cluster.put(database('good', yes('Ready')))
  await pass()
  expect(findProblems).not.toHaveBeenCalled()
  cluster.put(database('good', no('Ready')))
  await pass()
  expect(badge.text()).toBe('1')
  badge.unmount()
})

test('an extension server that is starting is no problem', async () => {
  vi.useFakeTimers()
  const { cluster } = withLab('empty')
  const starting = { ...no('Available', 'MissingEndpoints'), lastTransitionTime: new Date(cluster.now).toISOString() }
  cluster.put(object('apiregistration.k8s.io/v1', 'APIService', 'v1.new.test', {}, conditions(starting)))
  const badge = show(ProblemCount)
  await pass()
  expect(badge.text()).toBe('')
  badge.unmount()
})

test('an object that waits for a finalizer is not marked as healthy', () => {
  withLab('empty')
  const account = object('v1', 'ServiceAccount', 'held')
  account.metadata.deletionTimestamp = longAgo
  expect(useCluster().health(account).mark).toBe('terminating')
})
