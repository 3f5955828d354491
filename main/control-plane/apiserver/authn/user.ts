import {
  authenticatedGroup,
  mastersGroup,
  serviceAccountGroups,
  serviceAccountName,
  serviceAccountPrefix,
} from '../../../api/kinds/rbac/subjects.ts'

export { authenticatedGroup, mastersGroup, serviceAccountGroups, serviceAccountName, serviceAccountPrefix }

/** The identity of a client (upstream's `user.Info`). */
export interface User {
  readonly name: string
  readonly uid?: string | undefined
  readonly groups: readonly string[]
  readonly extra?: Readonly<Record<string, readonly string[]>> | undefined
}

export const anonymousName = 'system:anonymous'
export const unauthenticatedGroup = 'system:unauthenticated'
export const nodesGroup = 'system:nodes'
export const nodeUserPrefix = 'system:node:'

export const anonymous: User = { name: anonymousName, groups: [unauthenticatedGroup] }

/** The server's own identity, for loopback requests. */
export const apiserverUser: User = { name: 'system:apiserver', groups: [mastersGroup, authenticatedGroup] }

/** Namespace and name of a service account's user name, or undefined for other users. */
export function splitServiceAccountName(
  user: string,
): { readonly namespace: string; readonly name: string } | undefined {
  if (!user.startsWith(serviceAccountPrefix)) return undefined
  const [namespace, name, ...more] = user.slice(serviceAccountPrefix.length).split(':')
  return namespace && name && more.length === 0 ? { namespace, name } : undefined
}

/** The node's name when the user is a kubelet. */
export function nodeNameOf(user: User): string | undefined {
  return user.name.startsWith(nodeUserPrefix) && user.groups.includes(nodesGroup)
    ? user.name.slice(nodeUserPrefix.length)
    : undefined
}
