import { dnsLookups, type LookupResult } from '../../../../preload/contract/topics/network-tallies.ts'
import { nameKind } from '../../../api/machinery/internet.ts'
import type { Kernel } from '../../../kernel/kernel.ts'
import { RetryingSearch } from '../../../kernel/network/retrying-search.ts'
import type { NetworkStack } from '../../../kernel/network/stack.ts'
import { Scope } from '../../../kernel/scope.ts'
import type { TallyOf } from '../../../kernel/tally.ts'
import type { DnsSearch } from './lookup-log.ts'
import type { DnsQuestion, DnsReply } from './message.ts'

interface Progress {
  /** The replies without records, by the name that was tried. */
  readonly missed: Map<string, DnsReply>
  isCounted: boolean
}

/** After these, a client may ask again, or ask another server. */
const retriedResults: ReadonlySet<LookupResult> = new Set(['no reply', 'SERVFAIL', 'REFUSED'])

/**
 * Counts each lookup once, by what its client got in the end, and the misses of its search list apart from it. If a retry
 * gets no further, the first failure counts.
 */
export class LookupCounter {
  readonly #tally: TallyOf<typeof dnsLookups>
  readonly #progress = new WeakMap<DnsSearch, Progress>()

  constructor(kernel: Kernel) {
    // Clients go on asking while no server runs, so this count never ends.
    this.#tally = kernel.tallies.open(dnsLookups, 'cluster', new Scope())
  }

  /** `reply` is undefined if none came. */
  replied(client: NetworkStack, { name, type }: DnsQuestion, search: DnsSearch, reply: DnsReply | undefined): void {
    // Many names have no IPv6 address, so only an answer to that question means something.
    if (type === 'AAAA' && !reply?.answers.length) return
    const progress = this.#progress.get(search) ?? { missed: new Map(), isCounted: false }
    this.#progress.set(search, progress)
    const result = resultOf(name, search, reply, progress)
    const spanId = client.network.kernel.trace.current
    const count = (): void => {
      if (result !== 'miss') {
        if (progress.isCounted) return
        progress.isCounted = true
      }
      const found = result === 'answered' ? name : ''
      this.#tally.add({ result, client: client.name, name: search.name, found }, 0, spanId)
    }
    if (retriedResults.has(result) && search instanceof RetryingSearch) search.whenOver(count)
    else count()
  }
}

function resultOf(name: string, search: DnsSearch, reply: DnsReply | undefined, progress: Progress): LookupResult {
  if (!reply) return 'no reply'
  if (reply.answers.length > 0) return 'answered'
  if (reply.status === 'SERVFAIL' || reply.status === 'REFUSED') return reply.status
  const { missed, isCounted } = progress
  missed.set(name, reply)
  if (isCounted || search.candidates.some((each) => !missed.has(each))) return 'miss'
  const replies = [...missed.values()]
  if (replies.some(({ upstream }) => upstream) && nameKind(search.name) === 'public') return 'left the lab'
  return replies.some(({ status }) => status === 'NOERROR') ? 'no records' : 'NXDOMAIN'
}
