import { appliesIn, type Grant, type Grants } from '../../../../main/api/kinds/rbac/grants.ts'
import { resourceMatches, ruleAllows, type AccessRequest } from '../../../../main/api/kinds/rbac/rule-match.ts'
import { isUniversalGroup, mastersGroup, type Identity } from '../../../../main/api/kinds/rbac/subjects.ts'
import { changeVerbs, isDefault, readVerbs, requestFor, type AccessPath } from './access.ts'

export interface GridRow {
  /** Undefined for a non-resource URL. */
  readonly group: string | undefined
  /** `pods`, `pods/log`, `*` or `/healthz`. */
  readonly target: string
  /** Only the default bindings of every account name it. */
  readonly universal: boolean
}

export interface GridCell {
  readonly request: AccessRequest
  readonly allowed: 'all' | 'named' | 'none'
  readonly names: readonly string[]
  readonly paths: readonly AccessPath[]
}

export const rowKey = ({ group, target }: GridRow): string => `${target} ${group ?? '/'}`

/** What an identity may do in a namespace, or cluster-wide for ''. */
export class PermissionGrid {
  /** What its rules name. */
  readonly rows: readonly GridRow[]
  readonly verbs: readonly string[]
  /** Its bindings whose role is not known. */
  readonly dangling: readonly Grant[]
  readonly #paths: readonly AccessPath[]
  readonly #byResource = new Map<string, readonly AccessPath[]>()
  readonly #namespace: string
  readonly #isSuperuser: boolean

  constructor(grants: Grants, identity: Identity, namespace: string) {
    const own = [...grants.of(identity)].filter((grant) => appliesIn(grant, namespace))
    this.#namespace = namespace
    this.#isSuperuser = identity.groups.includes(mastersGroup)
    this.dangling = own.filter((grant) => !grants.rulesOf(grant))
    // Further bindings to the same role in the same scope add nothing.
    const distinct = new Map(
      own.reverse().map((grant) => [`${grant.namespace}/${grant.roleRef.kind}/${grant.roleRef.name}`, grant]),
    )
    this.#paths = [...distinct.values()].reverse().map((grant) => ({ grant, rules: grants.rulesOf(grant) ?? [] }))

    const rows = new Map<string, GridRow>()
    const verbs = new Set([...readVerbs, 'create', ...changeVerbs])
    for (const { grant, rules } of this.#paths) {
      const universal = isDefault(grant) && isUniversalGroup(grant.subject.name)
      const add = (group: string | undefined, target: string): void => {
        const row = { group, target, universal }
        if (!universal || !rows.has(rowKey(row))) rows.set(rowKey(row), row)
      }
      for (const rule of rules) {
        for (const verb of rule.verbs) if (verb !== '*') verbs.add(verb)
        for (const group of rule.apiGroups ?? []) for (const target of rule.resources ?? []) add(group, target)
        for (const url of rule.nonResourceURLs ?? []) add(undefined, url)
      }
    }
    const rank = ({ universal, group }: GridRow): number => Number(universal) * 2 + Number(group === undefined)
    this.rows = [...rows.values()].sort((a, b) => rank(a) - rank(b) || (rowKey(a) < rowKey(b) ? -1 : 1))
    this.verbs = [...verbs]
  }

  /** The paths that mention a request's resource, found once for a row's cells. */
  #pathsFor({ isResource, resource, subresource }: AccessRequest): readonly AccessPath[] {
    if (!isResource) return this.#paths
    const key = `${resource}/${subresource}`
    if (!this.#byResource.has(key))
      this.#byResource.set(
        key,
        this.#paths.filter(({ rules }) => rules.some((rule) => resourceMatches(rule, resource, subresource))),
      )
    return this.#byResource.get(key)!
  }

  /** A RoleBinding grants nothing on a resource that is not `namespaced`, except on its own Namespace. */
  cell({ group, target }: Pick<GridRow, 'group' | 'target'>, verb: string, namespaced: boolean): GridCell {
    const requestOn = (name: string): AccessRequest =>
      group === undefined
        ? { ...requestFor(verb, '', '', '', ''), isResource: false, path: target }
        : requestFor(verb, group, target, namespaced ? this.#namespace : '', name)
    const request = requestOn('')
    const names = new Set<string>()
    const paths = this.#pathsFor(request).flatMap(({ grant, rules }) => {
      const allowing = rules.filter((rule) => {
        const allowed = (rule.resourceNames?.length ? rule.resourceNames : ['', grant.namespace]).filter((name) => {
          const asked = name ? requestOn(name) : request
          return appliesIn(grant, asked.namespace) && ruleAllows(asked, rule)
        })
        for (const name of allowed) names.add(name)
        return allowed.length > 0
      })
      return allowing.length > 0 ? { grant, rules: allowing } : []
    })
    if (this.#isSuperuser || names.has('')) return { request, allowed: 'all', names: [], paths }
    return { request, allowed: names.size > 0 ? 'named' : 'none', names: [...names], paths }
  }
}
