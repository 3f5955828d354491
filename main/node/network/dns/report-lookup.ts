import type { CallSource } from '../../../kernel/network/call-watcher.ts'
import type { DnsSearch } from './lookup-log.ts'
import type { DnsQuestion, DnsReply } from './message.ts'

/** Searches that have had their outcome. BusyBox's nslookup asks for every candidate, even after an answer. */
const reported = new WeakSet<DnsSearch>()
const aliases = new WeakMap<DnsSearch, string>()
/** Many names have no IPv6 address, so a failed AAAA query means nothing. */
const mayFail = (type: string): boolean => type === 'A' || type === 'SRV'

/** Tells the network's watcher how the lookup of an address or a service ended, once a reply decides that. */
export function reportLookup(
  source: CallSource,
  { name, type }: DnsQuestion,
  search: DnsSearch = { name, candidates: [name] },
  { status, answers, error }: DnsReply,
): void {
  const { watcher } = source.stack.network
  if (!mayFail(type) && type !== 'AAAA') return
  if (answers.some((record) => record.type === type)) {
    reported.add(search)
    return watcher?.lookedUp(source, search.name, 'resolved')
  }
  const alias = answers.findLast((record) => record.type === 'CNAME')?.data.replace(/\.$/, '')
  if (alias !== undefined) aliases.set(search, alias)
  const isFinal = name === search.candidates.at(-1) || status === 'SERVFAIL' || status === 'REFUSED'
  if (!mayFail(type) || !isFinal || reported.has(search)) return
  reported.add(search)
  source.origin?.causes?.unresolved(search.name)
  watcher?.lookedUp(source, search.name, { status, alias: aliases.get(search), error })
}

const lost = new WeakSet<DnsSearch>()

/** Tells the watcher that a query got no reply, once for each search. */
export function reportLostLookup(source: CallSource, { name, type }: DnsQuestion, search: DnsSearch | undefined): void {
  if (!mayFail(type) || (search && (lost.has(search) || reported.has(search)))) return
  if (search) lost.add(search)
  source.origin?.causes?.unresolved(search?.name ?? name)
  source.stack.network.watcher?.lookupLost(source, search?.name ?? name)
}
