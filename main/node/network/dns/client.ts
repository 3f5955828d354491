import { isInternetAddress, routerAddress } from '../../../api/machinery/internet.ts'
import type { CallOrigin } from '../../../kernel/network/call-watcher.ts'
import type { Connection } from '../../../kernel/network/connection.ts'
import type { FlowObserver } from '../../../kernel/network/flow.ts'
import { RetryingSearch } from '../../../kernel/network/retrying-search.ts'
import type { NetworkStack } from '../../../kernel/network/stack.ts'
import { isLabelQuery, lookupLogOf, observeAttempt, type DnsSearch } from './lookup-log.ts'
import { reportLookup, reportLostLookup } from './report-lookup.ts'
import { upstreamReply, type DnsFrame, type DnsQuestion, type DnsReply } from './message.ts'

/** How long to wait for a response before closing the socket. */
const timeoutMs = 5_000
const upstreamMs = 1

/**
 * Sends one UDP query to one name server. Rejects with DialError if the port is closed or there is no response in 5 s.
 * Implements the runtime's Resolver.
 */
export const dnsResolver = {
  query(
    stack: NetworkStack,
    server: string,
    question: DnsQuestion,
    search?: DnsSearch,
    observer?: FlowObserver,
    origin?: CallOrigin,
  ): Promise<DnsReply> {
    // A node's own lookups do not involve the cluster's DNS, which a user who types one needs to learn.
    if (!stack.parent && server === routerAddress && !origin?.command)
      return queryDns(stack, server, question, 53, observer)
    const log = lookupLogOf(stack.network)
    const attempt = log.begin({ stack, origin, call: observer?.call }, server, question, search)
    const call = log.callOf(attempt)
    const { name, type } = question
    const reply = queryDns(stack, server, { name, type, attempt }, 53, observeAttempt(attempt, call, observer), origin)
    log.check(attempt)
    const end = (answer: DnsReply | undefined): void => {
      log.end(attempt, answer)
      if (server !== routerAddress && !isLabelQuery({ stack, origin }, type, search))
        log.counter.replied(stack, question, search ?? { name, candidates: [name] }, answer)
    }
    reply.then(
      (answer) => {
        end(answer)
        reportLookup({ stack, origin, call }, question, search, answer)
      },
      () => {
        end(undefined)
        reportLostLookup({ stack, origin, call }, question, search)
      },
    )
    return reply
  },

  /** Sends a query whose answer nobody reads. It is no part of a lookup's record, or of a story. */
  send(stack: NetworkStack, server: string, question: DnsQuestion): void {
    queryDns(stack, server, question).catch(() => undefined)
  },
}

/** Like `dnsResolver.query`, but not shown on the DNS dashboard. */
export async function queryDns(
  stack: NetworkStack,
  server: string,
  question: DnsQuestion,
  port = 53,
  observer?: FlowObserver,
  origin?: CallOrigin,
): Promise<DnsReply> {
  const { network } = stack
  const isUpstream = server === routerAddress || (isInternetAddress(server) && !network.stackAt(server))
  if (isUpstream && port === 53 && network.allowsEgress(stack, { address: server, port }, 'udp'))
    return new Promise((resolve) => network.kernel.schedule(upstreamMs, () => resolve(upstreamReply)))
  const frame: DnsFrame = { question }
  const label = `${question.type} ${question.name}`
  const query = { kind: 'dns', label, bytes: question.name.length + 18, body: frame } as const
  const connection = await stack.dial({ address: server, port }, 'udp', query, undefined, observer, origin)
  return answerOn(connection, stack)
}

function answerOn(connection: Connection, stack: NetworkStack): Promise<DnsReply> {
  return new Promise((resolve, reject) => {
    const timer = stack.network.kernel.schedule(timeoutMs, () => {
      connection.close()
      reject(
        new Error(
          `read udp ${connection.local.address}:${connection.local.port}->${connection.dialed.address}:53: i/o timeout`,
        ),
      )
    })
    connection.onMessage((message) => {
      timer.cancel()
      connection.close()
      resolve(message.body as DnsReply)
    })
    connection.onClose((reason) => {
      timer.cancel()
      if (reason !== 'closed')
        reject(
          new Error(
            `read udp ${connection.local.address}:${connection.local.port}->${connection.dialed.address}:53: connection refused`,
          ),
        )
    })
  })
}

/** The contents of resolv.conf. */
export interface ResolverConfig {
  readonly servers: readonly string[]
  readonly searches: readonly string[]
  /** `ndots:5` … */
  readonly options: readonly string[]
}

/**
 * The names to query, in order. Search domains come first unless the name has at least `ndots` dots. A name with a
 * trailing dot is not searched.
 */
export function candidateNames(name: string, config: ResolverConfig): string[] {
  if (name.endsWith('.')) return [name.slice(0, -1)]
  const ndots = Number(config.options.find((option) => option.startsWith('ndots:'))?.slice('ndots:'.length) ?? 1)
  const searched = config.searches.map((domain) => `${name}.${domain}`)
  return name.split('.').length - 1 >= ndots ? [name, ...searched] : [...searched, name]
}

/**
 * Resolves a name to IPv4 addresses like the C library. Returns an empty list if it has none, and rejects if no server
 * responds.
 */
export async function resolve(stack: NetworkStack, config: ResolverConfig, name: string): Promise<readonly string[]> {
  let failure: unknown = new Error(`lookup ${name}: no such host`)
  const search = new RetryingSearch(name, candidateNames(name, config))
  for (const candidate of search.candidates) {
    let answered = false
    for (const server of config.servers) {
      try {
        const reply = await dnsResolver.query(stack, server, { name: candidate, type: 'A' }, search)
        answered = true
        const addresses = reply.answers.filter((record) => record.type === 'A').map((record) => record.data)
        if (addresses.length > 0) return addresses
        const alias = reply.answers.find((record) => record.type === 'CNAME')
        if (alias) return await resolve(stack, { ...config, searches: [] }, `${alias.data}.`)
        break
      } catch (error) {
        failure = error
      }
    }
    if (answered) continue
    search.end()
    throw failure
  }
  search.end()
  return []
}

/** Reads a resolv.conf as the kubelet does: the last `search` line counts, and the other lines add up. */
export function parseResolvConf(text: string): ResolverConfig {
  const lines = text.split('\n').map((line) => line.trim().split(/\s+/))
  const values = (keyword: string): string[][] =>
    lines.filter(([first]) => first === keyword).map(([, ...rest]) => rest)
  return {
    servers: nameserversOf(text),
    searches: (values('search').at(-1) ?? []).map((domain) => domain.replace(/\.$/, '')).filter(Boolean),
    options: values('options').flat(),
  }
}

export function nameserversOf(resolvConf: string): string[] {
  return [...resolvConf.matchAll(/^[ \t]*nameserver[ \t]+(\S+)/gm)].map((match) => match[1]!)
}
