/** Writes responses in the negotiated format. */
import type { Kind } from '../../../api/kinds/kind.ts'
import { isList } from '../../../api/machinery/list.ts'
import type { KubeList, KubeObject } from '../../../api/machinery/object.ts'
import { badRequest, failure, StatusError, statusOf } from '../../../api/machinery/status-error.ts'
import { partialMetadata, partialMetadataList } from '../../../api/machinery/table.ts'
import type {
  IncludeObject,
  PartialObjectMetadata,
  PartialObjectMetadataList,
  Table,
} from '../../../api/machinery/table.ts'
import { encodeBody } from '../negotiation/encode.ts'
import type { OutputForm } from '../negotiation/output.ts'
import { tableFor } from '../negotiation/table.ts'
import type { ApiRequest } from './request.ts'
import { because, causeOf } from '../../../kernel/failure-cause.ts'

/** Responds with an object or list, transformed as negotiated. */
export function respondWithObject(
  request: ApiRequest,
  status: number,
  form: OutputForm,
  kind: Kind,
  object: KubeObject | KubeList,
): void {
  respondWith(request, status, form, transformed(request, form, kind, object))
}

/** Converts the object to a Table or to PartialObjectMetadata, if the client requested that. */
export function transformed(
  request: ApiRequest,
  form: OutputForm,
  kind: Kind,
  object: KubeObject | KubeList,
  headers = true,
): object {
  const { transform } = form
  if (!transform) return object
  if (transform.as !== 'Table' && (transform.as === 'PartialObjectMetadataList') !== isList(object)) {
    const type = `*${kind.custom ? 'unstructured.Unstructured' : `${internalPackage(kind.group)}.${kind.kind}`}${isList(object) ? 'List' : ''}`
    throw new StatusError(
      failure(
        406,
        'NotAcceptable',
        `you requested ${transform.as}, but the requested object is ${isList(object) ? 'a' : 'not a'} list (${type})`,
      ),
    )
  }
  const shaped =
    transform.as === 'Table'
      ? tableFor(kind, object, includeOf(request), request.context.process.clock.now(), headers)
      : isList(object)
        ? partialMetadataList(object, kind.bareMetadata)
        : partialMetadata(object as KubeObject, kind.bareMetadata)
  return transform.version === 'v1' ? shaped : inBeta(shaped)
}

/** The Go package of a group's internal types. */
function internalPackage(group: string): string {
  return group === '' || group === 'events.k8s.io' ? 'core' : group.split('.', 1)[0]!
}

const beta = 'meta.k8s.io/v1beta1'

/** Converts a transformed object, and the objects nested in it, to meta.k8s.io/v1beta1. */
function inBeta(shaped: Table | PartialObjectMetadata | PartialObjectMetadataList): object {
  if (shaped.kind === 'PartialObjectMetadataList')
    return { ...shaped, apiVersion: beta, items: shaped.items.map((item) => ({ ...item, apiVersion: beta })) }
  if (shaped.kind !== 'Table') return { ...shaped, apiVersion: beta }
  return {
    ...shaped,
    apiVersion: beta,
    rows: shaped.rows.map((row) =>
      (row.object as { kind?: string } | null)?.kind === 'PartialObjectMetadata'
        ? { ...row, object: { ...(row.object as object), apiVersion: beta } }
        : row,
    ),
  }
}

/** Responds with any object, including a Status, without transforming it. */
export function respondWith(request: ApiRequest, status: number, form: OutputForm, object: object): void {
  const { body, contentType } = encodeBody(object, form, request.info.verb === 'get')
  const headers = baseHeaders(request)
  headers['content-type'] = contentType
  request.context.audit?.responds(object)
  request.respond({ status, headers, body })
}

/** Responds with the Status for an error. */
export function respondError(
  request: ApiRequest,
  error: unknown,
  form: OutputForm,
  more: Readonly<Record<string, string>> = {},
): void {
  const status = statusOf(error)
  const code = status.code ?? 500
  const { body, contentType } = encodeBody(status, form)
  request.context.audit?.responds(status)
  const headers: Record<string, string> = { ...baseHeaders(request), ...more, 'content-type': contentType }
  const retryAfter = status.details?.retryAfterSeconds
  if (retryAfter !== undefined && retryAfter > 0) headers['retry-after'] = String(retryAfter)
  request.respond({ status: code, headers, body: because(body, causeOf(error)) })
}

/** The headers that every response has. */
export function baseHeaders({ context }: ApiRequest): Record<string, string> {
  const headers: Record<string, string> = { 'cache-control': 'no-cache, private' }
  if (context.warnings.texts.length > 0)
    headers['warning'] = context.warnings.texts
      .map((text) => `299 - "${text.replace(/[\\"]/g, '\\$&').replace(/[\x00-\x1f\x7f]/g, ' ')}"`)
      .join(', ')
  return headers
}

function includeOf({ info }: ApiRequest): IncludeObject {
  const include = info.query.get('includeObject')
  if (include === '' || include === 'Metadata') return 'Metadata'
  if (include === 'None' || include === 'Object') return include
  throw badRequest(
    `Unable to convert to Table as requested: includeObject: Invalid value: ${JSON.stringify(include)}: must be 'Metadata', 'Object', 'None', or empty`,
  )
}
