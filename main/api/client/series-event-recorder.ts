import type { EventsEvent, ObjectReference } from '../generated/types.ts'
import { eventsEventKind } from '../kinds/events/event.ts'
import type { KubeObject } from '../machinery/object.ts'
import { hasCause, isAlreadyExists, isNotFound, StatusError } from '../machinery/status-error.ts'
import { formatMicroTime, parseTime } from '../machinery/time.ts'
import type { ApiClient, EventDetails, EventRecorder } from './contract.ts'
import type { RecorderHost } from './event-recorder.ts'
import { EventNames, referenceTo } from './event-reference.ts'

const finishAfterMs = 6 * 60_000
const refreshAfterMs = 30 * 60_000
const noteLengthMax = 1024
const triesMax = 12
const retryPauseMs = 10_000

/**
 * Records events.k8s.io/v1 events like client-go's tools/events, which the scheduler and kube-proxy use. The first
 * event is written immediately. Repeats (same type, action, reason, reporter and object version) form a series, which
 * is written when it starts, every 30 minutes, and after 6 idle minutes. `controller` is the reporting controller:
 * `default-scheduler`.
 */
export function seriesEventRecorder(
  host: RecorderHost,
  client: ApiClient,
  controller: string,
  hostName: string,
): EventRecorder {
  return new SeriesRecorder(host, client, controller, `${controller}-${hostName}`)
}

function versionOf({ uid, resourceVersion, namespace, name, fieldPath }: ObjectReference): string {
  return `${uid}/${resourceVersion}/${namespace}/${name}/${fieldPath}`
}

class SeriesRecorder implements EventRecorder {
  readonly #host: RecorderHost
  readonly #client: ApiClient
  readonly #controller: string
  readonly #instance: string
  readonly #names: EventNames
  /** Only idle series are dropped, as upstream. Evicting an active one would turn each repeat into a queued write. */
  readonly #series = new Map<string, EventsEvent>()
  #sweeping = false

  constructor(host: RecorderHost, client: ApiClient, controller: string, instance: string) {
    this.#host = host
    this.#client = client
    this.#controller = controller
    this.#instance = instance
    this.#names = new EventNames(host)
  }

  event(
    object: KubeObject,
    type: 'Normal' | 'Warning',
    reason: string,
    message: string,
    about: EventDetails = {},
  ): void {
    if (this.#host.scope.closed) return
    const now = formatMicroTime(this.#host.clock.now())
    const regarding = referenceTo(object, about.fieldPath)
    const action = about.action ?? reason
    const related = about.related && referenceTo(about.related)
    const key = `${type} ${action} ${reason} ${versionOf(regarding)} ${related ? versionOf(related) : ''}`
    const known = this.#series.get(key)
    if (known) {
      const begins = known.series === undefined
      const next: EventsEvent = { ...known, series: { count: (known.series?.count ?? 1) + 1, lastObservedTime: now } }
      this.#series.set(key, next)
      if (begins) this.#inBackground(() => this.#writeSeries(next))
      return
    }
    const result: EventsEvent = {
      apiVersion: 'events.k8s.io/v1',
      kind: 'Event',
      metadata: {
        name: this.#names.next(object.metadata.name),
        namespace: regarding.namespace || 'default',
        ...(about.annotations ? { annotations: { ...about.annotations } } : {}),
      },
      eventTime: now,
      reportingController: this.#controller,
      reportingInstance: this.#instance,
      action,
      reason,
      regarding,
      ...(related && { related }),
      note: message.slice(0, noteLengthMax),
      type,
    }
    this.#series.set(key, result)
    this.#inBackground(() => this.#create(result))
    this.#sweepLater()
  }

  /** Writes in a separate kernel event, in the trace of the recording call. */
  #inBackground(write: () => Promise<unknown>): void {
    this.#host.kernel.schedule(0, () => void this.#persist(write), this.#host.kernel.trace.current)
  }

  async #persist(write: () => Promise<unknown>): Promise<void> {
    for (let tries = 1; tries <= triesMax && !this.#host.scope.closed; tries++) {
      try {
        await write()
        return
      } catch (error) {
        if (error instanceof StatusError) {
          if (!isAlreadyExists(error) && !hasCause(error, 'NamespaceTerminating'))
            this.#host.journal.error('Server rejected event (will not retry!)', { err: error })
          return
        }
        await this.#host.clock.sleep(tries === 1 ? retryPauseMs * this.#host.random.float() : retryPauseMs)
      }
    }
  }

  #create(event: EventsEvent): Promise<EventsEvent> {
    return this.#client.create(eventsEventKind, event, { traffic: 'event' })
  }

  async #writeSeries(event: EventsEvent): Promise<EventsEvent> {
    try {
      return await this.#client.patch(
        eventsEventKind,
        event.metadata.name,
        event.metadata.namespace,
        'strategic',
        { series: event.series },
        { traffic: 'event' },
      )
    } catch (error) {
      if (isNotFound(error)) return this.#create(event)
      throw error
    }
  }

  #sweepLater(): void {
    if (this.#sweeping) return
    this.#sweeping = true
    this.#host.clock.afterUncaused(finishAfterMs, () => {
      this.#sweeping = false
      this.#sweep()
      if (this.#series.size > 0) this.#sweepLater()
    })
  }

  /** Drops idle series after writing their final count, and refreshes active ones before their Event expires. */
  #sweep(): void {
    const now = this.#host.clock.now()
    for (const [key, event] of this.#series) {
      const last = parseTime(event.series?.lastObservedTime ?? event.eventTime) ?? 0
      const quiet = now - last > finishAfterMs
      const old = now - (parseTime(event.eventTime) ?? 0)
      if (event.series && (quiet || old % refreshAfterMs < finishAfterMs))
        this.#inBackground(() => this.#writeSeries(event))
      if (quiet) this.#series.delete(key)
    }
  }
}
