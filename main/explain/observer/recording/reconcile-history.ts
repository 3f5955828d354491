import type { ObservedWrite, WokenLoop } from '../../../../preload/contract/dashboards.ts'
import { clauseOf, hasValues, reasonFor, type ReconcileRecord } from '../../../api/client/reconcile-record.ts'
import type { ObjectChange } from '../../../api/contracts/object-change.ts'
import { objectKey } from '../../../api/machinery/component-record.ts'
import type { Kernel } from '../../../kernel/kernel.ts'
import { shortText } from '../../../kernel/short-text.ts'
import type { Span } from '../../../kernel/trace.ts'
import type { Command } from '../history/command.ts'
import type { History } from '../history/history.ts'
import { isSideEffect, changeOf, ReconcileFacts } from '../history/reconcile-facts.ts'
import type { StoredRecord } from '../history/record-store.ts'
import { writeFacts } from '../history/write-facts.ts'
import type { RequestFeed } from './request-feed.ts'
import { mainChange, requestSummary } from './request-summary.ts'
import type { ObservedRequest } from './request-stages.ts'

const wokenMax = 8
const trackedMax = 1_000
/** A long reconcile gets another version when this much time has passed and its writes have doubled. */
const versionGapMs = 500
const loopSpan = /^(schedule |(sync pod|terminate pod|sync proxy rules)$)/

interface Running {
  readonly span: Span
  readonly record: ReconcileRecord
  command: Command | undefined
  /** The request whose watch event queued the key. */
  readonly cause: ObservedRequest | undefined
  /** Most reconciles write nothing, and need none. */
  facts?: ReconcileFacts
  recorded?: { readonly time: number; readonly writeCount: number }
}

/** Adds the controller manager's reconciles to the history, with what woke each, its writes, and what those woke. */
export class ReconcileHistory {
  readonly #kernel: Kernel
  readonly #requests: RequestFeed
  readonly #history: History
  readonly #running = new Map<number, Running>()
  readonly #woken = new WeakMap<ObjectChange, WokenLoop[]>()
  /** The last recorded failure of each controller's key, until it succeeds. */
  readonly #failures = new Map<string, { readonly error: string; readonly command: Command | undefined }>()
  readonly #stops: (() => void)[]

