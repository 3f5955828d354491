import type { PolicyRule } from '../../../api/generated/types.ts'
import { prose, unmarked, type Prose } from '../../../text/marked-text.ts'
import { bindingText } from '../../../api/kinds/rbac/nearest-rule.ts'
import { objectKey } from '../../../api/machinery/component-record.ts'
import { nodeNameOf } from '../../../control-plane/apiserver/authn/user.ts'
import type { Attributes } from '../../../control-plane/apiserver/authz/attributes.ts'
import type { RequestRecord } from '../../../control-plane/apiserver/pipeline/request-record.ts'
import { shortText } from '../../../kernel/short-text.ts'
import type { Rejection } from '../history/request-facts.ts'
import { causeName, causeOfCode, causeWord, statusCause, wholeCause, type StatusCause } from './status-cause.ts'

const textMax = 600

export function rejectionOf(record: RequestRecord, code: number): Rejection {
  const [by, refused] = refuserOf(record, code)
  const cause = refused ?? statusCause(record, code)
  const { attributes, refusal } = record
  const budget = record.failure?.budget
  const facts: [string, string][] = [
    ['Refused by', by],
    ['Missing rule', attributes && by.includes('RBAC') && refusal ? ruleText(requiredRule(attributes)) : ''],
    ['Groups', attributes && refusal ? attributes.user.groups.join(', ') : ''],
    ['Message', record.authenticationError ?? record.authorizationResult?.error ?? record.error],
  ]
  return {
    ...cause,
    message: shortText(cause.message ?? '', textMax),
    detail: by.startsWith('Admission') && refused !== undefined ? refusalDetail(record.error) : '',
    obstacle: budget && objectKey('PodDisruptionBudget', `${attributes?.namespace}/${budget.name}`),
    nearestRule: nearestRuleText(record),
    facts: facts.map(([name, value]) => [name, shortText(value, textMax)]),
  }
}

/** An admission error without the part that repeats the request. */
const refusalDetail = (error: string): string =>
  shortText(error.replace(/^.*? (is forbidden|denied( the)? request): /s, ''), textMax).replace(/\.$/, '')

/** The stage that refused the request. Without a cause of its own, the Status gives it. */
function refuserOf(record: RequestRecord, code: number): readonly [by: string, cause?: StatusCause] {
  const { attributes, authorizationResult: result, user, error } = record
  if (record.authenticationError !== undefined) return ['Authentication', causeOfCode(401)]
  if (code === 403 && user && !result)
    return ['Authorization', { type: 'other', cause: prose`${causeWord(user.name)} may not impersonate that identity` }]
  if (attributes && result && result.decision !== 'allow') {
    const wish = prose`${causeWord(attributes.user.name)} to ${actionText(attributes)}`
    if (result.decision === 'deny')
      return ['Webhook authorizer', wholeCause(prose`an authorization webhook forbids ${wish}`)]
    if (result.error !== undefined) return ['Authorization', wholeCause('an authorizer failed')]
    // The Node authorizer considers only kubelets.
    const asked = (record.refusal?.authorizers ?? []).filter((type) => type !== 'Node' || nodeNameOf(attributes.user))
    const by = asked.join(', ')
    if (by === 'RBAC') return [by, wholeCause(prose`no RBAC rule allows ${wish}`)]
    return [by || 'Authorization', wholeCause(prose`no authorizer ${by && `(${by}) `}allows ${wish}`)]
  }
  if (code === 403 && /attempting to grant RBAC permissions|must have cluster-admin privileges/.test(error))
    return ['RBAC escalation prevention', wholeCause('RBAC lets users grant only the permissions that they hold')]
  const plugin = record.admission.findLast(({ rejected }) => rejected)?.plugin
  if (!plugin) return ['']
  const by = `Admission: ${plugin}`
  const [, webhook] = /admission webhook "([^"]+)"/.exec(error) ?? []
  if (webhook) return [by, { type: 'other', cause: prose`admission webhook ${causeName(webhook)} refuses it` }]
  const [, kind, policy] = /(\w+AdmissionPolicy) '([^']+)'/.exec(error) ?? []
  if (policy) return [by, wholeCause(prose`${kind} ${causeName(policy)} refuses it`)]
  return code === 404 ? [by] : [by, wholeCause(`the ${plugin} admission plugin refuses it`)]
}

function actionText({ verb, isResource, path, resource, subresource, name, namespace }: Attributes): Prose {
  if (!isResource) return causeWord(`${verb} ${path}`)
  const scope = namespace ? prose`in namespace ${causeName(namespace)}` : 'cluster-wide'
  const action = causeWord(`${verb} ${resource}${subresource && `/${subresource}`}`)
  return prose`${action}${name && prose` ${causeName(name)}`} ${scope}`
}

/** '' unless an RBAC rule could have allowed the request. */
export function nearestRuleText({ refusal, authorizationResult }: RequestRecord): string {
  if (!refusal?.authorizers.includes('RBAC') || authorizationResult?.decision !== 'no-opinion') return ''
  if (!refusal.nearest) return 'None. No binding gives this user or its groups a related rule.'
  const { sentence, grant, rule, edit } = refusal.nearest
  const isAboutBinding = !rule || edit.path[0] === 'subjects'
  return shortText(
    unmarked(isAboutBinding ? sentence : prose`${sentence} It is bound by ${bindingText(grant)}.`),
    textMax,
  )
}

export const ruleText = (rule: PolicyRule): string =>
  Object.entries(rule)
    .map(([field, values]) => `${field}: ${JSON.stringify(values)}`)
    .join('\n')

export function requiredRule({ isResource, group, resource, subresource, verb, path }: Attributes): PolicyRule {
  if (!isResource) return { nonResourceURLs: [path], verbs: [verb] }
  return { apiGroups: [group], resources: [subresource ? `${resource}/${subresource}` : resource], verbs: [verb] }
}
