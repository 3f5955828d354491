import { parseAllDocuments } from 'yaml'
import type { RehearsalObject } from '../../../../../preload/contract/rehearsal.ts'
import csiManifest from '../../../../../resources/manifests/csi-disk.yaml?raw'
import gatewayManifest from '../../../../../resources/manifests/gateway-api.yaml?raw'
import ingressManifest from '../../../../../resources/manifests/ingress-nginx.yaml?raw'
import { catalogue } from '../../../../addons/table.ts'
import type {
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  ServiceSpec,
} from '../../../../api/generated/types.ts'
import { nodeKind } from '../../../../api/kinds/core/cluster/node.ts'
import { persistentVolumeClaimKind } from '../../../../api/kinds/core/volume/persistent-volume-claim.ts'
import { persistentVolumeKind } from '../../../../api/kinds/core/volume/persistent-volume.ts'
import { podKind } from '../../../../api/kinds/core/pod/pod.ts'
import { controllerOf } from '../../../../api/machinery/object.ts'
import { isPodReady } from '../../../../api/machinery/pod.ts'
import { listOf, podSpecOf } from '../../input/objects.ts'
import { isHttpRoute, isIngress } from '../../../../explain/objects/relations/routes.ts'
import type { Stage } from '../observe/stage.ts'
import { claimsOf, diskClass, gatewayName, sharedClass } from './adapt.ts'
import { Installer } from './installer.ts'

const startLimitMs = 120_000
const parsed = new Map<string, readonly RehearsalObject[]>()

function objectsOf(manifest: string): readonly RehearsalObject[] {
  if (!parsed.has(manifest))
    parsed.set(manifest, listOf(parseAllDocuments(manifest).map((document) => document.toJS() as RehearsalObject)))
  return parsed.get(manifest)!
}

function storage(): RehearsalObject[] {
  const manifest = csiManifest
    .replace('--capacity=1T', '--capacity=1000T')
    .replace('--max-volumes-per-node=16', '--max-volumes-per-node=1000')
    .replace('{ name: disk }', `{ name: ${diskClass} }`)
    .replace(/^ {8}- name: csi-(?:resizer|snapshotter)\n(?: {10}.*\n)+/gm, '')
  return objectsOf(manifest).filter(({ kind }) => kind !== 'VolumeSnapshotClass')
}

function gateway(): RehearsalObject[] {
  const classes = catalogue
    .get('gateway-api')!
    .manifests.flatMap((each) => ('yaml' in each ? objectsOf(each.yaml) : []))
  const listener = { name: 'http', protocol: 'HTTP', port: 80, allowedRoutes: { namespaces: { from: 'All' } } }
  return [
    ...objectsOf(gatewayManifest),
    ...classes,
    {
      apiVersion: 'gateway.networking.k8s.io/v1',
      kind: 'Gateway',
      metadata: { name: gatewayName, namespace: 'default' },
      spec: { gatewayClassName: 'orrery', listeners: [listener] },
    },
  ]
}

export async function cordon({ client }: Stage, node: string, isCordoned: boolean): Promise<void> {
  await client.patch(nodeKind, node, undefined, 'merge', { spec: { unschedulable: isCordoned || null } })
}

/** Installs the proxies and storage that `objects` need, and labels the workers for them. */
export async function installInfrastructure(stage: Stage, objects: readonly RehearsalObject[]): Promise<void> {
  const classes = objects.flatMap(claimsOf).map(({ storageClassName }) => storageClassName)
  const needed = [
    ...(objects.some(isIngress) ? objectsOf(ingressManifest) : []),
    ...(objects.some(isHttpRoute) ? gateway() : []),
    ...(classes.includes(diskClass) ? storage() : []),
  ]
  const needsDns = objects.some(({ spec }) => (spec as ServiceSpec | undefined)?.clusterIP === 'None')
  if (needed.length > 0 || needsDns) await installOnControlPlane(stage, needed)
  await labelWorkers(stage, objects)
  // The scheduler would put every pod on the first node that loses its start-up taints.
  const isOpen = (node: string): boolean => !stage.objects.get<Node>(nodeKind, undefined, node)?.spec?.taints?.length
  await stage.until(() => stage.workers.every(isOpen), startLimitMs)
  if (classes.includes(sharedClass)) void provisionSharedVolumes(stage)
}

