import type { Failures } from '../../../preload/contract/object-failure.ts'
import type { ObjectKey } from '../../../preload/contract/topics/records.ts'
import { withArticle } from '../machinery/article.ts'
import type { OwnDecision } from '../machinery/component-record.ts'
import { proseList } from '../machinery/prose-list.ts'
import { StatusError } from '../machinery/status-error.ts'
import { failureIn } from '../machinery/typed-failure.ts'
import { code, literal, prose, type Prose } from '../../text/marked-text.ts'

/** What a controller does about `object` after admission refused something that it creates. Otherwise undefined. */
export function refusalDecision(object: ObjectKey, namespace: string, error: unknown): OwnDecision | undefined {
  const status = error instanceof StatusError ? error.status : undefined
  const refusal = failureIn(status ?? error, 'admission')
  if (!refusal || refusal.reason === 'other') return undefined
  const [cause, awaits] = causeOf(refusal, namespace, (error as Error).message)
  const [kind = '', , name = ''] = object.split('/')
  return {
    type: 'waits',
    object,
    saw: prose`the API server refuses ${withArticle(refusal.refused ?? 'object')} of ${kind} ${code(name)}, because ${cause}`,
    isCompound: true,
    action: `keeps trying to create the ${refusal.refused ?? 'object'}`,
    awaits,
    // A new namespace gets its default ServiceAccount a moment later.
    isFault: refusal.reason !== 'missing-object' || refusal.name !== 'default',
  }
}

function causeOf(refusal: Failures['admission'], namespace: string, message: string): [Prose, ObjectKey[]] {
  switch (refusal.reason) {
    case 'quota-exceeded': {
      const [, requested, used, limit] = /requested: (\S+), used: (\S+), limited: ([^\s\]]+)/.exec(message) ?? []
      const figures = limit ? prose` (limit ${code(limit)}, used ${code(used)}, needed ${code(requested)})` : ''
      return [
        prose`it exceeds ResourceQuota ${code(refusal.quota)}${figures}`,
        [`ResourceQuota/${namespace}/${refusal.quota}`],
      ]
    }
    case 'quota-unset':
      return [
        prose`ResourceQuota ${code(refusal.quota)} requires every container to set ${proseList(refusal.resources.map(code), 4)}`,
        [`ResourceQuota/${namespace}/${refusal.quota}`, `LimitRange/${namespace}/*`],
      ]
    case 'limit-range': {
      const figures = message.split(' is forbidden: ')[1] ?? refusal.resource
      return [prose`it breaks the namespace’s LimitRange (${literal(figures)})`, [`LimitRange/${namespace}/*`]]
    }
    case 'pod-security':
      return [
        prose`it breaks Pod Security level ${code(refusal.level)} of namespace ${code(namespace)} (${proseList(refusal.checks)})`,
        [`Namespace//${namespace}`],
      ]
    case 'missing-object':
      return [
        prose`${refusal.kind} ${code(refusal.name)} does not exist`,
        [`${refusal.kind}/${refusal.kind === 'ServiceAccount' ? namespace : ''}/${refusal.name}`],
      ]
    case 'policy': {
      const kind = `${refusal.isMutating ? 'Mutating' : 'Validating'}AdmissionPolicy`
      return [prose`${kind} ${code(refusal.policy)} denies it`, [`${kind}//${refusal.policy}`, `${kind}Binding//*`]]
    }
    case 'webhook-denied':
    case 'webhook-failed':
      return [
        prose`the admission webhook ${code(refusal.webhook)} ${refusal.reason === 'webhook-denied' ? 'denies it' : 'gives no valid answer'}`,
        ['ValidatingWebhookConfiguration//*', 'MutatingWebhookConfiguration//*'],
      ]
    case 'invalid':
      return [prose`its field ${code(refusal.field)} is invalid`, []]
    case 'other':
      return ['admission rejects it', []]
  }
}
