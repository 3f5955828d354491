/** What controllers would create for the objects of a manifest, as far as the rules need to see it. */
import type { PersistentVolumeClaimTemplate, PodCondition, PodTemplateSpec } from '../../api/generated/types.ts'
import { podRequests } from '../../api/machinery/pod-resources.ts'
import { nodeChoice } from './judges/pending.ts'
import { valueAt } from '../objects/field-path.ts'
import { keyOf, referenceTo, type ApiObject } from '../objects/object.ts'
import { templatePathOf } from '../objects/relations/pod-template.ts'
import { amountOf } from './rules/pod-resources.ts'
import { isKind, type Snapshot, type Stored } from './snapshot.ts'

/** A Service can select one pod of a StatefulSet by its name. */
const ordinalsMax = 32

export function standIn(
  apiVersion: string,
  kind: string,
  name: string,
  namespace = '',
  fields: object = {},
): ApiObject {
  const object = { apiVersion, kind, ...fields, metadata: { name, namespace } }
  return { ...object, metadata: { ...object.metadata, uid: keyOf(referenceTo(object)) } }
}

function ownedBy(owner: ApiObject, object: ApiObject, labels: Record<string, string> = {}): ApiObject {
  const { apiVersion, kind, metadata } = owner
  const ownerReferences = [{ apiVersion, kind, name: metadata.name, uid: metadata.uid!, controller: true }]
  return { ...object, metadata: { ...object.metadata, labels, ownerReferences } }
}

const claimOf = (name: string, { metadata }: ApiObject, template?: PersistentVolumeClaimTemplate): ApiObject =>
  standIn('v1', 'PersistentVolumeClaim', name, metadata.namespace, { spec: template?.spec })

const fitsNoNode = (pod: Stored<'Pod'>, snapshot: Snapshot): boolean =>
  snapshot.list('Node').length > 0 && nodeChoice(pod, snapshot.list('Node')).open.length === 0

/** The scheduler's answer, if no node could take the pod even while empty. */
function unschedulable(pod: Stored<'Pod'>, snapshot: Snapshot): PodCondition[] {
  const condition = { type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }
  if (fitsNoNode(pod, snapshot)) return [condition]
  const { open } = nodeChoice(pod, snapshot.list('Node'))
  const requests = podRequests(pod)
  const scarce = ['cpu', 'memory'].find((name) =>
    open.every(({ status }) => amountOf(name, status?.allocatable?.[name]) < amountOf(name, requests[name])),
  )
  const message = `0/${open.length} nodes are available: ${open.length} Insufficient ${scarce}.`
  return scarce && open.length > 0 ? [{ ...condition, message }] : []
}

/** A pod before it starts, and the claims of its ephemeral volumes. */
function pendingPod(pod: Stored<'Pod'>, snapshot: Snapshot): ApiObject[] {
  const conditions = pod.spec?.nodeName ? [] : unschedulable(pod, snapshot)
  const claims = (pod.spec?.volumes ?? []).flatMap(({ name, ephemeral }) =>
    ephemeral ? claimOf(`${pod.metadata.name}-${name}`, pod, ephemeral.volumeClaimTemplate) : [],
  )
  return [{ ...pod, status: { phase: 'Pending', conditions } }, ...claims]
}

function statefulPods(set: Stored<'StatefulSet'>, snapshot: Snapshot): ApiObject[] {
  const { replicas = 1, ordinals, template, volumeClaimTemplates: claims = [] } = set.spec!
  const volumes = template.spec?.volumes?.filter(({ name }) => !claims.some(({ metadata }) => metadata.name === name))
  return Array.from({ length: Math.min(replicas, ordinalsMax) }).flatMap((_, offset) => {
    const index = String((ordinals?.start ?? 0) + offset)
    const name = `${set.metadata.name}-${index}`
    const labels = { 'statefulset.kubernetes.io/pod-name': name, 'apps.kubernetes.io/pod-index': index }
    const pod = standIn('v1', 'Pod', name, set.metadata.namespace, { spec: { ...template.spec, volumes } })
    return [
      ...pendingPod(ownedBy(set, pod, { ...template.metadata?.labels, ...labels }) as Stored<'Pod'>, snapshot),
      ...claims.map((claim) => claimOf(`${claim.metadata.name}-${name}`, set, claim as PersistentVolumeClaimTemplate)),
    ]
  })
}

/** The object, then what it leads to: a namespace's defaults, or a workload's pod and the controller in between. */
export function withStandIns(object: ApiObject, snapshot: Snapshot): ApiObject[] {
  const { name, namespace, generation } = object.metadata
  if (isKind(object, 'Pod')) return pendingPod(object, snapshot)
  if (object.kind === 'Namespace')
    return [
      object,
      standIn('v1', 'ServiceAccount', 'default', name),
      standIn('v1', 'ConfigMap', 'kube-root-ca.crt', name, { data: { 'ca.crt': '' } }),
    ]
  const path = templatePathOf(object)
  const template = path && (valueAt(object, path) as PodTemplateSpec | undefined)
  if (!template || valueAt(object, 'spec.replicas') === 0) return [object]
  if (isKind(object, 'StatefulSet')) return [object, ...statefulPods(object, snapshot)]

  const ownName = `${name}-${object.kind.toLowerCase()}`
  const [apiVersion, kind] = object.kind === 'CronJob' ? ['batch/v1', 'Job'] : ['apps/v1', 'ReplicaSet']
  const between = ['Deployment', 'CronJob'].includes(object.kind)
    ? [ownedBy(object, standIn(apiVersion, kind, ownName, namespace, { spec: { template } }))]
    : []
  const jobLabels: Record<string, string> =
    object.kind === 'Job' ? { 'job-name': name, 'batch.kubernetes.io/job-name': name } : {}
  const bare = standIn('v1', 'Pod', ownName, namespace, { spec: template.spec })
  const pod = ownedBy(between[0] ?? object, bare, { ...template.metadata?.labels, ...jobLabels }) as Stored<'Pod'>
  if (object.kind !== 'DaemonSet') return [object, ...between, ...pendingPod(pod, snapshot)]
  const isIdle = fitsNoNode(pod, snapshot)
  const status = { desiredNumberScheduled: isIdle ? 0 : 1, observedGeneration: generation }
  return [{ ...object, status }, ...(isIdle ? [] : pendingPod(pod, snapshot))]
}
