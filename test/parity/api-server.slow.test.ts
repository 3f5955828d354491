import { afterAll, beforeAll, expect, test } from 'vitest'
import { createMergePatch } from '../../main/api/machinery/merge-patch.ts'
import { Random } from '../../main/kernel/random.ts'
import { until } from '../support/until.ts'
import { others, specSettings, timeZones, withSpec, workload, workloadKinds } from './api-server/manifests.ts'
import type { Manifest } from './api-server/manifests.ts'
import { withMistake } from './api-server/mistakes.ts'
import { parseLines, parsePodSettings, podSettings } from './api-server/pod-settings.ts'
import { collectionOf, startServerPair, type ServerPair } from './api-server/server-pair.ts'
import { rounds, seed } from './differential/systems.ts'

let pair: ServerPair
beforeAll(async () => {
  pair = await startServerPair()
}, 300_000)
afterAll(() => pair?.stop())

const dryRun = '?dryRun=All&fieldValidation=Strict'
const allPodSettings = Object.values(podSettings).flat()
const pairsOf = <T>(items: readonly T[]): T[][] =>
  items.flatMap((item, index) => [[item], ...items.slice(index + 1).map((other) => [item, other])])

const create = (manifest: Manifest): Promise<number> => pair.send('POST', collectionOf(manifest) + dryRun, manifest)
const patch = (path: string, body: object, type = 'strategic-merge'): Promise<number> =>
  pair.send('PATCH', path + dryRun, body, `${type}-patch+json`)

let stored = 0
/** Stores a manifest under a new name, and returns its path if it is valid. */
async function store(manifest: Manifest): Promise<string | undefined> {
  const name = `stored-${stored++}`
  const named = { ...manifest, metadata: { ...manifest.metadata, name } }
  const code = await pair.send('POST', collectionOf(manifest), named)
  return code === 201 ? `${collectionOf(manifest)}/${name}` : undefined
}

/** `run` returns the real server's codes. Both verdicts must be common, or agreement would prove little. */
function compare(name: string, run: (random: Random) => AsyncIterable<number>): void {
  test(name, { timeout: rounds(600_000) }, async () => {
    const codes: number[] = []
    for await (const code of run(new Random(seed))) codes.push(code)
    const differences = pair.takeDifferences()
    expect(differences.slice(0, 10).join('\n\n'), `${differences.length} of ${codes.length} differ`).toBe('')
    expect(codes.filter((code) => code < 300).length).toBeGreaterThan(codes.length / 10)
    expect(codes.filter((code) => code === 422).length).toBeGreaterThan(codes.length / 10)
  })
}

test('metadata of the wrong type is refused', async () => {
  const codes: number[] = []
  for (const wrong of [{ annotations: ['a'] }, { resourceVersion: 5 }, { namespace: false }, { finalizers: 'a' }]) {
    const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'typed', ...wrong } }
    const collection = '/api/v1/namespaces/default/configmaps'
    codes.push(await pair.send('POST', collection + dryRun, body))
    codes.push(await pair.send('PATCH', `${collection}/typed${dryRun}&fieldManager=a`, body, 'apply-patch+yaml'))
  }
  expect(pair.takeDifferences()).toEqual([])
  expect(Math.min(...codes)).toBeGreaterThanOrEqual(400)
})

compare('pairs of related settings in a pod and in a template', async function* (random) {
  for (const settings of Object.values(podSettings).flatMap(pairsOf))
    for (const kind of ['Pod', random.pick(workloadKinds.slice(1))]) yield create(workload(kind, ...settings))
})

compare('pairs of settings in other specs, on create and as an update', async function* () {
  for (const zone of timeZones) yield create(withSpec('CronJob', zone))
  for (const [kind, all] of Object.entries(specSettings)) {
    for (const settings of pairsOf(all)) yield create(withSpec(kind, ...settings))
    // A stored quota or limit range would apply to the other tests' pods.
    if (kind === 'ResourceQuota' || kind === 'LimitRange') continue
    for (const first of all) {
      const path = await store(withSpec(kind, first))
      for (const spec of path ? all : []) yield patch(path!, { spec }, 'merge')
    }
  }
})

