import { beforeAll, expect, test } from 'vitest'
import type { Pod } from '../../../../main/api/generated/types.ts'
import type { FailingCall } from '../../../../preload/contract/evidence.ts'
import { loadKinds } from '../../../shared/api/kinds.ts'
import { gatewayGroup, type ApiObject } from '../../../../main/explain/objects/object.ts'
import { show, withLab } from '../../../testing/mount.ts'
import { objectOf, readerOf } from '../../../testing/object-reader.ts'
import { EdgePolicies } from './connections.ts'
import { sharedOf } from './contents.ts'
import { crossingText } from './crossing.ts'
import { nameCrossings } from './names.ts'
import NamespacePicture from './NamespacePicture.vue'
import { boundGrants, rightCrossings } from './rights.ts'
import { terminationText } from './verdict.ts'

beforeAll(loadKinds)

const inside = (namespace: string, type: string, name: string, fields: object = {}): ApiObject =>
  objectOf(type, name, fields, { namespace })
const namesAt = (namespace: string, objects: readonly ApiObject[], calls: readonly FailingCall[] = []): string[] =>
  nameCrossings(namespace, readerOf(objects), calls, true).map(crossingText)

const secret = inside('vault', 'Secret', 'login', { data: { password: 'c2VjcmV0' } })
const user = inside('shop', 'Pod', 'web', { spec: { containers: [{ envFrom: [{ secretRef: { name: 'login' } }] }] } })

test('a Secret of another namespace fails at the edge, seen from both sides', () => {
  expect(namesAt('shop', [secret, user])).toEqual([
    'Pod web (names Secret login) to Secret login (is in vault, not in shop): fails at the edge',
    expect.stringMatching(/^DNS name NAME/),
  ])
  expect(namesAt('vault', [secret, user])).toEqual([
    'Pod web (in shop, names Secret login) to Secret login (is in vault, not in shop): fails at the edge',
    expect.stringMatching(/^DNS name NAME/),
  ])
  expect(JSON.stringify(nameCrossings('vault', readerOf([secret, user]), [], true))).not.toContain('c2VjcmV0')
  expect(namesAt('other', [secret, user]).join()).not.toContain('login')
})

test('a Secret with the same name is a separate object', () => {
  expect(namesAt('shop', [secret, user, inside('shop', 'Secret', 'login')])).toEqual([
    expect.stringMatching(/^DNS name NAME/),
    'Secret login (in vault: a separate object) and Secret login (only the name is the same): stops at the edge',
  ])
})

test("a Service's qualified name crosses, and a failed lookup of its short name is shown until it would work", () => {
  const objects = [inside('data', 'Service', 'db'), user]
  const caller = { type: 'pod', pod: { namespace: 'shop', name: 'web' } }
  const calls = [{ caller, failure: { type: 'name', name: 'db', status: 'NXDOMAIN' } } as FailingCall]
  expect(namesAt('data', objects).slice(0, 2)).toEqual([
    expect.stringMatching(/^DNS name db\.data .* crosses the edge$/),
    expect.stringMatching(/^Short name db .* stops at the edge$/),
  ])
  expect(namesAt('data', objects, calls)[0]).toMatch(/^Pod web \(in shop, looked up db\).*db\.data.*fails/)
  const alias = inside('shop', 'Service', 'db', {
    spec: { type: 'ExternalName', externalName: 'db.data.svc.cluster.local' },
  })
  const fixed = namesAt('data', [...objects, alias], calls)
  expect(fixed.join()).not.toContain('fails')
  expect(fixed).toContain('Service db (an ExternalName alias in shop) to Service db (in data): crosses the edge')
})

test('a route crosses only with a ReferenceGrant that names its backend', () => {
  const rules = [{ backendRefs: [{ name: 'db', namespace: 'data' }] }]
  const route = inside('shop', `HTTPRoute.${gatewayGroup}`, 'site', { spec: { rules } })
  const grant = (name: string): ApiObject =>
    inside('data', `ReferenceGrant.${gatewayGroup}`, 'routes', {
      spec: {
        from: [{ group: gatewayGroup, kind: 'HTTPRoute', namespace: 'shop' }],
        to: [{ group: '', kind: 'Service', name }],
      },
    })
  expect(namesAt('shop', [route, grant('cache')])[0]).toMatch(/no ReferenceGrant in data\): fails/)
  expect(namesAt('shop', [route, grant('db')])[1]).toMatch(/by ReferenceGrant routes\): crosses/)
})

