import type { Attributes } from '../../../control-plane/apiserver/authz/attributes.ts'
import type { RequestFailure, UnservedPart } from '../../../control-plane/apiserver/pipeline/request-failure.ts'
import type { RequestRecord } from '../../../control-plane/apiserver/pipeline/request-record.ts'
import { counted } from '../../../text/number.ts'
import type { Rejection } from '../history/request-facts.ts'
import { builtInKinds } from '../../../api/kinds/registry.ts'

type Cause = Pick<Rejection, 'type' | 'cause'>

const fieldsShown = 3

const causesByCode: Readonly<Record<number, string>> = {
  401: 'authentication failed',
  403: 'the operation is not permitted on this object',
  429: 'a rate limit or a disruption budget does not allow it now',
}

export const causeOfCode = (code: number): string => causesByCode[code] ?? 'it could not be completed'

/** Why a request that was authorized failed. */
export function statusCause({ attributes, unserved, failure, error }: RequestRecord, code: number): Cause {
  const general: Cause = { type: 'other', cause: causeOfCode(code) }
  if (failure?.budget) {
    const { name, needs, has } = failure.budget
    return {
      type: 'other',
      cause: `budget ${name} needs ${counted(needs, 'healthy pod')} and has ${has === needs ? 'only ' : ''}${has}`,
    }
  }
  if (code === 429 && attributes?.subresource === 'eviction')
    return { type: 'other', cause: 'the eviction would leave fewer pods available than a PodDisruptionBudget requires' }
  if (!attributes || Object.hasOwn(causesByCode, code)) return general
  if (unserved) return { type: `missing-${unserved.part}`, cause: unservedText(unserved, attributes) }
  if (!failure)
    return code < 500 ? { type: 'other', cause: 'the server that it forwarded the request to rejects it' } : general
  if (failure.isEtcdUnavailable) return { type: 'other', cause: 'etcd is unavailable' }
  const message = error.replace(/\.$/, '')
  const { resource, subresource, verb } = attributes
  const target = attributes.isResource ? [resource, subresource].filter(Boolean).join('/') : attributes.path
  switch (code) {
    case 404:
      return missingCause(failure, attributes) ?? { type: 'other', cause: `of this error: ${message}` }
    case 405:
      return {
        type: 'verb',
        cause: `${target} does not accept ${verb ? `the verb ${verb}` : 'that method'} at this path`,
      }
    case 409:
      return conflictCause(failure, attributes, message)
    case 415:
      return { type: 'media-type', cause: `${target} does not accept a body of type ${failure.contentType || 'none'}` }
    case 400:
    case 422: {
      const fault = code === 400 ? 'it is a bad request' : 'it fails validation'
      return { type: 'invalid', cause: decodingFault(failure) ?? `${fault}: ${fieldsText(failure) || message}` }
    }
    default:
      return message ? { type: 'other', cause: `of this error: ${message}` } : general
  }
}

function unservedText(unserved: UnservedPart, { resource, subresource, path }: Attributes): string {
  switch (unserved.part) {
    case 'group':
      return `it serves no API group ${unserved.group}`
    case 'version':
      return `it serves no version ${unserved.version} of the ${unserved.group || 'core'} API group`
    case 'resource':
      return `${[unserved.group, unserved.version].filter(Boolean).join('/')} has no resource ${resource}`
    case 'subresource':
      return `${resource} have no ${subresource} subresource`
    case 'scope':
      return unserved.namespaced
        ? `${resource} are namespaced, and the path names no namespace`
        : `${resource} are cluster-scoped, and the path names a namespace`
    case 'path':
      return `it serves nothing at ${path}`
  }
}

const placeText = ({ namespace, resource }: Attributes): string =>
  namespace && resource !== 'namespaces' ? ` in namespace ${namespace}` : ''

/** Names an object by its kind. A Status gives only its resource, which has to do for a custom one. */
const objectText = ({ kind: resource, group, name }: RequestFailure): string =>
  `${builtInKinds.find((each) => each.plural === resource && each.group === group)?.kind ?? resource} "${name}"`

function missingCause(failure: RequestFailure, attributes: Attributes): Cause | undefined {
  const { kind, name } = failure
  if (!name) return undefined
  if (kind === 'namespaces') return { type: 'missing-namespace', cause: `the namespace ${name} does not exist` }
  if (kind !== attributes.resource)
    return { type: 'other', cause: `it depends on ${objectText(failure)}, which does not exist` }
  return { type: 'missing-object', cause: `${objectText(failure)} does not exist${placeText(attributes)}` }
}

function conflictCause(failure: RequestFailure, attributes: Attributes, message: string): Cause {
  const object = objectText(failure)
  if (failure.reason === 'AlreadyExists')
    return { type: 'exists', cause: `${object} already exists${placeText(attributes)}` }
  if (failure.isStale)
    return { type: 'stale', cause: `${object} has changed since the resourceVersion that the request names` }
  if (failure.fields.length > 0)
    return { type: 'field-conflict', cause: `another manager owns a field that it changes: ${fieldsText(failure)}` }
  return { type: 'other', cause: `it conflicts with the stored object: ${message}` }
}

/** Words the fields that could not be decoded. Their problems are not the API server's words, so a story must not quote them. */
function decodingFault({ fields }: RequestFailure): string | undefined {
  const unknown = fields.filter(({ decoding }) => decoding === 'unknown').map(({ field }) => `"${field}"`)
  if (unknown.length > 0) {
    const shown = unknown.slice(0, fieldsShown).join(', ') + (unknown.length > fieldsShown ? ' and more' : '')
    return `it has the unknown ${unknown.length > 1 ? 'fields' : 'field'} ${shown}`
  }
  const repeated = fields.find(({ decoding }) => decoding === 'duplicate')
  if (repeated) return `it has the field "${repeated.field}" twice`
  const mistyped = fields.find(({ decoding }) => decoding === 'mistyped')
  return mistyped && `the field "${mistyped.field}" ${mistyped.problem}`
}

/** Lists the fields as the API server's message does. */
function fieldsText({ fields }: RequestFailure): string {
  const shown = fields.slice(0, fieldsShown).map(({ field, problem }) => `${field}: ${problem}`)
  return [...shown, ...(fields.length > fieldsShown ? ['and more'] : [])].join('; ')
}
