import type { HistoryRecord } from '../../../preload/contract/history.ts'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import {
  attemptText,
  lookupOutcome,
  partyName,
  replyText,
  shownName,
} from '../../../preload/contract/network-wording.ts'
import type {
  DnsAttempt,
  DnsLookup,
  DnsServer,
  DnsServiceRecord,
} from '../../../preload/contract/topics/node-network.ts'
import { code, prose, unmarked, type Prose } from '../../../main/text/marked-text.ts'
import { isSystemService } from '../../shared/api/system-names.ts'
import type { Story } from '../node/story.ts'
import { tense } from '../picture/tense.ts'

export const isSystemRecord = ({ namespace, name }: DnsServiceRecord): boolean =>
  isSystemService(`${namespace}/${name}`)

/** A Service whose name CoreDNS learned or forgot. */
export interface NameChange {
  readonly namespace: string
  readonly name: string
  readonly isLearned: boolean
}

export function nameChangeOf({ facts: { key, effect } }: HistoryRecord<'request'>): NameChange {
  const [namespace = '', name = ''] = key.split('/').slice(-2)
  return { namespace, name, isLearned: effect === 'created' }
}

export const fullName = (
  { name, namespace }: Pick<NameChange, 'name' | 'namespace'>,
  server: DnsServer | undefined,
): string => `${name}.${namespace}.svc.${server?.domain ?? 'cluster.local'}`

export const answerOf = ({ data }: DnsServiceRecord): string => (data === 'None' ? 'pod IPs' : data)

export const clusterNameserver = (server: DnsServer | undefined): string | undefined =>
  server?.services.find(({ namespace, name }) => namespace === 'kube-system' && name === 'kube-dns')?.data

const pluginRoles: Readonly<Record<string, string>> = {
  cache: 'recent replies',
  rewrite: 'changes names',
  template: 'made-up replies',
  hosts: 'fixed names',
  forward: 'other names',
}
export const pluginRole = (plugin: string, server: DnsServer | undefined): string | undefined =>
  plugin === 'kubernetes' ? `*.${server?.domain ?? 'cluster.local'}` : pluginRoles[plugin]

/** Lists a changed name and then the records of the user's other Services, in the form of answered queries. */
export function standingRecords(server: DnsServer | undefined, change: NameChange): DnsAttempt[] {
  const query = { type: 'A', nameserver: '', plugins: ['kubernetes'] }
  const recordOf = (service: DnsServiceRecord): DnsAttempt => ({
    ...query,
    name: fullName(service, server),
    answers: [answerOf(service)],
    service: `${service.namespace}/${service.name}`,
  })
  const all = server?.services ?? []
  const own = all.filter((each) => !isSystemRecord(each))
  const name = fullName(change, server)
  const known = all.find((each) => fullName(each, server) === name)
  const changed = change.isLearned
    ? recordOf(known ?? { ...change, data: 'its address' })
    : { ...query, name, answers: [], status: 'NXDOMAIN' }
  return [changed, ...own.filter((each) => each !== known).map(recordOf)]
}

export function nameChangeStory({ namespace, name, isLearned }: NameChange): Story {
  const service = prose`Service ${code(shownName(`${namespace}/${name}`))}`
  const text = isLearned
    ? prose`CoreDNS learned the name of the new ${service} from the API server.`
    : prose`CoreDNS forgot the name of ${service}, because the Service was deleted.`
  return { mark: 'completed', text, steps: [] }
}

function namesText({ services, serviceCount }: DnsServer): Prose {
  const own = services.filter((each) => !isSystemRecord(each))
  const [knows, answers] = tense(['knows', 'answers'], ['knew', 'answered'])
  if (serviceCount > services.length) return `CoreDNS ${knows} the names of ${serviceCount} Services.`
  if (own.length > 1) return `CoreDNS ${knows} the names of your ${own.length} Services.`
  const [only] = own
  if (!only) return `CoreDNS ${knows} only the names of the system’s Services.`
  const name = code(only.namespace === 'default' ? only.name : `${only.name}.${only.namespace}`)
  return prose`CoreDNS ${answers} the name ${name} with ${only.data === 'None' ? 'the IPs of its pods' : code(only.data)}.`
}

export function standingStory(server: DnsServer | undefined): Story {
  if (!server?.running) {
    const known = server ? 'CoreDNS knew these names before it stopped. ' : ''
    const text = tense(`${known}No CoreDNS is running, so pods cannot look up names.`, 'No CoreDNS was running.')
    return { mark: 'failed', text, steps: [] }
  }
  if (!server.synced) return { mark: 'pending', text: 'CoreDNS has not read the Services yet.', steps: [] }
  if (server.serviceCount === 0)
    return { mark: 'pending', text: `CoreDNS ${tense('knows', 'knew')} the name of no Service.`, steps: [] }
  return { mark: 'running', text: namesText(server), steps: [] }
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
    text: headline,
    cause: result === 'answered' ? undefined : reason,
    steps: [
      unmarked(prose`${capitalized(partyName(client))} looked up “${name}”. ${search}`),
      ...attempts.map((each) => `${each.name}: ${replyText(each)}. ${unmarked(attemptText(each))}`),
    ],
  }
}
