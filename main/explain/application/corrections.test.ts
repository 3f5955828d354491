import { expect, test } from 'vitest'
import type { SeenCall } from '../../../preload/contract/evidence.ts'
import type { Correction } from '../../../preload/contract/picture.ts'
import { runningObjects, snapshotOf, type Manifest } from '../../../test/support/application/manifest-snapshot.ts'
import { manifest, policy, server, service, workload } from '../../../test/support/application/manifests.ts'
import { applicationOf } from './build.ts'
import { draftPolicies } from './policies.ts'

const id = (name: string) => `default/Deployment/${name}`
const ends = (from: string, to: string) => ({ from: id(from), to: id(to) })
const web = workload('web', { env: { API_URL: 'http://api:80' } })
const shop = [web, ...server('api'), ...server('db', 5432)]

function built(manifests: Manifest[], corrections: Correction[] = [], seen: SeenCall[] = []) {
  const snapshot = snapshotOf(runningObjects(manifests), { corrections: () => corrections, seenCalls: () => seen })
  const application = applicationOf(snapshot)
  const { policies, notes } = draftPolicies(application, snapshot, ['default'])
  const allowed = policies.flatMap(({ metadata, spec }) =>
    (spec?.ingress ?? []).flatMap(({ from = [], ports = [] }) =>
      from.map(
        (peer) => `${metadata.name}: ${peer.podSelector?.matchLabels?.app} ${ports.map(({ port }) => port).join()}`,
      ),
    ),
  )
  return { ...application, policies, notes, allowed }
}

function dropped(from: string, to: string, port: number, more = {}): SeenCall {
  const end = (name: string) => ({
    type: 'pod',
    pod: { namespace: 'default', name: `${name}-5d8f7c9b4-p0` },
    workload: id(name),
  })
  const obstacle = { type: 'policy', direction: 'ingress', pod: `default/${to}`, policies: ['a', 'b'] }
  const failure = { place: 'way', cause: { type: 'connection', obstacle }, at: 9, until: 9 }
  const route = {
    from: end(from),
    to: end(to),
    protocol: 'tcp',
    dialed: { address: '10.0.0.1', port },
    targetPort: port,
  }
  return { ...route, perSecond: 1, count: 1, failed: 1, lastAt: 9, failure, ...more } as unknown as SeenCall
}

test('an added call is judged like a configured one, and a draft allows it', () => {
  const { calls, allowed, notes } = built([...shop, policy('closed', {})], [{ type: 'added', ...ends('api', 'db') }])
  expect(calls[0]).toMatchObject({ ...ends('api', 'db'), correction: 'added', stop: { label: 'dropped by closed' } })
  expect(allowed).toEqual(['calls-api: web 80', 'calls-db: api 5432'])
  expect(notes).toContain('Added by you: `api` to `db`.')
})

test('a host has a card only while a call to it is drawn', () => {
  const { cards, policies } = built(
    [workload('web', { env: { API_URL: 'https://api.stripe.com' } })],
    [
      { type: 'hidden', from: id('web'), to: '/External/api.stripe.com' },
      { type: 'added', from: id('web'), to: '/External/10.1.2.3', port: 514, protocol: 'UDP' },
    ],
  )
  expect(cards.map(({ name }) => name)).toEqual(['10.1.2.3', 'web'])
  expect(policies[0]!.spec!.egress).toEqual([
    { to: [{ ipBlock: { cidr: '10.1.2.3/32' } }], ports: [{ port: 514, protocol: 'UDP' }] },
  ])
})

test.each([
  ['hidden', 0],
  ['left-out', 1],
] as const)('a %s call has %i lines, and a second draft takes its rule away', (type, lines) => {
  const first = built(shop).policies as Manifest[]
  const { calls, allowed, notes, policies } = built([...shop, ...first], [{ type, ...ends('web', 'api') }])
  expect(calls).toHaveLength(lines)
  expect(allowed).toEqual([])
  expect(policies.map(({ metadata }) => metadata.name)).toEqual(first.map(({ metadata }) => metadata.name))
  expect(notes).toContain('Left out or hidden by you: `web` to `api`.')
})

test('a correction whose card has gone does nothing', () => {
  expect(built(shop, [{ type: 'added', ...ends('api', 'gone') }])).toEqual({ ...built(shop), hidden: [] })
})

test('a draft admits a dropped call only if a setting or the user names it', () => {
  const seen = [dropped('web', 'db', 5432), dropped('web', 'api', 22), dropped('web', 'api', 80)]
  const { allowed, notes } = built(shop, [], seen)
  expect(allowed).toEqual(['calls-api: web 80'])
  expect(notes[0]).toContain('`web` to `api` on port 22, `web` to `db` on port 5432.')
  expect(built(shop, [{ type: 'added', ...ends('web', 'db') }], seen).allowed).toEqual([
    'calls-api: web 80',
    'calls-db: web 5432',
  ])
})

test('a wrong targetPort is blamed in place of the policies that allow the right one', () => {
  const withPolicy = (port: number) => [
    web,
    workload('api', { container: { ports: [{ containerPort: 8080 }] } }),
    service('api', 80, { ports: [{ port: 80, targetPort: 9090 }] }),
    policy('only', { ingress: [{ ports: [{ port }] }] }),
  ]
  const call = dropped('web', 'api', 80, { targetPort: 9090, service: { namespace: 'default', name: 'api', port: 80 } })
  for (const seen of [[], [call]])
    expect(built(withPolicy(8080), [], seen).calls[0]!.stop).toMatchObject({
      label: 'wrong targetPort',
      culprit: { kind: 'Service' },
    })
  expect(built(withPolicy(1234)).calls[0]!.stop?.label).toBe('dropped by only')
})

test.each(['$(WHERE)', '$WHERE', '${ALIAS}'])(
  'an argument with %s cites the ConfigMap that has the address',
  (text) => {
    const container = { args: ['--host', text], envFrom: [{ configMapRef: { name: 'settings' } }] }
    const { calls } = built([
      workload('web', { container, env: { ALIAS: '$(WHERE)' } }),
      manifest('v1', 'ConfigMap', 'settings', { data: { WHERE: 'db' } }),
      ...server('db'),
    ])
    expect(calls[0]!.settings).toMatchObject([
      { object: { kind: 'ConfigMap', name: 'settings' }, place: 'variable WHERE, used in argument --host' },
    ])
  },
)
