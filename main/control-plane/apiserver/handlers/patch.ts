/** JSON patch, merge patch, strategic merge patch and server-side apply. */
import { DecodeError, parseJson, strictProblems } from '../../../api/machinery/codec/json.ts'
import { parseRepeatingYaml, strictText, strictWarnings } from '../../../api/machinery/codec/strict.ts'
import { canonicalObject, decodeTyped, type TypedResult } from '../../../api/machinery/codec/typed.ts'
import { converterText, goText } from '../../../api/machinery/codec/unstructured.ts'
import { inFieldOrder } from '../../../api/machinery/codec/field-order.ts'
import { fieldInvalid } from '../../../api/machinery/field-error.ts'
import { compareBytes } from '../../../api/machinery/go-text.ts'
import {
  applyJsonPatch,
  checkJsonPatch,
  JsonPatchError,
  jsonPatchOperationsMax,
} from '../../../api/machinery/json-patch.ts'
import { cloneJson, goJsonKind, isObject } from '../../../api/machinery/json-value.ts'
import type { JsonObject } from '../../../api/machinery/json-value.ts'
import { applyMergePatch } from '../../../api/machinery/merge-patch.ts'
import { parseGroupVersion } from '../../../api/machinery/object.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { schemaOf } from '../../../api/machinery/schema.ts'
import type { Definition } from '../../../api/machinery/schema.ts'
import { applyPatch } from '../../../api/machinery/server-side-apply/field-manager.ts'
import {
  badRequest,
  conflict,
  failure,
  genericServerResponse,
  invalid,
  requestEntityTooLarge,
  StatusError,
  unsupportedMediaType,
} from '../../../api/machinery/status-error.ts'
import { applyStrategicMergePatch, StrategicMergeError } from '../../../api/machinery/strategic-merge-patch.ts'
import type { HttpRequest } from '../../../kernel/http.ts'
import { bodyBytes, contentTypeOf, identified } from '../negotiation/request-body.ts'
import type { DecodeOptions } from '../negotiation/request-body.ts'
import { blankOf, mergeTypeFor, resetFieldsFor } from '../registry/field-management.ts'
import type { Warnings } from '../pipeline/request-context.ts'
import type { ServedResource } from '../registry/resources.ts'
import type { UpdatePlan } from '../registry/store.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import { apiVersionOf } from '../../../api/kinds/kind.ts'
import { withNameChecked } from './names.ts'
import { privateCopy, privateStatus } from '../registry/private-copy.ts'
import { defaultRelease, type Release } from '../../../api/machinery/releases.ts'

export type PatchType = 'json' | 'merge' | 'strategic' | 'apply'

/** In the order in which upstream lists them. */
export const patchTypes: Readonly<Record<string, PatchType>> = {
  'application/json-patch+json': 'json',
  'application/merge-patch+json': 'merge',
  'application/strategic-merge-patch+json': 'strategic',
  'application/apply-patch+yaml': 'apply',
}

const textDecoder = new TextDecoder()

export function patchTypeOf(request: HttpRequest): PatchType | undefined {
  const type = contentTypeOf(request)
  return Object.hasOwn(patchTypes, type) ? patchTypes[type] : undefined
}

export interface PatchOptions {
  readonly warnings: Warnings
  readonly fieldManager: string
  readonly force: boolean | undefined
  readonly fieldValidation: DecodeOptions['validation']
  readonly timestamp: string
  readonly name: string
  readonly namespace: string
}

/**
 * Parses a patch, and returns a function that applies it to the stored object. Throws upstream's errors for invalid
 * patches.
 */
