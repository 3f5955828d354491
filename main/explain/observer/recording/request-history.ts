import { isRunOf } from '../../../../preload/contract/invocation.ts'
import type { RequestDetail } from '../../../../preload/contract/dashboards.ts'
import type { ObjectChange } from '../../../api/contracts/object-change.ts'
import type { RequestProgress } from '../../../control-plane/apiserver/pipeline/request-outcome.ts'
import { Queue } from '../../../kernel/queue.ts'
import type { Span, Trace } from '../../../kernel/trace.ts'
import type { EtcdHistory } from './etcd-history.ts'
import { programOf } from '../evidence/api-calls.ts'
import { rejectionOf } from './rejection.ts'
import type { Command } from '../history/command.ts'
import type { History } from '../history/history.ts'
import { addOwnWrite } from './own-writes.ts'
import type { PoolName, StoredRecord } from '../history/record-store.ts'
import type { RequestFacts } from '../history/request-facts.ts'
import { objectKey } from '../../../api/machinery/component-record.ts'
import { isNews, objectsOf, writeFacts } from '../history/write-facts.ts'
import { KeptRequest } from './kept-request.ts'
import type { RequestFeed } from './request-feed.ts'
import { mainChange } from './request-summary.ts'
import { isWrite, type ObservedRequest } from './request-stages.ts'

/** Stored size of the object versions that are kept for diffs, of the user's requests and of the others. */
const diffBytesMax = { user: 1_048_576, other: 2 * 1_048_576 }
/** A request without its object versions. */
const requestBytes = 2_200
const ancestorsMax = 200
/** An open request has at most one version in this time. */
const versionGapMs = 1_000
const openMax = 2_000

interface Version {
  readonly record: StoredRecord
  readonly kept: KeptRequest
}

const ifStored = (version: Version | undefined): Version | undefined => (version?.record.serial ? version : undefined)

