/** A call's trace as a sequence of moves between parties, and of decisions. */
import type { CallParty } from '../../../../preload/contract/call-picture.ts'
import { hasFailed, replyText as answerText } from '../../../../preload/contract/network-wording.ts'
import { statusLine } from '../../../kernel/http1.ts'
import { CallTrace } from '../../../kernel/network/call-trace.ts'
import { hostPort, type Endpoint } from '../../../kernel/network/connection.ts'
import { endOf, type Hop, type Party } from '../../../kernel/network/hop.ts'
import { code, prose, unmarked } from '../../../text/marked-text.ts'
import { askingField, fieldIn, type SnapshotAtCall } from './fields.ts'
import { describe } from './hop-commands.ts'
import {
  balancerWords,
  lookupWords,
  lossWords,
  policyWords,
  serviceWords,
  sourceWords,
  type HopWords,
} from './hop-words.ts'
import {
  entryTitle,
  idOf,
  innerCalls,
  isRelay,
  markedActor,
  markedParty,
  markedTitle,
  objectAt,
  partyTitle,
  podOf,
  serviceHopOf,
  statusOf,
  targetName,
  titleOf,
} from './names.ts'
import { answerWords, proxyPassWords, proxyWords, tlsWords } from './server-words.ts'
import type { Lookup } from '../../../kernel/network/lookup.ts'

export interface Move {
  readonly type: 'request' | 'reply'
  readonly to: CallParty
  /** Empty if nothing came back. */
  readonly text: string
  readonly failed: boolean
}

export interface HopDecision {
  readonly type: 'decision'
  readonly call: CallTrace
  readonly party: CallParty
  readonly words: HopWords
  /** It changed nothing that the reader asked about, so it stands inside its neighbour. */
  readonly isMinor: boolean
}

const replies: Readonly<Record<string, string>> = {
  refused: 'refused',
  unreachable: 'no route to host',
  lost: 'connection closed',
  'not-tls': 'not TLS',
  'tls-refused': 'TLS alert',
}

function replyText(call: CallTrace): string {
  const { end, request, server } = call
  if (end?.type === 'status') return statusLine(end.status)
  if (end?.type === 'cut') return `${end.status}, incomplete`
  if (end && end.type !== 'closed') return replies[end.type] ?? ''
  if (request || !server) return ''
  return call.hasFailed ? 'login refused' : 'connected'
}

/** A retry or a loop is drawn once. */
const isRepeat = (a: CallTrace, b: CallTrace): boolean =>
  targetName(a) === targetName(b) &&
  a.request?.method === b.request?.method &&
  a.request?.path === b.request?.path &&
  a.dialed?.port === b.dialed?.port &&
  endOf(a.hops)?.obstacle?.type === endOf(b.hops)?.obstacle?.type &&
  replyText(a) === replyText(b)

const lostQuery = ({ client, program, startedAt }: CallTrace, hops: readonly Hop[]): CallTrace =>
  Object.assign(new CallTrace(client, program, startedAt), {
    protocol: 'udp',
    dialed: serviceHopOf({ hops })?.from ?? endOf(hops)!.destination,
    hops,
  })

export class Sequence {
  readonly client: CallParty
  readonly items: (Move | HopDecision)[] = []
  readonly #parties = new Map<string, CallParty>()
  readonly #atCall: SnapshotAtCall

  constructor(call: CallTrace, atCall: SnapshotAtCall) {
    this.#atCall = atCall
    const { client, program } = call
    const pod = podOf(client)
    const place = client.machine === 'host' ? 'outside the cluster' : `on ${client.machine}`
    const detail = program && pod ? `in ${titleOf(pod)}` : place
    this.client = { type: 'client', title: program || partyTitle(client), detail, object: pod }
    this.#add(call, this.client, true)
  }

  get decisions(): HopDecision[] {
    return this.items.filter((item) => item.type === 'decision')
  }

  #party(party: CallParty): CallParty {
    const key = JSON.stringify(party)
    if (!this.#parties.has(key)) this.#parties.set(key, party)
    return this.#parties.get(key)!
  }

