import type { DaemonSetStatus, DeploymentStatus, PodTemplateSpec } from '../../../../main/api/generated/types.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { typeOf, type ObjectReader } from '../../../../main/explain/objects/relations/object-reader.ts'
import { valueAt } from '../../../../main/explain/objects/field-path.ts'
import { dependentsOf } from '../../relations/ownership.ts'

export interface RolloutRevision {
  readonly number: number
  /** The ReplicaSet or ControllerRevision that keeps it. */
  readonly source: ApiObject
  readonly template: PodTemplateSpec
  readonly pods: readonly ApiObject[]
  readonly cause: string | undefined
  /** Its earlier numbers. An undo reuses a revision and renumbers it. */
  readonly formerly?: string | undefined
}

export const hasRevisions = (object: ApiObject): boolean =>
  ['Deployment.apps', 'StatefulSet.apps', 'DaemonSet.apps'].includes(typeOf(object))

export function isRollingOut({ status }: ApiObject): boolean {
  const counts = (status ?? {}) as Partial<DeploymentStatus & DaemonSetStatus>
  return (
    (counts.updatedReplicas ?? counts.updatedNumberScheduled ?? 0) <
    (counts.replicas ?? counts.currentNumberScheduled ?? 0)
  )
}

/** Leaves out what the controller adds, which differs between any two revisions. */
function userTemplate(source: ApiObject, path: string): PodTemplateSpec {
  const { metadata, spec } = (valueAt(source, path) ?? {}) as PodTemplateSpec
  const labels = Object.fromEntries(
    Object.entries(metadata?.labels ?? {}).filter(([key]) => key !== 'pod-template-hash'),
  )
  return { metadata: { ...metadata, labels }, spec }
}

/** The revisions that the workload's controller keeps as objects, newest first. */
export function rolloutRevisions(workload: ApiObject, reader: ObjectReader): RolloutRevision[] {
  const hashOf = ({ metadata }: ApiObject): string | undefined => metadata.labels?.['controller-revision-hash']
  const isDeployment = workload.kind === 'Deployment'
  return dependentsOf(workload, [isDeployment ? 'ReplicaSet.apps' : 'ControllerRevision.apps'], reader)
    .map((source): RolloutRevision => {
      const { annotations = {}, name } = source.metadata
      const common = { source, cause: annotations['kubernetes.io/change-cause'] }
      if (isDeployment)
        return {
          ...common,
          number: Number(annotations['deployment.kubernetes.io/revision']) || 0,
          formerly: annotations['deployment.kubernetes.io/revision-history'],
          template: userTemplate(source, 'spec.template'),
          pods: dependentsOf(source, ['Pod'], reader),
        }
      // A StatefulSet labels its pods with the revision's name, and a DaemonSet with its hash.
      const label = workload.kind === 'StatefulSet' ? name : hashOf(source)
      const pods = dependentsOf(workload, ['Pod'], reader).filter((pod) => hashOf(pod) === label)
      return {
        ...common,
        number: Number(valueAt(source, 'revision')),
        template: userTemplate(source, 'data.spec.template'),
        pods,
      }
    })
    .sort((a, b) => b.number - a.number)
}
