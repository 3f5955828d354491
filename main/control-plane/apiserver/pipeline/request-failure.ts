import { optimisticLockText, statusOf } from '../../../api/machinery/status-error.ts'
import { shortText } from '../../../kernel/short-text.ts'
import { EtcdError } from '../../etcd/client.ts'

const fieldsMax = 10
const textMax = 200

/** The part of a request's path that the API server does not serve. */
export type UnservedPart =
  | { readonly part: 'group' | 'version' | 'resource'; readonly group: string; readonly version: string }
  | { readonly part: 'subresource' | 'path' }
  /** The path has a namespace and the resource has none, or the reverse. */
  | { readonly part: 'scope'; readonly namespaced: boolean }

export interface FieldProblem {
  readonly field: string
  /** Such as `Required value`. */
  readonly problem: string
  /** Why the field could not be decoded. A field that failed validation has none. */
  readonly decoding?: 'unknown' | 'duplicate' | 'mistyped'
}

/** What a request's error says, in bounded size. */
export interface RequestFailure {
  readonly reason: string
  /** The resource or kind, and the name, of the object that the error is about. It need not be the request's own. */
  readonly kind: string
  readonly group: string
  readonly name: string
  readonly fields: readonly FieldProblem[]
  /** The request was based on an old resourceVersion. */
  readonly isStale: boolean
  readonly isEtcdUnavailable: boolean
  /** The disruption budget that refused an eviction, and its healthy pods. */
  readonly budget: { readonly name: string; readonly needs: number; readonly has: number } | undefined
  readonly contentType: string
}

export function requestFailure(error: unknown, contentType: string): RequestFailure {
  const { reason = '', message = '', details } = statusOf(error)
  const causes: FieldProblem[] = (details?.causes ?? []).flatMap(({ field, message: problem = '' }) =>
    field ? { field, problem } : [],
  )
  const decoding = decodingProblems(message)
  const [, name, needs, has] =
    /^The disruption budget (\S+) needs (\d+) healthy pods and has (\d+)/.exec(details?.causes?.[0]?.message ?? '') ??
    []
  return {
    reason,
    kind: shortText(details?.kind ?? '', textMax),
    group: shortText(details?.group ?? '', textMax),
    name: shortText(details?.name ?? '', textMax),
    fields: (decoding.length > 0 ? decoding : causes)
      .slice(0, fieldsMax)
      .map((each) => ({ ...each, field: shortText(each.field, textMax), problem: shortText(each.problem, textMax) })),
    isStale: message.endsWith(optimisticLockText),
    isEtcdUnavailable: error instanceof EtcdError && error.code === 'unavailable',
    budget: name ? { name, needs: Number(needs), has: Number(has) } : undefined,
    contentType: shortText(contentType, textMax),
  }
}

/** As upstream's, a decoder's Status has no causes, and names its fields only in these fixed forms. */
function decodingProblems(message: string): FieldProblem[] {
  const [, strict = ''] = message.split('strict decoding error: ')
  const named = [...strict.matchAll(/(unknown field|duplicate field) "([^"]*)"/g)]
  if (named.length > 0)
    return named.map(([, problem = '', field = '']) => ({
      field,
      problem,
      decoding: problem === 'unknown field' ? 'unknown' : 'duplicate',
    }))
  const [, given, field, type] =
    /cannot unmarshal (\w+) .*?Go struct field \w*\.(\S+) of type (\S+)/.exec(message) ?? []
  return field ? [{ field, problem: `needs the type ${type}, not ${given}`, decoding: 'mistyped' }] : []
}
