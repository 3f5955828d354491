import { dnsQueries } from '../../../preload/contract/topics/network-tallies.ts'
import { InformerSet } from '../../api/client/informer.ts'
import type { ApiClient } from '../../api/client/contract.ts'
import { textResponse, type HttpResponse } from '../../kernel/http.ts'
import { serveWeb } from '../../kernel/web-server.ts'
import type { Connection, Protocol } from '../../kernel/network/connection.ts'
import type { TallyOf } from '../../kernel/tally.ts'
import type { DaemonHost } from '../../node/network/daemon-host.ts'
import { answerChain, type DnsHandler, type ChainParts } from './answer-chain.ts'
import { informerRecords, type InformerRecords } from './cluster-records.ts'
import { normalName, zoneOf, type Directive, type ServerBlock } from './corefile.ts'
import type { DnsFrame, DnsQuestion, DnsReply } from '../../node/network/dns/message.ts'
import { lookupLogOf } from '../../node/network/dns/lookup-log.ts'
import { metricsText } from './metrics.ts'
import { serverView } from './server-view.ts'
import { validateCorefile } from './corefile-validation.ts'

export interface DnsServerOptions {
  /** Called only if the Corefile has the kubernetes plugin. */
  readonly client: () => ApiClient
  readonly readText: (path: string) => string
  /** Prints a log line. If unset, output is discarded. */
  readonly print?: (line: string) => void
  /** Called when the loop plugin receives its own probe, with the directive that forwarded it. */
  readonly onLoop?: (forward: Directive | undefined) => void
}

interface ActiveBlock extends ServerBlock {
  readonly answer: DnsHandler
  /** Whether the log plugin logs this response. */
  readonly isLogged: (name: string, reply: DnsReply) => boolean
  readonly isShuffled: boolean
}

/** The simulated processing time of a query. */
const answerMs = 0.15
const loopProbeMs = 30_000

/**
 * The CoreDNS server: answers queries over UDP and TCP, and serves /health, /ready and /metrics, as its Corefile
 * specifies.
 */
export class DnsServer {
  readonly #host: DaemonHost
  readonly #options: DnsServerOptions
  readonly #queries: TallyOf<typeof dnsQueries>
  /** Zones by the names of the loop plugin's probes. */
  readonly #probes = new Map<string, string>()
  #blocks: readonly ActiveBlock[] = []
  #records: InformerRecords | undefined
  #scope: DaemonHost['scope'] | undefined
  #readyScope: DaemonHost['scope'] | undefined

  constructor(host: DaemonHost, options: DnsServerOptions) {
    this.#host = host
    this.#options = options
    this.#queries = host.kernel.tallies.open(dnsQueries, host.stack.machine, host.scope)
  }

