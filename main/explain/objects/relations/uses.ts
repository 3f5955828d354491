import { relationsOf } from '../kinds.ts'
import { type ApiObject, type ObjectReference, gatewayGroup, keyOf } from '../object.ts'
import { dependenciesOf } from './references.ts'
import { groupBy } from '../group-by.ts'
import { typeFrom, typeName, typeOf, type KindScopes, type TypeName } from './object-reader.ts'
import { valueAt } from '../field-path.ts'
import { podOf, workloadTypes } from './pod-template.ts'

/** A reference by name. */
export interface Use {
  readonly role: string
  readonly reference: ObjectReference
  /** The object works without it. */
  readonly optional?: boolean
}

/** A reference that may override its default kind, as in the Gateway API. */
export interface TypedReference {
  readonly group?: string
  readonly apiGroup?: string
  readonly kind?: string
  readonly namespace?: string
  readonly name: string
}

const gateway = (kind: string): TypeName => `${kind}.${gatewayGroup}`
const snapshot = (kind: string): TypeName => `${kind}.snapshot.storage.k8s.io`
const routes = ['HTTPRoute', 'GRPCRoute', 'TLSRoute', 'TCPRoute', 'UDPRoute'].map(gateway)

/** References that the kinds do not declare. The field holds a name or a `TypedReference`. */
const referenceFields: readonly (readonly [from: TypeName, path: string, to: TypeName, role: string])[] = [
  ['Pod', 'spec.priorityClassName', 'PriorityClass.scheduling.k8s.io', 'priority class'],
  ['Pod', 'spec.runtimeClassName', 'RuntimeClass.node.k8s.io', 'runtime class'],
  ['Pod', 'spec.resourceClaims.resourceClaimName', 'ResourceClaim.resource.k8s.io', 'devices'],
  ['Pod', 'spec.resourceClaims.resourceClaimTemplateName', 'ResourceClaimTemplate.resource.k8s.io', 'devices'],
  ['ServiceAccount', 'secrets', 'Secret', 'secret'],
  [
    'StatefulSet.apps',
    'spec.volumeClaimTemplates.spec.storageClassName',
    'StorageClass.storage.k8s.io',
    'storage class',
  ],
  ['PersistentVolumeClaim', 'spec.dataSource', 'PersistentVolumeClaim', 'data source'],
  [gateway('Gateway'), 'spec.gatewayClassName', gateway('GatewayClass'), 'class'],
  [gateway('Gateway'), 'spec.listeners.tls.certificateRefs', 'Secret', 'certificate'],
  ...routes.map((route) => [route, 'spec.parentRefs', gateway('Gateway'), 'parent'] as const),
  ...routes.map((route) => [route, 'spec.rules.backendRefs', 'Service', 'backend'] as const),
  [gateway('BackendTLSPolicy'), 'spec.targetRefs', 'Service', 'target'],
  [snapshot('VolumeSnapshot'), 'spec.source.persistentVolumeClaimName', 'PersistentVolumeClaim', 'source'],
  [snapshot('VolumeSnapshot'), 'spec.volumeSnapshotClassName', snapshot('VolumeSnapshotClass'), 'class'],
  [snapshot('VolumeSnapshot'), 'status.boundVolumeSnapshotContentName', snapshot('VolumeSnapshotContent'), 'content'],
  ['Certificate.cert-manager.io', 'spec.secretName', 'Secret', 'certificate'],
  ['Certificate.cert-manager.io', 'spec.issuerRef', 'Issuer.cert-manager.io', 'issuer'],
]
const fieldsOf = groupBy(referenceFields, ([from]) => [from])

const bindings = ['RoleBinding.rbac.authorization.k8s.io', 'ClusterRoleBinding.rbac.authorization.k8s.io']
const admission = (kind: string): TypeName => `${kind}.admissionregistration.k8s.io`
const ingress = 'Ingress.networking.k8s.io'
const attachment = 'VolumeAttachment.storage.k8s.io'

/** By kind, the other kinds whose declared relations can name it. */
const declaredUsers: Readonly<Record<TypeName, readonly TypeName[]>> = {
  ConfigMap: ['Pod'],
  Secret: ['Pod', ingress],
  ServiceAccount: ['Pod', ...bindings],
  Service: [
    ingress,
    'StatefulSet.apps',
    'Endpoints',
    'APIService.apiregistration.k8s.io',
    admission('ValidatingWebhookConfiguration'),
    admission('MutatingWebhookConfiguration'),
  ],
  Node: [attachment, 'ResourceSlice.resource.k8s.io'],
  PersistentVolumeClaim: ['Pod'],
  PersistentVolume: ['PersistentVolumeClaim', attachment],
  'StorageClass.storage.k8s.io': ['PersistentVolumeClaim', 'PersistentVolume'],
  'VolumeAttributesClass.storage.k8s.io': ['PersistentVolumeClaim'],
  'CSIDriver.storage.k8s.io': ['CSINode.storage.k8s.io', attachment],
  'IngressClass.networking.k8s.io': [ingress],
  'Role.rbac.authorization.k8s.io': bindings.slice(0, 1),
  'ClusterRole.rbac.authorization.k8s.io': bindings,
  'DeviceClass.resource.k8s.io': ['ResourceClaim.resource.k8s.io', 'ResourceClaimTemplate.resource.k8s.io'],
  'PriorityLevelConfiguration.flowcontrol.apiserver.k8s.io': ['FlowSchema.flowcontrol.apiserver.k8s.io'],
  'ClusterIssuer.cert-manager.io': ['Certificate.cert-manager.io'],
  [admission('ValidatingAdmissionPolicy')]: [admission('ValidatingAdmissionPolicyBinding')],
  [admission('MutatingAdmissionPolicy')]: [admission('MutatingAdmissionPolicyBinding')],
  [snapshot('VolumeSnapshot')]: ['PersistentVolumeClaim'],
}

