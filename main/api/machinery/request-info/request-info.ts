/** A request's attributes, parsed from its method and path like upstream's RequestInfo. */
import { exactFieldMatch, parseFieldSelector } from '../fields.ts'
import { percentDecoded } from '../percent-encoding.ts'
import { Query } from './query.ts'

export interface RequestInfo {
  /** Whether the path names a resource; `/healthz`, `/apis`, `/api/v1` do not. */
  readonly isResource: boolean
  /**
   * get, list, watch, create, update, patch, delete or deletecollection. For non-resource paths, the lowercase method.
   */
  readonly verb: string
  /** The path without the query. */
  readonly path: string
  /** `api` or `apis`; '' for other paths. */
  readonly prefix: string
  readonly group: string
  readonly version: string
  readonly namespace: string
  readonly resource: string
  readonly subresource: string
  readonly name: string
  /** The segments after the resource: name, subresource, and what follows it. */
  readonly parts: readonly string[]
  readonly query: Query
}

const verbs: Readonly<Record<string, string>> = {
  POST: 'create',
  GET: 'get',
  HEAD: 'get',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
}
const namespaceSubresources = new Set(['status', 'finalize'])
const legacyVerbs = new Set(['proxy', 'watch'])

/** Probes and lease renewals repeat a few targets, and are most of an idle cluster's requests. */
const recent = new Map<string, { readonly method: string; readonly info: RequestInfo }>()
const recentMax = 256
const cachedLengthMax = 200

/** Parses the method and request target. A path that cannot be unescaped is used as it is. The result is shared. */
export function requestInfoOf(method: string, target: string): RequestInfo {
  if (target.length > cachedLengthMax) return parse(method, target)
  const known = recent.get(target)
  if (known?.method === method) return known.info
  const info = parse(method, target)
  if (recent.size >= recentMax) recent.clear()
  recent.set(target, { method, info })
  return info
}

function parse(method: string, target: string): RequestInfo {
  const question = target.indexOf('?')
  const path = question < 0 ? target : target.slice(0, question)
  const query = new Query(question < 0 ? '' : target.slice(question + 1))
  const nonResource: RequestInfo = {
    isResource: false,
    verb: method.toLowerCase(),
    path,
    prefix: '',
    group: '',
    version: '',
    namespace: '',
    resource: '',
    subresource: '',
    name: '',
    parts: [],
    query,
  }
  const segments = splitPath(path)
  if (segments.length < 3) return nonResource
  const prefix = segments[0] as string
  if (prefix !== 'api' && prefix !== 'apis') return nonResource
  let at = 1
  let group = ''
  if (prefix === 'apis') {
    if (segments.length < 4) return nonResource
    group = segments[at++] as string
  }
  const version = segments[at++] as string
  let verb: string
  if (legacyVerbs.has(segments[at] as string)) {
    if (segments.length < at + 2) return { ...nonResource, prefix, group, version }
    verb = segments[at++] as string
  } else verb = verbs[method] ?? ''
  let parts = segments.slice(at)
  let namespace = ''
  if (parts[0] === 'namespaces') {
    if (parts.length > 1) {
      namespace = parts[1] as string
      // A further segment is a namespaced resource, unless it is a subresource of the Namespace itself.
      if (parts.length > 2 && !namespaceSubresources.has(parts[2] as string)) parts = parts.slice(2)
    }
  }
  let name = parts[1] ?? ''
  if (name === '' && verb === 'get') {
    verb = query.flag('watch') ? 'watch' : 'list'
    name = exactNameOf(query.get('fieldSelector')) ?? ''
  } else if (name === '' && verb === 'delete') verb = 'deletecollection'
  else if (name === '' && verb === 'watch') name = exactNameOf(query.get('fieldSelector')) ?? ''
  return {
    isResource: true,
    verb,
    path,
    prefix,
    group,
    version,
    namespace,
    resource: parts[0] ?? '',
    subresource: parts.length >= 3 && verb !== 'proxy' ? (parts[2] as string) : '',
    name,
    parts: parts.slice(1),
    query,
  }
}

/** Returns the path's unescaped segments, or none for the root. */
function splitPath(path: string): string[] {
  let from = 0
  let to = path.length
  while (from < to && path.charCodeAt(from) === 47) from++
  while (to > from && path.charCodeAt(to - 1) === 47) to--
  if (from === to) return []
  const inner = path.slice(from, to)
  const segments = inner.split('/')
  return inner.includes('%') ? segments.map(percentDecoded) : segments
}

/** Returns the name if the selector requires an exact `metadata.name`. */
function exactNameOf(selector: string): string | undefined {
  try {
    const name = exactFieldMatch(parseFieldSelector(selector), 'metadata.name')
    // As upstream, only a name that could be a path segment counts.
    return name && !/^\.\.?$|[/%]/.test(name) ? name : undefined
  } catch {
    // The handler reports a malformed selector.
    return undefined
  }
}
