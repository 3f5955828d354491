/** Server-wide metrics for authentication, authorization, audit, admission, health and the process. */
import type { APIService } from '../../../api/generated/types.ts'
import { conditionOf } from '../../../api/machinery/conditions.ts'
import type { Parts } from '../dependencies.ts'
import { versionInfoOf } from '../health/version.ts'
import type { MetricsPage } from '../../../api/machinery/metrics/page.ts'
import { processMetrics } from '../../../api/machinery/metrics/process-metrics.ts'
import { webhookMetrics } from './webhooks.ts'
import { runningVersion, runningRelease } from '../../../api/machinery/kubernetes-version.ts'
import { featureMetrics } from '../../../api/machinery/metrics/feature-metrics.ts'

/** Reports the availability of each APIService. */
function availabilityMetrics(page: MetricsPage, { resources }: Parts): void {
  const cache = resources.ofGroup('apiregistration.k8s.io', 'apiservices')?.stored?.cache
  if (!cache) return
  page.family('aggregator_unavailable_apiservice', 'gauge', 'ALPHA', '1 for each APIService that cannot be reached')
  cache.scan(undefined, (object) => {
    const { metadata, status } = object as APIService
    page.sample(
      'aggregator_unavailable_apiservice',
      { name: metadata.name },
      conditionOf(status?.conditions, 'Available')?.status === 'True' ? 0 : 1,
    )
    return true
  })
}

/** Reports how many requests each authorizer allowed and denied. */
function decisionMetrics(page: MetricsPage, { authorization }: Parts): void {
  const name = 'apiserver_authorization_decisions_total'
  page.family(name, 'counter', 'ALPHA', 'Requests that each authorizer allowed or denied')
  for (const member of authorization.members()) {
    if (member.allowed > 0)
      page.sample(name, { decision: 'allowed', name: member.name, type: member.type }, member.allowed)
    if (member.denied > 0)
      page.sample(name, { decision: 'denied', name: member.name, type: member.type }, member.denied)
  }
}

export function serverMetrics(page: MetricsPage, parts: Parts): void {
  const { log, auditor, admission, process, webhookMetrics: webhooks } = parts
  availabilityMetrics(page, parts)
  if (auditor) {
    page.family('apiserver_audit_error_total', 'counter', 'ALPHA', 'Audit events that a backend failed to write')
    for (const [plugin, count] of auditor.errors) page.sample('apiserver_audit_error_total', { plugin }, count)
    page.family('apiserver_audit_event_total', 'counter', 'ALPHA', 'Audit events produced')
    page.sample('apiserver_audit_event_total', {}, auditor.counts.events)
    page.family('apiserver_audit_level_total', 'counter', 'ALPHA', 'Requests at each audit level')
    for (const [level, count] of auditor.byLevel) page.sample('apiserver_audit_level_total', { level }, count)
  }
  page.family(
    'apiserver_admission_controller_admission_duration_seconds',
    'histogram',
    'STABLE',
    'Seconds spent in each admission plugin',
  )
  for (const { name, type, operation, rejected, seconds } of admission.metrics.all())
    page.histogram(
      'apiserver_admission_controller_admission_duration_seconds',
      { name, operation, rejected: String(rejected), type },
      seconds,
    )
  const steps = 'apiserver_admission_step_admission_duration_seconds'
  page.family(steps, 'histogram', 'STABLE', 'Seconds spent in the mutating and the validating step of admission')
  for (const { type, operation, rejected, seconds } of admission.stepMetrics.all())
    page.histogram(steps, { operation, rejected: String(rejected), type }, seconds)
  if (webhooks) webhookMetrics(page, webhooks)
  parts.accessMetrics.writeTo(page)
  decisionMetrics(page, parts)
  page.family('authenticated_user_requests', 'counter', 'ALPHA', 'Authenticated requests')
  for (const [username, count] of log.users) page.sample('authenticated_user_requests', { username }, count)
  page.family('authentication_attempts', 'counter', 'ALPHA', 'Counter of authenticated attempts.')
  for (const [result, count] of log.authentications) page.sample('authentication_attempts', { result }, count)
  page.family('authorization_attempts_total', 'counter', 'ALPHA', 'Authorization checks, by outcome')
  for (const [result, count] of log.authorizations) page.sample('authorization_attempts_total', { result }, count)
  const versionInfo = versionInfoOf(runningVersion(process))
  page.family('kubernetes_build_info', 'gauge', 'ALPHA', 'Always 1; the labels describe the build')
  page.sample(
    'kubernetes_build_info',
    {
      build_date: versionInfo.buildDate,
      compiler: versionInfo.compiler,
      git_commit: versionInfo.gitCommit,
      git_tree_state: versionInfo.gitTreeState,
      git_version: versionInfo.gitVersion,
      go_version: versionInfo.goVersion,
      major: versionInfo.major,
      minor: versionInfo.minor,
      platform: versionInfo.platform,
    },
    1,
  )
  featureMetrics(page, runningRelease(process))
  processMetrics(page, process, process.clock.now())
}
