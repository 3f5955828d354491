import { expect, test } from 'vitest'
import type { SeenCall } from '../../../preload/contract/evidence.ts'
import { runningObjects, snapshotOf, type Manifest } from '../../../test/support/application/manifest-snapshot.ts'
import { applicationOf } from './build.ts'
import { policyEffect, seenCut, type Paths } from './policies-effect.ts'
import { draftPolicies } from './policies.ts'

const object = (apiVersion: string, kind: string, key: string, fields: object = {}): Manifest => {
  const [name, namespace = 'shop'] = key.split('/').reverse()
  return { apiVersion, kind, metadata: { name, namespace }, ...fields }
}

function workload(key: string, url = '', { kind = 'Deployment', more = {}, spec = {} } = {}): Manifest {
  const labels = { app: key.split('/').at(-1), ...more }
  const ports = [{ name: 'http', containerPort: 8080 }]
  const containers = [{ name: 'main', image: 'app', ports, env: [{ name: 'UPSTREAM_URL', value: url }] }]
  const template = { metadata: { labels }, spec: { containers, ...spec } }
  return object('apps/v1', kind, key, { spec: { replicas: 1, selector: { matchLabels: labels }, template } })
}

const service = (key: string, spec: object = {}): Manifest =>
  object('v1', 'Service', key, {
    spec: { selector: { app: key.split('/').at(-1) }, ports: [{ port: 80, targetPort: 'http' }], ...spec },
  })
const policy = (key: string, spec: object): Manifest => object('networking.k8s.io/v1', 'NetworkPolicy', key, { spec })
const texts = (paths: readonly Paths[]): string[] =>
  paths.flatMap(({ to, port, from }) => from.map(({ name }) => `${name}>${to.name} ${port}`)).sort()

function drafted(manifests: Manifest[], calls: (pod: (name: string) => object) => object[] = () => []) {
  const objects = runningObjects(manifests)
  const pod = (name: string) => {
    const { metadata } = objects.find(({ kind, metadata }) => kind === 'Pod' && metadata.name.startsWith(name))!
    return { type: 'pod', pod: metadata, workload: `${metadata.namespace}/Deployment/${name}` }
  }
  const worked = { protocol: 'tcp', perSecond: 1, count: 1, failed: 0, lastAt: 0, workedAt: 0 }
  const seen = calls(pod).map((call) => ({ ...worked, ...call }) as SeenCall)
  const snapshot = snapshotOf(objects, { seenCalls: () => seen })
  const draft = draftPolicies(applicationOf(snapshot), snapshot, ['shop'])
  const spec = (name: string) => draft.policies.find(({ metadata }) => metadata.name === `calls-${name}`)?.spec
  return { draft, spec, notes: draft.notes.join(' '), effect: policyEffect(draft, snapshot), snapshot }
}

const shop = [workload('web', 'http://api'), workload('api'), service('api')]

test('allows a call at both ends, on the target port, and denies last', () => {
  const { draft, spec, effect } = drafted([...shop, workload('reports/sync', 'http://api.shop:80')])
  const ports = [{ port: 'http', protocol: 'TCP' }]
  expect(draft.policies.map(({ metadata }) => metadata.name)).toEqual(
    ['api', 'web', 'dns', 'default-deny'].map((name) => `calls-${name}`),
  )
  expect(spec('web')!.egress).toEqual([{ to: [{ podSelector: { matchLabels: { app: 'api' } } }], ports }])
  const from = [
    {
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'reports' } },
      podSelector: { matchLabels: { app: 'sync' } },
    },
    { podSelector: { matchLabels: { app: 'web' } } },
  ]
  expect(spec('api')!.ingress).toEqual([{ from, ports }])
  expect(texts(effect.closed)).toEqual([
    'api>sync 8080/TCP',
    'api>the internet 443/TCP',
    'api>web 8080/TCP',
    'sync>web 8080/TCP',
    'web>sync 8080/TCP',
    'web>the internet 443/TCP',
  ])
})

