import { decodeBase64Text } from '../../../api/machinery/codec/base64.ts'
import { bodyBytes } from '../../../kernel/http1.ts'
import { formatDate } from '../../lib/date-text.ts'
import { logDate } from '../../network/http-text.ts'
import { lastOf, type Directive } from './config.ts'
import { capture, type Request } from './request.ts'
import { refusal, unsimulatedFeature } from './support.ts'
import { patternOf } from './values.ts'
import type { Pattern } from '../../lib/regexp/pattern.ts'

export const variablePattern = /\$(?:\{(\w+)\}|([1-9])|(\w+))/g

type Getter = (request: Request) => string | undefined

const header = ({ exchange }: Request, name: string): string | undefined => exchange.request.headers[name]
const seconds = (ms: number): string => (ms / 1000).toFixed(3)
const hostOf = (request: Request): string =>
  header(request, 'host')?.replace(/:\d+$/, '').toLowerCase() || (request.server.names[0] ?? '')
/** For variables that handlers store in `request.variables`, and for those of features that are not simulated. */
const unset: Getter = () => undefined

export function credentialsOf(request: Request): [user: string, password: string] | undefined {
  const encoded = /^basic +([a-z\d+/]+)=*$/i.exec(header(request, 'authorization') ?? '')?.[1]
  if (encoded === undefined || encoded.length % 4 === 1) return undefined
  const text = decodeBase64Text(encoded)
  const colon = text.indexOf(':')
  return colon > 0 ? [text.slice(0, colon), text.slice(colon + 1)] : undefined
}

const getters: Readonly<Record<string, Getter>> = {
  args: ({ args }) => args || undefined,
  binary_remote_addr: ({ client }) => client,
  body_bytes_sent: () => '0',
  bytes_sent: () => '0',
  connection: ({ number }) => String(number),
  connection_requests: () => '1',
  content_length: (request) => header(request, 'content-length'),
  content_type: (request) => header(request, 'content-type'),
  date_gmt: ({ worker }) => formatDate('%A, %d-%b-%Y %T GMT', worker.context.clock.now()),
  date_local: ({ worker }) => formatDate('%A, %d-%b-%Y %T UTC', worker.context.clock.now()),
  document_root: documentRoot,
  document_uri: ({ uri }) => uri,
  fastcgi_path_info: unset,
  fastcgi_script_name: ({ uri }) => uri,
  gzip_ratio: unset,
  host: hostOf,
  hostname: ({ worker }) => worker.context.hostname.toLowerCase(),
  https: ({ exchange }) => (exchange.tls ? 'on' : ''),
  is_args: ({ args }) => (args === '' ? '' : '?'),
  limit_conn_status: unset,
  limit_req_status: unset,
  msec: ({ worker }) => seconds(worker.context.clock.now()),
  nginx_version: ({ worker }) => worker.version,
  pid: ({ worker }) => String(worker.counters.workerPid),
  pipe: () => '.',
  proxy_add_x_forwarded_for: (request) => [header(request, 'x-forwarded-for') ?? [], request.client].flat().join(', '),
  proxy_host: unset,
  proxy_port: unset,
  proxy_protocol_addr: unset,
  query_string: ({ args }) => args || undefined,
  realip_remote_addr: ({ exchange }) => exchange.source.address,
  remote_addr: ({ client }) => client,
  remote_port: ({ exchange }) => String(exchange.source.port),
  remote_user: (request) => credentialsOf(request)?.[0],
  request: ({ exchange: { request } }) => `${request.method} ${request.path} HTTP/1.1`,
  request_body: ({ exchange, upstreamHeaders }) =>
    upstreamHeaders && exchange.request.body && new TextDecoder().decode(bodyBytes(exchange.request.body)),
  request_filename: (request) => fileOf(request, request.uri),
  request_id: ({ worker, variables }) => {
    const id = Array.from({ length: 32 }, () => worker.context.random.below(16).toString(16)).join('')
    variables.set('request_id', id)
    return id
  },
  request_length: ({ exchange: { request } }) =>
    String(`${request.method} ${request.path} HTTP/1.1`.length + 2 + wireLength(request.headers, request.body)),
  request_method: ({ method }) => method,
  request_time: ({ worker, startedAt }) => seconds(worker.context.clock.now() - startedAt),
  request_uri: ({ exchange }) => exchange.request.path,
  scheme: ({ exchange }) => (exchange.tls ? 'https' : 'http'),
  server_addr: ({ worker, exchange: { source } }) =>
    source.address.startsWith('127.') ? '127.0.0.1' : worker.context.stack.address,
  server_name: ({ server }) => server.names[0] ?? '',
  server_port: ({ port }) => String(port),
  server_protocol: () => 'HTTP/1.1',
  status: () => '000',
  time_iso8601: ({ worker }) => new Date(worker.context.clock.now()).toISOString().replace(/\.\d+Z$/, '+00:00'),
  time_local: ({ worker }) => logDate(worker.context.clock.now()),
  upstream_addr: unset,
  upstream_cache_status: unset,
  upstream_connect_time: unset,
  upstream_header_time: unset,
  upstream_response_length: unset,
  upstream_response_time: unset,
  upstream_status: unset,
  uri: ({ uri }) => uri,
}

