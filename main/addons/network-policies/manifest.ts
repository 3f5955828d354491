import type { KubeObject } from '../../api/machinery/object.ts'
import { policyAgentCertificate } from '../../node/network/policy/agent-certificate.ts'

const name = 'kube-network-policies'
const group = 'rbac.authorization.k8s.io'

/** RBAC for the NetworkPolicy agent. */
export function policyAgentAccess(): KubeObject[] {
  return [
    {
      apiVersion: `${group}/v1`,
      kind: 'ClusterRole',
      metadata: { name },
      rules: [
        { apiGroups: [''], resources: ['pods', 'namespaces'], verbs: ['list', 'watch'] },
        { apiGroups: ['networking.k8s.io'], resources: ['networkpolicies'], verbs: ['list', 'watch'] },
      ],
    },
    {
      apiVersion: `${group}/v1`,
      kind: 'ClusterRoleBinding',
      metadata: { name },
      roleRef: { apiGroup: group, kind: 'ClusterRole', name },
      subjects: [{ kind: 'User', apiGroup: group, name: policyAgentCertificate.commonName }],
    },
  ] as object[] as KubeObject[]
}
