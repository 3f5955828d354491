/** Seeded applications of any size. A lab can run their manifests: every server is nginx on port 80. */
import type { Container } from '../../../main/api/generated/types.ts'
import type { Snapshot } from '../../../main/explain/diagnosis/snapshot.ts'
import { Random } from '../../../main/kernel/random.ts'
import { runningObjects, snapshotOf, type Manifest } from './manifest-snapshot.ts'

export interface GeneratedWorkload {
  /** Its card's. */
  readonly id: string
  readonly kind: 'Deployment' | 'StatefulSet' | 'DaemonSet' | 'CronJob'
  readonly namespace: string
  readonly name: string
  /** Of its Service, which has its name. Undefined if it has none. */
  readonly port: number | undefined
}

export interface GeneratedApplication {
  readonly manifests: readonly Manifest[]
  readonly workloads: readonly GeneratedWorkload[]
  /** The ids of the calls between workloads that the manifests name. */
  readonly calls: readonly string[]
  /** What `snapshot` holds: the manifests' objects, with their ReplicaSets, ready pods and claims. */
  readonly objects: readonly Manifest[]
  readonly snapshot: Snapshot
}

const namespaceNames = 'shop payments search media accounts shipping reports support'.split(' ')
const names = {
  front: 'storefront admin-console gateway web'.split(' '),
  middle: 'orders cart catalogue checkout recommendations auth inventory pricing mailer notification-sender'.split(' '),
  data: 'postgres cache queue sessions'.split(' '),
  agent: ['log-agent', 'node-monitor'],
  batch: ['nightly-backup', 'cleanup'],
}
type Tier = keyof typeof names
const kinds = {
  front: 'Deployment',
  middle: 'Deployment',
  data: 'StatefulSet',
  agent: 'DaemonSet',
  batch: 'CronJob',
} as const

type Planned = GeneratedWorkload & { readonly tier: Tier; readonly index: number }

function plan(size: number, random: Random): Planned[] {
  const namespaceCount = size < 6 ? 1 : Math.max(1 + random.below(3), Math.round(size / 14))
  const taken = new Set<string>()
  return Array.from({ length: size }, (_, index) => {
    const place = index % namespaceCount
    const round = Math.floor(place / namespaceNames.length)
    const namespace = `${namespaceNames[place % namespaceNames.length]}${round > 0 ? `-${round + 1}` : ''}`
    const draw = random.float()
    const later =
      draw < 0.06 ? 'front' : draw < 0.64 ? 'middle' : draw < 0.88 ? 'data' : draw < 0.93 ? 'agent' : 'batch'
    const tier: Tier = index < namespaceCount ? 'front' : later
    const free = names[tier].filter((each) => !taken.has(`${namespace}/${each}`))
    const name = free.length > 0 ? random.pick(free) : `${random.pick(names[tier])}-v${index}`
    taken.add(`${namespace}/${name}`)
    const kind = kinds[tier]
    const port = tier === 'agent' || tier === 'batch' ? undefined : tier === 'middle' ? random.pick([80, 8080]) : 80
    return { id: `${namespace}/${kind === 'CronJob' ? 'Job' : kind}/${name}`, kind, namespace, name, port, tier, index }
  })
}

/** Mostly in its own namespace, and towards the data. */
function calleesOf(caller: Planned, all: readonly Planned[], random: Random): Planned[] {
  if (caller.tier === 'data' || caller.tier === 'agent') return []
  const servers = all.filter(
    ({ tier, index }) => tier === 'data' || (tier === 'middle' && (caller.tier !== 'middle' || index > caller.index)),
  )
  const near = servers.filter(({ namespace }) => namespace === caller.namespace)
  const count = caller.tier === 'front' ? 2 + random.below(3) : 1 + random.below(2)
  const picks = Array.from({ length: count }, () => (random.chance(0.88) ? near : servers))
  return [...new Set(picks.flatMap((choice) => (choice.length > 0 ? random.pick(choice) : [])))]
}

