import type { DnsAttempt, DnsLookup, DnsServerView, DnsView } from '../../../../preload/contract/topics/node-network.ts'
import { isSystemNamespace } from '../../../api/machinery/system-namespace.ts'
import type { FlowObserver } from '../../../kernel/network/flow.ts'
import type { Network } from '../../../kernel/network/network.ts'
import type { NetworkStack } from '../../../kernel/network/stack.ts'
import { clientOf, RecentLog } from '../recent-log.ts'
import type { DnsQuestion, DnsReply } from './message.ts'

/** The queries of one lookup share this object. */
export type DnsSearch = Pick<DnsLookup, 'name' | 'candidates'>

/** `wanted` has the labels of recent lookups. Services of those names come first in a bounded list. */
type DescribeServer = (wanted: ReadonlySet<string>) => DnsServerView

const answersMax = 8
const serversMax = 10
const namesMax = 33
const nameLengthMax = 300

/** A cluster's recent lookups and its DNS servers, for the dashboard. */
export class LookupLog {
  readonly listeners = new Set<() => void>()
  readonly #recent = new RecentLog<DnsLookup>()
  readonly #lookups = new WeakMap<DnsSearch, DnsLookup>()
  readonly #servers = new Map<DescribeServer, string>()
  #lastServer: DnsView['servers'] = []

  readonly changed = (): void => {
    for (const listener of this.listeners) listener()
  }

  /** Returns the function to call when the server exits. */
  addServer(pod: string, describe: DescribeServer): () => void {
    this.#servers.set(describe, pod)
    this.changed()
    return () => {
      this.#servers.delete(describe)
      if (this.#servers.size === 0) this.#lastServer = [{ ...describe(new Set()), pod, running: false }]
      this.changed()
    }
  }

  begin(stack: NetworkStack, nameserver: string, { name, type }: DnsQuestion, search?: DnsSearch): DnsAttempt {
    const attempt: DnsAttempt = { name, type, nameserver, answers: [], plugins: [] }
    if (name.length > nameLengthMax) return attempt
    let lookup = search && this.#lookups.get(search)
    if (!lookup) {
      const candidates = search?.candidates.slice(0, namesMax) ?? [name]
      lookup = { client: clientOf(stack), name: search?.name ?? name, candidates, attempts: [] }
      if (search) this.#lookups.set(search, lookup)
      // A reverse query without a search is a tool's own, made to label an address.
      const user = !isSystemNamespace(stack.name) && (search !== undefined || type !== 'PTR')
      this.#recent.add(stack, lookup.name, user, lookup)
    }
    const retried = lookup.attempts.findIndex((each) => each.name === name)
    if (retried >= 0) lookup.attempts[retried] = attempt
    else if (lookup.attempts.length < namesMax) lookup.attempts.push(attempt)
    this.changed()
    return attempt
  }

  end(attempt: DnsAttempt, reply: DnsReply | undefined): void {
    attempt.status = reply?.status ?? 'no reply'
    attempt.answers = reply?.answers.slice(0, answersMax).map(({ data }) => data) ?? []
    attempt.leftLab = reply?.upstream
    attempt.service = reply?.service
    this.changed()
  }

  view(): DnsView {
    const lookups = this.#recent.list().map((lookup) => ({
      ...lookup,
      attempts: lookup.attempts.map((attempt) => ({ ...attempt, plugins: [...attempt.plugins] })),
    }))
    const wanted = new Set(lookups.flatMap(({ name }) => name.toLowerCase().split('.')))
    const servers = [...this.#servers]
      .slice(0, serversMax)
      .map(([describe, pod]) => ({ ...describe(wanted), pod, running: true }))
    return { lookups, servers: servers.length > 0 ? servers : this.#lastServer }
  }
}

/** Records in `attempt` what the network did to its packet, and passes everything on to `next`. */
export function observeAttempt(attempt: DnsAttempt, next?: FlowObserver): FlowObserver {
  return {
    note(part, machine, text, fact) {
      if (fact?.type === 'service') attempt.via = fact.name
      else if (fact?.type === 'policy') attempt.policies = fact.policies
      else if (fact) attempt.obstacle = fact.type
      next?.note(part, machine, text, fact)
    },
    routed(destination, obstacle) {
      attempt.obstacle ??= obstacle === 'no-host' && attempt.via === undefined ? 'no-rule' : obstacle
      next?.routed(destination, obstacle)
    },
  }
}

const logs = new WeakMap<Network, LookupLog>()

export function lookupLogOf(network: Network): LookupLog {
  let log = logs.get(network)
  if (!log) logs.set(network, (log = new LookupLog()))
  return log
}
