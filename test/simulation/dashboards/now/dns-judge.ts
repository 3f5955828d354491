import { onTestFinished } from 'vitest'
import { routerAddress } from '../../../../main/api/machinery/internet.ts'
import { RetryingSearch } from '../../../../main/kernel/network/retrying-search.ts'
import { dnsResolver } from '../../../../main/node/network/dns/client.ts'
import type { DnsFrame, DnsQuestion, DnsReply } from '../../../../main/node/network/dns/message.ts'
import { dnsLookups, dnsQueries } from '../../../../preload/contract/topics/network-tallies.ts'
import {
  lookupResults,
  missesOf,
  nameLines,
  pluginCounts,
  totalsOf,
} from '../../../../renderer/dashboards/dns/dns-figures.ts'
import { callerOf, callersOf } from '../../../../renderer/dashboards/node/traffic.ts'
import { isGap } from '../../../../renderer/dashboards/now/counts.ts'
import { between, countsBy, coveredMs, shownCounts, trendOf, type Span } from './network-counts.ts'
import type { NowJudge } from './reading.ts'

/** What a program's resolver asked for and got. */
interface Search {
  readonly client: string
  readonly name: string
  readonly candidates: readonly string[]
  readonly replies: { readonly at: number; readonly name: string; readonly reply: DnsReply | undefined }[]
  /** When the program stopped asking. One that never retries has stopped from the start. */
  stoppedAt: number
}

const isEmpty = (reply: DnsReply | undefined) => reply?.answers.length === 0 && /NXDOMAIN|NOERROR/.test(reply.status)

/** A search ends with an answer, or when each of its names has had an empty reply. An error counts once the program gives up. */
function read({ client, name, candidates, replies, stoppedAt }: Search) {
  const error = replies.find(({ reply }) => !isEmpty(reply) && !reply?.answers.length)
  const gaveUpAt = Math.max(error?.at ?? Infinity, stoppedAt)
  const isExhausted = (index: number) =>
    candidates.every((each) => replies.slice(0, index + 1).some((other) => other.name === each && isEmpty(other.reply)))
  const end = replies.find(({ at, reply }, index) => at <= gaveUpAt && (reply?.answers.length || isExhausted(index)))
  const isFound = Boolean(end?.reply?.answers.length)
  const at = end?.at ?? gaveUpAt
  const lookup =
    at === Infinity
      ? undefined
      : { at, client, name: (isFound ? end.name : name).replace('.svc.cluster.local', ''), isFailed: !isFound }
  return { lookup, misses: replies.filter((each) => each !== end && isEmpty(each.reply)) }
}

const lookUps = 'wget -qO- kube-dns.kube-system:9153/metrics >/dev/null; nslookup nowhere; nslookup nowhere.invalid'

/** Counts lookups in the clients' resolver, and queries by the packets on the network. */
export const judge: NowJudge = {
  setup: [`kubectl run asker --image=busybox -- sh -c 'while true; do ${lookUps}; sleep 11; done'`],
  start({ cluster }) {
    const { kernel, network } = cluster
    const begun: Span[] = [{ from: kernel.now(), to: Infinity }]
    const searches = new Map<object, Search>()
    const { query } = dnsResolver
    onTestFinished(() => void (dnsResolver.query = query))
    dnsResolver.query = (stack, server, question, search, ...rest) => {
      const asking = query(stack, server, question, search, ...rest)
      if (stack.network !== network || server === routerAddress || question.type !== 'A') return asking
      const { name } = question
      const key = search ?? question
      if (!searches.has(key)) {
        const own: Search = { name, candidates: [name], ...search, client: stack.name, replies: [], stoppedAt: 0 }
        searches.set(key, own)
        if (search instanceof RetryingSearch) {
          own.stoppedAt = Infinity
          search.whenOver(() => (own.stoppedAt = kernel.now()))
        }
      }
      const note = (reply?: DnsReply) => searches.get(key).replies.push({ at: kernel.now(), name, reply })
      asking.then(note, () => note())
      return asking
    }

    const serving: Span[] = []
    /** Until when each server may repeat a reply. */
    const caches = new Map<object, Map<string, number>>()
    const createStack = network.createStack.bind(network)
    network.createStack = (...given) => {
      const stack = createStack(...given)
      const listen = stack.listen.bind(stack)
      stack.listen = (port, ...rest) => {
        const close = listen(port, ...rest)
        if (port !== 53) return close
        const span = { from: kernel.now(), to: Infinity }
        serving.push(span)
        caches.set(stack, new Map())
        return () => {
          span.to = Math.min(span.to, kernel.now())
          close()
        }
      }
      return stack
    }
    const asked = new Map<string, DnsQuestion>()
    const replies: { at: number; plugin: string }[] = []
    network.onDelivery(({ message, from, to, fromPort, toPort, fromDialer, sentAt: at }) => {
      if (message.kind !== 'dns') return
      if (fromDialer) return void asked.set(`${from.name} ${fromPort}`, (message.body as DnsFrame).question)
      const { name, type } = asked.get(`${to.name} ${toPort}`)
      // The Corefile keeps the cluster's names out of the cache, and any other name in it for 30 seconds.
      if (name.endsWith('.cluster.local')) return void replies.push({ at, plugin: 'kubernetes' })
      const cache = caches.get(from)
      const isCached = cache.get(`${type} ${name}`) > at
      if (!isCached) cache.set(`${type} ${name}`, at + 30_000)
      replies.push({ at, plugin: isCached ? 'cache' : 'forward' })
    })

    return ({ from, to, tally, check }) => {
      const all = [...searches.values()].map(read)
      const lookups = all.flatMap(({ lookup }) => lookup ?? [])
      const recent = between(lookups, from, to)
      const view = tally(dnsLookups, { trendOf: { result: lookupResults } })
      const lines = nameLines(undefined, view.rows)
      check('the gap in lookups', isGap(view), false)
      check('the totals', totalsOf(lines), {
        lookups: recent.length,
        failed: recent.filter(({ isFailed }) => isFailed).length,
      })
      check(
        'the names',
        shownCounts(
          lines.flatMap(({ key, served, failed }) => [
            { key, count: served.count },
            { key: `${key} failed`, count: failed.count },
          ]),
        ),
        countsBy(recent, ({ name, isFailed }) => (isFailed ? `${name} failed` : name)),
      )
      for (const line of lines) {
        const ofName = recent.filter(({ name }) => name === line.key)
        check(
          `the callers of ${line.key}`,
          shownCounts(callersOf([line])),
          countsBy(ofName, ({ client }) => callerOf(client)),
        )
      }
      const misses = all.flatMap((each) => each.misses)
      check('the misses', missesOf(view.rows).count, between(misses, from, to).length)
      check(
        'the trend',
        view.trend.map((step) => step && step.count),
        trendOf(lookups, begun, to),
      )
      const queries = tally(dnsQueries)
      check('the gap in queries', isGap(queries), coveredMs(serving, from, to) === 0)
      check(
        'the plugins',
        shownCounts(pluginCounts([], queries.rows)),
        countsBy(between(replies, from, to), ({ plugin }) => plugin),
      )
    }
  },
}
