import type { HttpTransport } from '../../kernel/http.ts'

export interface ApiProxyOptions {
  readonly address: string
  readonly port: number
  /** Path of a Unix socket to listen on, instead of address and port. A stale socket file is replaced. */
  readonly unixSocket?: string
  /** Starts and ends with a slash. Only requests under this prefix are forwarded, with the prefix stripped. */
  readonly apiPrefix: string
  /** Patterns for the allowed values of the Host header. */
  readonly acceptHosts: readonly RegExp[]
  readonly acceptPaths: readonly RegExp[]
  readonly rejectPaths: readonly RegExp[]
  readonly rejectMethods?: readonly RegExp[]
  readonly transport: HttpTransport
}

export interface ApiProxy {
  readonly port: number
  /** Printed on standard error once the proxy listens. */
  readonly notice?: string
  readonly close: () => void
}

/** Returns the error response for a request that the proxy rejects, or undefined to forward it. */
export function proxyRejection(
  method: string,
  hostHeader: string,
  target: string,
  { acceptHosts, acceptPaths, rejectPaths, rejectMethods = [], apiPrefix }: ApiProxyOptions,
): { readonly status: number; readonly text: string } | undefined {
  const host = hostHeader.replace(/:\d+$/, '')
  const path = decodedPath(target)
  const matches = (patterns: readonly RegExp[], text: string): boolean => patterns.some((each) => each.test(text))
  const isAccepted = matches(acceptHosts, host) && matches(acceptPaths, path)
  if (!isAccepted || matches(rejectPaths, path) || matches(rejectMethods, method)) {
    return { status: 403, text: 'Forbidden' }
  }
  return target.startsWith(apiPrefix) ? undefined : { status: 404, text: '404 page not found' }
}

/** Normalizes a path for the filters: drops the query, decodes percent escapes and collapses repeated slashes. */
export function decodedPath(target: string): string {
  return target
    .split('?')[0]!
    .replace(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))
    .replace(/\/+/g, '/')
}

export function endToEndHeaders(headers: Readonly<Record<string, unknown>>): Record<string, string> {
  const kept: Record<string, string> = {}
  for (const [name, value] of Object.entries(headers)) {
    if (typeof value === 'string' && !hopHeaders.has(name)) kept[name] = value
  }
  return kept
}

/** Headers that are not forwarded: hop-by-hop headers, and the caller's own identity. */
const hopHeaders = new Set([
  'connection',
  'keep-alive',
  'transfer-encoding',
  'upgrade',
  'host',
  'authorization',
  'content-length',
  'proxy-authorization',
  'te',
  'trailer',
])
