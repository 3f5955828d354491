import type { ApiObject } from '../../../main/explain/objects/object.ts'
import type { RouteSpec } from '../../../main/explain/objects/relations/references.ts'
import { isReplicated, replicasOf, revisionOf } from '../../../main/explain/diagnosis/rules/workload.ts'
import { isKind } from '../../../main/explain/diagnosis/snapshot.ts'
import { valueAt } from '../../../main/explain/objects/field-path.ts'
import { counted } from '../../../main/text/number.ts'

/** The line under a card's name, for kinds that have a shorter one than their status. */
export function summaryOf(object: ApiObject): string | undefined {
  if (isReplicated(object)) {
    const { ready, desired } = replicasOf(object)
    return `${ready}/${desired} ready${revisionOf(object) ? ` · rev ${revisionOf(object)}` : ''}`
  }
  if (isKind(object, 'Service'))
    return (
      object.spec?.externalName ??
      (object.spec?.ports ?? []).map(({ port, targetPort }) => `${port} → ${targetPort}`).join(', ')
    )
  if (isKind(object, 'Ingress'))
    return object.spec?.rules?.map(({ host }) => host ?? '*').join(', ') ?? 'default backend'
  if (object.kind === 'HTTPRoute') return (object.spec as RouteSpec | undefined)?.hostnames?.join(', ') || '*'
  if (isKind(object, 'PersistentVolumeClaim'))
    return `${object.status?.phase} · ${object.spec?.resources?.requests?.['storage']}`
  if (isKind(object, 'PersistentVolume')) return `${object.status?.phase} · ${object.spec?.capacity?.['storage']}`
  if (isKind(object, 'Job')) return `${object.status?.succeeded ?? 0}/${object.spec?.completions ?? 1} complete`
  if (isKind(object, 'CronJob')) return object.spec?.schedule ?? ''
  const field = (path: string): string => String((valueAt(object, path) as string | number | undefined) ?? 0)
  if (object.kind === 'HorizontalPodAutoscaler')
    return `${field('spec.minReplicas')} to ${field('spec.maxReplicas')} pods`
  if (object.kind === 'PodDisruptionBudget') return `${field('status.disruptionsAllowed')} evictable`
  if (object.kind === 'NetworkPolicy' && valueAt(object, 'spec.policyTypes')) return field('spec.policyTypes')
  if (object.kind !== 'ConfigMap' && object.kind !== 'Secret') return undefined
  const { data, binaryData } = object as { data?: object; binaryData?: object }
  return counted(Object.keys({ ...data, ...binaryData }).length, 'key')
}