const tlsVariables =
  /^ssl_(?:protocol|cipher|server_name|alpn_protocol|client_verify|client_s_dn|client_i_dn|client_s_dn_cn)$/

const pairIn = (text: string, separator: RegExp, name: string): string | undefined =>
  text
    .split(separator)
    .find((pair) => pair.toLowerCase().startsWith(`${name}=`))
    ?.slice(name.length + 1)

function field(headers: Readonly<Record<string, string>> | undefined, name: string): string | undefined {
  for (const key in headers) if (key.length === name.length && key.replaceAll('-', '_') === name) return headers[key]
  return undefined
}

const families: Readonly<Record<string, (request: Request, name: string) => string | undefined>> = {
  arg_: ({ args }, name) => pairIn(args, /&/, name),
  cookie_: (request, name) => pairIn(header(request, 'cookie') ?? '', /; */, name),
  http_: (request, name) => field(acceptedHeaders(request), name),
  sent_http_: ({ sentHeaders }, name) => field(sentHeaders, name),
  upstream_http_: ({ upstreamHeaders }, name) => field(upstreamHeaders, name),
}

/** The other variables of nginx's own modules. */
const notSimulated =
  /^(?:(?:connections|geoip|proxy_protocol|sent_trailer|ssl|tcpinfo|upstream|otel|uid)_\w+|(?:ancient|modern)_browser|connection_time|http[23]|invalid_referer|is_request_port|limit_rate|msie|realip_remote_port|realpath_root|request_(?:body_file|completion|port)|secure_link\w*|slice_range)$/

export function variableSupport(name: string): 'simulated' | 'not simulated' | undefined {
  if (Object.hasOwn(getters, name) || tlsVariables.test(name)) return 'simulated'
  if (Object.keys(families).some((prefix) => name.startsWith(prefix))) return 'simulated'
  return notSimulated.test(name) ? 'not simulated' : undefined
}

/** The request's headers, without those whose name has an underscore, unless they are allowed. */
export function acceptedHeaders({ exchange, server, worker }: Request): Readonly<Record<string, string>> {
  const { headers } = exchange.request
  if (!Object.keys(headers).some((name) => name.includes('_'))) return headers
  const allowed = lastOf(server.block, 'underscores_in_headers') ?? lastOf(worker.site.http, 'underscores_in_headers')
  if (allowed?.words[0] === 'on') return headers
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !name.includes('_')))
}

