/** Decodes request bodies, from bytes or by reference, into the kind that the endpoint expects. */
import type { Kind } from '../../../api/kinds/kind.ts'
import { apiVersionOf } from '../../../api/kinds/kind.ts'
import { DecodeError, parseJsonBytes } from '../../../api/machinery/codec/json.ts'
import { decodeProtobuf, isProtobuf } from '../../../api/machinery/codec/protobuf.ts'
import { bodyError, decodeBody, noObjectText, strictText } from '../../../api/machinery/codec/strict.ts'
import { decodeTyped } from '../../../api/machinery/codec/typed.ts'
import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import { isObject } from '../../../api/machinery/json-value.ts'
import type { JsonObject } from '../../../api/machinery/json-value.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { definitionNameOf } from '../../../api/machinery/openapi/kind.ts'
import { schemaOf } from '../../../api/machinery/schema.ts'
import type { Definition } from '../../../api/machinery/schema.ts'
import { badRequest, requestEntityTooLarge, unsupportedMediaType } from '../../../api/machinery/status-error.ts'
import type { HttpRequest } from '../../../kernel/http.ts'
import type { Warnings } from '../pipeline/request-context.ts'
import { mediaTypes } from './output.ts'
import { privateCopy, privateStatus } from '../registry/private-copy.ts'
import { defaultRelease } from '../../../api/machinery/releases.ts'

/** The request body size limit (upstream's MaxRequestBodyBytes). */
export const bodyBytesMax = 3 * 1024 * 1024

export type BodyKind = Pick<Kind, 'group' | 'version' | 'kind' | 'schema' | 'custom' | 'release'>

export interface DecodeOptions {
  /** How unknown fields are handled. */
  readonly validation: 'Ignore' | 'Warn' | 'Strict'
  readonly warnings: Warnings
  /** The object that the body updates. If the body has its managedFields, they stay shared. */
  readonly stored?: KubeObject | undefined
  /** In a status write, so does every other part that is identical to the stored object's. */
  readonly isStatus?: boolean
}

const textDecoder = new TextDecoder()
const noBytes = new Uint8Array()

/** The request's media type without parameters, or '' if it has none. */
export function contentTypeOf(request: HttpRequest): string {
  return (request.headers['content-type'] ?? '').split(';', 1)[0]!.trim().toLowerCase()
}

/** Returns the body's bytes, or undefined if it was passed by reference. Throws 413 if it is too large. */
export function bodyBytes(request: HttpRequest): Uint8Array | undefined {
  const { body } = request
  if (body === undefined) return noBytes
  if (!(body instanceof Uint8Array)) return undefined
  if (body.length > bodyBytesMax) throw requestEntityTooLarge(`limit is ${bodyBytesMax}`)
  return body
}

/**
 * Decodes the body into a private copy of the expected kind. Throws BadRequest, 413 or 415 with upstream's messages.
 */
export function decodeObject(request: HttpRequest, expected: BodyKind, options: DecodeOptions): KubeObject {
  const bytes = bodyBytes(request)
  if (!bytes) {
    const { body } = request
    const { stored, isStatus } = options
    const copy = stored && isStatus && isObject(body) ? privateStatus(body, stored) : privateCopy(body, stored)
    return checkedObject(copy, expected, options)
  }
  const type = contentTypeOf(request)
  if (expected.custom && type === mediaTypes.protobuf) throw unsupportedMediaType([mediaTypes.json, mediaTypes.yaml])
  // Protobuf decoding skips unknown fields silently.
  if (type === mediaTypes.protobuf)
    return checkedObject(fromProtobuf(bytes, expected), expected, { ...options, validation: 'Ignore' })
  if (type !== '' && type !== mediaTypes.json && type !== mediaTypes.yaml)
    throw unsupportedMediaType([mediaTypes.json, mediaTypes.yaml, mediaTypes.protobuf])
  const { object, warnings } = decodeBody(textDecoder.decode(bytes), {
    definition: schemaOf(expected.schema),
    fieldValidation: options.validation,
    kind: expected,
    yaml: type === mediaTypes.yaml,
    release: expected.release ?? defaultRelease,
  })
  for (const warning of warnings) options.warnings.add(warning)
  return expected.custom
    ? checkedCustom(identified(object, expected) as unknown as JsonObject, expected, options)
    : identified(object, expected)
}

