import { readinessTypes } from '../../objects/health.ts'
import { healthOf } from '../../objects/kinds.ts'
import type { ApiObject } from '../../objects/object.ts'
import { selects } from '../../objects/workloads.ts'
import {
  causedBy,
  code,
  condition,
  conditionEvidence,
  evidence,
  kubectl,
  reportEvidence,
  reportedBy,
  reportText,
  type Context,
  type NextStep,
  type RuleResult,
} from '../diagnosis.ts'
import type { Suspect } from '../../../../preload/contract/finding.ts'
import { counted } from '../../../text/number.ts'
import { fieldOf } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import { fixStep } from './advice.ts'
import { unmeasurable, wrongTarget, type ScaleTarget } from './autoscaler-target.ts'
import { rivalAutoscalers } from './autoscalers.ts'
import { backendCause, backendParts, brokenReference, serviceAt } from './backend.ts'
import { lastErrorText } from './last-error.ts'
import { backendErrorIn, innermostError, lacksScaleIn, metricErrorIn } from './failure-messages.ts'
import { isPodActive } from '../../../api/machinery/pod.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { overlappingBudget } from './budgets.ts'

/** A new object is expected to be unready for this long. */
export const startSeconds = 10
/** Every lab starts with the metrics API unavailable, until its server is ready and the next check has run. */
const serverStartSeconds = 60
/** New pods have no metrics until they are ready and have been scraped twice. */
const metricsSeconds = 90
const sentenceLengthMax = 200

/** Reports a failure from the status mark or the standard conditions, for a kind that has no rule of its own. */
export function diagnoseStatus(object: ApiObject, { snapshot }: Context): RuleResult {
  const { mark, sentence } = healthOf(object, 0)
  const next = (): NextStep => kubectl('describe', object, `Read the ${object.kind}'s status and events`)
  // A Gateway API policy reports once for each Gateway that it affects.
  const { ancestors } = (object.status ?? {}) as { ancestors?: unknown }
  const reports = [
    object,
    ...(Array.isArray(ancestors) ? ancestors : []).map((status: unknown) => ({ ...object, status })),
  ]
  const [failing] = reports.flatMap((report) =>
    readinessTypes.flatMap((type) => condition(report, type, 'False') ?? []),
  )
  if (mark === 'failed') {
    const shown = failing ?? condition(object, 'Failed', 'True')
    return {
      ...reportedBy(shown, 'Failed'),
      cause: prose`${titleOf(object)} reports a failure: ${code(sentence.slice(0, sentenceLengthMax))}.`,
      evidence: shown ? conditionEvidence(shown) : reportEvidence('Status', sentence),
      next: next(),
    }
  }
  if (!failing || snapshot.secondsSince(object.metadata.creationTimestamp) < startSeconds) return undefined
  return {
    ...reportedBy(failing, `Not ${failing.type}`),
    warning: true,
    cause: prose`The controller of ${titleOf(object)} reports ${code(`${failing.type}=False`)}${reportText(failing)}`,
    evidence: conditionEvidence(failing),
    next: next(),
  }
}

/** The APIs that an autoscaler reads its metrics from, by the type of the metric. */
const metricGroups: Readonly<Record<string, string>> = {
  Resource: 'metrics.k8s.io',
  ContainerResource: 'metrics.k8s.io',
  Pods: 'custom.metrics.k8s.io',
  Object: 'custom.metrics.k8s.io',
  External: 'external.metrics.k8s.io',
}

export function diagnoseAutoscaler(autoscaler: ApiObject, context: Context): RuleResult {
  const rivals = rivalAutoscalers(autoscaler, context.snapshot)
  if (rivals) return rivals
  const unable = condition(autoscaler, 'AbleToScale', 'False')
  const failing = unable ?? condition(autoscaler, 'ScalingActive', 'False')
  // Its rival is gone, which the controller will notice.
  if (!failing || failing.reason === 'AmbiguousSelector') return undefined
  const { scaleTargetRef } = autoscaler.spec as { scaleTargetRef: ScaleTarget }
  const { kind, name } = scaleTargetRef
  const group = metricGroups[/^FailedGet(\w+)Metric$/.exec(failing.reason ?? '')?.[1] ?? '']
  const apis = context.snapshot.listOther('apiregistration.k8s.io', 'APIService') ?? []
  const sources = apis.filter(({ metadata }) => metadata.name.replace(/^\w+\./, '') === group)
  const inherited = causedBy(context, sources, 'The autoscaler gets no metrics.')
  if (inherited) return inherited
  // Scaling the target to zero is the documented way to pause an autoscaler.
  if (failing.reason === 'ScalingDisabled') return undefined
  const { snapshot } = context
  const isRecent = (time: string | null | undefined): boolean => !!time && snapshot.secondsSince(time) < metricsSeconds
  const target = snapshot.find({ group: 'apps', kind, name, namespace: autoscaler.metadata.namespace ?? '' })
  const pods = target ? snapshot.podsOfWorkload(target) : []
  const reported = { ...reportedBy(failing, `Not ${failing.type}`), evidence: conditionEvidence(failing) }
  const decided =
    failing.reason === 'FailedGetScale'
      ? wrongTarget(autoscaler, scaleTargetRef, snapshot)
      : target && unmeasurable(autoscaler, failing.message, target, pods, snapshot)
  if (decided) return { ...reported, ...decided }
  const areNew = pods.length > 0 && pods.every(({ metadata }) => isRecent(metadata.creationTimestamp))
  if (group && (areNew || isRecent(failing.lastTransitionTime))) return undefined
  const why = group
    ? prose`, because it cannot read the metrics that it needs.${lastErrorText(metricErrorIn(failing.message))}`
    : reportText(failing)
  return {
    ...reported,
    warning: !unable,
    cause: prose`${titleOf(autoscaler)} does not scale ${kind} ${code(name)}${why}`,
    next: kubectl('describe', autoscaler, "Read the autoscaler's conditions and events"),
  }
}

