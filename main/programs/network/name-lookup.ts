import { nameKind } from '../../api/machinery/internet.ts'
import { parseIp } from '../../api/machinery/ip.ts'
import { RetryingSearch } from '../../kernel/network/retrying-search.ts'
import type { DnsReply, NameSearch, ProcessContext } from '../../node/runtime/processes/program.ts'
import { numericHost } from './numeric-host.ts'

/** resolv.conf as the C library reads it. */
export interface ResolvConf {
  readonly servers: readonly string[]
  readonly searches: readonly string[]
  readonly ndots: number
  readonly timeoutMs: number
  readonly attempts: number
}

export type LookupResult =
  | { readonly found: true; readonly name: string; readonly addresses: readonly string[] }
  /** `upstream`: the name reached the name server outside the lab, so it may exist on the internet. */
  | {
      readonly found: false
      readonly reason: 'not-found' | 'try-again'
      readonly upstream?: boolean
      /** The name that a CNAME record led to, which has no address. */
      readonly alias?: string
    }

export function readResolvConf(context: ProcessContext): ResolvConf {
  const servers: string[] = []
  let searches: string[] = []
  let ndots = 1
  let timeoutMs = 5000
  let attempts = 2
  let text = ''
  try {
    text = context.files.readText('/etc/resolv.conf')
  } catch {
    // Without resolv.conf, the server list stays empty.
  }
  const { env } = context
  const overrides = [
    env.has('LOCALDOMAIN') ? `search ${env.get('LOCALDOMAIN')}` : '',
    `options ${env.get('RES_OPTIONS') ?? ''}`,
  ]
  for (const line of [...text.split('\n'), ...overrides]) {
    const [keyword, ...values] = line.trim().split(/\s+/)
    const server = keyword === 'nameserver' ? numericHost(values[0] ?? '') : undefined
    if (server !== undefined) servers.push(server)
    else if (keyword === 'search' || keyword === 'domain') searches = values
    else if (keyword === 'options') {
      for (const option of values) {
        const [name, value] = option.split(':')
        const number = parseInt(value ?? '') || 0
        if (name === 'ndots') ndots = Math.min(number, 15)
        if (name === 'timeout') timeoutMs = Math.min(Math.max(number, 1), 30) * 1000
        if (name === 'attempts') attempts = Math.min(number, 5)
      }
    }
  }
  return { servers: servers.slice(0, 3), searches, ndots, timeoutMs, attempts }
}

export function isAddress(text: string): boolean {
  return parseIp(text) !== undefined
}

/** Returns the names to query, in order, after applying the search list and ndots. */
export function candidates(name: string, conf: ResolvConf): string[] {
  if (name.endsWith('.')) return [name.slice(0, -1)]
  const dots = name.split('.').length - 1
  const searched = conf.searches.map((domain) => `${name}.${domain}`.replace(/\.+$/, ''))
  return dots >= conf.ndots ? [name, ...searched] : [...searched, name]
}

/**
 * Resolves a name as getaddrinfo does: IP literal, /etc/hosts, then DNS with the search list. Returns IPv6 addresses
 * only if there are no IPv4 addresses.
 */
export async function lookUp(context: ProcessContext, name: string): Promise<LookupResult> {
  const address = numericHost(name)
  return address === undefined ? goLookUp(context, name) : { found: true, name, addresses: [address] }
}

/**
 * Like `lookUp`, but as in Go's own resolver, a short form such as `127.1` is a name. With `asksIpv6`, an
 * AAAA query goes with each A query.
 */
export async function goLookUp(context: ProcessContext, name: string, asksIpv6 = false): Promise<LookupResult> {
  if (isAddress(name)) return { found: true, name, addresses: [name] }
  const fromFile = hostsEntry(context, name)
  const source = { stack: context.stack, origin: context }
  const { calls, watcher } = context.stack.network
  if (fromFile) {
    calls.lookingUp(source, { name, fromHosts: fromFile, attempts: [] })
    return { found: true, name, addresses: [fromFile] }
  }
  const conf = readResolvConf(context)
  let reason: 'not-found' | 'try-again' = 'not-found'
  // No query is sent, so the resolver cannot report this failure.
  if (conf.servers.length === 0 && context.facts?.pod && nameKind(name) !== 'public')
    watcher?.lookedUp({ ...source, call: calls.lookingUp(source, { name, attempts: [] }) }, name, {
      status: 'NXDOMAIN',
    })
  // With dnsPolicy Default, the pod's resolv.conf lists no name server, so external names are treated as sent upstream.
  if (conf.servers.length === 0 && nameKind(name) !== 'cluster') return { found: false, reason, upstream: true }
  let upstream = false
  const musl = usesMusl(context)
  const asTyped = name.replace(/\.$/, '')
  const all = candidates(name, conf)
  // musl skips the search list for a name with at least `ndots` dots.
  const names = musl && all[0] === asTyped ? [asTyped] : all
  const search = new RetryingSearch(name, names, context.scope)
  let searching = true
  let alias: string | undefined
  try {
    for (const candidate of names) {
      if (!searching && candidate !== asTyped) continue
      const asking = askServers(context, conf, candidate, 'A', search)
      // The answer would change nothing, so the query is sent only while a capture can show it.
      if (asksIpv6 && context.stack.network.taps.size > 0 && conf.servers[0])
        context.resolver?.send?.(context.stack, conf.servers[0], { name: candidate, type: 'AAAA' })
      const reply = await asking
      if (typeof reply === 'string') {
        reason = 'try-again'
        if (musl || (reply === 'refused' && candidate !== asTyped)) break
        // glibc abandons the search list, but still tries the name without a suffix.
        if (candidate !== asTyped) searching = false
        continue
      }
      const addresses = addressesIn(reply)
      if (addresses.length > 0) return { found: true, name: candidate, addresses }
      alias ??= aliasIn(reply)
      if (candidate === name.replace(/\.$/, '')) upstream = 'upstream' in reply
      if (isFailure(reply)) reason = 'try-again'
      if (reply.status === 'REFUSED' && candidate !== asTyped) searching = false
      // The name may exist with only IPv6 addresses, so query AAAA too.
      if (reply.status !== 'NOERROR' || !hasIpv6(context)) continue
      const others = await ask(context, conf, candidate, 'AAAA', search)
      if (others && addressesIn(others).length > 0)
        return { found: true, name: candidate, addresses: addressesIn(others) }
    }
  } finally {
    search.end()
  }
  context.causes?.unresolved(name)
  return { found: false, reason, upstream, ...(alias === undefined ? {} : { alias }) }
}

