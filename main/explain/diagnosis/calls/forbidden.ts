import type { ApiFailure } from '../../../../preload/contract/evidence.ts'
import type { Suspect } from '../../../../preload/contract/finding.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { Grants, type Grant } from '../../../api/kinds/rbac/grants.ts'
import { nearestRule, subjectOf, subjectText } from '../../../api/kinds/rbac/nearest-rule.ts'
import { ruleAllows } from '../../../api/kinds/rbac/rule-match.ts'
import type { Identity } from '../../../api/kinds/rbac/subjects.ts'
import { isSystemNamespace } from '../../../api/machinery/system-namespace.ts'
import { referenceTo, type ApiObject } from '../../objects/object.ts'
import { buildCommand } from '../../../text/build-command.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, evidence, type Diagnosis, type RuleResult } from '../diagnosis.ts'
import { findTypo } from '../typos.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf, podField } from '../suspects.ts'
import type { JudgedCall } from './call.ts'
import { present } from '../present.ts'
import { editStep, titleOf } from '../wording.ts'

type Role = Stored<'Role'> | Stored<'ClusterRole'>
type Binding = Stored<'RoleBinding'> | Stored<'ClusterRoleBinding'>

const rbacKinds = ['Role', 'ClusterRole', 'RoleBinding', 'ClusterRoleBinding'] as const

function roleNamed(snapshot: Snapshot, namespace: string, name: string): Role | undefined {
  return namespace ? snapshot.get('Role', name, namespace) : snapshot.get('ClusterRole', name)
}

const roleOf = ({ roleRef, namespace }: Pick<Grant, 'roleRef' | 'namespace'>, snapshot: Snapshot): Role | undefined =>
  roleNamed(snapshot, roleRef.kind === 'Role' ? namespace : '', roleRef.name)

const bindingOf = ({ binding, namespace }: Grant, snapshot: Snapshot): Binding | undefined =>
  snapshot.get(namespace ? 'RoleBinding' : 'ClusterRoleBinding', binding, namespace)

export const grantsOf = (bindings: readonly Binding[], snapshot: Snapshot): Grants =>
  new Grants(bindings, (namespace, name) => {
    const role = roleNamed(snapshot, namespace, name)
    return role && (role.rules ?? [])
  })

