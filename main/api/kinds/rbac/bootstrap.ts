/**
 * The default RBAC objects, from the API server and from kubeadm. Built on each call, so that the import is cheap and
 * the caller owns the objects. Rules for kinds that Orrery lacks are kept, because they grant nothing.
 */
import type { ClusterRole, ClusterRoleBinding, Role, RoleBinding } from '../../generated/types.ts'
import { controllerClusterRoleBindings, controllerClusterRoles } from './controller-roles.ts'
import { kubeadmClusterRoleBindings, kubeadmClusterRoles, kubeadmRoleBindings, kubeadmRoles } from './kubeadm-roles.ts'
import { systemClusterRoleBindings, systemClusterRoles, systemRoleBindings, systemRoles } from './system-roles.ts'
import { userFacingRoles } from './user-facing-roles.ts'
import { defaultRelease, type Release } from '../../machinery/releases.ts'
import { underRelease } from '../serving-release.ts'

export interface BootstrapPolicy {
  readonly clusterRoles: readonly ClusterRole[]
  readonly clusterRoleBindings: readonly ClusterRoleBinding[]
  /** In kube-system and kube-public. */
  readonly roles: readonly Role[]
  readonly roleBindings: readonly RoleBinding[]
}

/** The objects that kube-apiserver writes at startup (the rbac/bootstrap-roles hook). */
export function apiserverPolicy(release: Release = defaultRelease): BootstrapPolicy {
  return underRelease(release, () => ({
    clusterRoles: [...userFacingRoles(), ...systemClusterRoles(), ...controllerClusterRoles()],
    clusterRoleBindings: [...systemClusterRoleBindings(), ...controllerClusterRoleBindings()],
    roles: systemRoles(),
    roleBindings: systemRoleBindings(),
  }))()
}

/** The objects that `kubeadm init` adds. */
export function kubeadmPolicy(): BootstrapPolicy {
  return {
    clusterRoles: kubeadmClusterRoles(),
    clusterRoleBindings: kubeadmClusterRoleBindings(),
    roles: kubeadmRoles(),
    roleBindings: kubeadmRoleBindings(),
  }
}
