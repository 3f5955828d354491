import type { RequestDetail, RequestStage, StageName } from '../../../../preload/contract/dashboards.ts'
import type { SentEvents } from '../../../../preload/contract/topics/api-server.ts'
import { counted } from '../../../api/client/loop/wording.ts'
import type { ObjectChange } from '../../../api/contracts/object-change.ts'
import { mastersGroup } from '../../../control-plane/apiserver/authn/user.ts'
import type { RequestRecord, WatchDelivery } from '../../../control-plane/apiserver/pipeline/request-record.ts'
import type { Span } from '../../../kernel/trace.ts'
import { clientName } from '../../../api/machinery/client-name.ts'
import { nearestRuleText, requiredRule, ruleText } from './rejection.ts'
import { shortened } from './shorten.ts'
import { mainChange, requestSummary } from './request-summary.ts'
import { marksForDeletion } from '../../../api/machinery/deletion.ts'

export interface ObservedRequest {
  readonly span: Span
  readonly record: RequestRecord
  /** The span of the reconcile that sent it, or 0. */
  readonly reconcile: number
  /** The client's own span, if the user sent it. */
  readonly userRoot: Span | undefined
  /** `changes` and `watchers` are capped, but their counts are complete. */
  readonly changes: ObjectChange[]
  readonly watchers: WatchDelivery[]
  /** The first spans in which etcd, a webhook or a kubelet served it. */
  readonly calls: Span[]
  /** Its last call to etcd. */
  etcdCall: Span | undefined
  changeCount: number
  deliveryCount: number
}

type Result = Pick<RequestStage, 'summary'> & Partial<RequestStage>

export const isRequest = (span: Span): boolean => span.where.startsWith('kube-apiserver@') && 'verb' in span.attributes

export const isWrite = (span: Span): boolean => /^(create|update|patch|delete)/.test(String(span.attributes.verb))

function authentication({ user, impersonated, authenticationError, client }: RequestRecord): Result | undefined {
  if (authenticationError !== undefined)
    return { outcome: 'failed', summary: 'Unauthorized', facts: [['Reason', authenticationError]] }
  return (
    user && {
      summary: (impersonated ?? user).name.replace(/^system:serviceaccount:.*:/, ''),
      facts: [
        ['User', user.name],
        ['Groups', user.groups.join(', ')],
        ['Client', client ? `${client.agent} from ${client.source}` : ''],
        ['Impersonated user', impersonated?.name ?? ''],
        ['Impersonated groups', impersonated?.groups.join(', ') ?? ''],
      ],
    }
  )
}

function flowControl({ span, record: { flow, attributes } }: ObservedRequest): Result | undefined {
  if (!flow) return undefined
  const rejected = !attributes && span.attributes.code === 429
  return {
    outcome: rejected ? 'failed' : 'passed',
    summary: rejected ? 'Too many requests' : flow.queued ? 'Queued' : 'No wait',
    facts: [
      ['FlowSchema', flow.schema ?? ''],
      ['Priority level', flow.level ?? ''],
    ],
  }
}

function authorization({ span, record }: ObservedRequest): Result | undefined {
  const { attributes, authorizationResult: result } = record
  if (!attributes || !result)
    return span.attributes.code === 403 ? { outcome: 'failed', summary: 'Impersonation denied' } : undefined
  const { decision, reason, rule } = result
  if (decision === 'allow') {
    const bypass = attributes.user.groups.includes(mastersGroup) ? `${mastersGroup} bypasses authorization` : ''
    return {
      summary: rule ? 'Allowed by RBAC' : 'Allowed',
      facts: [
        ['Reason', reason || bypass || 'Allowed by an authorizer other than RBAC, such as Node'],
        ['Matching rule', rule ? ruleText(rule) : ''],
      ],
    }
  }
  if (decision === 'deny') return { outcome: 'failed', summary: 'Denied', facts: [['Reason', reason]] }
  const { namespace } = attributes
  return {
    outcome: 'failed',
    summary: 'No rule allows it',
    facts: [
      ['Reason', result.error ?? reason],
      ['Nearest rule', nearestRuleText(record)],
      ['Missing rule', ruleText(requiredRule(attributes))],
      ['Grant it with', namespace ? `a Role and RoleBinding in ${namespace}` : 'a ClusterRole and ClusterRoleBinding'],
    ],
  }
}

