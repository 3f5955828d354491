/** A workload's earlier pod templates, from the ReplicaSets or ControllerRevisions that its controller keeps. */
import type { LifeEdit } from '../../../../../preload/contract/life.ts'
import type { PodTemplateSpec } from '../../../../api/generated/types.ts'
import { jsonEqual } from '../../../../api/machinery/equality.ts'
import { timeOr0 } from '../../../../api/machinery/time.ts'
import { revisionAnnotation } from '../../../../api/workloads/deployment/revision.ts'
import { fieldAt } from '../../../objects/field-path.ts'
import type { ApiObject } from '../../../objects/object.ts'
import { typeOf, type TypeName } from '../../../objects/relations/object-reader.ts'
import type { LifeSource } from './source.ts'

export interface WorkloadRevision {
  /** When its template was first used. A rollback uses it again, and does not record when. */
  readonly time: number
  /** The ReplicaSet or ControllerRevision, by kind and name. */
  readonly source: string
  readonly content: { readonly spec: { readonly template: PodTemplateSpec } }
}

export const revisionTypes: Readonly<Partial<Record<TypeName, TypeName>>> = {
  'Deployment.apps': 'ReplicaSet.apps',
  'StatefulSet.apps': 'ControllerRevision.apps',
  'DaemonSet.apps': 'ControllerRevision.apps',
}

/** Leaves out what the controller adds, which differs between any two revisions. */
function contentOf(object: unknown): WorkloadRevision['content'] {
  const { metadata, spec } = (fieldAt(object, ['spec', 'template']) ?? {}) as PodTemplateSpec
  const { 'pod-template-hash': _hash, ...labels } = metadata?.labels ?? {}
  return { spec: { template: { metadata: { labels, annotations: metadata?.annotations ?? {} }, spec } } }
}

const createdAt = ({ metadata }: ApiObject): number => timeOr0(metadata.creationTimestamp)
const numberOf = (revision: ApiObject): number =>
  Number(revision.metadata.annotations?.[revisionAnnotation] ?? fieldAt(revision, ['revision'])) || 0

/** Lists a workload's revision objects, oldest first. Timestamps have whole seconds, so the revisions of one second are ordered by their numbers. */
export function revisionObjects(workload: ApiObject, source: LifeSource): ApiObject[] {
  const type = revisionTypes[typeOf(workload)]
  const { namespace = '', name, uid } = workload.metadata
  return (type ? source.named(type, namespace, name.slice(0, 200)) : [])
    .filter(({ metadata }) => metadata.ownerReferences?.some((owner) => owner.uid === uid))
    .sort((a, b) => createdAt(a) - createdAt(b) || numberOf(a) - numberOf(b))
}

/** Lists the revisions from before `until`, when `workload` was seen, oldest first. No two have the same time. */
export function revisionsOf(workload: ApiObject, until: number, source: LifeSource): WorkloadRevision[] {
  const revisions: WorkloadRevision[] = []
  for (const object of revisionObjects(workload, source)) {
    const earliest = (revisions.at(-1)?.time ?? -Infinity) + 1
    revisions.push({
      time: Math.max(createdAt(object), earliest),
      source: `${object.kind} ${object.metadata.name}`,
      content: contentOf(fieldAt(object, ['data']) ?? object),
    })
  }
  // A timestamp has whole seconds, so a revision of `until`'s own second is earlier only if the workload had it by then.
  const last = revisions.findLastIndex(
    (revision) => revision.time + 1_000 <= until || (revision.time < until && hasTemplateOf(workload, revision)),
  )
  return revisions.slice(0, last + 1)
}

export const hasTemplateOf = (workload: ApiObject, { content }: WorkloadRevision): boolean =>
  jsonEqual(contentOf(workload), content)

export const revisionEdits = (revisions: readonly WorkloadRevision[]): LifeEdit[] =>
  revisions.slice(1).map(({ time, source, content }, index) => ({
    time,
    before: revisions[index]!.content,
    after: content,
    revision: source,
  }))