/** The kinds to search for references to an object. */
export function userTypesOf(object: ApiObject): TypeName[] {
  const type = typeOf(object)
  const types = [
    ...(declaredUsers[type] ?? []),
    ...referenceFields.flatMap(([from, , to]) => (to === type ? [from] : [])),
    ...(valueAt(object, 'spec.replicas') === undefined ? [] : ['HorizontalPodAutoscaler.autoscaling']),
  ]
  const others = types.filter((each) => each !== 'Pod')
  return [...new Set(types.includes('Pod') ? [...others, ...workloadTypes, 'Pod'] : others)]
}

export const crossesNamespaces = (type: TypeName): boolean => bindings.includes(type) || type.endsWith(gatewayGroup)

export function resolveReference(given: TypedReference, defaultType: TypeName, namespace = ''): ObjectReference {
  const { group, kind } = typeFrom(defaultType)
  return {
    group: given.group ?? given.apiGroup ?? group,
    kind: given.kind ?? kind,
    namespace: given.namespace ?? namespace,
    name: given.name,
  }
}

export function inScope(reference: ObjectReference, scopes: KindScopes): ObjectReference {
  return scopes.isNamespaced(typeName(reference)) ? reference : { ...reference, namespace: '' }
}

/** Follows a path through any lists on the way. */
function valuesAt(source: unknown, path: string): unknown[] {
  return path.split('.').reduce((found, key) => found.flatMap((each) => valueAt(each, key) ?? []), [source])
}

function directUses(object: ApiObject, scopes: KindScopes): Use[] {
  const declared = relationsOf(object)
    .filter(({ role }) => role !== 'owner')
    .map(({ role, group, kind, namespace = '', name }) => ({ role, reference: { group, kind, namespace, name } }))
  const fields = (fieldsOf.get(typeOf(object)) ?? []).flatMap(([, path, to, role]) =>
    valuesAt(object, path).flatMap((value) => {
      const given = (typeof value === 'string' ? { name: value } : value) as TypedReference | null
      return given?.name
        ? [{ role, reference: inScope(resolveReference(given, to, object.metadata.namespace), scopes) }]
        : []
    }),
  )
  return [...declared, ...fields, ...ephemeralClaims(object)]
}

/** A generic ephemeral volume's claim is named after its pod, so a template has none. */
function ephemeralClaims(object: ApiObject): Use[] {
  const { name, namespace } = object.metadata
  const volumes = typeOf(object) === 'Pod' && name ? podOf(object)!.spec?.volumes : undefined
  return (volumes ?? [])
    .filter(({ ephemeral }) => ephemeral)
    .map((volume) => ({
      role: 'volume',
      reference: resolveReference({ name: `${name}-${volume.name}` }, 'PersistentVolumeClaim', namespace),
    }))
}

/** A StatefulSet's claim template replaces the volume of the same name. */
function withoutClaimed(pod: NonNullable<ReturnType<typeof podOf>>, { spec }: ApiObject): ApiObject {
  const claims =
    (spec as { volumeClaimTemplates?: readonly Partial<ApiObject>[] } | undefined)?.volumeClaimTemplates ?? []
  const volumes = pod.spec?.volumes?.filter(({ name }) => !claims.some(({ metadata }) => metadata?.name === name))
  return { ...pod, spec: { ...pod.spec, volumes } }
}

/** What an object names, in its pod template too. */
export function usesOf(object: ApiObject, scopes: KindScopes): Use[] {
  const pod = podOf(object)
  const optional = (pod ? dependenciesOf(pod) : []).filter((each) => each.optional)
  const uses = [
    ...directUses(object, scopes),
    ...(pod && pod !== object ? directUses(withoutClaimed(pod, object), scopes) : []),
  ]
  return [...new Map(uses.map((use) => [keyOf(use.reference), use])).values()].map((use) => ({
    ...use,
    optional: optional.some(({ kind, name }) => kind === use.reference.kind && name === use.reference.name),
  }))
}
