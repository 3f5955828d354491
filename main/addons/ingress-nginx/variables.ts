import type { Call } from '../shared/routing/dialect.ts'
import type { Settings } from './settings.ts'

const trusted = ({ headers }: Call, settings: Settings, name: string): string | undefined =>
  settings['use-forwarded-headers'] ? headers[`x-forwarded-${name}`] : undefined

export const clientScheme = (call: Call, settings: Settings): string => trusted(call, settings, 'proto') ?? call.scheme

export const clientPort = (call: Call, settings: Settings): string =>
  trusted(call, settings, 'port') ?? String(call.port)

export const clientHost = (call: Call, settings: Settings): string =>
  trusted(call, settings, 'host')?.split(',')[0] ?? call.headers.host ?? call.host

/** nginx's variables, and two values that the controller's Lua code computes. */
const variables = new Map<string, (call: Call, settings: Settings) => string>([
  ['args', ({ query }) => query.slice(1)],
  ['host', ({ host }) => host],
  ['http_accept', ({ headers }) => headers.accept ?? ''],
  ['http_host', ({ headers }) => headers.host ?? ''],
  ['is_args', ({ query }) => (query.length > 1 ? '?' : '')],
  ['pass_access_scheme', clientScheme],
  ['pass_server_port', clientPort],
  ['request_uri', ({ request }) => request.path],
  ['scheme', ({ scheme }) => scheme],
  ['uri', ({ path }) => path],
  ['redirect_host', (call, settings) => clientHost(call, settings).split(':')[0]!],
  ['trimmed_request_uri', ({ request }) => request.path.replace(/\/$/, '')],
])

const reference = /\$(\d|\w+)/g

export function unknownVariable(text: string): string | undefined {
  return [...text.matchAll(reference)].find(([, name]) => !/\d/.test(name![0]!) && !variables.has(name!))?.[0]
}

export function expand(
  text: string,
  call: Call,
  settings: Settings,
  groups: readonly (string | undefined)[] = [],
): string {
  return text.replace(
    reference,
    (_, name: string) => variables.get(name)?.(call, settings) ?? groups[Number(name)] ?? '',
  )
}
