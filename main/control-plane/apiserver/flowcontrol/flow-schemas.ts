/** Matches requests to FlowSchemas. */
import type {
  FlowSchema,
  FlowcontrolSubject,
  NonResourcePolicyRule,
  ResourcePolicyRule,
} from '../../../api/generated/types.ts'
import { serviceAccountName, serviceAccountPrefix } from '../authn/user.ts'
import type { User } from '../authn/user.ts'
import type { RequestInfo } from '../../../api/machinery/request-info/request-info.ts'

/** The request attributes that FlowSchemas match against (upstream's RequestDigest). */
export interface RequestDigest {
  readonly user: User
  readonly info: RequestInfo
}

export interface FlowMatcher {
  readonly name: string
  readonly uid: string
  readonly level: string
  readonly distinguisher: 'ByUser' | 'ByNamespace' | ''
  readonly matches: (digest: RequestDigest) => boolean
}

/** Returns the FlowSchemas in matching order: by precedence, then by name. */
export function flowMatchers(schemas: readonly FlowSchema[]): FlowMatcher[] {
  const precedenceOf = ({ spec }: FlowSchema): number => spec?.matchingPrecedence ?? 1_000
  return [...schemas]
    .sort((a, b) => precedenceOf(a) - precedenceOf(b) || ((a.metadata.name ?? '') < (b.metadata.name ?? '') ? -1 : 1))
    .map((schema) => {
      const rules = (schema.spec?.rules ?? []).map((rule) => {
        const isMeant = subjectsMatcher(rule.subjects)
        const resourceRules = rule.resourceRules ?? []
        const otherRules = rule.nonResourceRules ?? []
        return (digest: RequestDigest) =>
          isMeant(digest.user) &&
          (digest.info.isResource
            ? resourceRules.some((each) => matchesResource(each, digest.info))
            : otherRules.some((each) => matchesPath(each, digest.info)))
      })
      return {
        name: schema.metadata.name ?? '',
        uid: schema.metadata.uid ?? '',
        level: schema.spec?.priorityLevelConfiguration.name ?? '',
        distinguisher: (schema.spec?.distinguisherMethod?.type ?? '') as FlowMatcher['distinguisher'],
        matches: (digest: RequestDigest) => rules.some((rule) => rule(digest)),
      }
    })
}

/** The flow distinguisher: the user name, the namespace or ''. */
export function distinguisherOf({ distinguisher }: FlowMatcher, { user, info }: RequestDigest): string {
  return distinguisher === 'ByUser' ? user.name : distinguisher === 'ByNamespace' ? info.namespace : ''
}

function subjectsMatcher(subjects: readonly FlowcontrolSubject[]): (user: User) => boolean {
  const users = new Set<string>()
  const groups = new Set<string>()
  const namespaces: string[] = []
  for (const { kind, user, group, serviceAccount } of subjects) {
    if (kind === 'User' && user) users.add(user.name)
    else if (kind === 'Group' && group) groups.add(group.name)
    else if (kind === 'ServiceAccount' && serviceAccount) {
      if (serviceAccount.name === '*') namespaces.push(`${serviceAccountPrefix}${serviceAccount.namespace}:`)
      else users.add(serviceAccountName(serviceAccount.namespace, serviceAccount.name))
    }
  }
  const matchesAll = users.has('*') || groups.has('*')
  return (user) => {
    if (matchesAll || users.has(user.name)) return true
    if (groups.size > 0) for (const group of user.groups) if (groups.has(group)) return true
    return namespaces.length > 0 && namespaces.some((prefix) => user.name.startsWith(prefix))
  }
}

function takes(wanted: readonly string[], value: string): boolean {
  return wanted.includes('*') || wanted.includes(value)
}

function matchesResource(
  { verbs, apiGroups, resources, clusterScope, namespaces }: ResourcePolicyRule,
  info: RequestInfo,
): boolean {
  if (
    !takes(verbs, info.verb) ||
    !takes(apiGroups, info.group) ||
    !takes(resources, info.subresource === '' ? info.resource : `${info.resource}/${info.subresource}`)
  )
    return false
  return info.namespace === '' ? clusterScope === true : takes(namespaces ?? [], info.namespace)
}

function matchesPath({ verbs, nonResourceURLs }: NonResourcePolicyRule, { verb, path }: RequestInfo): boolean {
  return (
    takes(verbs, verb) &&
    nonResourceURLs.some(
      (url) => url === '*' || url === path || (url.endsWith('*') && path.startsWith(url.slice(0, -1))),
    )
  )
}
