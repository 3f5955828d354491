import { parseIp } from '../../api/machinery/ip.ts'
import type { DialError, Protocol } from '../../kernel/network/connection.ts'
import type { FlowStep } from '../../kernel/network/flow.ts'
import type { NetworkStack } from '../../kernel/network/stack.ts'
import { candidateNames, dnsResolver, nameserversOf, type ResolverConfig } from '../../node/network/dns/client.ts'
import type { Host } from '../host/host.ts'

/** The source and destination of a packet trace. */
export interface PacketQuery {
  /** The source pod on the node, as `namespace/name`. If absent, the source is the node itself. */
  readonly pod?: string
  /** The destination's address or DNS name. */
  readonly name: string
  readonly port: number
  readonly protocol: Protocol
}

/** A network hop or a DNS query. */
export interface PacketStep extends Omit<FlowStep, 'part'> {
  readonly part: FlowStep['part'] | 'lookup'
}

/** The result of the connection attempt, or the reason that none was made. */
export type PacketOutcome = 'connected' | DialError['code'] | 'no-such-pod' | 'no-such-name'

/**
 * Traces a connection from a node or one of its pods. It resolves the name as a pod would, with real DNS traffic, then
 * evaluates every rule on the path without opening a connection. `onStep` is called for each step.
 */
export async function followPacket(
  host: Host,
  { pod, name, port, protocol }: PacketQuery,
  onStep: (step: PacketStep) => void,
): Promise<PacketOutcome> {
  const source = sourceOf(host, pod)
  if (!source) return 'no-such-pod'
  const address = parseIp(name) === undefined ? await lookUp(host, source.stack, source.namespace, name, onStep) : name
  if (address === undefined) return 'no-such-name'
  const { steps, outcome } = source.stack.network.follow(source.stack, { address, port }, protocol)
  for (const step of steps) onStep(step)
  return outcome
}

/** The network stack of the node, or of one of its pods. */
function sourceOf(
  host: Host,
  from: string | undefined,
): { readonly stack: NetworkStack; readonly namespace: string } | undefined {
  const { stack } = host.facts.machine
  if (from === undefined) return { stack, namespace: 'default' }
  const [namespace, pod] = from.includes('/') ? (from.split('/') as [string, string]) : ['default', from]
  const found = host.facts.interfaces?.().find((each) => each.namespace === namespace && each.pod === pod)
  const own = found && stack.network.stackAt(found.addresses[0]!, stack)
  return own && { stack: own, namespace }
}

/** Resolves a name as a pod in that namespace would, and reports each query. Returns undefined if it has no address. */
async function lookUp(
  host: Host,
  stack: NetworkStack,
  namespace: string,
  name: string,
  onStep: (step: PacketStep) => void,
): Promise<string | undefined> {
  const config = resolverConfig(host, namespace)
  const [server = '127.0.0.1'] = config.servers
  const say = (text: string): void => onStep({ part: 'lookup', machine: stack.machine, text: `dns ${server}: ${text}` })
  const search = { name, candidates: candidateNames(name, config) }
  for (const candidate of search.candidates) {
    try {
      const reply = await dnsResolver.query(stack, server, { name: candidate, type: 'A' }, search)
      const records = reply.answers.map(({ type, data }) => `${type} ${data}`).join(', ')
      say(`${candidate}: ${reply.status}${records === '' ? '' : ` ${records}`}`)
      const found = reply.answers.find(({ type }) => type === 'A')
      if (found) return found.data
    } catch (error) {
      say(`${candidate}: ${(error as Error).message}`)
      return undefined
    }
  }
  return undefined
}

/** Without a cluster DNS server, pods use the node's name servers. */
function resolverConfig({ facts, files }: Host, namespace: string): ResolverConfig {
  const { servers = [], domain = '' } = facts.clusterDns?.() ?? {}
  if (servers.length > 0) {
    const searches = domain === '' ? [] : [`${namespace}.svc.${domain}`, `svc.${domain}`, domain]
    return { servers: [...servers], searches, options: ['ndots:5'] }
  }
  const path = '/etc/resolv.conf'
  const text = files.find(path)?.kind === 'file' ? files.readText(path) : ''
  return { servers: nameserversOf(text), searches: [], options: [] }
}
