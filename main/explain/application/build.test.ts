import { describe, expect, it } from 'vitest'
import {
  runningObjects,
  snapshotOf,
  snapshotTime,
  stored,
  type Manifest,
} from '../../../test/support/application/manifest-snapshot.ts'
import { ingress, manifest, policy, server, service, workload } from '../../../test/support/application/manifests.ts'
import type { Snapshot } from '../diagnosis/snapshot.ts'
import { referenceTo } from '../objects/object.ts'
import type { Application, Call, Card } from './application.ts'
import { applicationOf } from './build.ts'
import { CallJudge } from './judge.ts'
import { cardIdOf } from './workloads.ts'

const running = (...manifests: Manifest[]): Snapshot => snapshotOf(runningObjects(manifests))
const build = (...manifests: Manifest[]): Application => applicationOf(running(...manifests))
const idsOf = (items: readonly { id: string }[]): string[] => items.map(({ id }) => id.replaceAll('default/', ''))
const cardOf = ({ cards }: Application, name: string): Card | undefined => cards.find((card) => card.name === name)
const hidden = { hidesDiagnoses: (): boolean => true }

const ownedBy = ({ apiVersion, kind, metadata: { name } }: Manifest, object: Manifest): Manifest => ({
  ...object,
  metadata: { ...object.metadata, ownerReferences: [{ apiVersion, kind, name, uid: name, controller: true }] },
})

/** The pods of `app` run and are not ready. */
function unready(objects: Manifest[], app: string, state: object, metadata = {}): Manifest[] {
  const containerStatuses = [{ name: 'main', ready: false, restartCount: 0, state }]
  const status = { phase: 'Running', podIP: '10.244.9.9', containerStatuses }
  return objects.map((each) =>
    each.kind === 'Pod' && each.metadata.labels?.app === app
      ? { ...each, metadata: { ...each.metadata, ...metadata }, status }
      : each,
  )
}