export function readPatch(
  request: HttpRequest,
  type: PatchType,
  resource: ServedResource,
  endpoint: { readonly subresource: string },
  options: PatchOptions,
): UpdatePlan['transform'] {
  if (type === 'apply') return applyOf(request, resource, endpoint, options)
  if (type === 'strategic' && !schemaOf(resource.kind.schema))
    throw unsupportedMediaType(Object.keys(patchTypes).filter((media) => patchTypes[media] !== 'strategic'))
  const { kind } = resource
  let known: ReadPatch | undefined
  return (current) => {
    const before = current as unknown as JsonObject
    // Parse lazily, so a missing object is reported before an invalid patch.
    const read = (known ??= readValue(request, type, options))
    const changed = patched(before, read.patch, type, resource)
    if (!isObject(changed)) throw badRequest(`the object provided is unrecognized`)
    // A status write changes nothing else, so unpatched parts can stay shared with the stored object.
    const isStatus = endpoint.subresource === 'status' && schemaOf(kind.schema) !== undefined
    const after = isStatus ? privateStatus(changed, current!) : privateCopy(changed, kind.custom ? undefined : current)
    const object = withIdentity(
      typed(after, before, read, type, kind, options, () => patchedText(before, read.patch, type, resource)),
      current!,
    )
    withNameChecked(object, options.name, kind.namespaced ? options.namespace : '')
    return object
  }
}

/** A parsed patch and its strict decoding errors. */
interface ReadPatch {
  readonly patch: unknown
  readonly problems: readonly string[]
}

/**
 * Decodes the patched object against the kind's schema. Throws Invalid with upstream's single error on `patch`. The
 * error quotes a strategic merge patch as a Go map, and the resulting object for other patch types.
 */
function typed(
  after: JsonObject,
  before: JsonObject,
  { patch, problems }: ReadPatch,
  type: PatchType,
  kind: Kind,
  options: PatchOptions,
  shown: () => string,
): KubeObject {
  const definition = schemaOf(kind.schema)
  const refuse = (detail: string): StatusError =>
    invalid({ group: '', kind: '' }, '', [
      fieldInvalid('patch', type === 'strategic' ? goText(patch) : shown(), detail),
    ])
  try {
    const { object, unknownFields } = kind.custom
      ? decodedCustom(after, kind)
      : definition
        ? decodedPatched(after, before, definition, kind.release ?? defaultRelease)
        : { object: after, unknownFields: [] }
    if (options.fieldValidation !== 'Ignore' && (problems.length > 0 || unknownFields.length > 0)) {
      const all = [...problems, ...unknownFields.map((path) => `unknown field ${JSON.stringify(path)}`)]
      if (options.fieldValidation === 'Strict') throw refuse(strictText(all))
      for (const problem of all) options.warnings.add(problem)
    }
    const made = identified(object, kind)
    // An empty managedFields list differs from an absent one, because it clears all ownership.
    const sent = isObject(after.metadata) ? after.metadata.managedFields : undefined
    if (!kind.custom && Array.isArray(sent) && sent.length === 0) made.metadata.managedFields = []
    return made
  } catch (error) {
    if (error instanceof DecodeError) throw refuse(type === 'strategic' ? converterText(error) : error.message)
    throw error
  }
}

/** A newer server may have stored fields that this release lacks. They are dropped, but are not the client's error. */
function decodedPatched(
  after: JsonObject,
  before: JsonObject,
  definition: Definition,
  release: Release,
): TypedResult<JsonObject> {
  const decoded = decodeTyped(after, definition, before, release)
  if (decoded.unknownFields.length === 0) return decoded
  const stored = decodeTyped(before, definition, undefined, release).unknownFields
  return { ...decoded, unknownFields: decoded.unknownFields.filter((path) => !stored.includes(path)) }
}

/**
 * Serializes the patched object as upstream's library does: patched maps have sorted keys, and the rest keeps its
 * order.
 */
function patchedText(
  before: JsonObject,
  patch: unknown,
  type: Exclude<PatchType, 'apply'>,
  resource: ServedResource,
): string {
  const definition = schemaOf(resource.kind.schema)
  const written = definition ? inFieldOrder(before, definition, true) : before
  const text = (value: unknown, was: unknown): string => {
    if (value === was || !isObject(value)) return JSON.stringify(value)
    const old = isObject(was) ? was : {}
    return `{${Object.keys(value)
      .filter((key) => value[key] !== undefined)
      .sort(compareBytes)
      .map((key) => `${JSON.stringify(key)}:${text(value[key], old[key])}`)
      .join(',')}}`
  }
  return text(patched(written, patch, type, resource), written)
}

