import { DialError, type Endpoint } from '../../kernel/network/connection.ts'
import type { NetworkStack } from '../../kernel/network/stack.ts'
import type { Random } from '../../kernel/random.ts'
import type { DnsHandler } from './answer-chain.ts'
import { nameserversOf, queryDns } from '../../node/network/dns/client.ts'
import { normalName, SetupError, zoneOf, type Directive } from './corefile.ts'
import { upstreamReply, type DnsQuestion } from '../../node/network/dns/message.ts'
import { parseIp } from '../../api/machinery/ip.ts'

export interface ForwardParts {
  readonly stack: NetworkStack
  readonly random: Pick<Random, 'below'>
  readonly readText: (path: string) => string
  /** Reports a failure to the errors plugin. */
  readonly failed: (question: DnsQuestion, error: string) => void
}

/**
 * CoreDNS's forward plugin: queries upstreams in its policy's order until one responds. A resolv.conf without name
 * servers represents the internet.
 */
export function forward(
  { args, block }: Directive,
  { stack, random, failed, readText }: ForwardParts,
  next: DnsHandler,
): DnsHandler {
  const [from = '.', ...to] = args
  const option = (name: string): readonly string[] =>
    block.filter(([word]) => word === name).flatMap(([, ...values]) => values)
  const except = option('except').map(normalName)
  const [policy = 'random'] = option('policy')
  const passedOn = option('next')
  const servers = to.flatMap((target) => upstreamsOf(target, readText))
  const concurrentMax = Math.min(Number(option('max_concurrent')[0]) || Infinity, concurrentLimit)
  let concurrent = 0
  let turn = 0
  const first = (): number =>
    policy === 'sequential' || servers.length < 2 ? 0 : policy === 'round_robin' ? turn++ : random.below(servers.length)
  return async (question) => {
    const name = normalName(question.name)
    if (zoneOf(name, [normalName(from)]) === undefined || zoneOf(name, except) !== undefined) return next(question)
    if (servers.length === 0) return upstreamReply
    if (concurrent >= concurrentMax) {
      failed(question, `concurrent queries exceeded maximum ${concurrentMax}`)
      return { status: 'REFUSED', answers: [] }
    }
    let error = ''
    for (let tried = 0, start = first(); tried < servers.length; tried++) {
      const { address, port } = servers[(start + tried) % servers.length]!
      try {
        concurrent++
        const reply = await queryDns(stack, address, { name: question.name, type: question.type }, port).finally(
          () => concurrent--,
        )
        return passedOn.includes(reply.status) ? await next(question) : reply
      } catch (reason) {
        error = `read udp ${stack.sourceAddressFor(address)}:${stack.ephemeralPort()}->${address}:${port}: ${reason instanceof DialError && reason.code === 'refused' ? 'read: connection refused' : 'i/o timeout'}`
      }
    }
    failed(question, error)
    return { status: 'SERVFAIL', answers: [], error }
  }
}

/** Further queries are REFUSED, which ends a forwarding loop that no loop plugin detects. */
const concurrentLimit = 1_000

function upstreamsOf(target: string, readText: ForwardParts['readText']): Endpoint[] {
  const bare = target.replace(/^(?:dns|tls):\/\//, '')
  const [, address = bare, port] = /^\[(.+)\](?::(\d+))?$/.exec(bare) ?? /^([^:]+):(\d+)$/.exec(bare) ?? []
  if (parseIp(address)) return [{ address, port: Number(port ?? (target.startsWith('tls:') ? 853 : 53)) }]
  try {
    return nameserversOf(readText(target)).map((each) => ({ address: each, port: 53 }))
  } catch {
    throw new SetupError(`plugin/forward: not an IP address or file: ${JSON.stringify(target)}`)
  }
}
