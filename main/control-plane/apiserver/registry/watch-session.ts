import type { KubeObject, WatchEvent } from '../../../api/machinery/object.ts'
import { StatusError } from '../../../api/machinery/status-error.ts'
import { bookmark } from '../../../api/machinery/watch-event.ts'
import type { CacheEvent, Interest, WatchCache } from '../storage/watch-cache.ts'
import type { Filter, Reader } from './reader.ts'
import type { View } from './view.ts'

export interface WatchQuery extends Filter {
  readonly namespace: string
  readonly resourceVersion: string
  readonly sendInitialEvents: boolean | undefined
  readonly bookmarks: boolean
}

/** Receives a watch's events. */
export interface WatchSink {
  /** Sends events in order. They are shared with other watchers and must not be mutated. */
  send(events: readonly WatchEvent[]): void
  /** Closes a watch that cannot continue. */
  end(): void
}

/** Builds each watch event of a kind once, and shares it among watchers. */
export class EventShapes {
  readonly #view: View
  /** The number of events sent to watchers. */
  sent = 0
  readonly #shapes = new WeakMap<CacheEvent, { [type in CacheEvent['type']]?: WatchEvent }>()

  #lastEvent: CacheEvent | undefined
  readonly #eventTypes = new Map<string, CacheEvent['type'] | undefined>()

  constructor(view: View) {
    this.#view = view
  }

  /**
   * Returns the event type that watchers with this filter see, or undefined if it is filtered out. They all handle an
   * event in succession, so only the first calls `compute`.
   */
  eventTypeFor(
    event: CacheEvent,
    filter: string,
    compute: () => CacheEvent['type'] | undefined,
  ): CacheEvent['type'] | undefined {
    if (this.#lastEvent !== event) {
      this.#lastEvent = event
      this.#eventTypes.clear()
    }
    let type = this.#eventTypes.get(filter)
    if (type === undefined && !this.#eventTypes.has(filter)) this.#eventTypes.set(filter, (type = compute()))
    return type
  }

  of(event: CacheEvent, type: CacheEvent['type']): WatchEvent {
    this.sent++
    let shapes = this.#shapes.get(event)
    if (!shapes) this.#shapes.set(event, (shapes = {}))
    return (shapes[type] ??= {
      type,
      object: type === 'DELETED' && event.type !== 'DELETED' ? this.#gone(event) : this.#view.fromStored(event.object),
    })
  }

  /**
   * The last state that matched the selector, with the resourceVersion of the change after which it stopped matching.
   */
  #gone(event: CacheEvent): KubeObject {
    const last = this.#view.fromStored(event.previous!)
    return { ...last, metadata: { ...last.metadata, resourceVersion: String(event.revision) } }
  }
}

/** One watch, with its filter, starting revision and sink. */
export class WatchSession implements Interest {
  readonly namespace: string | undefined
  readonly exact: { readonly field: string; readonly value: string } | undefined
  readonly #reader: Reader
  readonly #view: View
  readonly #shapes: EventShapes
  readonly #query: WatchQuery
  readonly #sink: WatchSink
  readonly #everything: boolean
  /** A key that is equal for watchers with the same filter. */
  readonly #filter: string
  #from: number
  #stop: (() => void) | undefined
  /** Events that await webhook conversion, in order. */
  #converting: CacheEvent[] | undefined

  constructor(reader: Reader, view: View, shapes: EventShapes, query: WatchQuery, sink: WatchSink) {
    this.#reader = reader
    this.#view = view
    this.#shapes = shapes
    this.#query = query
    this.#sink = sink
    this.namespace = query.namespace || undefined
    this.exact = indexedTerm(view, query)
    this.#everything =
      query.labels.requirements.length === 0 && !query.labels.nothing && query.fields.terms.length === 0
    this.#filter = this.#everything ? '' : JSON.stringify([query.labels, query.fields])
    this.#from = 0
  }

  get wantsBookmarks(): boolean {
    return this.#query.bookmarks
  }

