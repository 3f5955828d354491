import type { RehearsalObject } from '../../../../preload/contract/rehearsal.ts'
import type { KeyToPath, PodSpec } from '../../../api/generated/types.ts'
import { containersOf, listOf, podSpecOf } from '../../input/objects.ts'

interface Reference {
  readonly kind: string
  readonly name: string | undefined
  readonly optional?: boolean | undefined
  readonly keys?: readonly string[]
}

const builtInNames = ['ServiceAccount/default', 'ConfigMap/kube-root-ca.crt']

/** The objects that a release's pods need and that it does not have. Its objects must have their namespaces set. */
export function missingDependencies(
  objects: readonly RehearsalObject[],
  assume: (sentence: string) => void,
): RehearsalObject[] {
  const keyOf = (kind: string, namespace: string | undefined, name: string | undefined): string =>
    `${kind}/${kind.endsWith('Class') ? '' : namespace}/${name}`
  const present = new Set(objects.map(({ kind, metadata }) => keyOf(kind, metadata.namespace, metadata.name)))
  const missing = new Map<string, { kind: string; namespace: string; name: string; keys: Set<string> }>()
  for (const object of objects) {
    const { namespace = '' } = object.metadata
    for (const { kind, name, optional, keys = [] } of referencesOf(podSpecOf(object))) {
      const key = keyOf(kind, namespace, name)
      if (typeof name !== 'string' || name === '' || optional || present.has(key)) continue
      if (builtInNames.includes(`${kind}/${name}`) || (kind === 'PriorityClass' && name.startsWith('system-'))) continue
      if (kind === 'PersistentVolumeClaim' && hasClaimTemplate(object, name)) continue
      if (!missing.has(key)) missing.set(key, { kind, namespace, name, keys: new Set() })
      for (const each of keys) missing.get(key)!.keys.add(each)
    }
  }
  return [...missing.values()].map(({ kind, namespace, name, keys }): RehearsalObject => {
    assume(`${kind} ${name} is not in the input, and is assumed to exist.`)
    const base = { apiVersion: 'v1', kind, metadata: { name, namespace } }
    const data = Object.fromEntries([...keys].map((key) => [key, 'assumed']))
    switch (kind) {
      case 'Secret':
        return { ...base, stringData: data }
      case 'ConfigMap':
        return { ...base, data }
      case 'PersistentVolumeClaim':
        return { ...base, spec: { accessModes: ['ReadWriteMany'], resources: { requests: { storage: '1Gi' } } } }
      case 'PriorityClass':
        return { apiVersion: 'scheduling.k8s.io/v1', kind, metadata: { name }, value: 0 }
      case 'RuntimeClass':
        return { apiVersion: 'node.k8s.io/v1', kind, metadata: { name }, handler: 'runc' }
      default:
        return base
    }
  })
}

function hasClaimTemplate({ spec }: RehearsalObject, name: string): boolean {
  const { volumeClaimTemplates } = (spec ?? {}) as { volumeClaimTemplates?: RehearsalObject[] }
  return listOf(volumeClaimTemplates).some(({ metadata }) => metadata?.name === name)
}

function referencesOf(spec: Partial<PodSpec>): Reference[] {
  const whole = (kind: string, source?: { name?: string; optional?: boolean; items?: KeyToPath[] }): Reference => ({
    kind,
    name: source?.name,
    optional: source?.optional,
    keys: listOf(source?.items).map(({ key }) => key),
  })
  const one = (kind: string, source?: { name?: string; optional?: boolean; key: string }): Reference => ({
    ...whole(kind, source),
    keys: source ? [source.key] : [],
  })
  return [
    { kind: 'ServiceAccount', name: spec.serviceAccountName ?? spec.serviceAccount },
    { kind: 'PriorityClass', name: spec.priorityClassName },
    { kind: 'RuntimeClass', name: spec.runtimeClassName },
    ...listOf(spec.volumes).flatMap(({ secret, configMap, projected, persistentVolumeClaim }) => [
      { ...whole('Secret', secret), name: secret?.secretName },
      whole('ConfigMap', configMap),
      { kind: 'PersistentVolumeClaim', name: persistentVolumeClaim?.claimName },
      ...listOf(projected?.sources).flatMap((each) => [
        whole('Secret', each.secret),
        whole('ConfigMap', each.configMap),
      ]),
    ]),
    ...containersOf(spec).flatMap(({ env, envFrom }) => [
      ...listOf(env).flatMap(({ valueFrom }) => [
        one('Secret', valueFrom?.secretKeyRef),
        one('ConfigMap', valueFrom?.configMapKeyRef),
      ]),
      ...listOf(envFrom).flatMap((each) => [whole('Secret', each.secretRef), whole('ConfigMap', each.configMapRef)]),
    ]),
  ]
}
