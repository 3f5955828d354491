/** Finds the field that an admission policy or a webhook has refused. They have no typed answer, only their own words. */
import type { AdmissionRefusal } from '../../../../preload/contract/object-failure.ts'
import type { Status, ValidatingAdmissionPolicy } from '../../../api/generated/types.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { denialReasonIn } from '../../diagnosis/rules/failure-messages.ts'
import { code, plain } from '../base/advice.ts'
import type { ClusterState } from '../base/cluster-state.ts'
import { entryNear, type Document } from './document.ts'
import { stepsOf } from './invalid.ts'
import { policyPointer, type RefusedField } from './refusal-texts.ts'

export type Denial = Extract<AdmissionRefusal, { reason: 'policy' | 'webhook-denied' | 'webhook-failed' }>

const quotedLengthMax = 200

/** Returns words that fit into a sentence. Returns undefined for a dump, and for words that may hold a Secret's value. */
export function quotable({ value }: Document, words: string): string | undefined {
  const text = words.replace(/\s+/g, ' ').trim().replace(/\.$/, '')
  const isPlain = text !== '' && text.length <= quotedLengthMax && !/map\[|\{.*:.*\}/.test(text)
  return isPlain && value['kind'] !== 'Secret' ? plain(text.replaceAll('`', "'")) : undefined
}

/** Finds paths such as `object.spec.replicas` or `/spec/containers/0/image`, and keeps the one that goes deepest. */
function fieldNamedIn(document: Document, text: string): string | undefined {
  const dotted = text
    .replace(/\.\?|\[\?/g, (optional) => optional.charAt(0))
    .matchAll(/(?<![\w./-])(?:object\.|\.)?([a-z]\w*(?:\.\w+|\[(?:\d+|'[^']+'|"[^"]+")\])+)/g)
  const pointers = text.matchAll(/(?<![\w./-])\/([a-z]\w*(?:\/[\w~.-]+)+)/g)
  const fields = [
    ...Array.from(dotted, ([, path = '']) => path.replace(/['"]/g, '')),
    ...Array.from(pointers, ([, path = '']) =>
      path
        .replace(/\/(\d+)(?=\/|$)/g, '[$1]')
        .replaceAll('/', '.')
        .replaceAll('~1', '/'),
    ),
  ]
  const depthOf = (field: string): number => stepsOf(entryNear(document, field)?.path ?? '').length
  return fields.filter(depthOf).sort((a, b) => depthOf(b) - depthOf(a))[0]
}

/** Finds the expression of the policy's validation that has this message. */
function expressionOf({ snapshot }: ClusterState, name: string, message: string): string {
  const reference = { group: 'admissionregistration.k8s.io', kind: 'ValidatingAdmissionPolicy', namespace: '', name }
  const { validations = [] } = (snapshot.objectAt(reference) as ValidatingAdmissionPolicy | undefined)?.spec ?? {}
  const failed =
    validations.length === 1 ? validations[0] : validations.find((each) => each.message?.trim() === message)
  return failed?.expression ?? ''
}

export function deniedFields(
  cluster: ClusterState,
  document: Document,
  denial: Denial,
  status: Status,
): RefusedField[] {
  const reason = denialReasonIn(status.message)
  const sentence = (words: string): Prose => {
    const quoted = quotable(document, words)
    const says = quoted ? `. It says “${quoted}”` : ''
    return denial.reason === 'policy'
      ? prose`the admission policy ${code(denial.policy)} refused this object${says}. ${policyPointer(denial)}`
      : prose`the admission webhook ${code(denial.webhook)} refused this object${says}`
  }
  const named = (status.details?.causes ?? []).flatMap(({ field, message }) =>
    field ? { field, text: sentence(message || reason) } : [],
  )
  if (named.length > 0) return named
  const expression = denial.reason === 'policy' ? expressionOf(cluster, denial.policy, reason) : ''
  return [{ field: fieldNamedIn(document, reason) ?? fieldNamedIn(document, expression) ?? '', text: sentence(reason) }]
}
