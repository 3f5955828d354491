import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { typeOf, type ObjectReader, type TypeName } from '../../../main/explain/objects/relations/object-reader.ts'
import { budgetPods } from './budget-pods.ts'
import { aggregatedRoles, policyPods } from './by-label.ts'
import { claimVolumes, volumeClaims } from './claim-volumes.ts'
import { ownedPods } from './owned-pods.ts'
import type { Selection } from './selection.ts'

/** Returns undefined while a list that it needs is unknown. */
type Select = (object: never, reader: ObjectReader, now: number) => Selection | undefined

const selections: Readonly<Record<TypeName, Select>> = {
  'Deployment.apps': ownedPods,
  'ReplicaSet.apps': ownedPods,
  'StatefulSet.apps': ownedPods,
  'DaemonSet.apps': ownedPods,
  'Job.batch': ownedPods,
  ReplicationController: ownedPods,
  'NetworkPolicy.networking.k8s.io': policyPods,
  'PodDisruptionBudget.policy': budgetPods,
  PersistentVolumeClaim: claimVolumes,
  PersistentVolume: volumeClaims,
  'ClusterRole.rbac.authorization.k8s.io': aggregatedRoles,
}

export function selectionOf(object: ApiObject, reader: ObjectReader, now: number): Selection | undefined {
  return selections[typeOf(object)]?.(object as never, reader, now)
}
