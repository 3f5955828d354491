import { kubeadmPolicy } from '../../api/kinds/rbac/bootstrap.ts'
import { clusterRoleBindingKind } from '../../api/kinds/rbac/cluster-role-binding.ts'
import { adminsGroup } from '../../api/kinds/rbac/kubeadm-roles.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { isAlreadyExists } from '../../api/machinery/status-error.ts'
import type { AddonPhase } from './environment.ts'
import type { Run } from './run.ts'

const addonPhases: Readonly<Record<string, AddonPhase>> = {
  'system:coredns': 'addon/coredns',
  'kubeadm:node-proxier': 'addon/kube-proxy',
  'kube-proxy': 'addon/kube-proxy',
}

/** The RBAC objects of one phase, or of all. */
export function rbacObjects(phase?: AddonPhase): KubeObject[] {
  const { clusterRoles, roles, clusterRoleBindings, roleBindings } = kubeadmPolicy()
  return [...clusterRoles, ...roles, ...clusterRoleBindings, ...roleBindings].filter(
    ({ metadata }) => phase === undefined || phase === (addonPhases[metadata.name] ?? 'bootstrap-token'),
  )
}

/** Gives admin.conf its rights. In a new cluster, only super-admin.conf may do that. */
export async function ensureAdminBinding(run: Run): Promise<void> {
  const binding = kubeadmPolicy().clusterRoleBindings.find(({ metadata }) => metadata.name === adminsGroup)!
  const create = (kubeconfig?: string): Promise<unknown> =>
    run
      .client(kubeconfig)
      .create(clusterRoleBindingKind, binding, { fieldManager: 'kubeadm' })
      .catch((error: unknown) => {
        if (!isAlreadyExists(error)) throw error
      })
  await run.retry(60_000, `unable to create the ${adminsGroup} ClusterRoleBinding`, () =>
    create().catch(() => create('/etc/kubernetes/super-admin.conf')),
  )
}
