import type { KubeObject } from '../../api/machinery/object.ts'

export const rule = (apiGroups: string[], resources: string[], verbs: string[]): object => ({
  apiGroups,
  resources,
  verbs,
})

/** A ClusterRole, and a binding of the same name that grants it to the subject. */
export function clusterRoleFor(name: string, rules: readonly object[], subject: object): KubeObject[] {
  return [
    { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata: { name }, rules } as KubeObject,
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRoleBinding',
      metadata: { name },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name },
      subjects: [subject],
    } as KubeObject,
  ]
}