/**
 * Reports a budget that cannot count its pods. `maxUnavailable` and percentages need a replica count, which DaemonSets
 * and Jobs lack.
 */
function uncountedBudget(budget: ApiObject, { snapshot }: Context): RuleResult {
  const failed = condition(budget, 'DisruptionAllowed', 'False')
  if (failed?.reason !== 'SyncFailed' || snapshot.secondsSince(failed.lastTransitionTime) < startSeconds)
    return undefined
  const { maxUnavailable } = budget.spec as { maxUnavailable?: unknown }
  const suspect = fieldOf(budget, ['spec', maxUnavailable === undefined ? 'minAvailable' : 'maxUnavailable'])
  return {
    code: 'disruption-budget',
    reason: 'SyncFailed',
    warning: true,
    cause: prose`${titleOf(budget)} allows no evictions, because its controller cannot work out how many pods to expect.${lastErrorText(failed.message)}`,
    evidence: conditionEvidence(failed),
    next: kubectl('describe', budget, "Read the budget's conditions and events"),
    ...(lacksScaleIn(failed.message) && {
      suspects: [suspect],
      next: fixStep(suspect, 'Use `minAvailable` with a whole number, or select other pods', budget, snapshot),
    }),
  }
}

export function diagnoseBudget(budget: ApiObject, context: Context): RuleResult {
  const own = overlappingBudget(budget, context.snapshot) ?? uncountedBudget(budget, context)
  if (own || healthOf(budget, 0).mark !== 'failed') return own
  const { currentHealthy = 0, desiredHealthy = 0 } = budget.status as Record<string, number | undefined>
  const pods = context.snapshot.list('Pod', budget.metadata.namespace).filter((pod) => selects(budget, pod))
  const shortfall = `needs ${counted(desiredHealthy, 'healthy pod')} but has ${currentHealthy}`
  const inherited = causedBy(context, pods, `The budget ${shortfall}.`)
  // A pod that is not ready and has no finding is on its way.
  if (inherited || pods.some((pod) => isPodActive(pod) && !condition(pod, 'Ready', 'True'))) return inherited
  return {
    code: 'disruption-budget',
    reason: 'InsufficientPods',
    warning: true,
    cause: prose`${titleOf(budget)} ${shortfall}, so a drain cannot evict its pods.`,
    evidence: [
      ...evidence('status.desiredHealthy', desiredHealthy),
      ...evidence('status.currentHealthy', currentHealthy),
    ],
    next: kubectl('describe', budget, "Compare the budget's selector and limit with the workload's replicas"),
  }
}

export function diagnoseApiService(apiService: ApiObject, context: Context): RuleResult {
  const { snapshot } = context
  const unavailable = condition(apiService, 'Available', 'False')
  if (!unavailable) return undefined
  const service = serviceAt(apiService, ['spec', 'service'], snapshot)
  const opening = prose`API ${code(apiService.metadata.name)} is not available`
  const isStarting = snapshot.secondsSince(unavailable.lastTransitionTime) < serverStartSeconds
  const effect = prose`${opening}.`
  const inherited = isStarting
    ? causedBy(context, [service], effect)
    : service && backendCause(service, effect, context)
  if (isStarting) return inherited
  const common = {
    ...reportedBy(unavailable, 'Not Available'),
    path: backendParts(service, snapshot),
    evidence: conditionEvidence(unavailable),
  }
  const edit = (why: Prose, suspects: readonly Suspect[], fix: string, more: Prose = ''): RuleResult => ({
    ...common,
    cause: prose`${opening}, because ${why}.${more}`,
    suspects,
    next: kubectl('edit', apiService, fix),
  })
  const broken = brokenReference(apiService, ['spec', 'service'], snapshot)
  if (broken) return edit(broken.why, broken.suspects, broken.fix, broken.more)
  if (inherited) return { ...inherited, warning: inherited.code === 'scaled-to-zero' }
  if (backendErrorIn(unavailable.message) === 'untrusted') {
    const suspects = [fieldOf(apiService, 'spec.caBundle', '…'), fieldOf(apiService, 'spec.insecureSkipTLSVerify')]
    return edit(
      'the API server does not trust its certificate',
      suspects,
      'Set `caBundle` to the CA that signed the certificate',
    )
  }
  const error = lastErrorText(innermostError(unavailable.message))
  return {
    ...common,
    cause: service
      ? prose`${opening}, because Service ${code(service.metadata.name)} does not answer.${error}`
      : prose`${opening}${reportText(unavailable)}`,
    checked: service && ['the Service exists and has the right port', "the Service's pods have no known problem"],
    next: kubectl('describe', apiService, "Read the APIService's conditions"),
  }
}
