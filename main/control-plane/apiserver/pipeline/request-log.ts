import { requestTally, type LoggedRequest, type RequestsView } from '../../../../preload/contract/topics/api-server.ts'
import type { ServerExchange } from '../../../kernel/http.ts'
import type { Process } from '../../../kernel/machine.ts'
import { copyText, shortText } from '../../../kernel/short-text.ts'
import type { AuthorizationResult } from '../authz/attributes.ts'
import type { RequestInfo } from '../../../api/machinery/request-info/request-info.ts'
import { requestLabels, type RequestTally } from './request-labels.ts'
import { ResponseSizes } from './response-sizes.ts'
import { watchingClients } from './watching-clients.ts'

type OptionalSections = { [K in 'priorityLevels' | 'admission']?: () => RequestsView[K] }

const requestsMax = 500
/** Length limits for logged values that the client controls. */
const pathMax = 1_000
const nameMax = 253
/** A client's span keeps only the start of a long path. */
const comparedMax = 200
/** Long-running subresources. */
const streaming = new Set(['attach', 'exec', 'log', 'portforward', 'proxy'])

/** Recent requests and request counters, for the dashboard and /metrics. */
export class RequestLog {
  readonly tally: RequestTally
  readonly responseSizes = new ResponseSizes()
  /** Request counts by user. Users outside `ownUsers` count as `other`. */
  readonly users = new Map<string, number>()
  readonly authentications = new Map<string, number>()
  readonly authorizations = new Map<string, number>()
  readonly #process: Process
  readonly #recent: LoggedRequest[] = []
  #next = 1
  #inflightReads = 0
  #inflightWrites = 0
  #watches = 0
  #streams = 0
  readonly #openWatches = new Set<LoggedRequest>()
  readonly #quiet: (() => void)[] = []
  readonly #sections: OptionalSections = {}

