import { nameKind } from '../../../main/api/machinery/internet.ts'
import type { DnsAttempt, DnsServiceRecord, DnsView } from '../../../preload/contract/topics/node-network.ts'
import { counted } from '../../shared/format/number.ts'
import { clientName, obstacleTexts } from '../node/obstacles.ts'
import { briefError, hiddenReason, nameIn, type Story } from '../node/story.ts'

export type Lookup = DnsView['lookups'][number]
export type Server = DnsView['servers'][number]

/** NXDOMAIN is an ordinary step of a search, and no failure of DNS. */
export const hasFailed = ({ status, obstacle }: DnsAttempt): boolean =>
  obstacle !== undefined || /SERVFAIL|REFUSED|no reply/.test(status ?? '')

/** The attempt that explains a lookup's result. */
export function decisiveAttempt({ attempts }: Lookup): DnsAttempt | undefined {
  return (
    attempts.find(({ answers }) => answers.length > 0) ??
    attempts.find(hasFailed) ??
    attempts.find(({ service }) => service) ??
    attempts.at(-1)
  )
}

export function replyText(attempt: DnsAttempt | undefined): string {
  if (!attempt) return 'not tried'
  const { answers, status, obstacle } = attempt
  if (answers.length > 0) return `${answers[0]}${answers.length > 1 ? ', …' : ''}`
  return status === 'NOERROR' ? 'no records' : (status ?? (obstacle ? 'no reply' : 'waiting'))
}

/** A Service that has the name which was not found, in a namespace that was not tried. */
export function namesake(lookup: Lookup, server: Server | undefined): DnsServiceRecord | undefined {
  const { attempts, name } = lookup
  if (attempts.some((each) => each.status !== 'NXDOMAIN' || each.service)) return undefined
  if (!attempts.some(({ plugins }) => plugins.at(-1) === 'kubernetes')) return undefined
  const wasTried = (each: DnsServiceRecord): boolean =>
    attempts.some((attempt) => attempt.name.startsWith(`${each.name}.${each.namespace}.svc.`))
  return server?.services.find((each) => each.name === name.toLowerCase() && !wasTried(each))
}

export function attemptText(attempt: DnsAttempt, showsCauses: boolean): string {
  const { answers, obstacle, policies, nameserver, service, status, rewritten, error, type } = attempt
  const plugin = attempt.plugins.at(-1)
  const owner = service && `Service ${nameIn(service)} in namespace ${service.split('/')[0]}`
  const prefix = rewritten ? `The name was rewritten to ${rewritten}. ` : ''
  if (answers.length > 0)
    return `${prefix}${plugin ? `The ${plugin} plugin` : nameserver} answered${owner ? ` from ${owner}` : ''}.`
  if (!showsCauses) return hiddenReason
  if (policies?.length && obstacle)
    return `NetworkPolicy ${policies.join(', ')} dropped the query before it reached CoreDNS.`
  if (obstacle === 'no-endpoints')
    return `The query to ${nameserver} was rejected, because no CoreDNS pod was ready behind that Service.`
  if (obstacle) return `The query to ${nameserver} never reached CoreDNS. ${obstacleTexts[obstacle][1]}`
  if (error) return `The ${plugin} plugin failed: ${briefError(error)}.`
  if (status === undefined || status === 'no reply') return `${nameserver} has not replied.`
  if (!attempt.server) return `It asked ${nameserver}, which is not the cluster’s DNS and knows no Services.`
  if (attempt.unhandled || !plugin) return 'Nothing in the Corefile handles this name.'
  if (status === 'SERVFAIL' && plugin === 'kubernetes')
    return 'The kubernetes plugin has not been able to read the Services from the API server.'
  if (hasFailed(attempt)) return `The ${plugin} plugin replied ${status}.`
  if (owner) return `${owner} exists, but has no such ${type} record. A headless Service lists only its ready pods.`
  if (plugin === 'cache') return 'The cache plugin repeated an earlier reply without records.'
  if (plugin === 'forward')
    return `${prefix}No earlier plugin serves this name, so the forward plugin sent it upstream.`
  return `${prefix}The ${plugin} plugin has no ${status === 'NOERROR' ? `${type} record for this name` : 'such name'}.`
}

/** Before the first lookup, a few of the server's records, in the form of answered queries. */
export function standingRecords(server: Server | undefined): DnsAttempt[] {
  return (server?.services ?? []).slice(0, 4).map(({ namespace, name, data }) => ({
    name: `${name}.${namespace}.svc.${server!.domain}`,
    type: 'A',
    nameserver: '',
    answers: [data === 'None' ? 'pod IPs' : data],
    plugins: ['kubernetes'],
    service: `${namespace}/${name}`,
  }))
}

function idleStory(server: Server | undefined): Story {
  if (!server?.running)
    return { mark: 'failed', headline: 'No CoreDNS is running,', reason: 'so pods cannot look up names.', steps: [] }
  if (!server.synced)
    return { mark: 'pending', headline: 'CoreDNS has not read the Services yet.', reason: '', steps: [] }
  return {
    mark: 'running',
    headline: `Read ${counted(server.serviceCount, 'Service')} from the API server, to answer for their names.`,
    reason: 'None of your pods has looked one up yet.',
    steps: [],
  }
}

/** Step 0 is the search list, and step n the nth attempt. */
export function dnsStory(lookup: Lookup | undefined, server: Server | undefined, showsCauses: boolean): Story {
  const attempt = lookup && decisiveAttempt(lookup)
  if (!lookup || !attempt) return idleStory(server)
  const { client, name, candidates, attempts, time } = lookup
  const who = clientName(client)
  const steps = [
    `${who} looks up “${name}”. ${candidates.length > 1 ? `The search list in its /etc/resolv.conf makes ${candidates.length} names to try.` : 'It uses no search list for this name.'}`,
    ...attempts.map((each) => `${each.name}: ${replyText(each)}. ${attemptText(each, showsCauses)}`),
  ]
  const why = attemptText(attempt, showsCauses)
  const story = (mark: Story['mark'], headline: string, reason: string): Story => ({
    mark,
    headline,
    reason,
    time,
    steps,
  })
  if (attempt.answers.length > 0)
    return story(
      'running',
      `${who} looked up “${name}” and got ${replyText(attempt)}.`,
      `${attempt.name.length > name.length ? `Its search list added ${attempt.name.slice(name.length)}. ` : ''}${why}`,
    )
  if (!attempt.status && !attempt.obstacle) return story('pending', `${who} is looking up “${name}”.`, '')
  const headline = `${who} could not resolve “${name}”.`
  if (!showsCauses || hasFailed(attempt) || attempt.service || !attempt.server) return story('failed', headline, why)
  const other = namesake(lookup, server)
  if (other)
    return story(
      'failed',
      headline,
      `That Service is in namespace ${other.namespace}, which is not in the pod’s search list. Use ${other.name}.${other.namespace}.`,
    )
  if (attempts.some(({ leftLab }) => leftLab) && nameKind(name) === 'public')
    return story(
      'unknown',
      `${who} looked up “${name}”, which CoreDNS forwarded out of the cluster.`,
      'The internet’s DNS is not simulated.',
    )
  const reachedRecords = attempts.some(({ plugins }) => plugins.at(-1) === 'kubernetes')
  return story(
    'failed',
    headline,
    attempts.length > 1 && reachedRecords ? `No Service had any of the ${attempts.length} names that it tried.` : why,
  )
}