/** Throws NotSimulatedError. */
export function valueOf(request: Request, given: string): string | undefined {
  const name = given.toLowerCase()
  const stored = request.variables.get(name)
  if (stored !== undefined) return stored
  const map = request.worker.definitions.get(name)
  if (map) {
    const feature = unsimulatedFeature(map)
    // That variable is empty wherever `auth_request` has not run.
    if (map.name === 'auth_request_set') return undefined
    if (feature) throw refusal(feature, map)
    // Ends a cycle of maps.
    request.variables.set(name, '')
    const value = mapped(request, map)
    request.variables.set(name, value)
    return value
  }
  if (Object.hasOwn(getters, name)) return getters[name]!(request)
  if (tlsVariables.test(name)) return request.worker.tls.variable(name, request.server, request.exchange)
  const prefix = Object.keys(families).find((each) => name.startsWith(each))
  if (prefix === undefined && notSimulated.test(name) && !request.worker.assigned.has(name))
    throw refusal(`variable "$${name}"`)
  return prefix === undefined ? undefined : families[prefix]!(request, name.slice(prefix.length))
}

/** Each configuration's texts, split once, because the log format is expanded for every request. */
const templates = new WeakMap<object, Map<string, string[]>>()

function templateOf(site: object, text: string): string[] {
  let known = templates.get(site)
  if (!known) templates.set(site, (known = new Map<string, string[]>()))
  if (!known.has(text)) known.set(text, text.split(variablePattern))
  return known.get(text)!
}

export function expand(
  request: Request,
  text: string,
  show = (value?: string): string => value ?? '',
  read = valueOf,
): string {
  if (!text.includes('$')) return text
  // The literal text, then the pattern's three groups, and so on.
  const parts: (string | undefined)[] = templateOf(request.worker.site, text)
  let expanded = parts[0]!
  for (let at = 1; at < parts.length; at += 4) {
    const digit = parts[at + 1]
    const value = digit ? request.captures[Number(digit)] : read(request, (parts[at] ?? parts[at + 2])!)
    expanded += show(value) + parts[at + 3]!
  }
  return expanded
}

function mapped(request: Request, map: Directive): string {
  const key = expand(request, map.words[0]!)
  const entries = (map.block ?? []).filter(({ words }) => words.length > 0)
  const entry =
    entries.find(({ name }) => name !== 'default' && name.replace(/^\\/, '').toLowerCase() === key.toLowerCase()) ??
    entries.find((each) => key !== '' && each.name[0] === '~' && capture(request, mapPattern(each), key)) ??
    entries.find(({ name }) => name === 'default')
  return expand(request, entry?.words[0] ?? '')
}

export function mapPattern(entry: Directive): Pattern {
  return patternOf(entry, entry.name.replace(/^~\*?/, ''), entry.name[1] === '*')
}

function rootOf({ blocks }: Request): Directive | undefined {
  for (const block of blocks) {
    const found = lastOf(block, 'alias') ?? lastOf(block, 'root')
    if (found) return found
  }
  return undefined
}

function documentRoot(request: Request): string {
  const directive = rootOf(request)
  const root = expand(request, directive?.words[0] ?? 'html')
  const absolute = root.startsWith('/') ? root : `/etc/nginx/${root}`
  return directive?.name === 'alias' ? absolute : absolute.replace(/\/$/, '')
}

/** Maps a URI to a file, by `root` or `alias`. */
export function fileOf(request: Request, uri: string): string {
  const directive = rootOf(request)
  if (directive?.name !== 'alias') return documentRoot(request) + uri
  let owner = request.location
  while (owner && !owner.block.includes(directive)) owner = owner.parent
  if (owner?.pattern) return documentRoot(request)
  return documentRoot(request) + (uri.startsWith(owner?.path ?? '') ? uri.slice(owner?.path.length) : uri)
}

/** The size of a message after its first line. */
export function wireLength(headers: Readonly<Record<string, string>>, body: Uint8Array | object | undefined): number {
  const lines = Object.entries(headers).reduce((sum, [name, value]) => sum + name.length + value.length + 4, 0)
  return lines + 2 + bodyBytes(body).length
}