  constructor(process: Process) {
    this.#process = process
    this.tally = process.kernel.tallies.open(requestTally, process.id, process.scope)
    process.expose('requests', () => this.snapshot())
    process.expose('watchers', () => watchingClients(this.#openWatches))
  }

  /** Adds a section that another filter of the handler chain supplies to the `requests` topic. */
  addSection<K extends keyof OptionalSections>(name: K, view: OptionalSections[K]): void {
    this.#sections[name] = view
  }

  begin(info: RequestInfo, exchange: ServerExchange, agent: string, spanId: number): LoggedRequest {
    const process = this.#process
    const { trace } = process.kernel
    const { method, path } = exchange.request
    // A shell keeps kubectl's span after it exits, so a component's request can have it as its parent too.
    const sent = trace.get(trace.get(spanId)?.parent ?? 0)?.attributes
    // Names are slices of the path, so copy them to avoid retaining a long path in memory.
    const isLong = path.length > pathMax
    const kept = (name: string): string => (isLong ? copyText(name.slice(0, nameMax)) : name)
    const entry: LoggedRequest = {
      id: this.#next++,
      spanId,
      auditId: process.random.uuid(),
      method,
      path: shortText(path, pathMax),
      verb: info.verb,
      group: kept(info.group),
      version: kept(info.version),
      resource: kept(info.resource),
      subresource: kept(info.subresource),
      namespace: kept(info.namespace),
      scope: !info.isResource
        ? ''
        : info.name !== '' || info.verb === 'create'
          ? 'resource'
          : info.namespace !== ''
            ? 'namespace'
            : 'cluster',
      agent: shortText(agent, pathMax),
      source: exchange.source.address,
      startedAt: process.clock.now(),
      byUser:
        (exchange.sender?.actor ?? 'user') === 'user' &&
        sent?.user === true &&
        sent.method === method &&
        String(sent.path).startsWith(path.slice(0, comparedMax)),
      dryRun: info.query.text !== '' && info.query.text.includes('dryRun=All'),
      isApply:
        info.verb === 'patch' && (exchange.request.headers['content-type'] ?? '').startsWith('application/apply-patch'),
      user: '',
      code: 0,
      durationMs: undefined,
    }
    this.#count(entry, 1)
    this.#recent.push(entry)
    if (this.#recent.length > requestsMax * 1.25) this.#recent.splice(0, this.#recent.length - requestsMax)
    process.changed('requests')
    return entry
  }

  /** Counts an authentication attempt. `user` is undefined if it failed. */
  authenticated(user: string | undefined): void {
    count(this.authentications, user === undefined ? 'failure' : 'success')
    if (user !== undefined) count(this.users, ownUsers.has(user) ? user : 'other')
  }

  authorized({ decision, error }: AuthorizationResult): void {
    count(
      this.authorizations,
      decision === 'allow' ? 'allowed' : error !== undefined ? 'error' : decision === 'deny' ? 'denied' : 'no-opinion',
    )
  }

  /** Records the start of a streaming response. */
  opened(entry: LoggedRequest, user: string, code: number): void {
    entry.user = user
    entry.code = code
    this.#process.changed('requests')
    if (entry.verb !== 'watch' || entry.durationMs !== undefined) return
    this.#openWatches.add(entry)
    this.#process.changed('watchers')
  }

  end(entry: LoggedRequest, user: string, code: number): void {
    if (entry.durationMs !== undefined) return
    entry.user = user
    entry.code = code
    entry.durationMs = this.#process.clock.now() - entry.startedAt
    this.#count(entry, -1)
    this.tally.add(requestLabels(entry), entry.durationMs, entry.spanId)
    if (this.#openWatches.delete(entry)) this.#process.changed('watchers')
    this.#process.changed('requests')
    if (this.#quiet.length > 0 && this.#inflightReads + this.#inflightWrites === 0)
      for (const wake of this.#quiet.splice(0)) this.#process.kernel.schedule(0, wake)
  }

  /** Resolves when only long-running requests remain in flight. */
  whenQuiet(): Promise<void> {
    if (this.#inflightReads + this.#inflightWrites === 0) return Promise.resolve()
    return new Promise((resolve) => this.#quiet.push(resolve))
  }

  get inflight(): { readonly reads: number; readonly writes: number; readonly watches: number } {
    return { reads: this.#inflightReads, writes: this.#inflightWrites, watches: this.#watches }
  }

  snapshot(): RequestsView {
    const { reads, writes, watches } = this.inflight
    const counts = new Map<string, { verb: string; resource: string; count: number }>()
    for (const { labels, count } of this.tally.totals()) {
      const { verb, resource, group, subresource } = labels
      const name = `${resource}${subresource ? `/${subresource}` : ''}${group ? `.${group}` : ''}`
      const key = `${verb} ${name}`
      const known = counts.get(key)
      if (known) known.count += count
      else counts.set(key, { verb, resource: name, count })
    }
    const { priorityLevels, admission } = this.#sections
    return {
      recent: this.#recent.slice(-requestsMax),
      inflight: { reads, writes },
      watches,
      counts: [...counts.values()],
      ...(priorityLevels && { priorityLevels: priorityLevels() }),
      ...(admission && { admission: admission() }),
    }
  }

  #count(entry: LoggedRequest, by: number): void {
    if (entry.verb === 'watch') this.#watches += by
    else if (streaming.has(entry.subresource)) this.#streams += by
    else if (entry.method === 'GET' || entry.method === 'HEAD') this.#inflightReads += by
    else this.#inflightWrites += by
  }
}

/** The users that metrics label by name. */
const ownUsers = new Set([
  'admin',
  'client',
  'kube_proxy',
  'kubelet',
  'system:serviceaccount:kube-system:default',
  'system:kube-scheduler',
  'system:kube-controller-manager',
  'system:apiserver',
])

function count(counts: Map<string, number>, key: string): void {
  counts.set(key, (counts.get(key) ?? 0) + 1)
}