/** Names the role or binding that comes closest to allowing a refused request. */
export function explainForbidden(call: JudgedCall<ApiFailure>, user: Identity): RuleResult {
  const { failure, pod, snapshot, who } = call
  const { request } = failure
  if (!rbacKinds.map((kind) => snapshot.knows(kind)).every(Boolean)) return undefined
  const bindings: Binding[] = [...snapshot.list('RoleBinding'), ...snapshot.list('ClusterRoleBinding')]
  const grants = grantsOf(bindings, snapshot)
  if (grants.allows(user, request)) return undefined

  const subject = subjectOf(user)
  const subjectTitle = subjectText(subject)
  const isComponent = !pod || isSystemNamespace(pod.metadata.namespace ?? '')
  const applies = ({ metadata }: ApiObject): boolean => [undefined, request.namespace].includes(metadata.namespace)
  const held = [...grants.of(user)].filter(({ namespace }) => ['', request.namespace].includes(namespace))
  const roles = present(...held.map((grant) => roleOf(grant, snapshot)))
  const resource = request.subresource ? `${request.resource}/${request.subresource}` : request.resource
  const action = prose`${request.verb} ${code(request.isResource ? resource : request.path)}`
  const wouldAllow = (role: Role | undefined): boolean =>
    role?.rules?.some((rule) => ruleAllows(request, rule)) ?? false
  const account = subject.namespace ? snapshot.get('ServiceAccount', subject.name, subject.namespace) : undefined
  const finding = (origin: ApiObject, cause: Prose, suspects: Suspect[], purpose: Prose): Diagnosis => ({
    origin,
    code: 'forbidden',
    reason: 'Forbidden',
    // A component's request is never refused on purpose.
    warning: !isComponent,
    forbiddenUser: isComponent ? user.name : undefined,
    denial: isComponent ? undefined : `${user.name} ${request.verb} ${request.group}/${resource} ${request.namespace}`,
    cause,
    suspects,
    path: [...roles, ...present(...held.map((grant) => bindingOf(grant, snapshot)))],
    evidence: evidence('Refused request', `${request.verb} ${request.path}, as ${user.name}`),
    next: editStep(suspects[0], origin, snapshot, purpose),
  })

  const allowing = [...snapshot.list('Role', request.namespace), ...snapshot.list('ClusterRole')]
    .filter(applies)
    .filter(wouldAllow)
  const roleNames = allowing.map(({ metadata }) => metadata.name)
  const granting = bindings.filter(
    (each) =>
      applies(each) &&
      wouldAllow(roleOf({ roleRef: each.roleRef, namespace: each.metadata.namespace ?? '' }, snapshot)),
  )
  // With one typo, a binding still has either the right role or the right subject.
  const ownBindings = present(
    ...held
      .filter((grant) => !roleOf(grant, snapshot) || grant.subject.kind !== 'Group')
      .map((grant) => bindingOf(grant, snapshot)),
  )
  const typo =
    findTypo(roles, [request.verb, request.group, resource, request.name], (_, role) => wouldAllow(role)) ??
    findTypo(
      [...granting, ...ownBindings],
      [subject.name, subject.namespace ?? '', ...user.groups, ...roleNames],
      (_, binding) => grantsOf([binding], snapshot).allows(user, request),
    )
  if (typo)
    return finding(
      typo.object,
      prose`${titleOf(typo.object)} has ${code(typo.found)} instead of ${code(typo.wanted)}, so ${who} is not allowed to ${action}.`,
      [fieldOf(typo.object, typo.path)],
      prose`Change ${code(typo.found)} to ${code(typo.wanted)}`,
    )

  const refused = prose`${who} is not allowed to ${action}`
  const opening = capitalized(refused)
  const empty = granting.find(({ subjects, metadata }) => !subjects?.length && metadata.name !== 'system:node')
  if (empty)
    return finding(
      empty,
      prose`${titleOf(empty)} has no subjects, so ${refused}.`,
      [fieldOf(empty, 'subjects')],
      prose`Add ${subjectTitle} to the binding's subjects`,
    )
  const ruleless = roles.find(({ rules }) => !rules?.length)
  if (ruleless)
    return finding(
      ruleless,
      prose`${titleOf(ruleless)} has no rules, so ${refused}.`,
      [fieldOf(ruleless, 'rules')],
      'Add a rule that allows the request',
    )
  const isOwn = ({ metadata }: Role): boolean =>
    metadata.namespace
      ? metadata.namespace === subject.namespace
      : metadata.name.split(':').at(-1) === subject.name.split(':').at(-1)
  const isBound = (role: Role): boolean => grants.all.some((grant) => roleOf(grant, snapshot) === role)
  const unbound = allowing.find((role) => isOwn(role) && !isBound(role))
  if (unbound) {
    const { name, namespace = '' } = unbound.metadata
    const holder = subject.namespace
      ? { '--serviceaccount=': `${subject.namespace}:${subject.name}` }
      : { '--user=': user.name }
    const kind = unbound.kind.toLowerCase()
    const target = { ...referenceTo(unbound), kind: `${unbound.kind}Binding` }
    const existing = snapshot.find(target)
    const cause = prose`${opening}. ${titleOf(unbound)} would allow it, but no binding grants that role.`
    const result = finding(
      unbound,
      cause,
      [existing ? fieldOf(existing, 'roleRef.name') : { target: referenceTo(unbound) }],
      prose`Bind the role to ${subjectTitle}`,
    )
    const command = buildCommand(`kubectl create ${kind}binding`, [name], {
      '-n': namespace,
      [`--${kind}=`]: name,
      ...holder,
    })
    return existing
      ? result
      : { ...result, next: { type: 'repair', purpose: prose`Bind the role to ${subjectTitle}`, command } }
  }
  const nearest = nearestRule(grants, user, request)
  const edited = nearest && (nearest.edit.in === 'role' ? roleOf : bindingOf)(nearest.grant, snapshot)
  if (nearest && edited && nearest.edit.path.length > 0) {
    const purpose =
      nearest.edit.path[0] === 'metadata'
        ? "Change the binding's namespace to the namespace of the request"
        : 'If the request should be allowed, change this field to cover it'
    return finding(edited, prose`${opening}. ${nearest.sentence}`, [fieldOf(edited, nearest.edit.path)], purpose)
  }
  const other = pod && granting.find(({ metadata }) => metadata.namespace === pod.metadata.namespace)
  if (other) {
    const ends = [
      podField(pod, 'spec.serviceAccountName', snapshot),
      fieldOf(other, 'subjects', other.subjects?.map(({ name }) => name).join(', ')),
    ]
    const cause = prose`${capitalized(who)} runs as ServiceAccount ${code(subject.name)}, which is not allowed to ${action}. ${titleOf(other)} grants that permission only to other subjects.`
    return finding(
      other,
      cause,
      subject.name === 'default' ? ends : ends.toReversed(),
      "Use the same service account in the pod and in the binding's subjects",
    )
  }
  const personal = present(
    ...held.filter((grant) => grant.subject.kind !== 'Group').map((grant) => roleOf(grant, snapshot)),
  )
  const home = personal.length === 1 ? personal[0] : personal.find(isOwn)
  if (home)
    return finding(
      home,
      prose`${opening}, because ${titleOf(home)} has no rule for that request.`,
      [{ target: referenceTo(home), field: 'rules' }],
      'If the request should be allowed, add a rule for it to the role',
    )
  const origin = account ?? pod ?? snapshot.get('Namespace', 'kube-system')
  return (
    origin && {
      ...finding(origin, prose`${opening}. No role that is bound to ${subjectTitle} allows that request.`, [], ''),
      next: {
        purpose: 'List its current permissions. Then bind a role that adds the missing one',
        command: buildCommand('kubectl auth can-i --list', [], { '--as=': user.name, '-n': request.namespace }),
      },
    }
  )
}