  /**
   * Starts the watch, first sending the existing objects if requested or if there is no resourceVersion. The cache must
   * already be as fresh as the query requires. Throws Expired.
   */
  start(cache: WatchCache, revision: number): void {
    const { sendInitialEvents } = this.#query
    const initial = sendInitialEvents ?? revision === 0
    const from = initial ? this.#reader.revision : revision === 0 ? this.#reader.revision : revision
    const missed = initial ? [] : cache.since(from)
    this.#from = from
    this.#stop = cache.watch(this)
    if (initial) {
      const events: WatchEvent[] = []
      cache.scan(this.namespace, (object) => {
        if (this.#everything || this.#reader.passes(object, this.#query))
          events.push(initialEvent(this.#view.fromStored(object)))
        return true
      })
      if (sendInitialEvents === true && this.#query.bookmarks)
        events.push(bookmark(apiVersion(this.#view), this.#view.kind.kind, String(from), true))
      if (events.length > 0) this.#sink.send(events)
      return
    }
    if (this.#view.needsPreparing) {
      for (const event of missed) this.#takeConverted(event)
      return
    }
    const events = missed.map((event) => this.#shape(event)).filter((event) => event !== undefined)
    if (events.length > 0) this.#sink.send(events)
  }

  take(event: CacheEvent): void {
    if (event.revision <= this.#from) return
    if (this.#view.needsPreparing) this.#takeConverted(event)
    else this.#deliver(event)
  }

  /** Delivers the event now, or queues it behind pending conversions. A failed conversion closes the watch. */
  #takeConverted(event: CacheEvent): void {
    if (this.#converting) {
      this.#converting.push(event)
      return
    }
    const pending = this.#view.prepare(event.previous ? [event.object, event.previous] : [event.object])
    if (!pending) {
      this.#deliver(event)
      return
    }
    const queue = (this.#converting = [event])
    const run = async (): Promise<void> => {
      await pending
      for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
        await this.#view.prepare(next.previous ? [next.object, next.previous] : [next.object])
        if (this.#stop) this.#deliver(next)
      }
      this.#converting = undefined
    }
    run().catch(() => this.lost())
  }

  /** An object that cannot be converted closes the watch, and must not keep the cache from its other watchers. */
  #deliver(event: CacheEvent): void {
    let shaped: WatchEvent | undefined
    try {
      shaped = this.#shape(event)
    } catch (error) {
      if (!(error instanceof StatusError)) throw error
      this.lost()
    }
    if (shaped) this.#sink.send([shaped])
  }

  lost(): void {
    this.stop()
    this.#sink.end()
  }

  /** Sends a BOOKMARK event with the current revision. */
  sendBookmark(): void {
    this.#sink.send([bookmark(apiVersion(this.#view), this.#view.kind.kind, String(this.#reader.revision))])
  }

  stop(): void {
    this.#stop?.()
    this.#stop = undefined
  }

  #shape(event: CacheEvent): WatchEvent | undefined {
    if (this.namespace && event.object.metadata.namespace !== this.namespace) return undefined
    if (this.#everything) return this.#shapes.of(event, event.type)
    const type = this.#shapes.eventTypeFor(event, this.#filter, () => this.#filteredType(event))
    return type && this.#shapes.of(event, type)
  }

  #filteredType(event: CacheEvent): CacheEvent['type'] | undefined {
    const now = event.type !== 'DELETED' && this.#reader.passes(event.object, this.#query)
    const was = event.previous !== undefined && this.#reader.passes(event.previous, this.#query)
    if (now) return was ? 'MODIFIED' : 'ADDED'
    return was ? 'DELETED' : undefined
  }
}

const initialEvents = new WeakMap<KubeObject, WatchEvent>()

/** The synthetic ADDED event for an existing object, shared by all watchers. */
function initialEvent(object: KubeObject): WatchEvent {
  let event = initialEvents.get(object)
  if (!event) initialEvents.set(object, (event = { type: 'ADDED', object }))
  return event
}

function apiVersion({ kind }: View): string {
  return kind.group === '' ? kind.version : `${kind.group}/${kind.version}`
}

/** Returns the selector term that the cache can index: an exact match on the name or on another field. */
export function indexedTerm(
  view: View,
  { fields, namespace }: Pick<WatchQuery, 'fields' | 'namespace'>,
): Interest['exact'] {
  if (!view.same) return undefined
  // The cache has only the stored version of custom resources, so their fields cannot be indexed.
  if (view.kind.custom && fields.terms.some((each) => !each.field.startsWith('metadata.'))) return undefined
  const term =
    fields.terms.find((each) => each.equals && each.field === 'metadata.name') ??
    fields.terms.find((each) => each.equals && each.field !== 'metadata.namespace')
  if (term) return { field: term.field, value: term.value }
  const inNamespace = fields.terms.find((each) => each.equals && each.field === 'metadata.namespace')
  return inNamespace && !namespace ? { field: inNamespace.field, value: inNamespace.value } : undefined
}
