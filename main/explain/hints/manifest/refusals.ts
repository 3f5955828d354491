/** Puts the API server's refusal of an object on the lines of the editor's text. */
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import {
  serverMessageOf,
  type ManifestCalls,
  type ManifestMistake,
} from '../../../../preload/contract/manifest-check.ts'
import { writtenSecrets } from '../../../../preload/contract/secret-values.ts'
import type { Status } from '../../../api/generated/types.ts'
import { ValueIndex } from '../../../api/machinery/masking/value-index.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { StatusError } from '../../../api/machinery/status-error.ts'
import { requestFailure } from '../../../control-plane/apiserver/pipeline/request-failure.ts'
import { prose, withFullStop } from '../../../text/marked-text.ts'
import { secretMask } from '../../objects/secret-mask.ts'
import { code, didYouMean, plain } from '../base/advice.ts'
import type { ClusterState } from '../base/cluster-state.ts'
import { entryNear, objectsIn, type Document } from './document.ts'
import { serverSays, type InvalidField } from './invalid.ts'
import { documentsOf, nameIn, namespaceOf } from './manifests.ts'
import { keyRange, rangeOf } from './ranges.ts'
import { causedFields, errorsMax, rejectedFields } from './refusal-causes.ts'
import { deniedFields, quotable } from './refusal-denials.ts'
import { admissionFields } from './refusal-fields.ts'
import { readRefusal, type ReadRefusal } from './refusal-reading.ts'
import {
  admissionText,
  allocatedField,
  createNamespaceText,
  notAllowedText,
  terminatingText,
  type RefusedField,
} from './refusal-texts.ts'

type Question = ManifestCalls['manifest.placeRefusal']['argument']
/** A `field` that the object lacks, with all its ancestors, stands for the whole object. */
type Reason = RefusedField & Pick<ManifestMistake, 'type' | 'topic'>

const byCluster = (each: RefusedField): Reason => ({ ...each, type: 'refused', topic: 'cluster' })
const byValidation = ({ field, text, isImmutable }: InvalidField): Reason =>
  isImmutable ? { field, text, type: 'immutable', topic: 'cluster' } : { field, text, type: 'invalid', topic: 'syntax' }

/** Lists the objects that the window sends for a text, in their order. */
export const sentObjects = (cluster: ClusterState, text: string): Document[] =>
  documentsOf(cluster, '-', text)
    .flatMap(objectsIn)
    .filter(({ entries }) => entries.length > 0)

function admissionReasons(
  cluster: ClusterState,
  document: Document,
  namespace: string,
  { admission, status }: ReadRefusal,
): RefusedField[] {
  if (!admission) return []
  if (admission.reason === 'policy' || admission.reason === 'webhook-denied')
    return deniedFields(cluster, document, admission, status)
  const fields = admissionFields(cluster, namespace, admission, document.value)
  const text = admissionText(cluster, namespace, admission)
  return fields.length > 0 || !text ? fields : [{ field: '', text }]
}

/** Explains a refusal that is about the object's place in the cluster, and not about its content. */
function placeReason(
  { snapshot }: ClusterState,
  document: Document,
  namespace: string,
  { status, access }: ReadRefusal,
): RefusedField | undefined {
  const has = (field: string): boolean => entryNear(document, field)?.path === field
  const orName = (field: string): string => (has(field) ? field : 'metadata.name')
  const object = prose`${plain(String(document.value['kind']))} ${code(String(nameIn(document)))}`
  if (access) {
    const problem = notAllowedText(access.user, { ...access, namespace, subresource: '', isResource: true, path: '' })
    return { field: 'kind', text: prose`${problem}. Ask an administrator for that permission` }
  }
  if (status.details?.causes?.some(({ reason }) => reason === 'NamespaceTerminating'))
    return { field: orName('metadata.namespace'), text: terminatingText(namespace) }
  if (status.reason === 'NotFound' && status.details?.kind === 'namespaces' && namespace) {
    const near = nearestNames(namespace, snapshot.names('Namespace'))
    const remedy = near.length > 0 ? didYouMean(...near) : createNamespaceText(namespace)
    return { field: orName('metadata.namespace'), text: prose`there is no namespace ${code(namespace)}. ${remedy}` }
  }
  if (status.reason === 'AlreadyExists')
    return {
      field: 'metadata.name',
      text: prose`${object} already exists. Choose another name, or review again to update it`,
    }
  if (status.reason === 'Conflict')
    return {
      field: orName('metadata.resourceVersion'),
      text: prose`${object} has changed since this copy was read. Load it again, and repeat your change`,
    }
  return undefined
}