function manifestsOf(workload: Planned, callees: readonly Planned[], random: Random): Manifest[] {
  const { kind, namespace, name, port, tier } = workload
  const object = (apiVersion: string, type: string, fields: object, own = name): Manifest => ({
    apiVersion,
    kind: type,
    metadata: { name: own, namespace },
    ...fields,
  })
  const [variables, imported, files]: Record<string, string>[] = [{}, {}, {}]
  for (const [index, callee] of callees.entries()) {
    const qualified = `${callee.name}.${callee.namespace}`
    const full = `${qualified}.svc.cluster.local`
    const host = random.pick(callee.namespace === namespace ? [callee.name, callee.name, full] : [qualified, full])
    const key = `${callee.name.toUpperCase().replaceAll('-', '_')}_${index}`
    const url = `http://${host}:${callee.port}`
    random.pick([
      (): unknown => (variables![`${key}_URL`] = url),
      (): unknown => Object.assign(variables!, { [`${key}_HOST`]: host, [`${key}_PORT`]: `${callee.port}` }),
      (): unknown => (imported![`${key}_ADDR`] = `${host}:${callee.port}`),
      (): unknown => (files![`${callee.name}-${index}.yaml`] = `client:\n  endpoint: ${url}/v1\n  timeout: 5s\n`),
    ])()
  }
  const [hasImported, hasFiles] = [imported!, files!].map((each) => Object.keys(each).length > 0)
  const container: Container = {
    name: 'main',
    ...(port ? { image: 'nginx', ports: [{ name: 'http', containerPort: 80 }] } : { image: 'busybox' }),
    ...(!port && { command: ['sleep', tier === 'batch' ? '5' : '100000'] }),
    env: Object.entries(variables!).map(([key, value]) => ({ name: key, value })),
    envFrom: hasImported ? [{ configMapRef: { name: `${name}-env` } }] : [],
    volumeMounts: [
      ...(hasFiles ? [{ name: 'files', mountPath: '/etc/app' }] : []),
      ...(tier === 'data' ? [{ name: 'data', mountPath: '/data' }] : []),
    ],
  }
  const labels = { app: name }
  const volumes = hasFiles ? [{ name: 'files', configMap: { name: `${name}-files` } }] : []
  const restart = tier === 'batch' ? { restartPolicy: 'Never' } : {}
  const template = { metadata: { labels }, spec: { containers: [container], volumes, ...restart } }
  const common = { selector: { matchLabels: labels }, template }
  const storage = `${random.pick([1, 2, 10])}Gi`
  const claim = {
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } },
  }
  const spec = {
    Deployment: { ...common, replicas: random.pick([1, 2, 2, 3, 3, 4, 6, 10]) },
    StatefulSet: { ...common, replicas: random.pick([1, 3]), serviceName: name, volumeClaimTemplates: [claim] },
    DaemonSet: common,
    CronJob: { schedule: '0 3 * * *', jobTemplate: { spec: { template } } },
  }[kind]
  const isRouted = tier === 'front' && (workload.index === 0 || random.chance(0.6))
  const exposure =
    tier === 'front' && !isRouted ? { type: 'LoadBalancer' } : tier === 'data' ? { clusterIP: 'None' } : {}
  const paths = [{ path: '/', pathType: 'Prefix', backend: { service: { name, port: { number: port } } } }]
  const rules = [{ host: `${name}.${namespace}.example`, http: { paths } }]
  return [
    hasImported && object('v1', 'ConfigMap', { data: imported }, `${name}-env`),
    hasFiles && object('v1', 'ConfigMap', { data: files }, `${name}-files`),
    object(kind === 'CronJob' ? 'batch/v1' : 'apps/v1', kind, { spec }),
    port && object('v1', 'Service', { spec: { selector: labels, ports: [{ port, targetPort: 80 }], ...exposure } }),
    isRouted && object('networking.k8s.io/v1', 'Ingress', { spec: { ingressClassName: 'nginx', rules } }),
  ].filter((each) => typeof each === 'object')
}

/** `size` is the number of workloads. They have a little over three pods each. */
export function generatedApplication(size: number, seed = 1): GeneratedApplication {
  const random = new Random(seed)
  const workloads = plan(size, random)
  const calls: string[] = []
  const namespaces = [...new Set(workloads.map(({ namespace }) => namespace))]
  const manifests = [
    ...namespaces.map((name): Manifest => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } })),
    ...workloads.flatMap((workload) => {
      const callees = calleesOf(workload, workloads, random)
      calls.push(...callees.map(({ id }) => `${workload.id}>${id}`))
      return manifestsOf(workload, callees, random)
    }),
  ]
  const objects = runningObjects(manifests)
  return { manifests, workloads, calls, objects, snapshot: snapshotOf(objects) }
}