/** Adds the user's requests, and the components' writes, to the history. */
export class RequestHistory {
  readonly #trace: Trace
  readonly #requests: RequestFeed
  readonly #history: History
  readonly #etcd: EtcdHistory
  /** The user's requests that have not ended. The feed may drop a long one. */
  readonly #open = new Map<number, { readonly request: ObservedRequest; newest: Version | undefined }>()
  readonly #withDiffs = {
    user: { queue: new Queue<Version>(), bytes: 0 },
    other: { queue: new Queue<Version>(), bytes: 0 },
  }
  readonly #stops: (() => void)[]

  constructor(trace: Trace, requests: RequestFeed, history: History, etcd: EtcdHistory) {
    this.#etcd = etcd
    this.#trace = trace
    this.#requests = requests
    this.#history = history
    this.#stops = [
      // A stream may never end.
      trace.on<RequestProgress>('request-progress', (_, progress) => this.#progressed(progress)),
      trace.on<ObjectChange>('object-change', (spanId, change) => {
        const span = trace.get(spanId)
        if (!requests.get(spanId) || span?.end !== undefined) addOwnWrite(history, span, change)
      }),
      trace.on('request-record', (spanId) => {
        const request = requests.get(spanId)
        if (request?.userRoot) this.#begun(request)
      }),
      trace.onSpan((span) => {
        const request = requests.get(span.id) ?? this.#open.get(span.id)?.request
        if (!request) return
        if (request.userRoot) this.#ended(request)
        else if (isComponentWrite(request)) this.#add(request, span.start)
      }, 'end'),
    ]
  }

  close(): void {
    for (const stop of this.#stops) stop()
  }

  /** With its diffs, while they last. */
  detail(spanId: number): RequestDetail | undefined {
    return this.#history.store.latest('request', String(spanId))?.request?.kept.detail()
  }

  #begun(request: ObservedRequest): void {
    this.#open.set(request.span.id, { request, newest: this.#add(request, request.span.start) })
    // The requests of a crashed API server never end.
    if (this.#open.size > openMax) this.#open.delete(this.#open.keys().next().value!)
  }

  #progressed({ span, time }: RequestProgress): void {
    const open = this.#open.get(span.id)
    if (!open) return
    const { request } = open
    const newest = ifStored(open.newest)
    const isSameRoute = newest?.record.request?.isRelayed === (request.record.relay !== undefined)
    if (newest && isSameRoute && time - newest.record.time < versionGapMs) {
      newest.kept.freezeOpen(request)
      for (const listener of this.#history.listeners) listener(newest.record)
      return
    }
    if (newest && !isSameRoute) this.#history.store.remove(newest.record)
    open.newest = this.#add(request, time)
    open.newest?.kept.freezeOpen(request)
  }

  /** A request that took long keeps its earlier versions, so that the past does not show how it ended. */
  #ended(request: ObservedRequest): void {
    const { span, record } = request
    const { start, end = start } = span
    const newest = ifStored(this.#open.get(span.id)?.newest)
    const isBrief = end - start < versionGapMs
    this.#open.delete(span.id)
    if (newest && isBrief) this.#history.store.remove(newest.record)
    else if (!record.streamStatus) newest?.kept.freezeOpen(request)
    this.#add(request, isBrief ? start : end)
  }

  #add(request: ObservedRequest, time: number): Version | undefined {
    const { span, record, userRoot, calls } = request
    const { commands, causes } = this.#history
    if (userRoot && !commands.ofRoot(userRoot)) return undefined
    const code = Number(span.attributes.code ?? 0)
    const subresource = record.attributes?.subresource ?? ''
    const changes = userRoot ? request.changes : request.changes.filter(isNews)
    const writes = changes.map((change) => writeFacts(change, subresource))
    const { sentFields, unsetFields } = record
    if (sentFields && writes.length > 0) Object.assign(writes.at(-1)!, { sentFields, unsetFields })
    const command = userRoot
      ? commands.ofRoot(userRoot)
      : causes.ofWrite(span.id, programOf(record), request.reconcile, writes.at(-1)!)
    for (const write of writes) causes.wrote(write, command, userRoot !== undefined)
    const origin = userRoot ? undefined : this.#origin(request)
    const kept = new KeptRequest(request, writes)
    const facts: RequestFacts = {
      span,
      userRoot,
      work: origin?.work,
      cause: origin?.cause,
      calls,
      isRelayed: record.relay !== undefined,
      writes,
      rejection: userRoot && code >= 400 ? rejectionOf(record, code) : undefined,
      kept,
    }
    const key = String(span.id)
    // `flatMap` is slow, and most requests write one object.
    const objects = writes.length === 1 ? objectsOf(writes[0]!) : writes.flatMap(objectsOf)
    const obstacle = facts.rejection?.obstacle
    if (obstacle) objects.push(objectKey('Pod', `${record.attributes!.namespace}/${record.attributes!.name}`), obstacle)
    const hasFailed = code >= 400 || record.error !== '' || Boolean(record.exitCode)
    const bytes =
      span.end === undefined && !record.streamStatus
        ? 0
        : requestBytes + record.inputBytes + record.error.length + 60 * objects.length
    const event = { kind: 'request', key, process: span.where, objects, facts: kept.facts, bytes } as const
    const stored = this.#history.add(event, span.id, {
      time,
      order: span.id,
      command,
      pool: userRoot && poolOf(request, hasFailed),
      request: facts,
    })
    const version = { record: stored, kept }
    if (span.end !== undefined) this.#etcd.addCommitsOf(request, writes, command)
    this.#keepDiffs(version, userRoot ? 'user' : 'other')
    if (!command || !userRoot || span.end === undefined) return version
    noteRefusal(command, request, hasFailed)
    command.changed ||= changes.some(({ before, after }) => (after ?? before)?.kind !== 'Lease')
    commands.changed()
    return version
  }

  /** The work that sent a component's request, and the write that woke that work. */
  #origin({ span, reconcile }: ObservedRequest): Pick<RequestFacts, 'work' | 'cause'> {
    const isWork = ({ name }: Span): boolean => name.startsWith('sync ') || name.startsWith('schedule ')
    const isRequest = ({ id }: Span): boolean => this.#requests.get(id) !== undefined
    const nearest = this.#trace.get(reconcile) ?? this.#ancestor(span, (each) => isWork(each) || isRequest(each))
    const work = nearest && isWork(nearest) ? nearest : undefined
    const writer = this.#ancestor(work ?? span, ({ id }) => (this.#requests.get(id)?.changeCount ?? 0) > 0)
    const request = writer && this.#requests.get(writer.id)
    const change = request && mainChange(request)
    return { work, cause: writer && { spanId: writer.id, kind: (change?.after ?? change?.before)?.kind ?? '' } }
  }

  #ancestor(span: Span, matches: (span: Span) => boolean): Span | undefined {
    let at = this.#trace.get(span.parent)
    for (let count = 0; at && count < ancestorsMax; count++, at = this.#trace.get(at.parent)) if (matches(at)) return at
    return undefined
  }

  #keepDiffs(version: Version, sender: keyof typeof diffBytesMax): void {
    const { kept } = version
    if (kept.bytes === 0) return
    const pool = this.#withDiffs[sender]
    pool.queue.push(version)
    pool.bytes += kept.bytes
    while (pool.bytes > diffBytesMax[sender]) {
      const oldest = pool.queue.shift()
      if (!oldest) break
      pool.bytes -= oldest.kept.bytes
      // A reconcile may still hold a component's request that the store has dropped.
      if (sender === 'other' || ifStored(oldest)) oldest.kept.dropDiffs()
    }
  }
}

/** Of a client outside the lab only the requests are known, so they have to say whether it failed. */
function noteRefusal(command: Command, { span, record }: ObservedRequest, hasFailed: boolean): void {
  const { refused, changed } = command
  const { resource, namespace, name } = record.attributes ?? {}
  // kubectl goes on to the next object after a refused write, and fails at the end. A create's path has no name.
  const key = isWrite(span) && isRunOf(command, 'kubectl') ? `${resource}/${namespace}/${name || span.id}` : ''
  const confirmsDeletion =
    span.attributes.code === 404 && !isWrite(span) && (changed || isRunOf(command, 'kubectl', 'wait'))
  refused.delete('')
  if (hasFailed && !confirmsDeletion) refused.add(key)
  else refused.delete(key)
}

/** A lesson's setup makes its faults with ordinary requests, so its writes are left out. */
function isComponentWrite({ changes, record }: ObservedRequest): boolean {
  return changes.some(isNews) && record.sender?.actor !== 'script'
}

function poolOf({ span, record }: ObservedRequest, hasFailed: boolean): PoolName {
  if (span.end === undefined && !record.streamStatus) return 'pending'
  const isChange = isWrite(span) && span.attributes.resource !== 'leases'
  return span.end !== undefined && (isChange || hasFailed) ? 'requests' : 'reads'
}
