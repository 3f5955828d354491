import { capitalized } from '../../../preload/contract/letter-case.ts'
import { attemptText, lookupOutcome, partyName, replyText } from '../../../preload/contract/network-wording.ts'
import type {
  DnsAttempt,
  DnsLookup,
  DnsServer,
  DnsServiceRecord,
} from '../../../preload/contract/topics/node-network.ts'
import { counted } from '../../../main/text/number.ts'
import { isSystemService, type Story } from '../node/story.ts'

export const isSystemRecord = ({ namespace, name }: DnsServiceRecord): boolean =>
  isSystemService(`${namespace}/${name}`)

/** Without a lookup, the records of the user's Services or else the system's, in the form of answered queries. */
export function standingRecords(server: DnsServer | undefined): DnsAttempt[] {
  const all = server?.services ?? []
  const own = all.filter((each) => !isSystemRecord(each))
  return (own.length > 0 ? own : all).map(({ namespace, name, data }) => ({
    name: `${name}.${namespace}.svc.${server?.domain}`,
    type: 'A',
    nameserver: '',
    answers: [data === 'None' ? 'pod IPs' : data],
    plugins: ['kubernetes'],
    service: `${namespace}/${name}`,
  }))
}

export function idleStory(server: DnsServer | undefined): Story {
  if (!server?.running)
    return { mark: 'failed', headline: 'No CoreDNS is running,', reason: 'so pods cannot look up names.', steps: [] }
  if (!server.synced)
    return { mark: 'pending', headline: 'CoreDNS has not read the Services yet.', reason: '', steps: [] }
  return {
    mark: 'running',
    headline: `Read ${counted(server.serviceCount, 'Service')} from the API server, to answer for their names.`,
    reason: 'No lookup by your pods is recorded.',
    steps: [],
  }
}

const marks = { answered: 'running', failed: 'failed', 'left the lab': 'unknown' } as const

/** Step 0 is the search list, and step n the nth attempt. */
export function lookupStory(lookup: DnsLookup): Story {
  const { client, name, candidates, attempts } = lookup
  const { result, headline, reason } = lookupOutcome(lookup)
  const search =
    candidates.length > 1
      ? `The search list in its /etc/resolv.conf made ${candidates.length} names to try.`
      : 'It used no search list for this name.'
  return {
    mark: marks[result],
    headline,
    reason,
    steps: [
      `${capitalized(partyName(client))} looked up “${name}”. ${search}`,
      ...attempts.map((each) => `${each.name}: ${replyText(each)}. ${attemptText(each)}`),
    ],
  }
}
