import { code, joined, prose, type Prose } from '../../../text/marked-text.ts'
import { proseList } from '../../machinery/prose-list.ts'
import type { PolicyRule, RbacSubject } from '../../generated/types.ts'
import { appliesIn, bindingKindOf, type Grant, type Grants } from './grants.ts'
import { has, nameMatches, resourceMatches, ruleAllows, type AccessRequest } from './rule-match.ts'
import { isUniversalGroup, serviceAccountPrefix, type Identity } from './subjects.ts'

/** What comes closest to allowing a refused request. */
export interface NearestRule {
  readonly grant: Grant
  /** Absent if the binding's role does not exist. */
  readonly rule: PolicyRule | undefined
  /** Marked text: "Role `reader` grants `get`, not `list`." */
  readonly sentence: Prose
  /** The field that differs. The path is empty if the request needs a rule of its own. */
  readonly edit: { readonly in: 'role' | 'binding'; readonly path: readonly (string | number)[] }
}

interface Difference {
  readonly distance: number
  readonly text: Prose
  /** The rule's field, or undefined for the binding's namespace. */
  readonly field: keyof PolicyRule | undefined
}

/** One wrong field is a likelier cause than a missing role, and that than a rule for another resource. */
const distances = { field: 2, missingRole: 3, otherResource: 5 }
const listedMax = 6

/** For a request that RBAC does not allow. Undefined if no binding is related to the user and the request. */
export function nearestRule(grants: Grants, user: Identity, request: AccessRequest): NearestRule | undefined {
  let nearest: NearestRule | undefined
  let least = Infinity
  const consider = (
    distance: number,
    grant: Grant,
    rule: PolicyRule | undefined,
    sentence: Prose,
    edit: NearestRule['edit'],
  ): void => {
    if (distance >= least) return
    least = distance
    nearest = { grant, rule, sentence, edit }
  }
  for (const grant of grants.of(user)) {
    const role = prose`${grant.roleRef.kind} ${code(grant.roleRef.name)}`
    const rules = grants.rulesOf(grant)
    if (!rules && appliesIn(grant, request.namespace))
      consider(
        distances.missingRole,
        grant,
        undefined,
        prose`${bindingText(grant)} refers to ${role}, which does not exist.`,
        { in: 'binding', path: ['roleRef', 'name'] },
      )
    for (const [index, rule] of (rules ?? []).entries()) {
      const found = differences(grant, rule, request)
      const distance = found.reduce((sum, each) => sum + each.distance, 0)
      if (found.length > 0)
        consider(
          distance,
          grant,
          rule,
          prose`${role} ${joined(
            found.map(({ text }) => text),
            ', and ',
          )}.`,
          editOf(found, index),
        )
    }
  }
  const own = subjectOf(user)
  const name = own.name.toLowerCase()
  for (const grant of grants.all) {
    const rule = grant.subject.name.toLowerCase() === name && grants.allowingRule(grant, request)
    if (!rule) continue
    const sentence = prose`${bindingText(grant)} grants it to ${subjectText(grant.subject)}, not to ${subjectText(own)}.`
    consider(distances.field, grant, rule, sentence, { in: 'binding', path: ['subjects'] })
  }
  return nearest
}

function editOf([first, second]: readonly Difference[], index: number): NearestRule['edit'] {
  if (!first || second || first.distance > distances.field) return { in: 'role', path: [] }
  return first.field
    ? { in: 'role', path: ['rules', index, first.field] }
    : { in: 'binding', path: ['metadata', 'namespace'] }
}

/** Empty for a rule that is unrelated to the request. */
function differences(grant: Grant, rule: PolicyRule, request: AccessRequest): Difference[] {
  const { verb, group, resource, subresource, namespace, name, isResource } = request
  const targets = isResource ? rule.resources : rule.nonResourceURLs
  if (!targets?.length) return []
  const found: Difference[] = []
  const add = (field: Difference['field'], text: Prose, distance = distances.field): void =>
    void found.push({ distance, text, field })
  const targetField = isResource ? 'resources' : 'nonResourceURLs'
  const matches = isResource
    ? resourceMatches(rule, resource, subresource)
    : ruleAllows(request, { ...rule, verbs: ['*'] })
  const similar = isResource ? targets.filter((each) => stem(each) === stem(resource)) : []
  const isRelated = matches || similar.length > 0
  // Everyone has the discovery roles, which say nothing about what this user was meant to do.
  if (!isRelated && grant.subject.kind === 'Group' && isUniversalGroup(grant.subject.name)) return []

  if (!has(rule.verbs, verb)) add('verbs', prose`grants ${listed(rule.verbs)}, not ${code(verb)}`)
  const wanted = !isResource ? request.path : subresource ? `${resource}/${subresource}` : resource
  if (!isRelated) add(targetField, prose`covers ${listed(targets)}, not ${code(wanted)}`, distances.otherResource)
  else if (!matches) add(targetField, prose`covers ${listed(similar)}, not ${code(wanted)}`)
  if (isResource && isRelated) {
    if (!has(rule.apiGroups, group))
      add(
        'apiGroups',
        prose`names ${proseList((rule.apiGroups ?? []).map(groupText), listedMax)}, not ${groupText(group)}`,
      )
    if (!nameMatches(rule, name))
      add(
        'resourceNames',
        prose`covers only ${code(resource)} named ${listed(rule.resourceNames ?? [])}, not ${name ? code(name) : 'all of them'}`,
      )
  }
  if (!appliesIn(grant, namespace))
    add(
      undefined,
      prose`is bound in namespace ${code(grant.namespace)}, not ${namespace ? prose`in ${code(namespace)}` : 'cluster-wide'}`,
    )
  return found
}

/** Equal for `pods`, `Pod` and `pods/log`. */
const stem = (resource: string): string =>
  resource
    .slice(0, 100)
    .split('/')[0]!
    .toLowerCase()
    .replace(/[eisy]+$/, '')

const listed = (values: readonly string[]): Prose => proseList(values.map(code), listedMax)

const groupText = (group: string): Prose =>
  group ? prose`API group ${code(group)}` : prose`the core API group (${code('""')})`

export function subjectOf(user: Identity): RbacSubject {
  if (!user.name.startsWith(serviceAccountPrefix)) return { kind: 'User', name: user.name }
  const [namespace = '', name = ''] = user.name.slice(serviceAccountPrefix.length).split(':')
  return { kind: 'ServiceAccount', namespace, name }
}

export function subjectText({ kind, namespace, name }: RbacSubject): Prose {
  return prose`${kind} ${code(kind === 'ServiceAccount' ? `${namespace}/${name}` : name)}`
}

export function bindingText(grant: Grant): Prose {
  return prose`${bindingKindOf(grant)} ${code(grant.namespace ? `${grant.namespace}/${grant.binding}` : grant.binding)}`
}
