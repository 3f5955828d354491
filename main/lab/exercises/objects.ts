/** Which of a lab's objects a user could have written, and how. */
import type { Job, Node, Pod, Service } from '../../api/generated/types.ts'
import { kindFor } from '../../api/kinds/registry.ts'
import { formatYaml } from '../../api/machinery/codec/yaml-format.ts'
import { isObject } from '../../api/machinery/json-value.ts'
import { controllerOf, isBeingDeleted, parseGroupVersion, type Unstructured } from '../../api/machinery/object.ts'
import type { LabCapture } from '../../cluster/console/lab-capture.ts'
import { withoutServerFields } from '../rehearsal/collect/server-fields.ts'
import { quoted } from './shell-text.ts'

/** By `idOf`. */
export type Objects = ReadonlyMap<string, Unstructured>

export const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration'

/** Components write these, from the cluster's own addresses and keys. */
const derivedKinds = new Set(
  `CertificateSigningRequest ClusterTrustBundle ControllerRevision CSINode CSIStorageCapacity IPAddress
  PodCertificateRequest ResourceSlice ServiceCIDR VolumeAttachment`.split(/\s+/),
)
const derivedConfigMaps =
  /^(kube-root-ca\.crt|cluster-info|extension-apiserver-authentication|kube-apiserver-legacy-service-account-token-tracking)$/
const tokenVolume = /^kube-api-access-/
const jobLabels = ['controller-uid', 'batch.kubernetes.io/controller-uid']

export const groupOf = ({ apiVersion = '' }: Unstructured): string => parseGroupVersion(apiVersion).group

export const idOf = (object: Unstructured): string =>
  [groupOf(object), object.kind, object.metadata.namespace ?? '', object.metadata.name].join('/')

export const pathOf = ({ metadata: { namespace, name = '' } }: Unstructured): string =>
  namespace ? `${namespace}/${name}` : name

/** Such as `Deployment shop/web`. The namespace `default` goes without saying. */
export const subjectOf = (object: Unstructured): string => `${object.kind} ${pathOf(object).replace(/^default\//, '')}`

/** Such as `deployment/web`. */
export function referenceOf(object: Unstructured): string {
  const { kind = '', metadata } = object
  const group = kindFor(groupOf(object), kind) ? '' : `.${groupOf(object)}`
  return quoted(`${kind.toLowerCase()}${group}/${metadata.name}`)
}

export const scopeOf = ({ metadata }: Unstructured): string => (metadata.namespace ? ` -n ${metadata.namespace}` : '')

export const yamlOf = (objects: readonly Unstructured[]): string => objects.map(formatYaml).join('---\n')

/** The objects that no controller would create again. */
export function writtenObjects({ objects }: LabCapture): Objects {
  return new Map(objects.filter((object) => !isDerived(object)).map((object) => [idOf(object), object]))
}

function isDerived(object: Unstructured): boolean {
  const { kind = '', metadata, type } = object
  const { name = '', labels = {}, annotations = {}, ownerReferences = [] } = metadata
  if (controllerOf(object) || isBeingDeleted(object) || derivedKinds.has(kind)) return true
  if (kind === 'ConfigMap') return derivedConfigMaps.test(name)
  if (kind === 'Secret') return type === 'bootstrap.kubernetes.io/token' || name === 'kubeadm-certs'
  if (kind === 'PersistentVolume') return 'pv.kubernetes.io/provisioned-by' in annotations
  if (kind === 'APIService') return 'kube-aggregator.kubernetes.io/automanaged' in labels
  if (kind !== 'Endpoints' && kind !== 'EndpointSlice') return false
  return name === 'kubernetes' || ownerReferences.length > 0 || 'endpoints.kubernetes.io/managed-by' in labels
}

/** The object as it can be created in another cluster. */
export function portable(object: Unstructured): Unstructured {
  const copy = withoutServerFields(object)
  if (copy.kind === 'Service') keepAddresses(copy as Service, object as Service)
  if (copy.kind === 'Pod') unschedule(copy as Pod, object)
  if (copy.kind === 'Job') dropSelector(copy as Job)
  if (copy.kind === 'Node') return portableNode(copy as Node)
  if (copy['type'] === 'kubernetes.io/service-account-token') {
    delete copy['data']
    delete copy.metadata.annotations?.['kubernetes.io/service-account.uid']
  }
  return copy
}

/** `kubectl apply` needs the annotation to remove fields. Once the object has been edited, it would show the answer. */
export function withLastApplied(copy: Unstructured, original: Unstructured): Unstructured {
  const text = original.metadata.annotations?.[lastApplied]
  try {
    if (!text || !isPartOf(JSON.parse(text), original)) return copy
  } catch {
    return copy
  }
  return { ...copy, metadata: { ...copy.metadata, annotations: { ...copy.metadata.annotations, [lastApplied]: text } } }
}

function isPartOf(part: unknown, whole: unknown): boolean {
  if (part === null) return true
  if (!isObject(part) && !Array.isArray(part)) return part === whole || (!part && whole === undefined)
  return Object.entries(part).every(([key, value]) => isPartOf(value, (whole as Record<string, unknown> | null)?.[key]))
}

/** The task and other objects may name them. */
function keepAddresses({ spec }: Service, { spec: original }: Service): void {
  if (!spec || !original) return
  if (original.clusterIP) spec.clusterIP = original.clusterIP
  if (original.ports) spec.ports = original.ports
}

/** Undoes what the scheduler and admission have added. */
function unschedule({ spec }: Pod, { metadata }: Unstructured): void {
  if (!spec) return
  if (!JSON.stringify(metadata.managedFields ?? []).includes('"f:nodeName"')) delete spec.nodeName
  for (const field of ['priority', 'preemptionPolicy', 'overhead', 'ephemeralContainers'] as const) delete spec[field]
  spec.volumes &&= spec.volumes.filter(({ name }) => !tokenVolume.test(name))
  for (const container of [...(spec.initContainers ?? []), ...spec.containers])
    container.volumeMounts &&= container.volumeMounts.filter(({ name }) => !tokenVolume.test(name))
}

function dropSelector({ metadata, spec }: Job): void {
  if (!spec || spec.manualSelector) return
  delete spec.selector
  for (const labels of [metadata.labels, spec.template.metadata?.labels])
    for (const key of jobLabels) delete labels?.[key]
}

/** What users set on a node. */
function portableNode({ metadata: { name, labels }, spec }: Node): Unstructured {
  const taints = spec?.taints?.filter(({ key }) => !/^node\.(cloudprovider\.)?kubernetes\.io\//.test(key))
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels },
    spec: { taints, unschedulable: spec?.unschedulable },
  }
}
