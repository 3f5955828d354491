import type { ClusterRole, PolicyRule, RbacSubject, RoleBinding } from '../../../api/generated/types.ts'
import { appliesIn, Grants } from '../../../api/kinds/rbac/grants.ts'
import {
  authenticatedGroup,
  serviceAccountIdentity,
  serviceAccountPrefix,
  type Identity,
} from '../../../api/kinds/rbac/subjects.ts'
import { keyOf, objectKey, type KubeObject } from '../../../api/machinery/object.ts'
import { lacking } from '../../../control-plane/apiserver/authz/escalation.ts'
import type { Declaration, Right } from './declaration.ts'
import { rbacGroup, type Objects } from './objects.ts'
import type { StartEntry } from './start-state.ts'

interface Subject {
  /** As a declaration names it. */
  readonly id: string
  readonly text: string
  readonly identity: Identity
  readonly account?: { readonly namespace: string; readonly name: string }
}

/**
 * Says which right a subject has gained or lost since the start, beyond what the declaration allows. Subjects that the
 * learner made up are left out.
 */
export function changedRight(
  entries: readonly StartEntry[],
  objects: Objects,
  allowed: Declaration,
): string | undefined {
  const changed = entries.filter(({ group }) => group === rbacGroup)
  if (changed.length === 0) return undefined
  const now = grantsOf((resource) => objects.list(rbacGroup, resource))
  const start = grantsOf((resource) => {
    const own = changed.filter((entry) => entry.resource === resource)
    const keys = new Set(own.map(({ namespace, name }) => objectKey(namespace, name)))
    const same = objects.list(rbacGroup, resource).filter((object) => !keys.has(keyOf(object)))
    return [...same, ...own.flatMap(({ before }) => before ?? [])]
  })
  const wasThere = ({ id, identity, account }: Subject): boolean => {
    if (start.all.some(({ subject }) => subjectOf(subject).id === id)) return true
    if (!account) return (identity.name || identity.groups[0]!).startsWith('system:')
    const key = { group: '', resource: 'serviceaccounts', ...account }
    const entry = entries.find(
      (it) => it.resource === key.resource && it.namespace === key.namespace && it.name === key.name,
    )
    return entry ? entry.before !== undefined : objects.get(key) !== undefined
  }
  const names = new Set(changed.map(({ name }) => name))
  const affected = [...now.all, ...start.all].filter(
    ({ binding, roleRef }) => names.has(binding) || names.has(roleRef.name),
  )
  const subjects = new Map(affected.map(({ subject }) => subjectOf(subject)).map((subject) => [subject.id, subject]))
  for (const subject of subjects.values()) {
    const isNamed = allowed.names(subject.id)
    if (!isNamed && !wasThere(subject)) continue
    const gained = beyond(now, start, subject).filter((right) => !allowed.mayGain(subject.id, right))
    if (gained.length > 0) return `${subject.text} can now ${rightsText(gained)}, which the task does not ask for.`
    const lost = isNamed ? [] : beyond(start, now, subject)
    if (lost.length > 0) return `${subject.text} could ${rightsText(lost)} at the start, and no longer can.`
  }
  return undefined
}

function grantsOf(list: (resource: string) => KubeObject[]): Grants {
  const roles = new Map([...list('roles'), ...list('clusterroles')].map((role) => [keyOf(role), role as ClusterRole]))
  const bindings = [...list('rolebindings'), ...list('clusterrolebindings')] as RoleBinding[]
  return new Grants(bindings, (namespace, name) => roles.get(objectKey(namespace, name))?.rules)
}

function subjectOf({ kind, name, namespace = '' }: RbacSubject): Subject {
  if (kind === 'Group')
    return { id: `group/${name}`, text: `The group ${name}`, identity: { name: '', groups: [name] } }
  if (kind === 'ServiceAccount') {
    const text = `ServiceAccount ${name} of the namespace ${namespace}`
    const identity = serviceAccountIdentity(namespace, name)
    return { id: `serviceaccount/${namespace}/${name}`, text, identity, account: { namespace, name } }
  }
  const account = name.startsWith(serviceAccountPrefix) ? name.slice(serviceAccountPrefix.length).split(':') : []
  if (account.length === 2) return subjectOf({ kind: 'ServiceAccount', namespace: account[0], name: account[1]! })
  return { id: `user/${name}`, text: `The user ${name}`, identity: { name, groups: [authenticatedGroup] } }
}

/** The subject's rights under `more` that it lacks under `fewer`. */
function beyond(more: Grants, fewer: Grants, { identity }: Subject): Right[] {
  return [...more.of(identity)].flatMap((grant) => {
    const { namespace } = grant
    const held = [...fewer.of(identity)].flatMap((other) => (appliesIn(other, namespace) && fewer.rulesOf(other)) || [])
    // A RoleBinding grants no URLs.
    const rules = (more.rulesOf(grant) ?? []).filter(
      (rule) => !held.includes(rule) && !(namespace && rule.nonResourceURLs),
    )
    return lacking(held, rules).map(({ verbs, resources, nonResourceURLs }: PolicyRule) => ({
      namespace,
      verb: verbs[0]!,
      resource: (resources ?? nonResourceURLs)![0]!,
    }))
  })
}

/** Names the most telling right. */
function rightsText(rights: readonly Right[]): string {
  const { verb, resource, namespace } =
    rights.find((it) => it.resource === '*' || it.resource === 'secrets') ?? rights[0]!
  const what = `${verb === '*' ? 'do anything with' : verb} ${resource === '*' ? 'every resource' : resource}`
  return `${what} ${namespace ? `in the namespace ${namespace}` : 'in the whole cluster'}`
}