  /** Loads a new Corefile. If it is invalid, throws CorefileError and keeps the old one. */
  use(blocks: readonly ServerBlock[]): void {
    const { stack, scope, clock } = this.#host
    validateCorefile(blocks)
    const parts: ChainParts = {
      stack,
      clock,
      records: () => this.#informed(),
      readText: this.#options.readText,
      random: this.#host.random,
      failed: ({ attempt }, error) => {
        if (attempt) attempt.error = error
      },
    }
    this.#blocks = blocks.map((block) => {
      const has = (name: string): boolean => block.directives.some((directive) => directive.name === name)
      const failed = (question: DnsQuestion, error: string): void => {
        parts.failed(question, error)
        this.#options.print?.(`[ERROR] plugin/errors: 2 ${normalName(question.name)}. ${question.type}: ${error}`)
      }
      return {
        ...block,
        answer: answerChain(block.directives, block.zones, has('errors') ? { ...parts, failed } : parts),
        isLogged: logRules(block),
        isShuffled: has('loadbalance'),
      }
    })
    this.#scope?.close()
    this.#scope = scope.child()
    this.#scope.onClose(
      lookupLogOf(stack.network).addServer(stack.name, (wanted) => serverView(blocks, this.#records, wanted)),
    )
    for (const port of new Set(blocks.map((block) => block.port))) {
      for (const protocol of ['udp', 'tcp'] as const)
        this.#scope.onClose(stack.listen(port, (connection) => this.#accept(connection, port, protocol), protocol))
    }
    this.#servePages(blocks)
    this.#probes.clear()
    for (const block of this.#blocks)
      if (block.directives.some(({ name }) => name === 'loop')) void this.#probeForLoop(block)
  }

  /** Resolves a random name until an upstream answers. If the query arrives here, forwarding loops. */
  async #probeForLoop({ zones: [zone = ''], answer }: ActiveBlock): Promise<void> {
    const { clock, random } = this.#host
    const name = normalName(`${random.below(1e9)}.${random.below(1e9)}.${zone}`)
    this.#probes.set(name, zone)
    const deadline = clock.now() + loopProbeMs
    while (this.#probes.has(name) && clock.now() < deadline) {
      if ((await answer({ name, type: 'HINFO' })).status !== 'SERVFAIL') return
      await clock.sleep(1_000)
    }
  }

  /** The ready plugin shuts down before the health plugin's lameduck period. */
  closeReadiness(): void {
    this.#readyScope?.close()
  }

  /** Whether the kubernetes plugin's informers have synced. True if the plugin is not used. */
  get isReady(): boolean {
    return this.#records?.synced() ?? true
  }

  #informed(): InformerRecords {
    if (this.#records) return this.#records
    const informers = new InformerSet(this.#host, this.#options.client())
    this.#records = informerRecords(
      informers,
      () => this.#host.clock.now(),
      lookupLogOf(this.#host.stack.network).changed,
    )
    informers.start()
    return this.#records
  }

  #accept(connection: Connection, port: number, protocol: Protocol): void {
    connection.owner = this.#host.scope
    connection.onMessage((message) => {
      const { question } = message.body as Partial<DnsFrame>
      if (!question) return
      if (question.attempt) {
        question.attempt.server = this.#host.stack.name
        question.attempt.serverMachine = this.#host.stack.machine
      }
      const zone = this.#probes.get(question.name)
      if (zone !== undefined) {
        const { remote } = connection
        this.#options.print?.(
          `[FATAL] plugin/loop: Loop (${remote.address}:${remote.port} -> :${port}) detected for zone "${zone}.". Query: "HINFO ${question.name}."`,
        )
        const block = this.#blocks.find(({ zones }) => zones[0] === zone)
        return this.#options.onLoop?.(block?.directives.find(({ name }) => name === 'forward'))
      }
      const askedAt = this.#host.clock.now()
      this.#host.clock.after(answerMs, () => {
        const handler = { plugin: '' }
        void this.#answer({ ...question, handler }, port).then(({ reply, block }) => {
          const bytes = 64 + 16 * reply.answers.length
          this.#queries.add({
            port: String(block?.port ?? 53),
            zone: block?.zones[0] ?? '',
            protocol,
            type: question.type,
            status: reply.status,
            plugin: handler.plugin,
            server: this.#host.stack.name,
            name: question.name,
          })
          if (block?.isLogged(normalName(question.name), reply))
            this.#log(connection, protocol, question, reply, bytes, askedAt)
          connection.send({ kind: 'dns', label: `${reply.status} ${question.name}`, bytes, body: reply })
        })
      })
    })
  }

  async #answer(question: DnsQuestion, port: number): Promise<{ reply: DnsReply; block?: ActiveBlock }> {
    const here = this.#blocks.filter((block) => block.port === port)
    const zone = zoneOf(
      normalName(question.name),
      here.flatMap(({ zones }) => zones),
    )
    const block = here.find(({ zones }) => zone !== undefined && zones.includes(zone))
    if (!block) return { reply: { status: 'REFUSED', answers: [] } }
    const reply = await block.answer(question)
    return { block, reply: block.isShuffled ? { ...reply, answers: this.#shuffled(reply.answers) } : reply }
  }

  /** Shuffles address records, and keeps CNAMEs first. */
  #shuffled(answers: DnsReply['answers']): DnsReply['answers'] {
    if (answers.length < 2) return answers
    const addresses = answers.filter(({ type }) => type !== 'CNAME')
    for (let index = addresses.length - 1; index > 0; index--) {
      const other = this.#host.random.below(index + 1)
      ;[addresses[index], addresses[other]] = [addresses[other]!, addresses[index]!]
    }
    return [...answers.filter(({ type }) => type === 'CNAME'), ...addresses]
  }

  #log(
    { remote }: Connection,
    protocol: Protocol,
    { name, type }: DnsQuestion,
    { status, answers }: DnsReply,
    bytes: number,
    askedAt: number,
  ): void {
    const flags =
      status === 'SERVFAIL' ? 'qr,rd' : answers.length > 0 || status === 'NXDOMAIN' ? 'qr,aa,rd' : 'qr,aa,rd,ra'
    const seconds = ((this.#host.clock.now() - askedAt) / 1_000).toFixed(9)
    this.#options.print?.(
      `[INFO] ${remote.address}:${remote.port} - ${this.#host.random.below(65_536)} "${type} IN ${normalName(name)}. ${protocol} ${name.length + 18} false 512" ${status} ${flags} ${bytes} ${seconds}s`,
    )
  }

  #servePages(blocks: readonly ServerBlock[]): void {
    const page = (name: string, usual: string, path: string, respond: () => HttpResponse): void => {
      const directive = blocks.flatMap(({ directives }) => directives).find((each) => each.name === name)
      if (!directive) return
      const scope = this.#scope!.child()
      if (name === 'ready') this.#readyScope = scope
      const port = Number((directive.args[0] ?? usual).split(':').at(-1))
      serveWeb(
        this.#host.stack,
        port,
        (exchange) =>
          exchange.respond(exchange.request.path === path ? respond() : textResponse(404, '404 page not found\n')),
        { scope },
      )
    }
    page('health', ':8080', '/health', () => textResponse(200, 'OK'))
    page('ready', ':8181', '/ready', () => (this.isReady ? textResponse(200, 'OK') : textResponse(503, 'kubernetes')))
    page('prometheus', 'localhost:9153', '/metrics', () => textResponse(200, metricsText([...this.#queries.totals()])))
  }
}

/** `log [NAMES…] { class success|denial|error|all }`. The first directive that matches the name applies. */
function logRules({ directives, zones }: ServerBlock): (name: string, reply: DnsReply) => boolean {
  const rules = directives
    .filter(({ name }) => name === 'log')
    .map(({ args, block }) => {
      const names = args.filter((arg) => !arg.includes('{') && !arg.includes(' '))
      return {
        zones: names.length > 0 ? names.map(normalName) : zones,
        classes: block.filter(([word]) => word === 'class').flatMap(([, ...classes]) => classes),
      }
    })
  return (name, { status, answers }) => {
    const rule = rules.find((each) => zoneOf(name, each.zones) !== undefined)
    const kind =
      status === 'NOERROR' ? (answers.length > 0 ? 'success' : 'denial') : status === 'NXDOMAIN' ? 'denial' : 'error'
    return (
      rule !== undefined && (rule.classes.length === 0 || rule.classes.includes('all') || rule.classes.includes(kind))
    )
  }
}
