import { decodeBase64Text } from '../../../api/machinery/codec/base64.ts'
import type { RateLimitFilter, RouteFilter } from '../../../../preload/contract/topics/routing.ts'
import { networkContains, parseCidr, parseIp, widthOf, type IpNetwork } from '../../../api/machinery/ip.ts'
import type { Answer, Call } from './dialect.ts'

type FilterOf<T> = Extract<RouteFilter, { type: T }>

const bucketsMax = 10_000
const networks = new WeakMap<readonly string[], IpNetwork[]>()

export function inRanges(ranges: readonly string[], address: string): boolean {
  let parsed = networks.get(ranges)
  if (!parsed) {
    parsed = ranges.flatMap((range) => {
      const single = parseIp(range)
      return single ? { address: single, prefixLength: widthOf(single) } : (parseCidr(range) ?? [])
    })
    networks.set(ranges, parsed)
  }
  const ip = parseIp(address)
  return ip !== undefined && parsed.some((network) => networkContains(network, ip))
}

export function checkSource({ allow, deny }: FilterOf<'source'>, { client }: Call): Answer | undefined {
  const denied = deny && inRanges(deny, client)
  if (!denied && (!allow || inRanges(allow, client))) return undefined
  const text = `${client} is ${denied ? 'in the deny list' : 'not in the allow list'}`
  return { outcome: 'forbidden', status: 403, text }
}

export function checkBodySize({ maxBytes }: FilterOf<'body-size'>, { request }: Call): Answer | undefined {
  const { body, headers } = request
  const bytes = body instanceof Uint8Array ? body.length : Number(headers['content-length'] ?? 0)
  if (!(bytes > maxBytes)) return undefined
  const text = `the body has ${bytes} bytes, and the limit is ${maxBytes}`
  return { outcome: 'too-large', status: 413, text, detail: { type: 'body-size', bytes } }
}

export function credentialsOf(header = ''): [user: string, password: string] | undefined {
  const encoded = /^Basic +(\S+)$/i.exec(header)?.[1]
  try {
    const text = decodeBase64Text(encoded ?? '')
    const colon = text.indexOf(':')
    return colon > 0 ? [text.slice(0, colon), text.slice(colon + 1)] : undefined
  } catch {
    return undefined
  }
}

/** A preview does not verify the password, because that takes the proxy's CPU time. */
export function checkCredentials(
  { realm, users, waivedFor }: FilterOf<'basic-auth'>,
  call: Call,
  verify: (password: string, hash: string) => Promise<boolean>,
): Answer | undefined | Promise<Answer | undefined> {
  if (waivedFor && !checkSource({ type: 'source', ...waivedFor }, call)) return undefined
  const refuse = (type: 'no-credentials' | 'unknown-user' | 'wrong-password', text: string): Answer => ({
    outcome: 'unauthorized',
    status: 401,
    text,
    headers: { 'www-authenticate': `Basic realm="${realm}"` },
    detail: { type },
  })
  const credentials = credentialsOf(call.headers.authorization)
  if (!credentials) return refuse('no-credentials', 'the request has no credentials')
  const [user, password] = credentials
  call.user = user
  if (!Object.hasOwn(users, user)) return refuse('unknown-user', `there is no user ${user}`)
  if (call.preview) return undefined
  return verify(password, users[user]!).then((matches) =>
    matches ? undefined : refuse('wrong-password', `the password of ${user} is wrong`),
  )
}

export class RateLimits {
  readonly #buckets = new Map<string, { excess: number; at: number }>()

  check({ zone, requests, perSeconds, burst, status, exempt }: RateLimitFilter, call: Call): Answer | undefined {
    if (call.preview || (exempt && inRanges(exempt, call.client))) return undefined
    const key = `${zone} ${call.client}`
    const bucket = this.#buckets.get(key)
    const leaked = bucket ? ((call.startedAt - bucket.at) * requests) / (perSeconds * 1000) : 0
    const excess = bucket ? Math.max(0, bucket.excess - leaked + 1) : 0
    if (excess > burst) {
      const text = `the client sent more than ${requests} requests in ${perSeconds} s, with a burst of ${burst}`
      return { outcome: 'rate-limited', status, text, detail: { type: 'rate-limit', zone, excess } }
    }
    if (!bucket && this.#buckets.size >= bucketsMax) this.#buckets.delete(this.#buckets.keys().next().value!)
    this.#buckets.set(key, { excess, at: call.startedAt })
    return undefined
  }
}
