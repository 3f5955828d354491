import { isObject } from '../../../api/machinery/json-value.ts'
import { CliError } from '../../common/cli-error.ts'
import { changeFields, existingOnly, hasGvk, type FieldSpec, type NameReference } from './field-specs.ts'
import { changeAt, templatePaths } from './paths.ts'
import { identitiesOf, identityOf, isNamespaced, kindOf, metadataOf, rename, type Resource } from './resource.ts'

/** Kinds that namePrefix and nameSuffix do not rename. */
const keptKinds = new Set(['CustomResourceDefinition', 'APIService', 'Namespace'])

/** Like `changeFields`, and records the previous name if a field is the name. */
function changeNames(resource: Resource, specs: readonly FieldSpec[], change: (value: unknown) => unknown): void {
  const before = identityOf(resource.object)
  changeFields(resource, specs, change)
  if (identityOf(resource.object).name !== before.name) resource.before.push(before)
}

export function addAffixes(
  resources: readonly Resource[],
  prefix: string,
  suffix: string,
  specs: readonly FieldSpec[],
): void {
  if (prefix === '' && suffix === '') return
  for (const resource of resources)
    if (!keptKinds.has(kindOf(resource.object)))
      changeNames(resource, specs, (name = '') => `${prefix}${String(name)}${suffix}`)
}

export const namespaceSpecs: readonly FieldSpec[] = [
  { kind: 'Namespace', path: 'metadata/name' },
  { kind: 'APIService', path: 'spec/service/namespace', create: true },
  { kind: 'CustomResourceDefinition', path: 'spec/conversion/webhook/clientConfig/service/namespace' },
]

export interface NamespaceOptions {
  readonly unsetOnly?: boolean
  readonly setRoleBindingSubjects?: string
}

/** Sets the namespace of every namespaced resource, and the fields of `specs`. */
export function setNamespace(
  resources: readonly Resource[],
  namespace: string,
  specs: readonly FieldSpec[],
  { unsetOnly, setRoleBindingSubjects: mode = 'defaultOnly' }: NamespaceOptions = {},
): void {
  if (!['defaultOnly', 'none', 'allServiceAccounts'].includes(mode))
    throw new CliError(
      `invalid value "${mode}" for setRoleBindingSubjects: must be one of "defaultOnly", "none" or "allServiceAccounts"`,
    )
  if (namespace === '') return
  const set = (old: unknown): string => (unsetOnly && typeof old === 'string' && old) || namespace
  for (const resource of resources) {
    const { object } = resource
    const handled = ['metadata/namespace', ...(object.apiVersion === 'v1' ? [] : ['metadata/name'])]
    if (isNamespaced(object)) rename(resource, { namespace: set(metadataOf(object).namespace) })
    if (object.kind === 'RoleBinding' || object.kind === 'ClusterRoleBinding') {
      handled.push('subjects/namespace')
      resource.object = changeAt(resource.object, 'subjects[]', (subject) =>
        isObject(subject) &&
        mode !== 'none' &&
        (mode === 'defaultOnly' ? subject.name === 'default' : subject.kind === 'ServiceAccount')
          ? { ...subject, namespace: set(subject.namespace) }
          : subject,
      )
    }
    changeNames(
      resource,
      specs.filter(({ path = '' }) => !handled.includes(path)),
      (old) => {
        if (typeof old === 'object') throw new CliError('namespace field specs must target scalar nodes')
        return set(old)
      },
    )
  }
}

/**
 * Name references: the referenced kinds, and the kind and path of each field that refers to them. The kind `pod` means
 * any pod template.
 */
const references: readonly {
  readonly kinds: readonly string[]
  readonly in: readonly (readonly [kind: string, path: string])[]
}[] = [
  {
    kinds: ['ConfigMap'],
    in: [
      ['pod', 'spec/volumes[]/configMap/name'],
      ['pod', 'spec/volumes[]/projected/sources[]/configMap/name'],
      ...containerPaths('env[]/valueFrom/configMapKeyRef/name'),
      ...containerPaths('envFrom[]/configMapRef/name'),
    ],
  },
  {
    kinds: ['Secret'],
    in: [
      ['pod', 'spec/volumes[]/secret/secretName'],
      ['pod', 'spec/volumes[]/projected/sources[]/secret/name'],
      ['pod', 'spec/volumes[]/csi/nodePublishSecretRef/name'],
      ['pod', 'spec/imagePullSecrets[]/name'],
      ...containerPaths('env[]/valueFrom/secretKeyRef/name'),
      ...containerPaths('envFrom[]/secretRef/name'),
      ['ServiceAccount', 'imagePullSecrets[]/name'],
      ['ServiceAccount', 'secrets[]/name'],
      ['Ingress', 'spec/tls[]/secretName'],
    ],
  },
  {
    kinds: ['Service'],
    in: [
      ['StatefulSet', 'spec/serviceName'],
      ['Ingress', 'spec/rules[]/http/paths[]/backend/service/name'],
      ['Ingress', 'spec/defaultBackend/service/name'],
      ['APIService', 'spec/service/name'],
    ],
  },
  { kinds: ['ServiceAccount'], in: [['pod', 'spec/serviceAccountName']] },
  { kinds: ['PersistentVolumeClaim'], in: [['pod', 'spec/volumes[]/persistentVolumeClaim/claimName']] },
  { kinds: ['PersistentVolume'], in: [['PersistentVolumeClaim', 'spec/volumeName']] },
  { kinds: ['PriorityClass'], in: [['pod', 'spec/priorityClassName']] },
  { kinds: ['IngressClass'], in: [['Ingress', 'spec/ingressClassName']] },
  {
    kinds: ['StorageClass'],
    in: [
      ['PersistentVolume', 'spec/storageClassName'],
      ['PersistentVolumeClaim', 'spec/storageClassName'],
      ['StatefulSet', 'spec/volumeClaimTemplates[]/spec/storageClassName'],
    ],
  },
]