test('bindings reach in and out, and their ClusterRoles are shared', () => {
  const binding = (namespace: string, role: string, subject: object): ApiObject =>
    inside(namespace, 'RoleBinding.rbac.authorization.k8s.io', role, {
      roleRef: { kind: 'ClusterRole', name: role },
      subjects: [subject],
    })
  const reader = readerOf([
    binding('shop', 'edit', { kind: 'ServiceAccount', namespace: 'ci', name: 'deployer' }),
    binding('shop', 'local', { kind: 'ServiceAccount', name: 'app' }),
    binding('data', 'view', { kind: 'Group', name: 'system:serviceaccounts:shop' }),
    binding('data', 'unrelated', { kind: 'User', name: 'jane' }),
  ])
  const grants = boundGrants(reader) ?? []
  expect(
    rightCrossings('shop', grants).map(({ direction, source }) => [direction, source?.object.metadata.name]),
  ).toEqual([
    ['in', 'edit'],
    ['out', 'view'],
  ])
  expect(sharedOf('shop', reader, grants)[0]?.references.map(({ name }) => name)).toEqual(['edit', 'local', 'view'])
})

test('everything crosses without a policy, and a policy leaves only what it allows', () => {
  const pods = ['shop', 'ci', 'data'].map((namespace, index) =>
    inside(namespace, 'Pod', 'app', { status: { podIP: `10.0.0.${index}` } }),
  ) as Pod[]
  const drawn = (policies: readonly ApiObject[]): string[] =>
    new EdgePolicies('shop', policies, []).connections(pods).crossings.map(crossingText)
  expect(drawn([])).toEqual([
    'Any pod or address (all ports) and All its pods (no NetworkPolicy here): crosses the edge',
  ])
  const from = [
    { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'ci' } } },
    { ipBlock: { cidr: '192.0.2.0/24' } },
  ]
  const spec = { podSelector: {}, ingress: [{ from, ports: [{ port: 80 }] }] }
  expect(drawn([inside('shop', 'NetworkPolicy.networking.k8s.io', 'from-ci', { spec })])).toEqual([
    '192.0.2.0/24 (80/TCP) to All its pods (NetworkPolicy from-ci): crosses the edge',
    'ci/* (80/TCP) to All its pods (NetworkPolicy from-ci): crosses the edge',
    'Everything else (denied) to All its pods (NetworkPolicy from-ci): stops at the edge',
    'All its pods (no policy isolates them) to Any pod or address (all ports): crosses the edge',
  ])
})

test.each([
  [{}, 'the namespace controller'],
  [
    {
      NamespaceContentRemaining: 'Some resources are remaining: configmaps. has 1 resource instances',
      NamespaceFinalizersRemaining:
        'Some content in the namespace has finalizers remaining: example.com/a in 1 resource instances',
    },
    'its configmaps to go, held by the finalizer example.com/a.',
  ],
  [
    {
      NamespaceDeletionDiscoveryFailure:
        'Discovery failed for some groups, 1 failing: unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: stale',
    },
    'metrics.k8s.io/v1beta1 to answer',
  ],
])('a terminating namespace says what it waits for (%#)', (reports, expected) => {
  const conditions = Object.entries(reports).map(([type, message]) => ({ type, message, status: 'True' }))
  const namespace = objectOf('Namespace', 'old', { spec: { finalizers: ['kubernetes'] }, status: { conditions } })
  expect(terminationText(namespace, [])).toContain(`It waits for ${expected}`)
  expect(terminationText(namespace, [user])).toContain('It waits for pod web')
})

test('paints every part at once, and then fills them in', async () => {
  withLab('standard')
  const view = show(NamespacePicture, { props: { object: objectOf('Namespace', 'default') } })
  for (const part of ['inside', 'shared', 'quota', 'defaults', 'names', 'rights', 'connections'])
    expect(view.find(`[data-part=${part}]`).exists(), part).toBe(true)
  await expect.poll(() => view.get('[data-part=inside]').text(), { timeout: 20_000 }).toContain('Pod')
  expect(view.get('[data-part=shared]').text()).toContain('Node')
  expect(view.text()).not.toMatch(/undefined|NaN/)
  view.unmount()
})