export function aliasIn({ answers }: DnsReply): string | undefined {
  return answers.findLast(({ type }) => type === 'CNAME')?.data.replace(/\.$/, '')
}

function addressesIn({ answers }: DnsReply): string[] {
  return answers.filter(({ type }) => type === 'A' || type === 'AAAA').map(({ data }) => data)
}

function hasIpv6({ stack }: ProcessContext): boolean {
  return stack.addresses.some((address) => address.includes(':'))
}

type NoReply = 'timeout' | 'refused'

const isFailure = ({ status }: DnsReply): boolean => status === 'SERVFAIL' || status === 'REFUSED'
const usesMusl = ({ files }: ProcessContext): boolean => files.exists('/etc/alpine-release')

/** Queries the configured name servers as the C library does. Returns undefined if none replies. */
export async function ask(
  context: ProcessContext,
  conf: ResolvConf,
  name: string,
  type: string,
  search?: NameSearch,
): Promise<DnsReply | undefined> {
  const reply = await askServers(context, conf, name, type, search)
  return typeof reply === 'string' ? undefined : reply
}

async function askServers(
  context: ProcessContext,
  conf: ResolvConf,
  name: string,
  type: string,
  search?: NameSearch,
): Promise<DnsReply | NoReply> {
  const { servers, timeoutMs, attempts } = conf
  const musl = usesMusl(context)
  let outcome: DnsReply | NoReply = 'refused'
  for (let attempt = 0; attempt < attempts && servers.length > 0; attempt++) {
    if (musl) {
      // musl queries all servers in parallel, and its timeout covers all attempts.
      const replies = servers.map((server) => askServer(context, server, name, type, timeoutMs / attempts, search))
      const first = await Promise.race(replies)
      if (first && !isFailure(first)) return first
      const answered = (await Promise.all(replies)).find((reply) => reply && !isFailure(reply))
      if (answered) return answered
      outcome = 'timeout'
      continue
    }
    for (const [index, server] of servers.entries()) {
      const seconds = index === 0 ? timeoutMs / 1000 : Math.floor(((timeoutMs / 1000) << index) / servers.length)
      const reply = await exchange(context, server, name, type, Math.max(1, seconds) * 1000, search)
      if (typeof reply !== 'string' && !isFailure(reply)) return reply
      if (typeof reply !== 'string' || outcome === 'refused') outcome = reply
    }
  }
  return outcome
}

/** Sends one query to one server. Returns undefined on a timeout; a refused connection is not reported separately. */
export async function askServer(
  context: ProcessContext,
  server: string,
  name: string,
  type: string,
  timeoutMs: number,
  search?: NameSearch,
): Promise<DnsReply | undefined> {
  const deadline = context.clock.now() + timeoutMs
  const reply = await exchange(context, server, name, type, timeoutMs, search)
  if (reply === 'refused') await context.sleep(Math.max(0, deadline - context.clock.now()))
  return typeof reply === 'string' ? undefined : reply
}

/** Queries one server with retries, printing each failed attempt to standard output as BIND's tools do. */
export async function askWithTries(
  context: ProcessContext,
  server: string,
  question: { readonly name: string; readonly type: string },
  tries: number,
  timeoutMs = 5_000,
  search?: NameSearch,
): Promise<DnsReply | undefined> {
  for (let left = tries; left > 0; left--) {
    const reply = await exchange(context, server, question.name, question.type, timeoutMs, search)
    if (typeof reply !== 'string') return reply
    const why = reply === 'refused' ? 'connection refused' : 'timed out'
    await context.stdout.write(`;; communications error to ${server}#53: ${why}\n`)
  }
  return undefined
}

/** Sends one DNS query. A Service without endpoints refuses it at once, whereas a NetworkPolicy makes it time out. */
function exchange(
  context: ProcessContext,
  server: string,
  name: string,
  type: string,
  timeoutMs: number,
  search?: NameSearch,
): Promise<DnsReply | NoReply> {
  return new Promise((resolve) => {
    const timer = context.clock.after(timeoutMs, () => resolve('timeout'))
    const settle = (reply: DnsReply | NoReply): void => {
      timer.cancel()
      context.clock.after(0, () => resolve(reply))
    }
    context.resolver
      ?.query(context.stack, server, { name, type }, search, undefined, context)
      .then(settle, (error: Error) => {
        if (error.message.endsWith('connection refused')) settle('refused')
      })
  })
}

export function hostsEntry(context: ProcessContext, name: string): string | undefined {
  let text = ''
  try {
    text = context.files.readText('/etc/hosts')
  } catch {
    return name === 'localhost' ? '127.0.0.1' : undefined
  }
  for (const line of text.split('\n')) {
    const [address, ...names] = line.split('#')[0]!.trim().split(/\s+/)
    if (address !== undefined && isAddress(address) && names.some((each) => each.toLowerCase() === name.toLowerCase()))
      return address
  }
  return undefined
}