test('tells a workload from one that has its labels and more', () => {
  const canary = workload('web-canary', '', { more: { app: 'web', track: 'canary' } })
  const { spec, effect } = drafted([...shop, canary])
  expect(spec('web')!.podSelector!.matchExpressions).toEqual([{ key: 'track', operator: 'DoesNotExist' }])
  expect(texts(effect.closed)).toContain('web-canary>api 8080/TCP')
})

test('says what existing policies still allow, still drop, or no longer drop', () => {
  const { effect } = drafted([
    ...shop,
    workload('reports/sync', 'http://api.shop'),
    policy('wide', { podSelector: { matchLabels: { app: 'web' } }, ingress: [{}] }),
    policy('closed', {
      podSelector: { matchLabels: { app: 'api' } },
      policyTypes: ['Ingress', 'Egress'],
      egress: [{}],
    }),
    policy('reports/deny', { podSelector: {}, policyTypes: ['Ingress', 'Egress'] }),
  ])
  expect(texts(effect.opened)).toEqual(['web>api 8080/TCP'])
  expect(texts(effect.stillOpen)).toEqual(['api>the internet 443/TCP', 'api>web 8080/TCP'])
  expect(effect.allowedBy.map(({ name }) => name).sort()).toEqual(['closed', 'wide'])
  expect(texts(effect.stillClosed)).toEqual(['sync>api 8080/TCP'])
})

test('a load balancer opens its port to the outside, and not to pods', () => {
  const deny = policy('deny', { podSelector: {}, policyTypes: ['Ingress'] })
  const { effect } = drafted([...shop, service('web', { type: 'LoadBalancer' }), deny])
  expect(texts(effect.opened)).toEqual(['the outside>web 8080/TCP', 'web>api 8080/TCP'])
})

const behindAlias = [
  workload('web', 'https://bank:443'),
  object('v1', 'Service', 'bank', { spec: { type: 'ExternalName', externalName: 'api.stripe.com' } }),
]

test('an external host opens only public addresses, also behind an alias', () => {
  const { spec } = drafted(behindAlias)
  expect(spec('web')!.egress).toMatchObject([
    {
      to: [{ ipBlock: { cidr: '0.0.0.0/0', except: expect.arrayContaining(['10.0.0.0/8']) } }],
      ports: [{ port: 443 }],
    },
  ])
})

test('wording: a note says why a host became a range', () => {
  expect(drafted(behindAlias).notes).toContain('cannot name a host')
})

test('a pod with rights may call the API server, and a webhook may be called by it', () => {
  const subjects = [{ kind: 'ServiceAccount', name: 'operator' }]
  const webhooks = [{ name: 'check', clientConfig: { service: { namespace: 'shop', name: 'operator', port: 80 } } }]
  const { spec } = drafted([
    ...shop,
    workload('operator', '', { spec: { serviceAccountName: 'operator' } }),
    service('operator'),
    object('rbac.authorization.k8s.io/v1', 'RoleBinding', 'operator', { subjects }),
    object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'check', { webhooks }),
  ])
  expect(spec('operator')!.egress![0].ports).toContainEqual({ port: 6443, protocol: 'TCP' })
  expect(spec('operator')!.ingress).toEqual([{ ports: [{ port: 'http', protocol: 'TCP' }] }])
  expect(spec('api')!.egress).toBeUndefined()
})

test('a seen call is allowed, and those from a pod without a card or from live traffic are reported as cut', () => {
  const direct = { dialed: { address: '10.244.0.9', port: 9000 }, targetPort: 9000 }
  const { draft, spec, snapshot } = drafted([...shop, workload('kube-system/scraper')], (pod) => [
    { from: pod('api'), to: pod('web'), ...direct },
    { from: pod('scraper'), to: pod('api'), ...direct },
    { from: { type: 'live-traffic', namespace: 'shop', labels: {} }, to: pod('api'), ...direct },
  ])
  expect(spec('api')!.ingress).toHaveLength(1)
  expect(spec('web')!.ingress).toMatchObject([{ ports: [{ port: 9000 }] }])
  expect(texts(seenCut(draft, snapshot))).toEqual(['live traffic>api 9000/TCP', 'scraper>api 9000/TCP'])
})
