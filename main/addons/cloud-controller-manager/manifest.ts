import type { KubeObject } from '../../api/machinery/object.ts'
import { clusterRoleFor, rule } from '../shared/rbac.ts'

const manager = 'system:cloud-controller-manager'

/** RBAC for the cloud-controller-manager's user, as a provider's manifest would install it. */
export function cloudManagerAccess(): KubeObject[] {
  const rules = [
    rule(['', 'events.k8s.io'], ['events'], ['create', 'patch', 'update']),
    rule([''], ['nodes'], ['*']),
    rule([''], ['nodes/status'], ['patch', 'update']),
    rule([''], ['services'], ['get', 'list', 'patch', 'update', 'watch']),
    rule([''], ['services/status'], ['get', 'patch', 'update']),
    rule([''], ['serviceaccounts'], ['create', 'get', 'list', 'watch']),
    rule(['coordination.k8s.io'], ['leases'], ['create', 'get', 'list', 'update', 'watch']),
  ]
  const user = { kind: 'User', apiGroup: 'rbac.authorization.k8s.io', name: manager }
  // A binding of its own, because a stored lab gains missing objects but keeps its existing role.
  const delegation = {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRoleBinding',
    metadata: { name: `${manager}:auth-delegator` },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'system:auth-delegator' },
    subjects: [user],
  }
  return [...clusterRoleFor(manager, rules, user), delegation]
}