function decodedCustom(
  value: JsonObject,
  kind: Kind,
  isApplied = false,
): { readonly object: JsonObject; readonly unknownFields: readonly string[] } {
  try {
    return kind.custom!.decode(identified(value, kind) as unknown as JsonObject, isApplied)
  } catch (error) {
    if (error instanceof DecodeError) throw badRequest(error.message)
    throw error
  }
}

function withIdentity(object: KubeObject, current: KubeObject): KubeObject {
  const { metadata } = object
  metadata.resourceVersion ||= current.metadata.resourceVersion
  return object
}

/**
 * Parses the patch in the body. Strict decoding runs first unless fieldValidation is Ignore, and its error messages
 * differ.
 */
function readValue(
  request: HttpRequest,
  type: Exclude<PatchType, 'apply'>,
  { fieldValidation }: PatchOptions,
): ReadPatch {
  const { body } = request
  const bytes = body instanceof Uint8Array || body === undefined ? bodyBytes(request) : undefined
  const strict = fieldValidation !== 'Ignore'
  const prefix = strict && type !== 'strategic' ? 'error decoding patch: ' : ''
  try {
    const text = bytes ? textDecoder.decode(bytes) : undefined
    const given = text === undefined ? body : parseJson(text)
    const patch = type === 'json' ? (given ?? []) : given
    if (type === 'json')
      checkJsonPatch(patch, strict ? { list: '[]handlers.jsonPatchOp', item: 'handlers.jsonPatchOp' } : undefined)
    else if (!isObject(patch) && (strict || type === 'strategic') && patch !== null)
      throw new DecodeError(`json: cannot unmarshal ${goJsonKind(patch)} into Go value of type map[string]interface {}`)
    const unknown =
      type === 'json'
        ? (patch as JsonObject[]).flatMap((operation, index) =>
            Object.keys(operation)
              .filter((key) => !operationFields.has(key))
              .map((key) => `[${index}].${key}`),
          )
        : []
    const problems = strict && text !== undefined ? strictProblems(text, patch, unknown) : []
    return { patch, problems: type === 'json' ? problems.map((problem) => `json patch ${problem}`) : problems }
  } catch (error) {
    if (error instanceof DecodeError)
      throw badRequest(type === 'merge' && !strict ? badMergePatch : prefix + error.message)
    if (error instanceof JsonPatchError) throw badRequest(prefix + error.message)
    throw error
  }
}

const operationFields: ReadonlySet<string> = new Set(['op', 'path', 'from', 'value'])
const badMergePatch = 'Invalid JSON Patch'

function patched(
  before: JsonObject,
  patch: unknown,
  type: Exclude<PatchType, 'apply'>,
  resource: ServedResource,
): unknown {
  try {
    if (type === 'json') {
      const count = (patch as unknown[]).length
      if (count > jsonPatchOperationsMax)
        throw requestEntityTooLarge(
          `The allowed maximum operations in a JSON patch is ${jsonPatchOperationsMax}, got ${count}`,
        )
      return applyJsonPatch(before, patch)
    }
    if (type === 'merge') {
      if (typeof patch !== 'object' || patch === null) throw badRequest(badMergePatch)
      return applyMergePatch(before, patch)
    }
    return patch === null
      ? before
      : applyStrategicMergePatch(before, patch as JsonObject, schemaOf(resource.kind.schema)!)
  } catch (error) {
    if (error instanceof JsonPatchError) throw error.malformed ? badRequest(error.message) : refusedPatch(error.message)
    if (error instanceof StrategicMergeError)
      throw error.code === 400
        ? badRequest(error.message)
        : error.code === 422
          ? refusedPatch(error.message)
          : new StatusError(failure(500, '', error.message))
    throw error
  }
}

