import type {
  DnsAttempt,
  DnsLookup,
  DnsServer,
  DnsServerView,
  DnsServiceRecord,
  DnsView,
} from '../../../../preload/contract/topics/node-network.ts'
import { nameKind } from '../../../api/machinery/internet.ts'
import type { CallSource } from '../../../kernel/network/call-watcher.ts'
import type { FlowObserver } from '../../../kernel/network/flow.ts'
import type { Network } from '../../../kernel/network/network.ts'
import { shortText } from '../../../kernel/short-text.ts'
import { LookupCounter } from './lookup-counter.ts'
import type { DnsQuestion, DnsReply } from './message.ts'
import type { CallTrace } from '../../../kernel/network/call-trace.ts'
import { endOf } from '../../../kernel/network/hop.ts'

/** The queries of one lookup share this object. */
export type DnsSearch = Pick<DnsLookup, 'name' | 'candidates'>

/** A lookup that the resolver and the server still fill in. */
export interface OpenLookup extends DnsSearch {
  readonly source: CallSource
  readonly attempts: DnsAttempt[]
  readonly call: CallTrace | undefined
}

/** `wanted` has the labels of a name. Services of those names come first in a bounded list. */
type DescribeServer = (wanted: ReadonlySet<string>) => DnsServerView

const answersMax = 8
const serversMax = 10
const servicesMax = 8
const errorMax = 170
const namesMax = 33
const nameLengthMax = 300

/** A reverse query without a search is a tool's own, made to label an address. */
export const isLabelQuery = ({ origin }: CallSource, type: string, search: DnsSearch | undefined): boolean =>
  !search && type === 'PTR' && origin?.argv?.[0] !== 'dig'

/** A cluster's lookups in progress and its DNS servers, for the history and the dashboard. */
export class LookupLog {
  readonly counter: LookupCounter
  readonly listeners = new Set<() => void>()
  /** Called whenever all of a lookup's queries so far have an outcome. It must only read. */
  onOutcome: ((lookup: OpenLookup) => void) | undefined
  readonly #lookups = new WeakMap<DnsSearch | DnsAttempt, OpenLookup>()
  readonly #servers = new Map<DescribeServer, string>()
  #lastServer: DnsServer | undefined

  constructor(network: Network) {
    this.counter = new LookupCounter(network.kernel)
  }

  readonly changed = (): void => {
    for (const listener of this.listeners) listener()
  }

  /** Returns the function to call when the server exits. */
  addServer(pod: string, describe: DescribeServer): () => void {
    this.#servers.set(describe, pod)
    this.changed()
    return () => {
      this.#servers.delete(describe)
      if (this.#servers.size === 0) this.#lastServer = { ...describe(new Set()), pod, running: false }
      this.changed()
    }
  }

  begin(source: CallSource, nameserver: string, { name, type }: DnsQuestion, search?: DnsSearch): DnsAttempt {
    const attempt: DnsAttempt = { name, type, nameserver, answers: [], plugins: [] }
    if (name.length > nameLengthMax || isLabelQuery(source, type, search)) return attempt
    let lookup = search && this.#lookups.get(search)
    if (!lookup) {
      const candidates = search?.candidates.slice(0, namesMax) ?? [name]
      const own = { name: search?.name ?? name, attempts: [] }
      const call = (source.origin ?? source.call) && source.stack.network.calls.lookingUp(source, own)
      lookup = { source, name: own.name, candidates, attempts: own.attempts, call }
      if (search) this.#lookups.set(search, lookup)
    }
    this.#lookups.set(attempt, lookup)
    const { attempts } = lookup
    const retried = attempts.findIndex((each) => each.name === name)
    if (retried < 0 && attempts.length < namesMax) attempts.push(attempt)
    else if (attempts[retried]?.answers.length === 0) attempts[retried] = attempt
    return attempt
  }

  callOf(attempt: DnsAttempt): CallTrace | undefined {
    return this.#lookups.get(attempt)?.call
  }

  end(attempt: DnsAttempt, reply: DnsReply | undefined): void {
    attempt.status = reply?.status ?? 'no reply'
    attempt.answers = reply?.answers.slice(0, answersMax).map(({ data }) => data) ?? []
    attempt.leftLab = reply?.upstream
    attempt.service = reply?.service
    this.check(attempt)
  }

  /** Reports the attempt's lookup unless a query is pending. A lost query is known before the client gives up. */
  check(attempt: DnsAttempt): void {
    const lookup = this.#lookups.get(attempt)
    if (!lookup || lookup.attempts.some(({ status, obstacle }) => !status && !obstacle)) return
    this.onOutcome?.(lookup)
  }

  /** A copy that does not change, with the Services that bear on the lookup. */
  snapshot(lookup: OpenLookup, decisive: DnsAttempt): DnsLookup {
    const { source, name, candidates } = lookup
    const client = source.stack.party()
    const attempts = lookup.attempts.map((attempt) => ({
      ...attempt,
      plugins: [...attempt.plugins],
      error: attempt.error && shortText(attempt.error, errorMax),
    }))
    const wanted = new Set([...name.toLowerCase().split('.'), decisive.service?.split('/')[1] ?? ''])
    const servers = [...this.#servers]
    const [describe, pod = ''] = servers.find(([, each]) => each === decisive.server) ?? servers[0] ?? []
    const server = describe ? { ...describe(wanted), pod, running: true } : this.#lastServer
    const rank = (service: DnsServiceRecord): number =>
      4 * Number(`${service.namespace}/${service.name}` === decisive.service) +
      2 * Number(wanted.has(service.name)) +
      Number(client.pod?.startsWith(`${service.namespace}/`) ?? false)
    const services = server?.services.toSorted((a, b) => rank(b) - rank(a)).slice(0, servicesMax) ?? []
    const isPublic = nameKind(name) === 'public'
    return { client, name, candidates, attempts, isPublic, server: server && { ...server, services } }
  }

  view(): DnsView {
    const servers = [...this.#servers]
      .slice(0, serversMax)
      .map(([describe, pod]) => ({ ...describe(new Set()), pod, running: true }))
    return { servers: servers.length === 0 && this.#lastServer ? [this.#lastServer] : servers }
  }
}

/** Records in `attempt` what the network did to its packet, and passes everything on to `next`. */
export function observeAttempt(attempt: DnsAttempt, call: CallTrace | undefined, next?: FlowObserver): FlowObserver {
  return {
    call,
    routed(flow) {
      if (flow.service) attempt.via = flow.service.name
      attempt.obstacle ??= endOf(flow.hops)?.obstacle
      if (attempt.obstacle && call?.lookup) call.lookup.lost ??= flow.hops
      next?.routed?.(flow)
    },
  }
}

const logs = new WeakMap<Network, LookupLog>()

export function lookupLogOf(network: Network): LookupLog {
  let log = logs.get(network)
  if (!log) logs.set(network, (log = new LookupLog(network)))
  return log
}