function reasonsOf(cluster: ClusterState, document: Document, namespace: string, refusal: ReadRefusal): Reason[] {
  const admission = admissionReasons(cluster, document, namespace, refusal)
  if (admission.length > 0) return admission.map(byCluster)
  const place = placeReason(cluster, document, namespace, refusal)
  if (place) return [byCluster(place)]
  const { write, status } = refusal
  if (write?.object && document.resource)
    return rejectedFields(cluster, document, document.resource, write).map(byValidation)
  // A patch that cannot be decoded is reported as an invalid field named `patch`.
  const causes = (status.details?.causes ?? []).filter(({ field }) => field && field !== 'patch')
  return causes.slice(0, errorsMax).flatMap((cause) => {
    const taken = allocatedField(cluster, cause, document.value)
    return taken ? byCluster(taken) : causedFields(cluster, document, namespace, cause).map(byValidation)
  })
}

/** Names the fields that the server could not decode, for a kind whose schema is not known. */
function undecodedReasons(status: Status): Reason[] {
  return requestFailure(new StatusError(status), '').fields.flatMap(({ field, problem, decoding }): Reason[] => {
    if (decoding === 'mistyped')
      return [{ field, type: 'wrong-type', topic: 'syntax', text: prose`${code(field)} ${problem}. Change its value` }]
    const text = prose`the API server does not know the field ${code(field)}. Correct its name, or remove it`
    return decoding === 'unknown' ? [{ field, type: 'unknown-field', topic: 'syntax', text }] : []
  })
}

function unexplainedReason(document: Document, { message = '' }: Status): Reason {
  const words = quotable(document, message.replace(/^.*? is (?:forbidden|invalid): /, ''))
  return byCluster({ field: '', text: `this object was refused${words ? `. ${serverSays(words)}` : ''}` })
}

/**
 * Finds the lines for which an object was refused. `found` is what the check has found in the same text. `error` is
 * what a lab's API server threw, if it is still known.
 */
export function placeRefusal(
  cluster: ClusterState,
  question: Question,
  found: readonly ManifestMistake[],
  error?: unknown,
): ManifestMistake[] {
  const objects = sentObjects(cluster, question.text)
  const [document, next] = [objects[question.refusal.object], objects[question.refusal.object + 1]]
  if (!document) return []
  const refusal = readRefusal(question.refusal, error)
  const serverMessage = serverMessageOf(question.refusal)
  const startOf = (each: Document): number => keyRange(each, each.entries[0]!).from
  const checked = found
    .filter(
      ({ from, severity }) => severity === 'error' && from >= startOf(document) && (!next || from < startOf(next)),
    )
    .map((mistake) => ({ ...mistake, serverMessage }))

  let reasons = reasonsOf(cluster, document, namespaceOf(document, question.namespace), refusal)
  // The check asks the same schema and validation, and its account has fixes. A decoder's error has no causes at all.
  const isAboutText = [0, 400, 404, 422, 500].includes(refusal.status.code ?? 0)
  if (isAboutText && checked.length > 0 && reasons.every(({ type }) => type !== 'refused')) return checked
  if (reasons.length === 0) reasons = undecodedReasons(refusal.status)
  if (reasons.length === 0) reasons = [unexplainedReason(document, refusal.status)]

  const masked = secretMask([], () => [], [new ValueIndex(writtenSecrets(question.text))])
  const mistakes = reasons.map(({ field, text, type, topic }): ManifestMistake => {
    const sentence = masked(withFullStop(capitalized(text)))
    return { ...rangeOf(document, field), type, severity: 'error', topic, text: sentence, serverMessage }
  })
  return [...new Map(mistakes.map((each) => [prose`${each.from} ${each.text}`, each])).values()].sort(
    (a, b) => a.from - b.from,
  )
}
