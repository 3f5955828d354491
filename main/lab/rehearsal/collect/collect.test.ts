import { expect, test } from 'vitest'
import { collectObjects } from './collect.ts'

const labels = { app: 'web' }
const release = { 'meta.helm.sh/release-name': 'shop', 'meta.helm.sh/release-namespace': 'shop' }
const backend = (name) => ({ service: { name, port: { number: 80 } } })
const stored = []

function store(apiVersion, kind, plural, path, fields = {}, metadata = {}) {
  const [name, namespace] = path.split('/').reverse()
  const server = { uid: name, resourceVersion: '7', creationTimestamp: '2026-01-01T00:00:00Z', managedFields: [] }
  const object = { apiVersion, kind, metadata: { name, namespace, ...server, ...metadata }, ...fields, status: {} }
  stored.push({ plural, object })
}

const pod = {
  serviceAccountName: 'web',
  priorityClassName: 'high',
  containers: [{ name: 'web', envFrom: [{ configMapRef: { name: 'settings' } }, { secretRef: { name: 'token' } }] }],
  volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
}
const template = (app, spec = {}) => ({ spec: { template: { metadata: { labels: { app } }, spec } } })
const ownedBy = (kind, name) => ({ ownerReferences: [{ kind, name, controller: true }] })
const bound = { 'pv.kubernetes.io/bound-by-controller': 'yes' }
const gateway = 'gateway.networking.k8s.io/v1'
const rbac = 'rbac.authorization.k8s.io'
store('v1', 'Namespace', 'namespaces', 'shop', { spec: { finalizers: ['kubernetes'] } })
store('v1', 'Namespace', 'namespaces', 'empty')
store('apps/v1', 'Deployment', 'deployments', 'shop/web', template('web', pod), {
  annotations: { ...release, 'deployment.kubernetes.io/revision': '3' },
})
store('apps/v1', 'ReplicaSet', 'replicasets', 'shop/web-1', template('web'), {
  ...ownedBy('Deployment', 'web'),
  annotations: release,
})
store('v1', 'Pod', 'pods', 'shop/web-1-a', { spec: {} }, ownedBy('ReplicaSet', 'web-1'))
store('v1', 'Pod', 'pods', 'shop/bare', { spec: { nodeName: 'worker-1', priority: 0, containers: [] } })
store('apps/v1', 'StatefulSet', 'statefulsets', 'shop/db', template('db'))
store('v1', 'Service', 'services', 'shop/web', {
  spec: {
    selector: labels,
    clusterIP: '10.96.0.9',
    clusterIPs: ['10.96.0.9'],
    ports: [{ port: 80, nodePort: 30_001 }],
  },
})
store('v1', 'Service', 'services', 'shop/db', { spec: { selector: { app: 'db' }, clusterIP: 'None' } })
store('v1', 'Service', 'services', 'shop/external', { spec: {} })
for (const name of ['settings', 'unused']) store('v1', 'ConfigMap', 'configmaps', `shop/${name}`)
for (const name of ['token', 'tls', 'unused']) store('v1', 'Secret', 'secrets', `shop/${name}`)
store('v1', 'ServiceAccount', 'serviceaccounts', 'shop/web')
store(`${rbac}/v1`, 'Role', 'roles', 'shop/reader')
store(`${rbac}/v1`, 'RoleBinding', 'rolebindings', 'shop/web', {
  subjects: [{ kind: 'ServiceAccount', name: 'web', namespace: 'shop' }],
  roleRef: { apiGroup: rbac, kind: 'Role', name: 'reader' },
})
store(
  'v1',
  'PersistentVolumeClaim',
  'persistentvolumeclaims',
  'shop/data',
  { spec: { volumeName: 'pvc-1', storageClassName: 'fast' } },
  { annotations: bound },
)
store(
  'v1',
  'PersistentVolume',
  'persistentvolumes',
  'pvc-1',
  { spec: {} },
  { annotations: { 'pv.kubernetes.io/provisioned-by': 'x' } },
)
store('storage.k8s.io/v1', 'StorageClass', 'storageclasses', 'fast')
store('scheduling.k8s.io/v1', 'PriorityClass', 'priorityclasses', 'high')
store('policy/v1', 'PodDisruptionBudget', 'poddisruptionbudgets', 'shop/web', {
  spec: { selector: { matchLabels: labels } },
})
store('autoscaling/v2', 'HorizontalPodAutoscaler', 'horizontalpodautoscalers', 'shop/web', {
  spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' } },
})
store('networking.k8s.io/v1', 'Ingress', 'ingresses', 'shop/shop', {
  spec: {
    tls: [{ secretName: 'tls' }],
    rules: [{ http: { paths: [{ backend: backend('db') }, { backend: backend('web') }] } }],
  },
})
store(gateway, 'HTTPRoute', 'httproutes', 'shop/web', {
  spec: { parentRefs: [{ name: 'edge' }], rules: [{ backendRefs: [{ name: 'web' }] }] },
})
store(gateway, 'Gateway', 'gateways', 'shop/edge', { spec: { gatewayClassName: 'own' } })
store(gateway, 'GatewayClass', 'gatewayclasses', 'own')

