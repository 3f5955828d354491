import type { JsonObject } from '../../../api/machinery/json-value.ts'

/** An object in a kustomize build, with its previous names. */
export interface Resource {
  object: JsonObject
  /** Its earlier names and namespaces, oldest first. */
  readonly before: Identity[]
  /** Whether a content hash is appended to its name at the end of the build. */
  hashed: boolean
  /** Its identity when the last kustomization's patches applied. */
  patchedAs?: Identity
}

export interface Identity {
  readonly name: string
  readonly namespace: string
}

export interface Metadata {
  readonly name?: string
  readonly namespace?: string
  readonly labels?: Readonly<Record<string, string>>
  readonly annotations?: Readonly<Record<string, string>>
}

export function metadataOf(object: JsonObject): Metadata {
  return (object.metadata ?? {}) as Metadata
}

export function kindOf(object: JsonObject): string {
  return String(object.kind ?? '')
}

/** Splits an apiVersion such as `apps/v1` into group and version. */
export function groupVersionOf(object: JsonObject): { group: string; version: string } {
  const [version = '', group = ''] = String(object.apiVersion ?? '')
    .split('/')
    .reverse()
  return { group, version }
}

/** Formats the type as kustomize does, such as `Deployment.v1.apps`. */
export function typeText(object: JsonObject): string {
  const { group, version } = groupVersionOf(object)
  return `${kindOf(object) || '[noKind]'}.${version || '[noVer]'}.${group || '[noGrp]'}`
}

/** Formats kustomize's resource ID, such as `Deployment.v1.apps/web.[noNs]`. */
export function idText(object: JsonObject): string {
  const { name = '', namespace } = metadataOf(object)
  return `${typeText(object)}/${name}.${namespace || '[noNs]'}`
}

export function identityOf(object: JsonObject): Identity {
  const { name = '', namespace = '' } = metadataOf(object)
  return { name, namespace: namespace === 'default' ? '' : namespace }
}

/** Returns the resource's earlier and current names and namespaces. */
export function identitiesOf({ object, before }: Resource): Identity[] {
  return [...before, identityOf(object)]
}

/** Returns a copy of the object with `changes` merged into its metadata. */
export function withMetadata(object: JsonObject, changes: Metadata): JsonObject {
  return { ...object, metadata: { ...(object.metadata as JsonObject), ...changes } }
}

/** Changes the resource's name or namespace, and records the previous one. */
export function rename(resource: Resource, changes: { readonly name?: string; readonly namespace?: string }): void {
  const before = identityOf(resource.object)
  const object = withMetadata(resource.object, changes)
  const after = identityOf(object)
  if (after.name !== before.name || after.namespace !== before.namespace) resource.before.push(before)
  resource.object = object
}

const clusterKinds = new Set([
  'APIService',
  'CSIDriver',
  'CSINode',
  'CertificateSigningRequest',
  'ClusterRole',
  'ClusterRoleBinding',
  'ClusterTrustBundle',
  'ComponentStatus',
  'CustomResourceDefinition',
  'DeviceClass',
  'FlowSchema',
  'IPAddress',
  'IngressClass',
  'MutatingAdmissionPolicy',
  'MutatingAdmissionPolicyBinding',
  'MutatingWebhookConfiguration',
  'Namespace',
  'Node',
  'PersistentVolume',
  'PriorityClass',
  'PriorityLevelConfiguration',
  'ResourceSlice',
  'RuntimeClass',
  'SelfSubjectAccessReview',
  'SelfSubjectReview',
  'SelfSubjectRulesReview',
  'ServiceCIDR',
  'StorageClass',
  'StorageVersion',
  'SubjectAccessReview',
  'TokenReview',
  'ValidatingAdmissionPolicy',
  'ValidatingAdmissionPolicyBinding',
  'ValidatingWebhookConfiguration',
  'VolumeAttachment',
  'VolumeAttributesClass',
])

export function isNamespaced(object: JsonObject): boolean {
  return !clusterKinds.has(kindOf(object))
}
