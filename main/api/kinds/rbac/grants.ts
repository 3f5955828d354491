import type { PolicyRule, RbacSubject, RoleBinding, RoleRef } from '../../generated/types.ts'
import { ruleAllows, type AccessRequest } from './rule-match.ts'
import { serviceAccountName, type Identity } from './subjects.ts'

/** One subject of one binding. */
export interface Grant {
  /** A ServiceAccount's namespace is always set. */
  readonly subject: RbacSubject
  readonly binding: string
  /** '' for a ClusterRoleBinding. */
  readonly namespace: string
  readonly roleRef: RoleRef
}

export type Binding = Pick<RoleBinding, 'metadata' | 'roleRef' | 'subjects'>

/** A role's rules, or undefined if it does not exist. `namespace` is '' for a ClusterRole. */
export type RoleLookup = (namespace: string, name: string) => readonly PolicyRule[] | undefined

export const bindingKindOf = ({ namespace }: Grant): string => (namespace ? 'RoleBinding' : 'ClusterRoleBinding')
export const appliesIn = (grant: Grant, namespace: string): boolean =>
  grant.namespace === '' || grant.namespace === namespace

export function subjectKey({ kind, name, namespace = '' }: RbacSubject): string {
  return kind === 'ServiceAccount' ? `User:${serviceAccountName(namespace, name)}` : `${kind}:${name}`
}

export function grantsOfBinding({ metadata: { name, namespace = '' }, roleRef, subjects }: Binding): Grant[] {
  return (subjects ?? []).map((subject) => ({
    subject: subject.kind === 'ServiceAccount' && !subject.namespace ? { ...subject, namespace } : subject,
    binding: name,
    namespace,
    roleRef,
  }))
}

/** RBAC bindings, indexed by subject. The authorizer and the window both evaluate requests with it. */
export class Grants {
  readonly all: readonly Grant[]
  readonly #bySubject = new Map<string, Grant[]>()
  readonly #lookUp: RoleLookup

  constructor(bindings: readonly Binding[], lookUp: RoleLookup) {
    this.#lookUp = lookUp
    this.all = bindings.flatMap(grantsOfBinding)
    for (const grant of this.all) {
      const key = subjectKey(grant.subject)
      const known = this.#bySubject.get(key)
      if (known) known.push(grant)
      else this.#bySubject.set(key, [grant])
    }
  }

  /** The grants to a user and to its groups, in every namespace. */
  *of(user: Identity): Iterable<Grant> {
    yield* this.#bySubject.get(`User:${user.name}`) ?? []
    for (const group of user.groups) yield* this.#bySubject.get(`Group:${group}`) ?? []
  }

  /** Undefined if the role does not exist. */
  rulesOf({ namespace, roleRef }: Grant): readonly PolicyRule[] | undefined {
    return this.#lookUp(roleRef.kind === 'Role' ? namespace : '', roleRef.name)
  }

  allows(user: Identity, request: AccessRequest): boolean {
    return [...this.of(user)].some((grant) => this.allowingRule(grant, request))
  }

  /** The first rule by which a grant allows the request. */
  allowingRule(grant: Grant, request: AccessRequest): PolicyRule | undefined {
    if (!appliesIn(grant, request.namespace)) return undefined
    return this.rulesOf(grant)?.find((rule) => ruleAllows(request, rule))
  }
}
