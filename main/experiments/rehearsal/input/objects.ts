import { workloadKinds, type ObjectId, type RehearsalObject } from '../../../../preload/contract/rehearsal.ts'
import type { Container, Deployment, PodSpec, PodTemplateSpec } from '../../../api/generated/types.ts'
import { listOf } from '../../../explain/objects/list-of.ts'

export { listOf }

export const idOf = ({ kind, metadata }: RehearsalObject, namespace: string): ObjectId => ({
  kind,
  namespace: metadata.namespace || namespace,
  name: metadata.name ?? '',
})

export const keyOfId = ({ namespace, kind, name }: ObjectId): string => `${namespace}/${kind}/${name}`

/** The ways in which a user may name an object, least specific first. */
export const namesOf = (id: ObjectId): string[] => [id.name, `${id.kind}/${id.name}`, keyOfId(id)]

/** The Helm events at which an object is created. Empty for an ordinary object. */
export function hooksOf({ metadata }: RehearsalObject): string[] {
  const hooks = metadata.annotations?.['helm.sh/hook']
  return typeof hooks === 'string' ? hooks.split(',').map((hook) => hook.trim()) : []
}

/** Whether Helm leaves the object in place when the next release lacks it. */
export const outlivesRelease = (object: RehearsalObject): boolean =>
  hooksOf(object).length > 0 || object.metadata.annotations?.['helm.sh/resource-policy'] === 'keep'

export function isWorkload(object: RehearsalObject): boolean {
  const { apiVersion, kind } = object
  if (!(workloadKinds as readonly string[]).includes(kind) || hooksOf(object).length > 0) return false
  if (kind !== 'Pod') return /^(?:apps|extensions)\//.test(apiVersion)
  return apiVersion === 'v1' && (podSpecOf(object).restartPolicy ?? 'Always') === 'Always'
}

export function templateOf(object: RehearsalObject): PodTemplateSpec {
  if (object.kind === 'Pod') return object as PodTemplateSpec
  return (object as unknown as Partial<Deployment>).spec?.template ?? {}
}

export const podSpecOf = (object: RehearsalObject): Partial<PodSpec> => templateOf(object).spec ?? {}

export const containersOf = (spec: Partial<PodSpec>): Container[] => [
  ...listOf(spec.containers),
  ...listOf(spec.initContainers),
]

/** The HorizontalPodAutoscaler among `objects` that scales a workload. */
export function autoscalerOf(
  { kind, namespace, name }: ObjectId,
  objects: readonly RehearsalObject[],
  defaultNamespace: string,
): RehearsalObject | undefined {
  return objects.find((object) => {
    if (object.kind !== 'HorizontalPodAutoscaler' || idOf(object, defaultNamespace).namespace !== namespace)
      return false
    const target = (object.spec as { scaleTargetRef?: Partial<ObjectId> } | undefined)?.scaleTargetRef
    return target?.kind === kind && target.name === name
  })
}

/** The replicas that a workload has at rest. 1 for a DaemonSet. */
export function replicasOf(object: RehearsalObject, objects: readonly RehearsalObject[], namespace: string): number {
  const count = (value: unknown): number => (Number.isInteger(value) ? (value as number) : 1)
  const own = count((object.spec as { replicas?: unknown } | undefined)?.replicas)
  const autoscaler = autoscalerOf(idOf(object, namespace), objects, namespace)
  return autoscaler && own > 0 ? Math.max(own, count((autoscaler.spec as { minReplicas?: unknown }).minReplicas)) : own
}