async function send({ method, path }) {
  expect(method).toBe('GET')
  const [, namespace, plural, name] =
    /^\/(?:api|apis\/[^/]+)\/\w+(?:\/namespaces\/([^/]+)(?=\/))?\/(\w+)(?:\/(.+))?$/.exec(path)
  const items = stored
    .filter((each) => each.plural === plural && (!namespace || each.object.metadata.namespace === namespace))
    .map(({ object }) => object)
  const body = name ? items.find(({ metadata }) => metadata.name === name) : { apiVersion: items[0]?.apiVersion, items }
  return { status: body ? 200 : 404, headers: {}, body: JSON.stringify(body) }
}

const web = { type: 'workload', kind: 'Deployment', namespace: 'shop', name: 'web' }
const namesOf = (objects) => objects.map(({ kind, metadata }) => `${kind}/${metadata.name}`).sort()

test('a workload brings what it needs, and nothing of its neighbours', async () => {
  expect(namesOf(await collectObjects(send, web)).join(' ')).toBe(
    'ConfigMap/settings Deployment/web Gateway/edge GatewayClass/own HTTPRoute/web HorizontalPodAutoscaler/web ' +
      'Ingress/shop Namespace/shop PersistentVolumeClaim/data PodDisruptionBudget/web PriorityClass/high Role/reader ' +
      'RoleBinding/web Secret/tls Secret/token Service/web ServiceAccount/web StorageClass/fast',
  )
})

test('server-set fields, and paths to other Services, are left out', async () => {
  const objects = await collectObjects(send, web)
  const first = (kind) => objects.find((object) => object.kind === kind)
  expect(JSON.stringify(objects)).not.toMatch(/"(uid|resourceVersion|creationTimestamp|managedFields|status)"/)
  expect(first('Deployment').metadata).toEqual({ name: 'web', namespace: 'shop', annotations: release })
  expect(first('Service').spec).toEqual({ selector: labels, ports: [{ port: 80 }] })
  expect(first('PersistentVolumeClaim').spec).toEqual({ storageClassName: 'fast' })
  expect(first('Ingress').spec.rules).toEqual([{ http: { paths: [{ backend: backend('web') }] } }])
})

test('a release and a managed pod stand for their workloads', async () => {
  const expected = await collectObjects(send, web)
  expect(await collectObjects(send, { type: 'release', namespace: 'shop', name: 'shop' })).toEqual(expected)
  expect(await collectObjects(send, { ...web, kind: 'Pod', name: 'web-1-a' })).toEqual(expected)
})

test('a namespace has its unmanaged workloads', async () => {
  const objects = await collectObjects(send, { type: 'namespace', namespace: 'shop' })
  const workloads = objects.filter(({ kind }) => /^(Deployment|StatefulSet|ReplicaSet|Pod)$/.test(kind))
  expect(namesOf(workloads)).toEqual(['Deployment/web', 'Pod/bare', 'StatefulSet/db'])
  expect(workloads.find(({ kind }) => kind === 'Pod').spec).toEqual({ containers: [] })
  expect(objects.find(({ kind, metadata }) => kind === 'Service' && metadata.name === 'db').spec.clusterIP).toBe('None')
})

test.each([
  [{ ...web, name: 'gone' }, 'there is no Deployment gone in namespace shop'],
  [{ ...web, kind: 'CronJob' }, 'not a CronJob'],
  [{ type: 'namespace', namespace: 'empty' }, 'namespace empty has no Deployment'],
  [{ type: 'namespace', namespace: 'kube-system' }, 'belongs to the cluster itself'],
])('%j is refused', async (target, message) => {
  await expect(collectObjects(send, target)).rejects.toThrow(message)
})