describe('cards', () => {
  it('gives a workload its Services, pods, claims and configuration', () => {
    const volumeClaimTemplates = [{ metadata: { name: 'data' }, spec: { resources: { requests: { storage: '1Ki' } } } }]
    const container = { envFrom: [{ secretRef: { name: 'keys' } }] }
    const application = build(
      workload('db', { kind: 'StatefulSet', container, spec: { replicas: 2, volumeClaimTemplates } }),
      service('a-peers', 5432, { selector: { app: 'db' }, clusterIP: 'None' }),
      service('sql', 5432, { selector: { app: 'db' } }),
      service('db-0', 5432, { selector: { 'statefulset.kubernetes.io/pod-name': 'db-0' }, clusterIP: 'None' }),
    )
    expect(application.cards).toMatchObject([
      {
        id: 'default/StatefulSet/db',
        services: [{ reference: { name: 'sql' }, ports: [5432] }, { type: 'Headless' }, { type: 'Headless' }],
        pods: [{ name: 'db-0', mark: 'running' }, { name: 'db-1' }],
        claims: [{ reference: { name: 'data-db-0' }, bytes: 1024, mark: 'running' }, { bytes: 1024 }],
        configuration: [{ kind: 'Secret', name: 'keys' }],
      },
    ])
  })

  it('wording: notes what else there is to know', () => {
    const scaleTargetRef = { kind: 'Deployment', name: 'auto' }
    const { cards } = build(
      workload('auto'),
      manifest('autoscaling/v2', 'HorizontalPodAutoscaler', 'h', {
        spec: { scaleTargetRef, minReplicas: 2, maxReplicas: 8 },
      }),
      workload('idle', { spec: { replicas: 0 } }),
      { ...workload('rolling', { spec: { replicas: 3 } }), status: { replicas: 4, updatedReplicas: 2 } },
      workload('agent', { kind: 'DaemonSet' }),
      workload('nightly', { kind: 'CronJob', spec: { schedule: '0 3 * * *' } }),
    )
    expect(Object.fromEntries(cards.map(({ name, note }) => [name, note]))).toEqual({
      auto: 'autoscaled, 2 to 8',
      idle: 'scaled to zero',
      rolling: 'rolling out, 2 of 3',
      agent: 'on every node',
      nightly: 'next run in 3 h',
    })
  })

  it("puts what a CronJob or an operator owns on its owner's card", () => {
    const cronJob = workload('nightly', { kind: 'CronJob', spec: { schedule: '@daily' } })
    const cluster = manifest('db.example.com/v1', 'Cluster', 'default/main')
    const set = ownedBy(cluster, manifest('db.example.com/v1', 'PodSet', 'main-set'))
    const snapshot = running(
      cronJob,
      ownedBy(cronJob, workload('nightly-29000000', { kind: 'Job' })),
      ownedBy(cronJob, workload('by-hand', { kind: 'Job' })),
      cluster,
      set,
      ownedBy(set, workload('main-1', { kind: 'Pod' })),
      ownedBy(cluster, workload('pooler')),
      manifest('db.example.com/v1', 'Backup', 'weekly', {
        status: { conditions: [{ type: 'Ready', status: 'False' }] },
      }),
    )
    expect(applicationOf(snapshot).cards).toMatchObject([
      { id: 'default/Backup/weekly', type: 'resource', trouble: 'not ready' },
      { id: 'default/Cluster/main', type: 'workload', pods: [{}, {}] },
      { id: 'default/Job/nightly', reference: { kind: 'CronJob' }, pods: [{}, {}] },
    ])
    expect(
      ['Job/by-hand', 'PodSet/main-set', 'Deployment/pooler', 'Pod/gone'].map((key) =>
        cardIdOf(`default/${key}`, snapshot),
      ),
    ).toEqual(['default/Job/nightly', 'default/Cluster/main', 'default/Cluster/main', undefined])
  })

  it('gives many like bare pods one card', () => {
    const pods = Array.from({ length: 40 }, (_, index) => workload(`load-${index}`, { kind: 'Pod' }))
    const snapshot = running(...pods, workload('debug', { kind: 'Pod' }))
    expect(applicationOf(snapshot).cards).toMatchObject([
      { id: 'default/Pod/debug' },
      { name: 'load-*', note: '40 bare pods' },
    ])
    expect(cardIdOf('default/Pod/load-7', snapshot)).toBe('default/Pod/load-*')
  })

  it('only counts the system and its add-ons', () => {
    const labels = { 'app.kubernetes.io/name': 'traefik' }
    const application = build(
      ...server('kube-system/coredns'),
      workload('ingress-nginx/controller'),
      workload('edge', { labels }),
      service('edge', 80, { selector: labels, type: 'LoadBalancer' }),
      manifest('v1', 'Service', 'kubernetes', { spec: { ports: [{ port: 443 }] } }),
    )
    expect(application).toEqual({ cards: [], calls: [], system: { pods: 3, ready: 3 } })
  })

  it.each([{ 'orrery.example/addon': 'registry' }, { 'addonmanager.kubernetes.io/mode': 'Reconcile' }])(
    'knows an add-on by the label %o, and not by its name',
    (labels) => {
      // The DaemonSet has a pod on each of three nodes.
      const registry = [...server('registry/registry'), workload('registry/proxy', { kind: 'DaemonSet' })]
      expect(build(...registry).cards).toHaveLength(2)
      const installed = build(...registry.map((each) => ({ ...each, metadata: { ...each.metadata, labels } })))
      expect(installed).toEqual({ cards: [], calls: [], system: { pods: 4, ready: 4 } })
    },
  )

  it('does not show the pods of a lost node as ready', () => {
    const conditions = [{ type: 'Ready', status: 'False' }]
    const objects = runningObjects([workload('web')]).map((each) =>
      each.kind === 'Pod' ? { ...each, status: { ...(each.status as object), conditions } } : each,
    )
    const card = cardOf(applicationOf(snapshotOf(objects)), 'web')!
    expect(card).toMatchObject({ mark: 'pending', trouble: 'not ready' })
    expect(new Set(card.pods.map(({ mark }) => mark))).toEqual(new Set(['pending']))
  })

  it('says what is wrong, but not of a pod that is starting', () => {
    const objects = runningObjects([workload('web')])
    const stateOf = (state: object, metadata = {}): Card | undefined =>
      cardOf(applicationOf(snapshotOf(unready(objects, 'web', state, metadata))), 'web')
    expect(stateOf({ waiting: { reason: 'CrashLoopBackOff' } })).toMatchObject({
      mark: 'failed',
      trouble: 'CrashLoopBackOff',
    })
    expect(stateOf({ running: {} })).toMatchObject({ mark: 'pending', trouble: 'not ready' })
    const creationTimestamp = new Date(snapshotTime - 5_000).toISOString()
    expect(stateOf({ running: {} }, { creationTimestamp })).toMatchObject({ mark: 'pending', trouble: undefined })
  })

  it('does not take what cannot be listed for missing', () => {
    const pod = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] }
    const objects = runningObjects([
      ...server('web', 80, { pod, env: { DB_HOST: 'db' } }),
      ...server('db'),
      ingress('shop', { '/': 'web' }),
    ])
    expect(cardOf(applicationOf(snapshotOf(objects)), 'web')?.claims).toMatchObject([{ mark: 'failed' }])
    for (const kind of ['Service', 'Pod', 'ReplicaSet', 'Deployment', 'Namespace'] as const) {
      const { cards, calls } = applicationOf(snapshotOf(objects, {}, [kind, 'PersistentVolumeClaim']))
      expect(idsOf(cards), kind).toEqual(['Deployment/db', 'Deployment/web', 'Ingress/shop', 'outside'])
      expect(
        cards.filter(({ mark, claims }) => mark !== 'running' || claims[0]?.mark === 'failed'),
        kind,
      ).toEqual([])
      expect(
        calls.filter(({ stop }) => stop),
        kind,
      ).toEqual([])
    }
  })
})

