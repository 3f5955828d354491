import type { Container, Pod, PodTemplateSpec } from '../../../api/generated/types.ts'
import type { ApiObject } from '../object.ts'
import { typeOf, type TypeName } from './object-reader.ts'
import { valueAt } from '../field-path.ts'

const templatePaths: Readonly<Record<TypeName, string>> = {
  'Deployment.apps': 'spec.template',
  'StatefulSet.apps': 'spec.template',
  'DaemonSet.apps': 'spec.template',
  'CronJob.batch': 'spec.jobTemplate.spec.template',
  'Job.batch': 'spec.template',
  'ReplicaSet.apps': 'spec.template',
  ReplicationController: 'spec.template',
}

export const workloadTypes: readonly TypeName[] = Object.keys(templatePaths)
export const templatePathOf = (object: ApiObject): string | undefined => templatePaths[typeOf(object)]

/** The pod itself, or a pod as a workload's template describes it. */
export function podOf(object: ApiObject): (ApiObject & Pod) | undefined {
  if (typeOf(object) === 'Pod') return object as ApiObject & Pod
  const path = templatePathOf(object)
  const template = path && (valueAt(object, path) as PodTemplateSpec | undefined)
  if (!template) return undefined
  const metadata = { name: '', namespace: object.metadata.namespace, labels: template.metadata?.labels }
  return { apiVersion: 'v1', kind: 'Pod', metadata, spec: template.spec }
}

/** The containers of a pod or a workload, without its init containers. */
export const containersOf = (object: ApiObject | undefined): readonly Container[] =>
  (object && podOf(object)?.spec?.containers) ?? []

/** The images of a pod or a workload, which need not be valid. */
export function imagesOf(object: ApiObject): string[] {
  const spec = podOf(object)?.spec
  return [spec?.initContainers, spec?.containers].flat().flatMap((container) => container?.image ?? [])
}
