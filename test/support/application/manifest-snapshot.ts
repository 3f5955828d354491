/** A snapshot of manifests as a healthy cluster would hold them, without a cluster. */
import type { PodTemplateSpec } from '../../../main/api/generated/types.ts'
import {
  isKindName,
  Snapshot,
  type KindName,
  type Sources,
  type Stored,
} from '../../../main/explain/diagnosis/snapshot.ts'
import { groupBy } from '../../../main/explain/objects/group-by.ts'
import { groupOf, type ApiObject } from '../../../main/explain/objects/object.ts'

export type Manifest = ApiObject & Readonly<Record<string, unknown>>

export const createdAt = '2026-01-01T00:00:00Z'
/** Ten minutes later. */
export const snapshotTime = Date.parse(createdAt) + 600_000

const nodeCount = 3
const clusterScoped = /^(?:Namespace|Node|PersistentVolume|Cluster\w+|\w+Class|CustomResourceDefinition)$/

export function stored(object: Manifest, namespace = 'default'): Manifest {
  const place = clusterScoped.test(object.kind) ? undefined : (object.metadata.namespace ?? namespace)
  const { name, labels } = object.metadata
  const metadata = {
    creationTimestamp: createdAt,
    ...object.metadata,
    ...(place && { namespace: place }),
    ...(object.kind === 'Namespace' && { labels: { ...labels, 'kubernetes.io/metadata.name': name } }),
    uid: `${place ?? ''}/${object.kind}/${name}`,
  }
  if (object.kind !== 'Secret') return { ...object, metadata }
  const { stringData, data, ...rest } = object
  const encoded = Object.entries(stringData ?? {}).map(([key, text]) => [
    key,
    Buffer.from(`${text}`).toString('base64'),
  ])
  return { ...rest, metadata, data: { ...(data as object), ...(Object.fromEntries(encoded) as object) } }
}

function childOf(owner: Manifest, child: Manifest): Manifest {
  const { apiVersion, kind, metadata } = owner
  const ownerReferences = [{ apiVersion, kind, name: metadata.name, uid: metadata.uid!, controller: true }]
  return stored({ ...child, metadata: { ...child.metadata, ownerReferences } }, metadata.namespace)
}

/** The manifests' objects, with ready pods, bound claims and what else controllers would add. */
export function runningObjects(manifests: readonly Manifest[], namespace = 'default'): Manifest[] {
  let count = 0
  const nextAddress = (prefix: string): string => `${prefix}.${Math.floor(++count / 250)}.${(count % 250) + 2}`
  const running = (pod: Manifest): Manifest => {
    const { spec } = pod as Stored<'Pod'>
    const containerStatuses = spec?.containers.map(({ name }) => ({
      name,
      ready: true,
      restartCount: 0,
      state: { running: { startedAt: createdAt } },
    }))
    const conditions = [{ type: 'Ready', status: 'True' }]
    const status = { phase: 'Running', podIP: nextAddress('10.244'), conditions, containerStatuses }
    return { status, ...pod, spec: { nodeName: `node-${count % nodeCount}`, ...spec } }
  }
  const podOf = (owner: Manifest, name: string, { metadata, spec }: PodTemplateSpec, more = {}): Manifest => {
    const labels = { ...metadata?.labels, ...more }
    return running(childOf(owner, { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels }, spec }))
  }
  const bound = (claim: Manifest): Manifest => ({ status: { phase: 'Bound' }, ...claim })

  const expand = (object: Manifest): Manifest[] => {
    const { kind, metadata } = object
    if (kind === 'Pod') return [running(object)]
    if (kind === 'PersistentVolumeClaim') return [bound(object)]
    if (kind === 'Service') {
      const { spec } = object as Stored<'Service'>
      const clusterIP = spec?.type === 'ExternalName' ? undefined : (spec?.clusterIP ?? nextAddress('10.96'))
      return [{ ...object, spec: { ...spec, ...(clusterIP && { clusterIP, clusterIPs: [clusterIP] }) } }]
    }
    if (!/^(?:Deployment|StatefulSet|DaemonSet|ReplicaSet|ReplicationController|Job)$/.test(kind)) return [object]
    const { template, replicas: given = 1, volumeClaimTemplates = [] } = (object as Stored<'StatefulSet'>).spec!
    const replicas = kind === 'DaemonSet' ? nodeCount : given
    const indexes = Array.from({ length: replicas }, (_, index) => index)
    const status =
      kind === 'DaemonSet'
        ? { desiredNumberScheduled: replicas, numberReady: replicas }
        : { replicas, readyReplicas: replicas, availableReplicas: replicas, updatedReplicas: replicas }
    const self = { status, ...object }
    if (kind === 'Deployment') {
      const labels = { 'pod-template-hash': '5d8f7c9b4' }
      const name = `${metadata.name}-5d8f7c9b4`
      const set = childOf(self, { ...self, kind: 'ReplicaSet', metadata: { name, labels } })
      return [self, set, ...indexes.map((index) => podOf(set, `${name}-p${index}`, template, labels))]
    }
    const children = indexes.flatMap((index) => {
      const name = `${metadata.name}-${index}`
      const claims = volumeClaimTemplates.map(({ metadata: claim, spec }) => {
        const named = { name: `${claim.name}-${name}`, namespace: metadata.namespace! }
        return bound(stored({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: named, spec }))
      })
      const labels = kind === 'StatefulSet' ? { 'statefulset.kubernetes.io/pod-name': name } : {}
      return [podOf(self, name, template, labels), ...claims]
    })
    return [self, ...children]
  }

  const objects = manifests.map((each) => stored(each, namespace))
  const declared = objects.filter(({ kind }) => kind === 'Namespace').map(({ metadata }) => metadata.name)
  const implied = new Set(objects.flatMap(({ metadata }) => metadata.namespace ?? []))
  const plain = (kind: string, name: string): Manifest => stored({ apiVersion: 'v1', kind, metadata: { name } })
  return [
    ...Array.from({ length: nodeCount }, (_, index) => plain('Node', `node-${index}`)),
    ...[...implied].filter((name) => !declared.includes(name)).map((name) => plain('Namespace', name)),
    ...objects.flatMap(expand),
  ]
}

/** Of exactly these objects. The kinds in `unlisted` cannot be listed. */
export function snapshotOf(
  objects: readonly ApiObject[],
  sources: Partial<Sources> = {},
  unlisted: readonly KindName[] = [],
): Snapshot {
  const lists = groupBy(objects, ({ kind }) => [kind])
  const others = groupBy(objects, ({ apiVersion, kind }) =>
    isKindName(kind) ? [] : [`${groupOf(apiVersion)}/${kind}`],
  )
  const none: ApiObject[] = []
  return new Snapshot(
    (kind) => (unlisted.includes(kind) ? undefined : (lists.get(kind) ?? none)),
    () => snapshotTime,
    { otherKinds: () => others, ...sources },
  )
}