/** Decodes a custom resource to canonical form. Unknown fields are pruned and reported. */
function checkedCustom(value: JsonObject, expected: BodyKind, options: DecodeOptions): KubeObject {
  let decoded
  try {
    decoded = expected.custom!.decode(value)
  } catch (error) {
    if (error instanceof DecodeError) throw bodyError(value, expected, error.message, '')
    throw error
  }
  if (decoded.unknownFields.length > 0 && options.validation !== 'Ignore') {
    const problems = decoded.unknownFields.map((path) => `unknown field ${JSON.stringify(path)}`)
    if (options.validation === 'Strict') throw bodyError(value, expected, strictText(problems), '')
    for (const problem of problems) options.warnings.add(problem)
  }
  return decoded.object as unknown as KubeObject
}

/** Decodes an object that may use any group and version (DeleteOptions). Throws BadRequest for another kind. */
export function decodeAnyVersion(request: HttpRequest, expected: Pick<BodyKind, 'kind' | 'schema'>): JsonObject {
  const bytes = bodyBytes(request)
  const definition = schemaOf(expected.schema)
  // Each group's client encodes it with that group's apiVersion.
  const value: unknown = bytes
    ? decodeValue(request, bytes, (apiVersion, kind) =>
        kind === expected.kind ? definition : definitionFor(apiVersion, kind),
      )
    : request.body
  if (!isObject(value)) throw badRequest(noObjectText(value))
  const kind = value['kind'] || expected.kind
  if (kind !== expected.kind)
    throw badRequest(
      `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(value['apiVersion'] ?? '')} in scheme "pkg/apis/meta/internalversion/scheme/register.go:27"`,
    )
  try {
    return definition ? decodeTyped(value, definition).object : value
  } catch (error) {
    if (error instanceof DecodeError) throw badRequest(`unable to decode: ${error.message}`)
    throw error
  }
}

function fromProtobuf(bytes: Uint8Array, expected: BodyKind): JsonObject {
  try {
    return decodeProtobuf(bytes, definitionFor, { apiVersion: apiVersionOf(expected), kind: expected.kind })
  } catch (error) {
    if (error instanceof DecodeError)
      throw badRequest(
        `the object provided is unrecognized (must be of type ${expected.kind}): ${error.message}${isProtobuf(bytes) ? '' : ` (${hexOf(bytes)})`}`,
      )
    throw error
  }
}

/** The first 30 bytes in hex, which is how upstream quotes a body in errors. */
function hexOf(bytes: Uint8Array): string {
  const shown = [...bytes.subarray(0, 30)].map((byte) => byte.toString(16).padStart(2, '0')).join('')
  return bytes.length > 30 ? `${shown} ...` : shown
}

/** Decodes a protobuf body of any known kind. Throws DecodeError. */
export function readProtobuf(bytes: Uint8Array): JsonObject {
  return decodeProtobuf(bytes, definitionFor)
}

function definitionFor(apiVersion: string, kind: string): Definition | undefined {
  const name = definitionNameOf(apiVersion, kind)
  return name === undefined ? undefined : schemaOf(name)
}

