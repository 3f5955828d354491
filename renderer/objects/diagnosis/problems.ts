import { referenceTo, type ApiObject, keyOf } from '../../shared/api/object.ts'
import { createDiagnoser } from './diagnose.ts'
import type { Diagnosis } from './diagnosis.ts'
import { isKind, type KindName, type Snapshot } from './snapshot.ts'
import { groupBy } from '../../shared/api/group-by.ts'

export interface Problem {
  readonly id: string
  readonly diagnosis: Diagnosis
  /** The other objects with this root cause. */
  readonly affected: readonly ApiObject[]
}

/** In display order: cluster-wide causes first. The snapshot's other kinds follow. */
export const checkedKinds: readonly KindName[] = [
  'Lease',
  'Node',
  'Namespace',
  'Ingress',
  'Service',
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'CronJob',
  'Job',
  'ReplicaSet',
  'Pod',
  'PersistentVolumeClaim',
  'PersistentVolume',
  'ConfigMap',
  'Secret',
]

/** One entry per root cause, errors first. Replicas that fail in the same way count as one. */
export function findProblems(snapshot: Snapshot, diagnose = createDiagnoser(snapshot)): Problem[] {
  const unhealthy = [
    ...checkedKinds.map((kind): readonly ApiObject[] => snapshot.list(kind)),
    ...snapshot.sources.otherKinds().values(),
  ]
    .flat()
    .filter((object) => diagnose(object))
  const rank = ({ diagnosis: { origin, warning } }: Problem): number => {
    const index = checkedKinds.findIndex((kind) => isKind(origin, kind))
    return (warning ? checkedKinds.length + 1 : 0) + (index < 0 ? checkedKinds.length : index)
  }
  return [...groupBy(unhealthy, (object) => [problemId(diagnose(object)!)])]
    .map(([id, objects]): Problem => {
      const { origin } = diagnose(objects[0])!
      return { id, diagnosis: diagnose(origin)!, affected: objects.filter((object) => object !== origin) }
    })
    .sort((a, b) => rank(a) - rank(b) || a.id.localeCompare(b.id))
}

function problemId({ origin, reason, instance, waitsFor }: Diagnosis): string {
  if (instance) return `${instance.component}@${instance.name}`
  if (waitsFor) return `${waitsFor.type} ${waitsFor.target.id}`
  const owner = origin.metadata.ownerReferences?.find(({ controller, kind }) => controller && kind !== 'Node')
  const reference = referenceTo(origin)
  return owner && origin.kind === 'Pod'
    ? `${keyOf({ ...reference, name: owner.name })}/${owner.kind}/${reason}`
    : keyOf(reference)
}