const webhookServices: NameReference = {
  kind: 'Service',
  fieldSpecs: [{ group: 'admissionregistration.k8s.io', path: 'webhooks/clientConfig/service' }],
}

function containerPaths(path: string): (readonly [string, string])[] {
  return ['containers', 'initContainers', 'ephemeralContainers'].map(
    (list) => ['pod', `spec/${list}[]/${path}`] as const,
  )
}

/** Updates name references to the final names of the resources that they refer to. */
export function fixReferences(resources: readonly Resource[], configured: readonly NameReference[]): void {
  for (const reference of [webhookServices, ...configured]) fixConfigured(resources, reference)
  for (const referrer of resources) {
    const kind = kindOf(referrer.object)
    for (const { kinds, in: places } of references) {
      for (const [owner, path] of places) {
        const at = owner === 'pod' ? templatePaths[kind] : owner === kind ? '' : undefined
        if (at !== undefined)
          referrer.object = changeAt(
            referrer.object,
            at + path,
            (name) => currentIdentity(resources, referrer, kinds, name)?.name ?? name,
          )
      }
    }
    fixTyped(resources, referrer)
  }
}

/** Such a field is a name, a mapping with a name and a namespace, or a list of either. */
function fixConfigured(resources: readonly Resource[], reference: NameReference): void {
  const referents = resources.filter(({ object }) => hasGvk(object, reference))
  const kinds = [...new Set(referents.map(({ object }) => kindOf(object)))]
  const specs = existingOnly(reference.fieldSpecs ?? [])
  for (const referrer of resources) {
    const fix = (value: unknown): unknown => {
      if (Array.isArray(value)) return value.map(fix)
      if (!isObject(value)) return currentIdentity(referents, referrer, kinds, value)?.name ?? value
      const namespace = typeof value.namespace === 'string' ? value.namespace : undefined
      return { ...value, ...currentIdentity(referents, referrer, kinds, value.name, namespace) }
    }
    changeFields(referrer, specs, fix)
  }
}

/** Updates references that specify a kind as well as a name. */
function fixTyped(resources: readonly Resource[], referrer: Resource): void {
  const kind = kindOf(referrer.object)
  const typed = (value: unknown): unknown => {
    if (!isObject(value) || typeof value.kind !== 'string') return value
    const found = currentIdentity(
      resources,
      referrer,
      [value.kind],
      value.name,
      typeof value.namespace === 'string' ? value.namespace : undefined,
    )
    if (!found) return value
    return {
      ...value,
      name: found.name,
      ...(value.kind === 'ServiceAccount' && found.namespace ? { namespace: found.namespace } : {}),
    }
  }
  if (kind === 'HorizontalPodAutoscaler') referrer.object = changeAt(referrer.object, 'spec/scaleTargetRef', typed)
  if (kind === 'RoleBinding' || kind === 'ClusterRoleBinding') {
    referrer.object = changeAt(referrer.object, 'roleRef', typed)
    referrer.object = changeAt(referrer.object, 'subjects[]', typed)
  }
}

/**
 * Resolves a reference to the current name of the resource that has or had that name. Namespaces must match if both
 * objects have one.
 */
function currentIdentity(
  resources: readonly Resource[],
  referrer: Resource,
  kinds: readonly string[],
  name: unknown,
  namespace?: string,
): { readonly name: string; readonly namespace?: string } | undefined {
  if (typeof name !== 'string') return undefined
  const own = identityOf(referrer.object).namespace
  const found = resources.filter(({ object, before }) => {
    if (!kinds.includes(kindOf(object))) return false
    if (
      !identitiesOf({ object, before, hashed: false }).some(
        (identity) =>
          identity.name === name &&
          (namespace === undefined || identity.namespace === (namespace === 'default' ? '' : namespace)),
      )
    )
      return false
    return (
      namespace !== undefined ||
      !isNamespaced(object) ||
      !isNamespaced(referrer.object) ||
      identityOf(object).namespace === own
    )
  })
  const [first] = found
  if (!first) return undefined
  const { name: after = '', namespace: within } = metadataOf(first.object)
  return { name: after, ...(within ? { namespace: within } : {}) }
}