function decodeValue(request: HttpRequest, bytes: Uint8Array, definitionOf = definitionFor): unknown {
  const type = contentTypeOf(request)
  try {
    if (type === '' || type === mediaTypes.json) return parseJsonBytes(bytes)
    if (type === mediaTypes.yaml) return parseYaml(textDecoder.decode(bytes))
    if (type === mediaTypes.protobuf) return decodeProtobuf(bytes, definitionOf)
  } catch (error) {
    if (error instanceof DecodeError)
      throw badRequest(
        type === '' || type === mediaTypes.json
          ? `couldn't get version/kind; json parse error: ${error.message}`
          : error.message,
      )
    throw error
  }
  throw unsupportedMediaType([mediaTypes.json, mediaTypes.yaml, mediaTypes.protobuf])
}

/**
 * Checks the apiVersion, kind and field types of a value that is already a private copy. A missing apiVersion or kind
 * defaults to the endpoint's.
 */
function checkedObject(value: unknown, expected: BodyKind, options: DecodeOptions): KubeObject {
  const definition = schemaOf(expected.schema)
  if (expected.custom) return checkedCustom(identified(value, expected) as unknown as JsonObject, expected, options)
  if (!definition || !isObject(value)) return identified(value, expected)
  try {
    const { object, unknownFields } = decodeTyped(
      value,
      definition,
      options.stored as unknown as JsonObject | undefined,
      expected.release ?? defaultRelease,
    )
    if (unknownFields.length > 0 && options.validation !== 'Ignore') {
      const problems = unknownFields.map((path) => `unknown field ${JSON.stringify(path)}`)
      if (options.validation === 'Strict') throw bodyError(value, expected, strictText(problems), '')
      for (const problem of problems) options.warnings.add(problem)
    }
    return identified(object, expected)
  } catch (error) {
    if (error instanceof DecodeError) throw bodyError(value, expected, error.message, '')
    throw error
  }
}

/** Checks only apiVersion and kind, and ensures that metadata exists. The value is not copied. */
export function identified(value: unknown, expected: BodyKind): KubeObject {
  const wanted = apiVersionOf(expected)
  if (!isObject(value)) throw badRequest(`the object provided is unrecognized (must be of type ${expected.kind})`)
  const apiVersion = value['apiVersion'] || wanted
  const kind = value['kind'] || expected.kind
  if (expected.custom && apiVersion !== wanted)
    throw badRequest(
      `the API version in the data (${String(apiVersion)}) does not match the expected API version (${wanted})`,
    )
  if (kind !== expected.kind)
    throw badRequest(
      `${String(kind)} in version ${JSON.stringify(String(apiVersion).split('/').pop())} cannot be handled as a ${expected.kind}: ${conversionError(String(apiVersion), String(kind), expected)}`,
    )
  if (apiVersion !== wanted) {
    const givenVersion = String(apiVersion)
    if (definitionNameOf(givenVersion, kind) === undefined && !expected.custom)
      throw badRequest(
        `${kind} in version ${JSON.stringify(givenVersion.split('/').pop())} cannot be handled as a ${expected.kind}: ${conversionError(givenVersion, kind, expected)}`,
      )
    throw badRequest(
      `the API version in the data (${givenVersion}) does not match the expected API version (${wanted})`,
    )
  }
  const metadata = (value['metadata'] ?? {}) as JsonObject
  const object: JsonObject = { kind, apiVersion, metadata, ...value }
  object['kind'] = expected.kind
  object['apiVersion'] = wanted
  object['metadata'] = metadata['creationTimestamp'] === null ? { ...metadata, creationTimestamp: undefined } : metadata
  return object as unknown as KubeObject
}

/**
 * Upstream's message for a body of the wrong kind: a conversion error if the kind is known, and a registration error
 * otherwise.
 */
function conversionError(apiVersion: string, kind: string, expected: BodyKind): string {
  if (definitionNameOf(apiVersion, kind) === undefined)
    return `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)} in scheme "pkg/api/legacyscheme/scheme.go:30"`
  const internal = expected.group === '' ? 'core' : expected.group.split('.')[0]!
  return `converting (${apiVersion.slice(apiVersion.lastIndexOf('/') + 1)}.${kind}) to (${internal}.${expected.kind}): unknown conversion`
}