describe('ways in', () => {
  const routesOf = ({ calls }: Application): Record<string, string> =>
    Object.fromEntries(calls.map((call) => [idsOf([call])[0]!, call.routes.join()]))

  it('has no outside unless something leads in', () =>
    expect(idsOf(build(...server('web')).cards)).toEqual(['Deployment/web']))

  it('leads in through Ingresses, load balancers, node ports and host ports', () => {
    const application = build(
      ...server('web'),
      workload('migrate', { kind: 'Job', labels: { app: 'web' } }),
      ingress('shop', { '/': 'web', '/api': 'web' }),
      workload('lb'),
      service('lb', 443, { type: 'LoadBalancer' }),
      workload('np'),
      service('np', 80, { type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] }),
      workload('hp', { container: { ports: [{ containerPort: 80, hostPort: 8080 }] } }),
    )
    expect(routesOf(application)).toEqual({
      'outside>Ingress/shop': '',
      'Ingress/shop>Deployment/web': '/,/api',
      'outside>Deployment/lb': 'load balancer :443',
      'outside>Deployment/np': 'node port :30080',
      'outside>Deployment/hp': 'host port :8080',
    })
  })

  it("joins a Gateway's routes, and keeps a route whose Gateway is missing", () => {
    const version = 'gateway.networking.k8s.io/v1'
    const route = (name: string, parent: object): Manifest =>
      manifest(version, 'HTTPRoute', name, {
        spec: { parentRefs: [parent], hostnames: ['shop.test'], rules: [{ backendRefs: [{ name: 'web', port: 80 }] }] },
      })
    const application = build(
      ...server('web'),
      manifest(version, 'Gateway', 'edge/main', { spec: { listeners: [{ protocol: 'HTTPS' }] } }),
      route('shop', { name: 'main', namespace: 'edge' }),
      route('lost', { name: 'main' }),
      route('mesh', { name: 'web', kind: 'Service' }),
    )
    expect(application.cards.filter(({ type }) => type === 'entry')).toMatchObject([
      { id: 'default/HTTPRoute/lost', trouble: expect.stringContaining('Gateway') as string },
      { id: 'edge/Gateway/main', hosts: ['shop.test'], note: 'HTTPS' },
    ])
    expect(routesOf(application)['edge/Gateway/main>Deployment/web']).toBe('/')
  })

  it('follows an ExternalName to its host', () => {
    const alias = manifest('v1', 'Service', 'db', { spec: { type: 'ExternalName', externalName: 'db.example.com' } })
    const { calls } = build(workload('web', { env: { DB_ADDR: 'db:5432' } }), alias)
    expect(idsOf(calls)).toEqual(['Deployment/web>Service/db', 'Service/db>/External/db.example.com'])
    expect(calls[0]).toMatchObject({ ports: [{ port: 5432 }], stop: undefined })
  })
})

