import { hasSelector } from '../../../api/kinds/discovery/service-endpoints.ts'
import type { FailingCall, WebhookFailure } from '../../../../preload/contract/evidence.ts'
import type { Suspect } from '../../../../preload/contract/finding.ts'
import {
  code,
  condition,
  evidence,
  kubectl,
  type Context,
  type Evidence,
  type Finding,
  type RuleResult,
} from '../diagnosis.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import { counted } from '../../../text/number.ts'
import { clockText } from '../../../text/time.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { stands } from '../calls/calls.ts'
import { editsBetween } from '../history/edits.ts'
import { referenceTo, sameReference } from '../../objects/object.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf } from '../suspects.ts'
import { backendCause, backendParts, brokenReference, failedConnections, serviceAt } from './backend.ts'
import { lastErrorText } from './last-error.ts'
import { startSeconds } from './status.ts'
import { backendErrorIn, innermostError } from './failure-messages.ts'

export type Configuration = Stored<'ValidatingWebhookConfiguration'> | Stored<'MutatingWebhookConfiguration'>

const failures: Readonly<Record<WebhookFailure['reason'], string>> = {
  untrusted: 'the API server does not trust its certificate',
  'not-tls': 'its server does not use TLS',
  timeout: 'it does not answer in time',
  unreachable: 'the API server cannot connect to it',
  'bad-status': 'it answers with an error status',
  'bad-response': 'its answer is not an `AdmissionReview`',
}

/**
 * Reports a failing webhook. With `failurePolicy: Ignore` it blocks nothing, so it is only a warning, once it has been
 * called.
 */
export function diagnoseWebhooks(configuration: Configuration, context: Context): RuleResult {
  const results = (configuration.webhooks ?? []).flatMap(({ name, failurePolicy }, index) =>
    failurePolicy !== 'Ignore' || lastFailure(configuration, name, context.snapshot)
      ? (diagnoseWebhook(configuration, index, context) ?? [])
      : [],
  )
  return results.find(({ warning }) => !warning) ?? results[0]
}

export function diagnoseWebhook(configuration: Configuration, index: number, context: Context): RuleResult {
  const { snapshot } = context
  const webhook = configuration.webhooks?.[index]
  if (!webhook?.rules?.length) return undefined
  const call = lastFailure(configuration, webhook.name, snapshot)
  const resources = proseList([...new Set(webhook.rules.flatMap((rule) => rule.resources ?? []))].map(code), 4)
  const warning = webhook.failurePolicy === 'Ignore'
  const failing = prose`Webhook ${code(webhook.name)} is failing`
  const result = warning ? prose`admits requests for ${resources} without it` : prose`rejects requests for ${resources}`
  const policy = warning ? 'Ignore' : 'Fail'
  const client = ['webhooks', index, 'clientConfig']
  const service = serviceAt(configuration, [...client, 'service'], snapshot)
  const finding = (
    why: Prose,
    suspects: readonly Suspect[] | undefined,
    purpose: string,
    more: Prose = '',
  ): Finding => ({
    code: 'webhook',
    reason: 'Webhook failing',
    warning,
    cause: prose`${failing} because ${why}.${more} The webhook has ${code(`failurePolicy: ${policy}`)}, so the API server ${result}.`,
    suspects,
    call,
    path: [configuration, ...backendParts(service, snapshot)],
    evidence: [
      ...evidence(`webhooks[${index}].failurePolicy`, policy),
      ...(call ? failureEvidence(call, warning) : []),
    ],
    next: kubectl('edit', configuration, purpose),
  })
  const broken = brokenReference(configuration, [...client, 'service'], snapshot)
  const isNew = !service && !call && snapshot.secondsSince(configuration.metadata.creationTimestamp) < startSeconds
  if (broken) return isNew ? undefined : finding(broken.why, broken.suspects, broken.fix, broken.more)
  const pods = service ? snapshot.podsOf(service) : []
  const isDown = service && hasSelector(service) && !pods.some((pod) => condition(pod, 'Ready', 'True'))
  const reason = call?.failure.reason
  const inherited =
    service &&
    (isDown || (call && reason !== 'untrusted')) &&
    backendCause(service, prose`${failing}, so the API server ${result}.`, context)
  if (inherited) return { ...inherited, warning: warning && inherited.warning === true }
  if (!call || !reason) return undefined
  const named = prose`Service ${code(service?.metadata.name)}`
  if (isDown)
    return finding(
      prose`${named} has no ready pod`,
      undefined,
      'If the webhook blocks its own pods, exclude their namespace from it',
    )
  // Only a matching request tries it again. Until then, new pods or a cleared obstacle may have repaired it.
  if (pods.some(({ metadata }) => Date.parse(metadata.creationTimestamp ?? '') > call.lastAt)) return undefined
  if (service && failedConnections(service, snapshot).some(({ lastAt }) => lastAt >= call.since - 30_000))
    return undefined
  if (reason === 'untrusted')
    return finding(
      failures[reason],
      [fieldOf(configuration, [...client, 'caBundle'], '…')],
      "Check the webhook's `clientConfig`",
    )
  const symptom = finding(failures[reason], undefined, "Check the webhook's `clientConfig`")
  const path = webhook.clientConfig.service?.path
  if (path && backendErrorIn(call.failure.error) === 'no-path')
    return finding(
      prose`its server does not serve the path ${code(path)}`,
      [fieldOf(configuration, [...client, 'service', 'path'])],
      "Correct the path in the webhook's `clientConfig`",
    )
  return {
    ...symptom,
    cause: prose`${symptom.cause}${lastErrorText(innermostError(call.failure.error))}`,
    checked: service ? [prose`${named} exists and has the right port`] : ['the webhook has a URL, not a Service'],
  }
}

function failureEvidence({ count, lastAt, failure }: FailingCall<WebhookFailure>, isIgnored: boolean): Evidence[] {
  return evidence(
    `${counted(count, isIgnored ? 'failure' : 'refusal')}, the last at ${clockText(lastAt)}`,
    failure.error,
  )
}

/** Finds the webhook's last failed call. It stands until a call succeeds or the configuration changes, since only a matching request tries the webhook. */
function lastFailure(
  configuration: Configuration,
  name: string,
  snapshot: Snapshot,
): FailingCall<WebhookFailure> | undefined {
  const reference = referenceTo(configuration)
  const call = snapshot.sources
    .evidence()
    ?.calls.find(
      (each): each is FailingCall<WebhookFailure> =>
        each.failure.type === 'webhook' &&
        each.failure.webhook === name &&
        sameReference(each.failure.configuration, reference),
    )
  const isOutdated =
    call &&
    snapshot.sources
      .writes()
      .filter(({ object, time }) => time > call.lastAt && sameReference(object, reference))
      .some(({ before, after }) => !before || editsBetween(before, after).some(({ path }) => path[0] !== 'metadata'))
  return isOutdated || (call && !stands(call, snapshot)) ? undefined : call
}
