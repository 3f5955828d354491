/** The user and group names that RBAC subjects stand for. */
export const authenticatedGroup = 'system:authenticated'
export const mastersGroup = 'system:masters'
export const serviceAccountPrefix = 'system:serviceaccount:'
const serviceAccountsGroup = 'system:serviceaccounts'

export interface Identity {
  readonly name: string
  readonly groups: readonly string[]
}

export function serviceAccountName(namespace: string, name: string): string {
  return `${serviceAccountPrefix}${namespace}:${name}`
}

/** The groups of a ServiceAccount in the namespace. */
export function serviceAccountGroups(namespace: string): string[] {
  return [serviceAccountsGroup, `${serviceAccountsGroup}:${namespace}`]
}

/** The identity that a ServiceAccount's token authenticates as. */
export function serviceAccountIdentity(namespace: string, name: string): Identity {
  return { name: serviceAccountName(namespace, name), groups: [...serviceAccountGroups(namespace), authenticatedGroup] }
}

/** Whether every user, or every ServiceAccount, is in the group. */
export const isUniversalGroup = (name: string): boolean => name === authenticatedGroup || name === serviceAccountsGroup