describe('where a call stops', () => {
  const web = (address: string): Manifest => workload('web', { env: { API_ADDR: address } })
  const api = [workload('api'), service('api', 80, { ports: [{ port: 80, targetPort: 8080 }] })]
  const callIn = (snapshot: Snapshot): Call => applicationOf(snapshot).calls.find(({ to }) => !to.includes('Ingress'))!
  const denial = policy('default-deny', { policyTypes: ['Ingress'] })
  const allowing = (app: string, port: number): Manifest =>
    policy('allow', {
      podSelector: { matchLabels: { app: 'api' } },
      policyTypes: ['Ingress'],
      ingress: [{ from: [{ podSelector: { matchLabels: { app } } }], ports: [{ port, protocol: 'TCP' }] }],
    })
  const dnsOnly = policy('dns-only', { policyTypes: ['Egress'], egress: [{ ports: [{ port: 53, protocol: 'UDP' }] }] })
  const named = service('api', 80, { ports: [{ port: 80, targetPort: 'http' }] })

  const faults: [label: string, at: string, reason: RegExp, manifests: Manifest[]][] = [
    ['name not found', 'caller', /Did you mean `catalogue`/, [web('catalouge:80'), ...server('catalogue')]],
    ['name not found', 'caller', /use `api.other`/, [web('api:80'), ...server('other/api')]],
    ['name not found', 'caller', /`shop` calls `api`/, [ingress('shop', { '/': 'api' })]],
    ['no port 8080', 'way', /has only `80\/TCP`/, [web('api:8080'), ...api]],
    ['no port web', 'way', /has no port `web`/, [ingress('shop', { '/': 'api' }, 'web'), ...api]],
    ['no port http', 'server', /target port `http`.* no port with that name/, [web('api:80'), workload('api'), named]],
    ['no endpoints', 'server', /`app=api` matches no pod/, [web('api:80'), service('api')]],
    ['no endpoints', 'server', /scaled to zero/, [web('api:80'), ...server('api', 80, { spec: { replicas: 0 } })]],
    [
      'dropped by default-deny',
      'way',
      /No ingress rule .* `web` call `api` on port `8080\/TCP`/,
      [web('api'), ...api, denial],
    ],
    ['dropped by default-deny', 'way', /No ingress rule/, [ingress('shop', { '/': 'api' }), ...api, denial]],
    ['dropped by allow', 'way', /allows port `80`/, [web('api:80'), ...api, denial, allowing('web', 80)]],
    ['dropped by dns-only', 'way', /No egress rule/, [web('api:80'), ...api, dnsOnly]],
    ['dropped by dns-only', 'way', /the internet/, [web('https://api.example.com'), dnsOnly]],
    [
      'DNS dropped by none',
      'caller',
      /the DNS port/,
      [web('api:80'), ...api, policy('none', { policyTypes: ['Egress'] })],
    ],
  ]

  /** With and without the pods. */
  const stopsIn = (objects: Manifest[]): Call['stop'][] =>
    [objects, objects.filter(({ kind }) => kind !== 'Pod')].map((each) => callIn(snapshotOf(each)).stop)

  it.each(faults)('wording: %s, at the %s: %s', (label, _, reason, manifests) => {
    const stop = { label, reason: expect.stringMatching(reason) as string }
    expect(stopsIn(runningObjects(manifests))).toMatchObject([stop, stop])
  })

  it.each(faults)('%s stops at the %s, unless diagnoses are hidden (%#)', (_label, at, _reason, manifests) => {
    const objects = runningObjects(manifests)
    expect(stopsIn(objects)).toMatchObject([{ at }, { at }])
    const { calls, cards } = applicationOf(snapshotOf(objects, hidden))
    expect([...calls.filter(({ stop }) => stop), ...cards.filter(({ trouble }) => trouble)]).toEqual([])
  })

  it('lets a call through that a policy allows, also before there are pods', () => {
    const objects = runningObjects([web('api:80'), ...api, denial, allowing('web', 8080)])
    expect(callIn(snapshotOf(objects)).stop).toBeUndefined()
    expect(callIn(snapshotOf(objects.filter(({ kind }) => kind !== 'Pod'))).stop).toBeUndefined()
  })

  it('wording: stops at a Service whose pods are not ready', () => {
    const objects = unready(runningObjects([web('api:80'), ...api]), 'api', { running: {} })
    expect(callIn(snapshotOf(objects)).stop).toMatchObject({
      label: 'no ready endpoints',
      culprit: { kind: 'Deployment' },
    })
  })

  it('judges a call against a changed snapshot, and leaves the first as it was', () => {
    const snapshot = running(web('api:80'), ...api)
    const [call, added] = [callIn(snapshot), stored(denial)]
    expect(new CallJudge(snapshot.with(referenceTo(added), added)).stopOf(call)?.culprit).toEqual(referenceTo(added))
    expect(new CallJudge(snapshot).stopOf(call)).toBeUndefined()
  })

  it('follows a change to a ConfigMap or a Service', () => {
    const map = (host: string): Manifest => stored(manifest('v1', 'ConfigMap', 'env', { data: { API_HOST: host } }))
    const client = workload('web', { container: { envFrom: [{ configMapRef: { name: 'env' } }] } })
    const snapshot = running(client, map('api'), ...api, ...server('next'))
    expect(callIn(snapshot).to).toBe('default/Deployment/api')
    expect(callIn(snapshot.with(referenceTo(map('')), map('next'))).to).toBe('default/Deployment/next')
    expect(callIn(snapshot.with(referenceTo(stored(api[1]!)), undefined)).to).toBe('default/Service/api')
  })
})