  constructor(kernel: Kernel, requests: RequestFeed, history: History) {
    this.#kernel = kernel
    this.#requests = requests
    this.#history = history
    const { trace } = kernel
    const onRecord = (record: StoredRecord): void => this.#written(record)
    history.listeners.add(onRecord)
    this.#stops = [
      () => history.listeners.delete(onRecord),
      trace.on<ReconcileRecord>('reconcile-record', (spanId, record) => {
        const span = trace.get(spanId)
        if (span) this.#begin(span, record)
      }),
      trace.onSpan((span, phase) => {
        if (phase === 'end') this.#end(span)
        else if (loopSpan.test(span.name)) this.#wake(span, span.where.slice(0, span.where.indexOf('@')))
      }),
    ]
  }

  close(): void {
    for (const stop of this.#stops) stop()
  }

  #begin(span: Span, record: ReconcileRecord): void {
    const cause = this.#wake(span, record.controller)
    // A long reconcile outlasts its span's place in the trace, so its command is found now.
    const command = this.#history.causes.claim(span.id, record.kind ? objectKey(record.kind, record.key) : undefined)
    this.#running.set(span.id, { span, record, cause, command })
    // The reconciles of a crashed process never end.
    dropOldest(this.#running)
  }

  /** Adds a loop to the write whose watch event started `span`, and returns that write's request. */
  #wake(span: Span, name: string): ObservedRequest | undefined {
    const request = this.#requests.writerBehind(span.parent)
    const woken = request?.reconcile ? this.#wokenBy(request) : undefined
    if (woken && woken.length < wokenMax && !woken.some((each) => each.name === name))
      woken.push({ name, spanId: span.id })
    return request
  }

  #wokenBy(request: ObservedRequest): WokenLoop[] | undefined {
    const change = mainChange(request)
    let woken = change && this.#woken.get(change)
    if (change && !woken) this.#woken.set(change, (woken = []))
    return woken
  }

  /** Reconciles that wait for one token all go on in the span of the first. Then the written object or its owner says who sent it. */
  #senderOf({ reconcile, userRoot }: ObservedRequest, { request }: StoredRecord): Running | undefined {
    const own = this.#running.get(reconcile)
    const write = request?.writes.at(-1)
    if (!reconcile || userRoot || !write) return own
    const isSender = ({ record }: Running): boolean => {
      const object = record.kind === undefined ? undefined : objectKey(record.kind, record.key)
      return (
        !!object && (object === write.object || object === write.owner) && !!reasonFor(record, write.kind, write.name)
      )
    }
    if (own && isSender(own)) return own
    const isUnexplained = write.isTrigger && !(own && reasonFor(own.record, write.kind, write.name))
    for (const other of this.#running.values())
      if ((isUnexplained || other.record.controller === own?.record.controller) && isSender(other)) return other
    return own
  }

  #written(record: StoredRecord): void {
    const request = record.request && this.#requests.get(record.spanId)
    const running = request && this.#senderOf(request, record)
    if (!record.request || !running || request.userRoot || request.span.attributes.resource === 'events') return
    record.request.work = running.span
    // A write can begin a story, or know a newer one. The earlier story keeps the writes so far.
    if (running.facts && running.command && record.command && record.command !== running.command) this.#add(running, '')
    running.command = record.command ?? running.command
    const writes = record.request.writes.filter(({ etcdKey }) => !isSideEffect(request.span, etcdKey))
    for (const write of writes) {
      const reason = reasonFor(running.record, write.kind, write.name)
      write.reason = reason && clauseOf(reason)
      if (hasValues(reason)) write.reasonValues = reason.values
    }
    if (!isDrawn(running.span)) return
    const facts = factsOf(running)
    facts.add(record, writes, request.changeCount - request.changes.length, this.#wokenBy(request) ?? [])
    const { time, writeCount } = running.recorded ?? { time: -Infinity, writeCount: 0 }
    const isDue = facts.writeCount >= 2 * writeCount && this.#kernel.now() - time >= versionGapMs
    if (facts.corrects && isDue) this.#add(running, '')
  }

  #end(span: Span): void {
    const running = this.#running.get(span.id)
    if (!running) return
    this.#running.delete(span.id)
    if (!isDrawn(span)) return
    const { record, command, cause, facts } = running
    // A conflict is no failure, because a retry resolves it. A step shows it all the same.
    const isResolvable = span.attributes.conflict && !(record.stepped && !facts)
    const error = isResolvable ? '' : shortText(String(span.attributes.error ?? ''), 400)
    const changesOutcome = (error !== '' || this.#failures.size > 0) && this.#noteOutcome(record, error, command)
    const answersUser = cause?.userRoot !== undefined && record.comparison !== undefined
    if (facts || record.stepped || changesOutcome || answersUser) this.#add(running, error)
  }

  /** Whether the outcome differs from the key's last one. */
  #noteOutcome({ controller, key }: ReconcileRecord, error: string, command: Command | undefined): boolean {
    const id = `${controller} ${key}`
    if (!error) return this.#failures.delete(id)
    const known = this.#failures.get(id)
    this.#failures.set(id, { error, command })
    dropOldest(this.#failures)
    return known?.error !== error || known.command !== command
  }

  #add(running: Running, error: string): void {
    const { span, record, command } = running
    const facts = factsOf(running)
    // Status updates follow each change of each pod, so they are versions of one action. So are retries.
    const isRoutine = !facts.corrects && !record.stepped && !running.cause?.userRoot
    const key = isRoutine ? `${record.controller} ${record.key} ${command?.id} ${error !== ''}` : String(span.id)
    const version = facts.version(span.end === undefined, error)
    this.#history.add({ kind: 'reconcile', key, process: span.where, ...version }, span.id, { command })
    running.recorded = { time: this.#kernel.now(), writeCount: facts.writeCount }
  }
}

/** Other processes' controllers only give their writes a reason. */
const isDrawn = ({ where }: Span): boolean => where.startsWith('kube-controller-manager@')

function factsOf(running: Running): ReconcileFacts {
  const { span, record, cause } = running
  return (running.facts ??= new ReconcileFacts(span, record, cause && triggerOf(cause)))
}

function triggerOf(request: ObservedRequest): ObservedWrite | undefined {
  const change = mainChange(request)
  if (!change) return undefined
  const write = writeFacts(change, request.record.attributes?.subresource ?? '')
  const { spanId, client, isUsers } = requestSummary(request)
  return { spanId, client, isUsers, kind: write.kind, name: write.name, ...changeOf(write.effect) }
}

function dropOldest(map: Map<unknown, unknown>): void {
  if (map.size > trackedMax) map.delete(map.keys().next().value)
}