compare('pod updates, through each subresource', async function* () {
  const zone = (...values: string[]): string =>
    `affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [${values.join()}] } } }`
  const [a, b] = ['a', 'b'].map((key) => `{ key: ${key}, operator: Exists }`)
  const gate = 'schedulingGates: [{ name: wait }]'
  const limits = 'resources: { limits: { cpu: 1, memory: 1Gi } }'
  const pods = parsePodSettings(`
    ${gate}
    ${gate}, nodeSelector: { disk: ssd }, ${zone(`{ matchExpressions: [${a}] }`)}
    ${gate}, ${zone('{}')}
    annotations: { $appArmor/app: unconfined }, activeDeadlineSeconds: 60, init: {}
    annotations: { kubernetes.io/config.mirror: hash }, nodeName: worker
    init: { ${limits} }
    init: { ${limits}, restartPolicy: Always }
    app: { resources: { claims: [{ name: gpu }] } }, resourceClaims: [{ name: gpu, resourceClaimName: gpu }]
    os: { name: windows }`)
  const [limited] = parsePodSettings(`app: { ${limits} }`)
  const changes = parsePodSettings(`
    annotations: { $appArmor/app: runtime/default }
    annotations: { $appArmor/app: null, kubernetes.io/config.mirror: null, note: new }
    annotations: { kubernetes.io/config.mirror: other }
    annotations: { $seccomp/app: strict }
    nodeSelector: { disk: hdd }
    nodeSelector: { zone: a }
    ${zone(`{ matchExpressions: [${a}, ${b}] }`)}
    ${zone(`{ matchExpressions: [${b}] }`)}
    ${zone(`{ matchExpressions: [${a}] }`, `{ matchExpressions: [${b}] }`)}
    affinity: null
    affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: zone }] } }
    activeDeadlineSeconds: null, hostname: other
    activeDeadlineSeconds: 90
    app: { image: "nginx " }
    app: { resources: { requests: { cpu: 2.0001 }, limits: { cpu: 2.0005 } } }
    app: { resources: { requests: { cpu: 500m } } }
    app: { resources: { limits: { memory: null } } }
    app: { resources: { requests: { ephemeral-storage: 1Gi } } }
    app: { resizePolicy: [{ resourceName: cpu, restartPolicy: RestartContainer }] }
    init: { resources: { requests: { cpu: 2 }, limits: { cpu: 2 } } }
    init: { resources: { limits: { ephemeral-storage: 1Gi } } }
    containers: [{ name: second, image: nginx }]
    ephemeralContainers: [{ name: debug, image: busybox, targetContainerName: app }]
    ephemeralContainers: [{ name: debug, image: "busybox ", ports: [{ containerPort: 80 }] }]`)
  for (const settings of pods) {
    const path = (await store(workload('Pod', limited!, settings)))!
    for (const subresource of ['', '/status', '/resize', '/ephemeralcontainers'])
      for (const change of changes) yield patch(path + subresource, change)
  }
})

compare('server-side apply of list items without their keys', async function* () {
  const ports = parseLines(`
    name: web
    protocol: UDP
    port: 80
    port: 80, protocol: ""`)
  const settings = parsePodSettings(`
    app: { ports: [{ name: web }] }
    app: { ports: [{ name: web }, { name: admin }] }
    app: { ports: [{ containerPort: 80 }] }
    app: { env: [{ value: a }] }
    app: { volumeMounts: [{ name: data }] }
    app: { volumeDevices: [{ name: data }] }
    app: { resources: { claims: [{ request: a }] } }
    volumes: [{ emptyDir: {} }]
    imagePullSecrets: [{}]
    hostAliases: [{ hostnames: [db] }]
    schedulingGates: [{}]
    topologySpreadConstraints: [{ maxSkew: 1 }]
    topologySpreadConstraints: [{ maxSkew: 1, topologyKey: zone }]
    hostname: one`)
  const manifests = [
    ...ports.map((port) => withSpec('Service', { ports: [port] })),
    ...settings.map(({ spec }) => {
      const { containers: [app] = [], ...rest } = spec as { containers?: object[] }
      return withSpec('Deployment', {
        template: { spec: { ...rest, containers: [{ name: 'app', image: 'nginx', ...app }] } },
      })
    }),
    withSpec('Deployment', { template: { spec: { containers: [{ image: 'nginx' }] } } }),
  ]
  for (const manifest of manifests) {
    const existing = (await store(withSpec(manifest.kind)))!
    for (const path of [existing, `${collectionOf(manifest)}/new`]) {
      const body = { ...manifest, metadata: { name: path.split('/').at(-1) } }
      yield pair.send('PATCH', `${path}${dryRun}&fieldManager=test&force=true`, body, 'apply-patch+yaml')
    }
  }
})

