import type { Attributes } from '../../../control-plane/apiserver/authz/attributes.ts'
import type { RequestFailure, UnservedPart } from '../../../control-plane/apiserver/pipeline/request-failure.ts'
import type { RequestRecord } from '../../../control-plane/apiserver/pipeline/request-record.ts'
import { shortText } from '../../../kernel/short-text.ts'
import { counted } from '../../../text/number.ts'
import type { Rejection } from '../history/request-facts.ts'
import { builtInKinds } from '../../../api/kinds/registry.ts'
import { code, joined, literal, prose, type Prose } from '../../../text/marked-text.ts'

export type StatusCause = Pick<Rejection, 'type' | 'cause' | 'standsAlone' | 'message' | 'name'>

const fieldsShown = 3
const wordMax = 100

/** The history keeps a cause, and a request's words can be of any length. */
export const causeName = (text: string): Prose => code(shortText(text, wordMax))
export const causeWord = (text: string): Prose => literal(shortText(text, wordMax))

/** Makes a cause that names its own subject. */
export const wholeCause = (cause: Prose, type: StatusCause['type'] = 'other'): StatusCause => ({
  type,
  cause,
  standsAlone: true,
})
const errorCause = (message: string): StatusCause => ({ type: 'other', cause: 'of an error', message })

const causesByCode: Readonly<Record<number, string>> = {
  401: 'authentication failed',
  403: 'the operation is not permitted on this object',
  429: 'a rate limit or a disruption budget does not allow it now',
}

export const causeOfCode = (status: number): StatusCause => ({
  type: 'other',
  cause: causesByCode[status] ?? 'it could not be completed',
  standsAlone: status === 403 || status === 429,
})

/** Why a request that was authorized failed. */
export function statusCause({ attributes, unserved, failure, error }: RequestRecord, status: number): StatusCause {
  const general = causeOfCode(status)
  if (failure?.budget) {
    const { name, needs, has } = failure.budget
    return {
      type: 'other',
      cause: prose`budget ${causeName(name)} needs ${counted(needs, 'healthy pod')} and has ${has === needs ? 'only ' : ''}${has}`,
    }
  }
  if (status === 429 && attributes?.subresource === 'eviction')
    return wholeCause('the eviction would leave fewer pods available than a PodDisruptionBudget requires')
  if (!attributes || Object.hasOwn(causesByCode, status)) return general
  if (unserved) return { type: `missing-${unserved.part}`, cause: unservedText(unserved, attributes) }
  if (!failure)
    return status < 500 ? { type: 'other', cause: 'the server that it forwarded the request to rejects it' } : general
  if (failure.isEtcdUnavailable) return { type: 'other', cause: 'etcd is unavailable' }
  const message = error.replace(/\.$/, '')
  const { resource, subresource, verb } = attributes
  const target = causeWord(attributes.isResource ? [resource, subresource].filter(Boolean).join('/') : attributes.path)
  switch (status) {
    case 404:
      return missingCause(failure, attributes) ?? errorCause(message)
    case 405:
      return {
        type: 'verb',
        cause: prose`${target} does not accept ${verb ? `the verb ${verb}` : 'that method'} at this path`,
      }
    case 409:
      return conflictCause(failure, attributes, message)
    case 415:
      return {
        type: 'media-type',
        cause: prose`${target} does not accept a body of type ${causeWord(failure.contentType || 'none')}`,
      }
    case 400:
    case 422: {
      const fault = status === 400 ? 'it is a bad request' : 'it fails validation'
      return decodingFault(failure) ?? { type: 'invalid', cause: fault, message: fieldsText(failure) || message }
    }
    default:
      return message ? errorCause(message) : general
  }
}

function unservedText(unserved: UnservedPart, attributes: Attributes): Prose {
  const resource = causeWord(attributes.resource)
  switch (unserved.part) {
    case 'group':
      return prose`it serves no API group ${causeWord(unserved.group)}`
    case 'version':
      return prose`it serves no version ${causeWord(unserved.version)} of the ${causeWord(unserved.group || 'core')} API group`
    case 'resource':
      return prose`${causeWord([unserved.group, unserved.version].filter(Boolean).join('/'))} has no resource ${resource}`
    case 'subresource':
      return prose`${resource} have no ${causeWord(attributes.subresource)} subresource`
    case 'scope':
      return unserved.namespaced
        ? prose`${resource} are namespaced, and the path names no namespace`
        : prose`${resource} are cluster-scoped, and the path names a namespace`
    case 'path':
      return prose`it serves nothing at ${causeWord(attributes.path)}`
  }
}

const placeText = ({ namespace, resource }: Attributes): Prose =>
  namespace && resource !== 'namespaces' ? prose` in namespace ${causeName(namespace)}` : ''

/** Names an object by its kind. A Status gives only its resource, which has to do for a custom one. */
const objectText = ({ kind: resource, group, name }: RequestFailure): Prose =>
  prose`${builtInKinds.find((each) => each.plural === resource && each.group === group)?.kind ?? causeWord(resource)} ${causeName(name)}`

function missingCause(failure: RequestFailure, attributes: Attributes): StatusCause | undefined {
  const { kind, name } = failure
  if (!name) return undefined
  if (kind === 'namespaces')
    return wholeCause(prose`the namespace ${causeName(name)} does not exist`, 'missing-namespace')
  if (kind !== attributes.resource)
    return { type: 'other', cause: prose`it depends on ${objectText(failure)}, which does not exist` }
  return wholeCause(prose`${objectText(failure)} does not exist${placeText(attributes)}`, 'missing-object')
}

function conflictCause(failure: RequestFailure, attributes: Attributes, message: string): StatusCause {
  const object = objectText(failure)
  if (failure.reason === 'AlreadyExists')
    return { ...wholeCause(prose`${object} already exists${placeText(attributes)}`, 'exists'), name: failure.name }
  if (failure.isStale)
    return wholeCause(prose`${object} has changed since the resourceVersion that the request names`, 'stale')
  if (failure.fields.length > 0)
    return {
      type: 'field-conflict',
      cause: 'another manager owns a field that it changes',
      message: fieldsText(failure),
    }
  return { type: 'other', cause: 'it conflicts with the stored object', message }
}

/** Words the fields that could not be decoded. Their problems are not the API server's words, so a story must not quote them. */
function decodingFault({ fields }: RequestFailure): StatusCause | undefined {
  const unknown = fields.filter(({ decoding }) => decoding === 'unknown').map(({ field }) => causeName(field))
  if (unknown.length > 0) {
    const shown = prose`${joined(unknown.slice(0, fieldsShown), ', ')}${unknown.length > fieldsShown ? ' and more' : ''}`
    return { type: 'invalid', cause: prose`it has the unknown ${unknown.length > 1 ? 'fields' : 'field'} ${shown}` }
  }
  const repeated = fields.find(({ decoding }) => decoding === 'duplicate')
  if (repeated) return { type: 'invalid', cause: prose`it has the field ${causeName(repeated.field)} twice` }
  const mistyped = fields.find(({ decoding }) => decoding === 'mistyped')
  return mistyped && wholeCause(prose`the field ${causeName(mistyped.field)} ${causeWord(mistyped.problem)}`, 'invalid')
}

/** Lists the fields as the API server's message does. */
function fieldsText({ fields }: RequestFailure): string {
  const shown = fields.slice(0, fieldsShown).map(({ field, problem }) => `${field}: ${problem}`)
  return [...shown, ...(fields.length > fieldsShown ? ['and more'] : [])].join('; ')
}
