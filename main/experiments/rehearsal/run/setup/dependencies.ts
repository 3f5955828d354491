import type { RehearsalObject } from '../../../../../preload/contract/rehearsal.ts'
import { assumedToExist, dependenciesOf, dependencyId } from '../../input/references.ts'

/**
 * The objects that a release's pods need and that it does not have. Its objects must have their namespaces set.
 * `previous` has the ids of the previous release's objects, which are never assumed.
 */
export function missingDependencies(
  objects: readonly RehearsalObject[],
  assume: (sentence: string) => void,
  previous: readonly string[],
): RehearsalObject[] {
  const known = new Set([...previous, ...objects.map((object) => dependencyId(object))])
  const missing = new Map<string, { kind: string; namespace: string; name: string; keys: Set<string> }>()
  for (const object of objects) {
    const { namespace = '' } = object.metadata
    for (const { id: key, kind, name, keys } of dependenciesOf(object)) {
      if (known.has(key)) continue
      if (!missing.has(key)) missing.set(key, { kind, namespace, name, keys: new Set() })
      for (const each of keys) missing.get(key)!.keys.add(each)
    }
  }
  return [...missing.values()].map(({ kind, namespace, name, keys }): RehearsalObject => {
    assume(assumedToExist(`${kind} ${name}`))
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