/** Upstream's 422 for a patch that cannot be applied to the stored object. The message omits the cause. */
function refusedPatch(why: string): StatusError {
  return genericServerResponse(422, '', { group: '', resource: '' }, '', why)
}

function applyOf(
  request: HttpRequest,
  resource: ServedResource,
  endpoint: { readonly subresource: string },
  options: PatchOptions,
): UpdatePlan['transform'] {
  const { kind } = resource
  const { value: given, repeated } = applyValue(request)
  const value = given ?? {}
  if (!isObject(value))
    throw badRequest(
      `error decoding YAML: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${goJsonKind(value)} into Go value of type map[string]interface {}`,
    )
  const wanted = apiVersionOf(kind)
  if (value.kind !== kind.kind || value.apiVersion !== wanted)
    throw badRequest(`invalid object type: ${kindText(value)}`)
  const applied = { ...value, metadata: value.metadata ?? {} } as unknown as KubeObject
  return (current) => {
    const merged = applyPatch({
      live: current,
      blank: blankOf(kind),
      applied,
      manager: options.fieldManager,
      force: options.force === true,
      subresource: endpoint.subresource,
      type: mergeTypeFor(kind),
      release: kind.release ?? defaultRelease,
      timestamp: options.timestamp,
      resetFields: resetFieldsFor(kind, endpoint.subresource),
      apiVersion: wanted,
    })
    if (repeated !== undefined && options.fieldValidation !== 'Ignore') {
      if (options.fieldValidation === 'Strict')
        throw badRequest(`error strict decoding YAML: error converting YAML to JSON: ${repeated}`)
      for (const warning of strictWarnings(repeated)) options.warnings.add(warning)
    }
    const definition = schemaOf(kind.schema)
    const object = cloneJson(
      kind.custom
        ? (decodedCustom(merged as unknown as JsonObject, kind, true).object as unknown as KubeObject)
        : definition
          ? decodedMerged(merged, definition, value)
          : merged,
    )
    if (current) object.metadata.resourceVersion = applied.metadata.resourceVersion ?? current.metadata.resourceVersion
    else if (object.metadata.uid)
      throw conflict(
        { group: kind.group, resource: kind.plural },
        options.name,
        `uid mismatch: the provided object specified uid ${object.metadata.uid}, and no existing object was found`,
      )
    withNameChecked(object, options.name, kind.namespaced ? options.namespace : '')
    return object
  }
}

/**
 * The merged object may still fail to decode, for example if a port overflows int32. Upstream returns a plain error for
 * this, not a Status.
 */
function decodedMerged(merged: KubeObject, definition: Definition, applied: JsonObject): KubeObject {
  try {
    return canonicalObject(merged, definition)
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    const { name = '', namespace = '' } = (applied.metadata ?? {}) as {
      readonly name?: string
      readonly namespace?: string
    }
    const kind = kindText(applied)
    throw new StatusError(
      failure(
        500,
        '',
        `failed to convert new object (${namespace}/${name}; ${kind}) to proper version: unable to convert unstructured object to ${kind}: ${error.message}`,
      ),
    )
  }
}

/** Formats a GroupVersionKind as Go does: `apps/v1, Kind=Deployment`, `/v1, Kind=Pod`. */
function kindText({ apiVersion, kind }: JsonObject): string {
  const { group, version } = parseGroupVersion(typeof apiVersion === 'string' ? apiVersion : '')
  return `${group}/${version}, Kind=${typeof kind === 'string' ? kind : ''}`
}

function applyValue(request: HttpRequest): { readonly value: unknown; readonly repeated: string | undefined } {
  const { body } = request
  if (body !== undefined && !(body instanceof Uint8Array)) return { value: cloneJson(body), repeated: undefined }
  try {
    return parseRepeatingYaml(textDecoder.decode(bodyBytes(request) ?? new Uint8Array()))
  } catch (error) {
    if (error instanceof DecodeError) throw badRequest(`error decoding YAML: ${error.message}`)
    throw error
  }
}
