import type { Pod } from '../../../main/api/generated/types.ts'
import type { ApiObject, ObjectReference } from '../../../main/explain/objects/object.ts'
import { dependenciesOf } from '../../../main/explain/objects/relations/references.ts'

/**
 * Whether a pod belongs to a workload, or uses a claim, ConfigMap or Secret. Controllers name a ReplicaSet or Job after
 * its owner, so this needs only the pod.
 */
export function isPodOf({ kind, namespace, name }: ObjectReference, pod: ApiObject): boolean {
  const { ownerReferences = [], labels } = pod.metadata
  if (pod.metadata.namespace !== namespace) return false
  const isOwner = (owner: { kind: string; name: string }): boolean => {
    if (kind === 'Deployment')
      return owner.kind === 'ReplicaSet' && owner.name === `${name}-${labels?.['pod-template-hash']}`
    if (kind === 'CronJob') return owner.kind === 'Job' && owner.name.replace(/-\d{8,}$/, '') === name
    return owner.kind === kind && owner.name === name
  }
  return (
    ownerReferences.some(isOwner) || dependenciesOf(pod as Pod).some((each) => each.kind === kind && each.name === name)
  )
}