function randomManifest(random: Random): Manifest {
  if (random.chance(0.2)) return random.pick(others)
  if (random.chance(0.7))
    return workload(random.pick(workloadKinds), random.pick(allPodSettings), random.pick(allPodSettings))
  const [kind, settings] = random.pick(Object.entries(specSettings))
  return withSpec(kind, random.pick(settings))
}

compare('random mistakes', async function* (random) {
  for (let count = 0; count < rounds(1_500); count++) yield create(withMistake(random, randomManifest(random)))
})

compare('random updates', async function* (random) {
  for (let count = 0; count < rounds(100); count++) {
    const manifest = randomManifest(random)
    const path = /Quota|LimitRange/.test(manifest.kind) ? undefined : await store(manifest)
    for (let change = 0; path && change < 8; change++) {
      const changed = withMistake(random, manifest)
      const type = random.pick(['merge', 'strategic-merge', 'apply'])
      const applied = { ...changed, metadata: { ...changed.metadata, name: path.split('/').at(-1) } }
      yield type === 'apply'
        ? pair.send('PATCH', `${path}${dryRun}&fieldManager=test&force=true`, applied, 'apply-patch+yaml')
        : patch(path, createMergePatch(manifest, changed), type)
    }
  }
})

test('an object in a version that its CRD no longer lists', async () => {
  const crds = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
  const crd = `${crds}/kites.toys.example.com`
  const kites = (name: string): string => `/apis/toys.example.com/${name}/kites`
  const version = (name: string, storage: boolean): object => ({
    ...{ name, storage, served: true },
    schema: { openAPIV3Schema: { type: 'object' } },
  })
  const change = (path: string, body: object): Promise<number> => pair.send('PATCH', path, body, 'merge-patch+json')
  /** Both servers follow a CRD with a delay. */
  const answers = (path: string, code: number): Promise<unknown> =>
    until(`${code} from ${path}`, 30_000, async () => {
      await pair.settle()
      return (await pair.send('GET', path)) === code
    })
  const names = { plural: 'kites', kind: 'Kite' }
  const spec = { group: 'toys.example.com', scope: 'Cluster', names, versions: [version('v1', true)] }
  await pair.send('POST', crds, { metadata: { name: 'kites.toys.example.com' }, spec })
  await answers(kites('v1'), 200)
  await pair.send('POST', kites('v1'), { apiVersion: 'toys.example.com/v1', kind: 'Kite', metadata: { name: 'red' } })
  await change(crd, { spec: { versions: [version('v1', false), version('v2', true)] } })
  await answers(`${kites('v2')}/red`, 200)
  await change(`${crd}/status`, { status: { storedVersions: ['v2'] } })
  await change(crd, { spec: { versions: [version('v2', true)] } })
  await answers(`${kites('v2')}/red`, 500)
  pair.takeDifferences()

  expect(await pair.send('GET', `${kites('v2')}/red`)).toBe(500)
  await change(`${kites('v2')}/red`, { metadata: { labels: { a: 'b' } } })
  await pair.send('DELETE', `${kites('v2')}/red`)
  // With a limit, as from kubectl, the real server reads etcd instead of waiting for its cache.
  await pair.send('GET', `${kites('v2')}?limit=500`)
  expect(pair.takeDifferences().join('\n\n')).toBe('')
})
