import type { Kind } from '../kinds/kind.ts'
import { keyOf, type KubeObject, type WatchEvent } from '../machinery/object.ts'
import type { ApiClient, Informers } from './contract.ts'
import { ObjectStore } from './object-store.ts'
import { Reflector, type ClientHost } from './reflector.ts'

interface InformerOptions {
  readonly namespace?: string
  readonly fieldSelector?: string
  readonly labelSelector?: string
}

/** The shared informer factory of one process. Each combination of kind and selectors is listed and watched once. */
export class InformerSet implements Informers {
  readonly #host: ClientHost
  readonly #client: ApiClient
  readonly #informers = new Map<string, SharedInformer<KubeObject>>()
  readonly #waiting = new Set<() => void>()

  constructor(host: ClientHost, client: ApiClient) {
    this.#host = host
    this.#client = client
    host.scope.onClose(() => this.stop())
  }

  of<T extends KubeObject>(kind: Kind<T>, options: InformerOptions = {}): SharedInformer<T> {
    const key = identity(kind, options)
    let informer = this.#informers.get(key)
    if (!informer) {
      informer = new SharedInformer(this.#host, this.#client, kind as unknown as Kind, options, () =>
        this.#wakeWaiting(),
      )
      this.#informers.set(key, informer)
    }
    return informer as unknown as SharedInformer<T>
  }

  start(): void {
    for (const informer of this.#informers.values()) informer.start()
  }

  whenSynced(): Promise<void> {
    return this.#when(() => this.#informers.values())
  }

  /**
   * A view for one consumer in the process. Its `whenSynced` waits only for the informers that this consumer requested.
   */
  view(): Informers {
    const asked = new Set<SharedInformer<KubeObject>>()
    return {
      of: (kind, options) => {
        const informer = this.of(kind, options)
        asked.add(informer as unknown as SharedInformer<KubeObject>)
        return informer
      },
      start: () => this.start(),
      whenSynced: () => this.#when(() => asked),
    }
  }

  #when(informers: () => Iterable<SharedInformer<KubeObject>>): Promise<void> {
    return new Promise((resolve) => {
      const check = (): void => {
        for (const informer of informers()) if (!informer.synced) return
        this.#waiting.delete(check)
        this.#host.clock.after(0, resolve)
      }
      this.#waiting.add(check)
      check()
    })
  }

  /** Stops the informer of a custom resource that was removed. Remaining references see an empty cache. */
  drop(kind: Kind, options: InformerOptions = {}): void {
    const key = identity(kind, options)
    this.#informers.get(key)?.stop()
    this.#informers.delete(key)
    this.#wakeWaiting()
  }

  /** Stops all watches. */
  stop(): void {
    for (const informer of this.#informers.values()) informer.stop()
  }

  /** A summary of each cache, for dashboards. */
  snapshot(): { kind: string; group: string; objects: number; synced: boolean; resourceVersion: string }[] {
    return [...this.#informers.values()].map((informer) => ({
      kind: informer.kind.kind,
      group: informer.kind.group,
      objects: informer.size,
      synced: informer.synced,
      resourceVersion: informer.resourceVersion,
    }))
  }

  #wakeWaiting(): void {
    for (const check of [...this.#waiting]) check()
  }
}

function identity(kind: Kind, options: InformerOptions): string {
  return [
    kind.group,
    kind.plural,
    options.namespace ?? '',
    options.fieldSelector ?? '',
    options.labelSelector ?? '',
  ].join('|')
}

/** A store that a reflector fills. */
export class SharedInformer<T extends KubeObject> extends ObjectStore<T> {
  readonly #reflector: Reflector<T>
  #started = false

  constructor(host: ClientHost, client: ApiClient, kind: Kind<T>, options: InformerOptions, onSynced: () => void) {
    super(kind)
    this.#reflector = new Reflector(host, client, kind, options, {
      replace: (items) => {
        const isFirst = !this.synced
        this.replace(items)
        if (isFirst) onSynced()
      },
      apply: (events) => this.#apply(events),
    })
  }

  get resourceVersion(): string {
    return this.#reflector.resourceVersion
  }

  start(): void {
    if (this.#started) return
    this.#started = true
    this.#reflector.start()
  }

  stop(): void {
    this.#reflector.stop()
  }

  #apply(events: readonly WatchEvent<T>[]): void {
    for (const { type, object } of events) {
      if (type === 'ADDED' || type === 'MODIFIED') this.put(object)
      else if (type === 'DELETED') this.remove(keyOf(object), object)
    }
  }
}
