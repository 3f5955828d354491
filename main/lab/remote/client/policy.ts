import type { ApiRequest } from '../../../../preload/contract/api.ts'
import { BridgeError } from '../../../../preload/contract/bridge.ts'

/** The parts of a resource path; '' where it has none. */
export interface Target {
  /** `/api/v1` or `/apis/apps/v1`. */
  readonly root: string
  readonly namespace: string
  readonly resource: string
  readonly name: string
  readonly subresource: string
}

const nonResourcePaths =
  /^\/(version|metrics|(readyz|livez|healthz)(\/[\w-]+)?|api(\/v1)?|apis(\/[\w.-]+){0,2}|openapi\/v3(\/[\w.-]+){0,3})$/
const resourcePaths =
  /^(\/api\/v1|\/apis\/[a-z\d.-]+\/[a-z\d]+)(?:\/namespaces\/([a-z\d-]+))?\/([a-z\d-]+)(?:\/([^/]+)(?:\/(.+))?)?$/
/** An allow list, because a GET can also exec, attach, forward a port, proxy or open a VM console. */
const subresources = ['', 'status', 'scale', 'log']
const writeMethods = ['POST', 'PUT', 'PATCH', 'DELETE']

export const refusal = (message: string): BridgeError => new BridgeError({ code: 'invalid', message })
export const isSecret = (target?: Target): boolean => target?.root === '/api/v1' && target.resource === 'secrets'

/** Throws unless the request may go to a real cluster. Returns no target for a non-resource path. */
export function checkRequest({ method, path, body }: ApiRequest, writable: boolean): Target | undefined {
  const isWrite = method !== 'GET'
  if (isWrite && !writable) throw refusal('This connection is read-only. Choose "Allow changes" first.')
  const target = parsePath(path)
  if (isWrite ? !target || !writeMethods.includes(method) : body !== undefined)
    throw refusal('This request is not sent to a real cluster.')
  if (target && !subresources.includes(target.subresource))
    throw refusal(`"${target.subresource}" is not available on a real cluster. Use kubectl.`)
  // An edit would be based on hidden values, and the server quotes the whole object when it rejects a patch.
  if (isSecret(target) && (method === 'PUT' || method === 'PATCH'))
    throw refusal('Secrets of a real cluster cannot be edited here, because their values are hidden. Use kubectl.')
  return target
}

function parsePath(path: string): Target | undefined {
  if (typeof path === 'string' && /^\/[!"$-~]{1,8000}$/.test(path)) {
    const bare = path.split('?')[0]!
    if (bare.split('/').slice(1).every(isPlainSegment)) {
      if (nonResourcePaths.test(bare)) return undefined
      const [, root, namespace = '', resource = '', name = '', subresource = ''] = resourcePaths.exec(bare) ?? []
      // In this position, `proxy` and `watch` are legacy verbs.
      if (root && resource !== 'proxy' && resource !== 'watch') return { root, namespace, resource, name, subresource }
    }
  }
  throw refusal('This path is not sent to a real cluster.')
}

/** False if a server or proxy could normalize the segment into another path. */
function isPlainSegment(segment: string): boolean {
  try {
    return !/^\.{0,2}(;|$)|[/\\%\p{Cc}]/u.test(decodeURIComponent(segment))
  } catch {
    return false
  }
}

/** Drops upgrades, impersonation, method overrides and formats that cannot be redacted. */
export function allowedHeaders(headers: ApiRequest['headers']): Record<string, string> {
  const { accept = '', 'content-type': type } = headers ?? {}
  const isJson = accept.split(',').every((each) => /^application\/json(;[\w.=;-]+)?$/.test(each))
  return { accept: isJson ? accept : 'application/json, */*', ...(type && { 'content-type': type }) }
}