function admission(record: RequestRecord, type: 'admit' | 'validate', withObjects: boolean): Result | undefined {
  const steps = record.admission.filter((step) => step.type === type)
  const last = steps.at(-1)
  const isReached = type === 'admit' ? record.valid !== undefined : record.valid === true && !record.error
  if (!last) return isReached ? { summary: 'No plugin applies' } : undefined
  const plugins = [...new Set(steps.map(({ plugin }) => plugin))]
  const parsed = (json: string): unknown => (withObjects ? JSON.parse(json) : undefined)
  const deltas = steps.flatMap(({ plugin, change }) =>
    change ? { label: plugin, before: parsed(change.before), after: parsed(change.after) } : [],
  )
  const passed = type === 'admit' ? counted(deltas.length, 'change') : `${counted(plugins.length, 'plugin')} passed`
  return {
    outcome: last.rejected ? 'failed' : 'passed',
    summary: last.rejected ? `Rejected by ${last.plugin}` : passed,
    facts: [['Plugins', plugins.join(', ')]],
    deltas,
  }
}

function validation({ valid }: RequestRecord): Result | undefined {
  if (valid === undefined) return undefined
  return valid ? { summary: 'Valid' } : { outcome: 'failed', summary: 'Invalid' }
}

function storage({ span, record, changes, changeCount, etcdCall }: ObservedRequest): Result | undefined {
  if (changeCount > 0)
    return {
      summary: counted(changeCount, 'write'),
      deltas: changes.map(({ key, before, after }) => ({ label: `${after ? 'put' : 'delete'} ${key}`, before, after })),
    }
  if (record.relay) return { outcome: 'skipped', summary: 'No write' }
  if (span.attributes.code === 409) return { outcome: 'failed', summary: 'Conflict' }
  const isUnanswered = etcdCall && (etcdCall.end === undefined || etcdCall.attributes.failed)
  if (isUnanswered && Number(span.attributes.code) >= 500) return { outcome: 'failed', summary: 'Failed' }
  if (record.error || span.end === undefined) return undefined
  return { outcome: 'skipped', summary: record.dryRun ? 'Dry run' : 'No write' }
}

function sentEvents({ span, record, userRoot }: ObservedRequest): SentEvents | undefined {
  const isOwnWatch = userRoot && span.attributes.verb === 'watch' && record.streamStatus && !record.relay
  return isOwnWatch ? (record.events ?? { count: 0, last: [] }) : undefined
}

function watches(request: ObservedRequest): Result | undefined {
  const { watchers, changeCount, deliveryCount } = request
  const events = sentEvents(request)
  if (events)
    return { summary: `${counted(events.count, 'event')} sent`, facts: [['Last events', events.last.join(', ')]] }
  if (changeCount === 0) return undefined
  return {
    summary: `${counted(deliveryCount, 'event')} sent`,
    facts: [...new Set(watchers)].map(({ user, userAgent }) => [userAgent.split('/')[0] || 'client', user]),
  }
}

function effectOf({ before, after }: ObjectChange): RequestDetail['effect'] {
  if (!before) return 'created'
  if (!after) return 'deleted'
  return marksForDeletion(before, after) ? 'terminating' : 'updated'
}

/** Without `withObjects`, deltas have only their labels. */
export function requestDetail(request: ObservedRequest, withObjects = true): RequestDetail {
  const { record, span } = request
  const results: [StageName, Result | undefined][] = [
    ['Authentication', authentication(record)],
    ['Flow control', flowControl(request)],
    ['Authorization', authorization(request)],
    ['Mutating admission', admission(record, 'admit', withObjects)],
    ['Validation', validation(record)],
    ['Validating admission', admission(record, 'validate', withObjects)],
    ['etcd', storage(request)],
    ['Watchers', watches(request)],
  ]
  const reached = results.findLastIndex(([, result]) => result)
  const stopped = isWrite(span) && (record.error !== '' || span.end === undefined)
  const watchers = request.watchers.map(({ user, userAgent }) => clientName(user, userAgent))
  const summary = requestSummary(request)
  const change = mainChange(request)
  const events = sentEvents(request)
  const { relay, relayNode, exitCode } = record
  return {
    summary,
    key: change?.key ?? '',
    ...(change && { effect: effectOf(change) }),
    ...(relay !== undefined && { relay }),
    ...(relayNode !== undefined && { relayNode }),
    ...(exitCode !== undefined && { exitCode }),
    ...(events && { events }),
    watchers: [...new Set(watchers)].map((name) => ({ name, count: watchers.filter((each) => each === name).length })),
    title: span.name,
    code: summary.code,
    ...(span.end !== undefined && { durationMs: span.end - span.start }),
    error: record.error,
    stages: results.map(([name, result], index) => ({
      name,
      outcome: result ? (result.outcome ?? 'passed') : 'skipped',
      summary: result?.summary ?? (stopped && index > reached ? 'Not reached' : 'Skipped'),
      facts: result?.facts?.filter(([, value]) => value !== '') ?? [],
      deltas: withObjects ? shortened(result?.deltas ?? []) : (result?.deltas ?? []).map(({ label }) => ({ label })),
    })),
  }
}