/** Also moves the cluster's own Deployments there, so that a scenario disturbs only the user's workloads. */
async function installOnControlPlane(stage: Stage, objects: readonly RehearsalObject[]): Promise<void> {
  const { client, workers, controlPlane } = stage
  const taint = (taints: readonly object[]): Promise<Node> =>
    client.patch(nodeKind, controlPlane.name, undefined, 'merge', { spec: { taints } })
  await Promise.all([taint([]), ...workers.map((node) => cordon(stage, node, true))])
  const installer = new Installer(stage)
  await installer.release(objects)
  const [refusal] = installer.refused
  if (refusal) throw new Error(`${refusal[0]} could not be installed: ${refusal[1]}`)
  const movable = (): Pod[] =>
    stage.objects.list<Pod>(podKind).filter((pod) => controllerOf(pod)?.kind === 'ReplicaSet')
  await stage.sleep(1_000)
  for (const { metadata, spec } of movable())
    if (workers.includes(spec?.nodeName ?? ''))
      await client.delete(podKind, metadata.name, metadata.namespace, { gracePeriodSeconds: 0 })
  await stage.sleep(500)
  // No scenario waits for metrics.
  const hasStarted = (pod: Pod): boolean =>
    pod.metadata.name.startsWith('metrics-server') ? pod.spec?.nodeName !== undefined : isPodReady(pod)
  const haveStarted = (): boolean => movable().every(hasStarted)
  // A controller may start a proxy of its own once it runs.
  for (const pauseMs of [0, 2_000]) {
    await stage.sleep(pauseMs)
    if (!(await stage.until(haveStarted, startLimitMs)))
      throw new Error(`the add-on pod ${movable().find((pod) => !hasStarted(pod))?.metadata.name} did not start`)
  }
  await taint([{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }])
  await Promise.all(workers.map((node) => cordon(stage, node, false)))
}

/** Gives the workers the labels that pods require of their nodes, where they have no such label yet. */
async function labelWorkers(stage: Stage, objects: readonly RehearsalObject[]): Promise<void> {
  const known = stage.objects.get(nodeKind, undefined, stage.workers[0]!)?.metadata.labels ?? {}
  const labels = new Map<string, string>()
  for (const { nodeSelector, affinity } of objects.map(podSpecOf)) {
    const [term] = listOf(affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms)
    const required = listOf(term?.matchExpressions)
      .filter(({ operator }) => operator === 'In' || operator === 'Exists')
      .map(({ key, values }) => [key, values?.[0] ?? ''] as const)
    for (const [key, value] of [...Object.entries(nodeSelector ?? {}), ...required])
      if (!Object.hasOwn(known, key) && !labels.has(key)) labels.set(key, value)
  }
  for (const [key, value] of labels) {
    const patch = { metadata: { labels: { [key]: value } } }
    await Promise.all(stage.workers.map((node) => stage.client.patch(nodeKind, node, undefined, 'merge', patch))).then(
      () => stage.assume(`Every worker has the label ${key}=${value}, which a pod requires.`),
      // An invalid label makes the workload invalid too, and that is reported.
      () => {},
    )
  }
}

/** Stands for a file server: gives each claim that several nodes may mount a volume without node affinity. */
async function provisionSharedVolumes(stage: Stage): Promise<void> {
  const served = new Set<string>()
  for (;;) {
    for (const { metadata, spec } of stage.objects.list<PersistentVolumeClaim>(persistentVolumeClaimKind)) {
      const { namespace, name, uid = '' } = metadata
      if (spec?.storageClassName !== sharedClass || served.has(uid)) continue
      served.add(uid)
      const volume = {
        apiVersion: 'v1',
        kind: 'PersistentVolume',
        metadata: { name: `pvc-${uid}` },
        spec: {
          storageClassName: sharedClass,
          accessModes: spec.accessModes,
          capacity: spec.resources?.requests,
          claimRef: { namespace, name, uid },
          hostPath: { path: `/var/shared/${uid}`, type: 'DirectoryOrCreate' },
        },
      } as PersistentVolume
      // The claim then stays pending, which is reported.
      await stage.client.create(persistentVolumeKind, volume).catch(() => {})
    }
    await stage.sleep(1_000)
  }
}