  #serverOf(call: CallTrace, party: Party | undefined, { address }: Endpoint): CallParty {
    if (!party) return this.#party({ type: 'rule', title: address, detail: 'no pod or machine' })
    const title = entryTitle(call)
    const entry = call.proxied?.gateway ?? call.proxied?.source
    if (title)
      return this.#party({
        type: 'proxy',
        title: unmarked(title),
        detail: `proxy on ${party.machine}`,
        object: entry ? idOf(entry) : podOf(party),
      })
    const detail = party.pod ? `on ${party.machine}` : party.address
    return this.#party({ type: 'server', title: partyTitle(party), detail, object: podOf(party) })
  }

  #decide(call: CallTrace, party: CallParty, words: HopWords, isMinor = false): void {
    this.items.push({ type: 'decision', call, party, words, isMinor })
  }

  #add(call: CallTrace, from: CallParty, isFirst: boolean, note = ''): void {
    const { lookup, dialed, hops, request, declaredIn } = call
    const atCall = this.#atCall
    if (declaredIn && dialed) {
      const owner = idOf(declaredIn)
      const title = request ? `${request.method} ${request.path}` : 'Opens a connection'
      const sentence = prose`${markedTitle(owner)} defines this call to port ${dialed.port}.`
      this.#decide(call, from, {
        type: 'declared',
        actor: titleOf(owner),
        title,
        detail: `on port ${dialed.port}`,
        sentence,
        field: askingField(call, atCall),
        command: describe(owner),
      })
    }
    if (lookup) {
      if (!dialed && lookup.lost) this.#add(lostQuery(call, lookup.lost), from, false, 'DNS query')
      else if (!dialed && isFirst) this.#ask(lookup, from)
      const words = lookupWords(call, lookup, from, atCall)
      this.#decide(call, from, words, call.isAddressKept || (lookup.fromHosts !== undefined && !words.field))
    }
    if (!dialed || hops.length === 0) return
    let label = isFirst && request ? `${request.method} ${request.host}${request.path}` : note
    let at = from
    const move = (to: CallParty, endpoint: Endpoint): CallParty => {
      const address = hostPort(endpoint)
      const parts = [
        label,
        label.includes(endpoint.address) ? '' : address,
        call.isReused && at === from ? 'reused' : '',
      ]
      if (to !== at) this.items.push({ type: 'request', to, text: parts.filter(Boolean).join(' · '), failed: false })
      label = ''
      return (at = to)
    }
    if (call.isForwarded) {
      const tunnel = this.#party({ type: 'rule', title: 'Port forward', detail: 'API server, kubelet' })
      const { party: chosen } = endOf(hops)!
      const forwards = prose`The port forward sends every connection to ${chosen ? markedParty(chosen) : 'one pod'}.`
      const sentence = prose`${forwards} The kubelet connected to ${code('localhost')} inside that pod, so no Service rule or NetworkPolicy applied.`
      this.#decide(call, move(tunnel, dialed), {
        type: 'forward',
        actor: 'kubelet',
        title: 'Tunnel into the pod',
        detail: 'no Service rule, no policy',
        sentence,
        route: `nodes/${chosen?.machine}`,
      })
    }
    const { party, destination, obstacle, source } = endOf(hops)!
    const server = (): CallParty => move(this.#serverOf(call, party, destination), destination)
    const pass = (hop: Hop): void => {
      if (hop.type === 'service' || hop.type === 'balancer') {
        const object = objectAt('Service', hop.name)
        const isRule = hop.type === 'service'
        const names = isRule
          ? { title: titleOf(object), detail: `a rule on ${hop.machine}` }
          : { title: 'Load balancer', detail: hop.from.address }
        this.#decide(
          call,
          move(this.#party({ type: 'rule', ...names, object }), hop.from),
          isRule ? serviceWords(hop, call, atCall) : balancerWords(hop, source, atCall),
        )
      } else if (hop.type === 'host-port') {
        const node = this.#party({ type: 'rule', title: 'Host port', detail: `a rule on ${hop.machine}` })
        const pod = podOf(party)
        this.#decide(call, move(node, hop.from), {
          type: hop.type,
          actor: hop.machine,
          title: `hostPort ${hop.from.port} → ${hop.to!.port}`,
          detail: 'to the pod on this node',
          sentence: prose`${code(hop.machine)} passed the connection to the pod that has this ${code('hostPort')}.`,
          field: pod && fieldIn(pod, 'spec.containers', atCall),
          command: pod && describe(pod),
        })
      } else if (hop.type === 'masquerade') this.#decide(call, at, sourceWords(hop, serviceHopOf(call), atCall), true)
      // A policy also drops a packet that no rule translated, and allowing that would not help.
      else if (hop.type === 'policy' && obstacle?.type !== 'no-rule')
        this.#decide(call, hop.direction === 'egress' ? from : server(), policyWords(hop, atCall))
    }
    hops.forEach(pass)
    const last = this.decisions.at(-1)
    if (!obstacle) this.#serve(call, server(), from)
    else if (last?.call !== call || !last.words.failed) this.#decide(call, server(), lossWords(call))
    this.items.push({ type: 'reply', to: from, text: replyText(call), failed: call.hasFailed })
  }

  /** A lookup that is the whole call shows its queries. */
  #ask({ attempts }: Lookup, client: CallParty): void {
    for (const attempt of attempts) {
      const { type, name, server, via, nameserver, status } = attempt
      const object = via ? objectAt('Service', via) : undefined
      const to = this.#party({ type: 'server', title: server ? 'CoreDNS' : 'Name server', detail: nameserver, object })
      const text = status && status !== 'no reply' ? answerText(attempt) : ''
      this.items.push(
        { type: 'request', to, text: `${type} ${name}`, failed: false },
        { type: 'reply', to: client, text, failed: hasFailed(attempt) },
      )
    }
  }

  #serve(call: CallTrace, server: CallParty, client: CallParty): void {
    if (call.serverName !== undefined || call.end?.type === 'not-tls') {
      const words = tlsWords(call, markedActor(client))
      this.#decide(call, call.end?.type === 'untrusted' ? client : server, words, !words.failed)
      if (words.failed) return
    }
    const inner = innerCalls(call)
    for (const part of call.served)
      if (part instanceof CallTrace) {
        const alike = inner.filter((each) => isRepeat(each, part))
        if (part === alike.at(-1)) this.#add(part, server, false, alike.length > 1 ? `last of ${alike.length}` : '')
      } else if (part.type === 'proxy' && (part.outcome === 'forwarded' || inner.length === 0))
        this.#decide(call, server, proxyWords(part, call, this.#atCall))
      else if (part === call.decision('proxy-pass')) this.#decide(call, server, proxyPassWords(call, this.#atCall))
    // A relay's answer follows from its last call, and its arrow says it.
    const last = inner.at(-1)
    const isPassedOn =
      isRelay(call) && last && (statusOf(last) === statusOf(call) || (call.hasFailed && statusOf(last) === undefined))
    if (call.end?.type === 'cut' || (!call.proxied && !isPassedOn)) this.#decide(call, server, answerWords(call))
  }
}
