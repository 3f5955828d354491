import { httpDate } from '../../network/http-text.ts'
import { inheritedAll, setting } from './config.ts'
import { requireSimulated } from './coverage.ts'
import type { Reply, Request } from './request.ts'
import { manual } from './support.ts'
import { timeMs } from './values.ts'
import { expand } from './variables.ts'

/** Statuses that get the headers of `expires`, and of `add_header` without `always`. */
const successes = new Set([200, 201, 204, 206, 301, 302, 303, 304, 307, 308])
const charsetTypes = 'text/xml text/plain text/vnd.wap.wml application/javascript application/rss+xml'.split(' ')

/** Applies the directives that change a response: redirects' form, `sub_filter`, `charset`, `expires`, `add_header`. */
export function filtered(request: Request, reply: Reply): Reply {
  requireSimulated(request, 'filter', reply)
  const { blocks, worker, exchange } = request
  const headers: Record<string, string> = { ...reply.headers }
  request.sentHeaders = headers
  const type = headers['content-type']?.split(';')[0] ?? ''
  const isListed = (name: string, others: readonly string[] = []): boolean => {
    const listed = inheritedAll(blocks, name)[0]?.words ?? others
    return type === 'text/html' || listed.includes(type) || listed.includes('*')
  }
  let { body } = reply
  if (body && setting(blocks, 'sub_filter') !== undefined && isListed('sub_filter_types')) {
    body = substituted(request, body)
    for (const name of ['content-length', 'etag', 'last-modified', 'accept-ranges']) delete headers[name]
  }
  const charset = expand(request, setting(blocks, 'charset') ?? 'off')
  if (
    charset !== 'off' &&
    !headers.location &&
    headers['content-type'] === type &&
    isListed('charset_types', charsetTypes)
  )
    headers['content-type'] = `${type}; charset=${charset}`
  if (successes.has(reply.status)) Object.assign(headers, expiry(request))
  for (const { words } of inheritedAll(blocks, 'add_header')) {
    const name = words[0]!.toLowerCase()
    const value = expand(request, words[1]!)
    if (value === '' || (!successes.has(reply.status) && words[2] !== 'always')) continue
    const replaces = headers[name] === undefined || name === 'etag' || name === 'last-modified'
    headers[name] = replaces ? value : `${headers[name]}, ${value}`
  }
  const compresses = ['gzip', 'gzip_static'].some((name) => (setting(blocks, name) ?? 'off') !== 'off')
  if (compresses && isListed('gzip_types') && exchange.request.headers['accept-encoding']?.includes('gzip'))
    worker.context.notSimulated("nginx's compression", 'responses are sent uncompressed', { manual })
  return { status: reply.status, headers, ...(body && { body }) }
}

function substituted(request: Request, body: Uint8Array): Uint8Array {
  const once = setting(request.blocks, 'sub_filter_once') !== 'off'
  const pairs = new Map(
    inheritedAll(request.blocks, 'sub_filter').map(({ words }) => [
      expand(request, words[0]!).toLowerCase(),
      words[1]!,
    ]),
  )
  pairs.delete('')
  if (pairs.size === 0) return body
  const pattern = new RegExp([...pairs.keys()].map((text) => text.replace(/\W/g, '\\$&')).join('|'), 'gi')
  const text = new TextDecoder().decode(body).replace(pattern, (found) => {
    const replacement = pairs.get(found.toLowerCase())
    if (once) pairs.delete(found.toLowerCase())
    return replacement === undefined ? found : expand(request, replacement)
  })
  return new TextEncoder().encode(text)
}

function expiry(request: Request): Record<string, string> {
  const value = expand(request, setting(request.blocks, 'expires') ?? 'off')
  if (value === 'epoch') return { expires: 'Thu, 01 Jan 1970 00:00:01 GMT', 'cache-control': 'no-cache' }
  if (value === 'max') return { expires: 'Thu, 31 Dec 2037 23:55:55 GMT', 'cache-control': 'max-age=315360000' }
  const ms = timeMs(value.replace(/^[+-]/, ''))
  if (ms === undefined) return {}
  const isPast = value.startsWith('-')
  return {
    expires: httpDate(request.worker.context.clock.now() + (isPast ? -ms : ms)),
    'cache-control': isPast ? 'no-cache' : `max-age=${ms / 1000}`,
  }
}

/** Makes a redirect's path absolute. The port is the one that nginx listens on, not the one that the client used. */
export function absoluteLocation(request: Request, location: string): string {
  const { blocks, port } = request
  if (!location.startsWith('/') || setting(blocks, 'absolute_redirect') === 'off') return location
  const host = setting(blocks, 'server_name_in_redirect') === 'on' ? '$server_name' : '$host'
  const hidesPort = setting(blocks, 'port_in_redirect') === 'off' || port === (request.exchange.tls ? 443 : 80)
  return `${expand(request, `$scheme://${host}`)}${hidesPort ? '' : `:${port}`}${location}`
}
