import { computed, shallowRef, watch, type ComputedRef, type ShallowRef } from 'vue'
import type { WatchEvent } from '../../../preload/contract/watch-event.ts'
import { atTick, cancelAtTick } from '../bridge/tick.ts'
import { resourcePath, type Resource } from './discovery.ts'
import { identityOf, type ApiObject } from '../../../main/explain/objects/object.ts'
import { isHeartbeat } from './heartbeat.ts'
import { reflect } from './reflector.ts'
import { coalesce, SharedLive, type Live } from './shared.ts'

interface ObjectList {
  readonly apiVersion?: string
  readonly kind?: string
  readonly metadata?: { readonly resourceVersion?: string }
  readonly items: readonly ApiObject[]
}

export type CollectionState = 'loading' | 'live' | 'stale'

/**
 * The minimum interval between notifications, so that a burst of events causes one update. It grows with the
 * collection, as the cost of an update does.
 */
const notifyMs = (size: number): number => Math.min(500, 60 + Math.floor(size / 8))

/** A thousand nodes send several heartbeats a second, and each update recomputes all that reads the list. */
const heartbeatMs = (size: number): number => Math.min(60_000, 60 * size)

type Follower = (objects: Iterable<ApiObject>, isDeleted: boolean) => void

/** A live list of the objects under an API path, in the order first seen. */
export class Collection implements Live {
  readonly items = shallowRef<readonly ApiObject[]>([])
  readonly state = shallowRef<CollectionState>('loading')
  readonly error = shallowRef<Error>()
  /** The final state of the most recently deleted object. */
  readonly deleted = shallowRef<ApiObject>()
  readonly #byIdentity = new Map<string, ApiObject>()
  readonly #publish = (): void => void (this.items.value = [...this.#byIdentity.values()])
  readonly #notify = coalesce(
    () => notifyMs(this.#byIdentity.size),
    () => atTick(this.#publish),
  )
  readonly #notifyOfHeartbeat = coalesce(
    () => heartbeatMs(this.#byIdentity.size),
    () => this.#notify.schedule(),
  )
  readonly #stop: () => void
  readonly #followers = new Set<Follower>()

  /** `path` may carry a query (`?fieldSelector=…`). */
  constructor(path: string) {
    const [bare = '', query = ''] = path.split('?')
    this.#stop = reflect<ObjectList>(bare, query, undefined, {
      replace: (list) => this.#replace(list),
      apply: (events) => this.#apply(events),
      state: (state, error) => {
        this.state.value = state
        this.error.value = error
      },
    })
  }

  /** Reports the objects, and then each version as it arrives, which `items` may skip. Returns a stop function. */
  follow(follower: Follower): () => void {
    follower(this.#byIdentity.values(), false)
    this.#followers.add(follower)
    return () => this.#followers.delete(follower)
  }

  stop(): void {
    this.#notify.cancel()
    this.#notifyOfHeartbeat.cancel()
    cancelAtTick(this.#publish)
    this.#stop()
  }

  #replace(list: ObjectList): void {
    const kind = list.kind?.replace(/List$/, '')
    const known = [...this.#byIdentity.keys()]
    const next = new Map<string, ApiObject>()
    for (const item of list.items) {
      const object = item.kind ? item : { ...item, apiVersion: list.apiVersion ?? '', kind: kind ?? '' }
      next.set(identityOf(object), object)
    }
    for (const follower of this.#followers) {
      follower(
        known.flatMap((identity) => (next.has(identity) ? [] : this.#byIdentity.get(identity)!)),
        true,
      )
      follower(next.values(), false)
    }
    this.#byIdentity.clear()
    for (const identity of known) {
      const object = next.get(identity)
      if (object) this.#byIdentity.set(identity, object)
    }
    for (const [identity, object] of next) this.#byIdentity.set(identity, object)
    this.#publish()
  }

  #apply(events: readonly WatchEvent[]): void {
    let hasNews = false
    for (const event of events) {
      const object = event.object as unknown as ApiObject
      hasNews ||= event.type !== 'MODIFIED' || !isHeartbeat(this.#byIdentity.get(identityOf(object)), object)
      for (const follower of this.#followers) follower([object], event.type === 'DELETED')
      if (event.type === 'DELETED') {
        this.#byIdentity.delete(identityOf(object))
        this.deleted.value = object
      } else this.#byIdentity.set(identityOf(object), object)
    }
    if (hasNews) this.#notify.schedule()
    else this.#notifyOfHeartbeat.schedule()
  }
}

const collections = new SharedLive((path) => new Collection(path))

export interface CollectionView {
  readonly items: ComputedRef<readonly ApiObject[]>
  readonly state: ComputedRef<CollectionState>
  readonly error: ComputedRef<Error | undefined>
  /** The final state of the most recently deleted object. */
  readonly deleted: ComputedRef<ApiObject | undefined>
}

/** Watches the objects under an API path. An undefined path pauses the watch. */
export function usePath(path: () => string | undefined): CollectionView {
  const collection = collections.use(path)
  return {
    items: computed(() => collection.value?.items.value ?? []),
    state: computed(() => collection.value?.state.value ?? 'loading'),
    error: computed(() => collection.value?.error.value),
    deleted: computed(() => collection.value?.deleted.value),
  }
}

/** Watches a changing set of API paths. A path that stays in the set keeps its watch. */
export function usePaths(paths: () => readonly string[]): Readonly<ShallowRef<ReadonlyMap<string, Collection>>> {
  const byPath = shallowRef<ReadonlyMap<string, Collection>>(new Map())
  watch(
    paths,
    (next, _, onCleanup) => {
      const acquired = next.map((path) => ({ path, ...collections.acquire(path) }))
      byPath.value = new Map(acquired.map(({ path, value }) => [path, value]))
      onCleanup(() => acquired.forEach(({ release }) => release()))
    },
    { immediate: true, flush: 'sync' },
  )
  return byPath
}

/** Watches all objects of a resource, optionally in one namespace. */
export function useCollection(
  resource: () => Resource | undefined,
  namespace: () => string = () => '',
): CollectionView {
  return usePath(() => {
    const known = resource()
    return known && resourcePath(known, namespace())
  })
}

/** Core resources that the window needs before discovery has loaded. */
export const coreResources = {
  nodes: { group: '', version: 'v1', plural: 'nodes', namespaced: false },
  pods: { group: '', version: 'v1', plural: 'pods', namespaced: true },
  services: { group: '', version: 'v1', plural: 'services', namespaced: true },
  namespaces: { group: '', version: 'v1', plural: 'namespaces', namespaced: false },
  persistentVolumeClaims: { group: '', version: 'v1', plural: 'persistentvolumeclaims', namespaced: true },
  persistentVolumes: { group: '', version: 'v1', plural: 'persistentvolumes', namespaced: false },
  storageClasses: { group: 'storage.k8s.io', version: 'v1', plural: 'storageclasses', namespaced: false },
  volumeAttachments: { group: 'storage.k8s.io', version: 'v1', plural: 'volumeattachments', namespaced: false },
  resourceSlices: { group: 'resource.k8s.io', version: 'v1', plural: 'resourceslices', namespaced: false },
  resourceClaims: { group: 'resource.k8s.io', version: 'v1', plural: 'resourceclaims', namespaced: true },
  endpointSlices: { group: 'discovery.k8s.io', version: 'v1', plural: 'endpointslices', namespaced: true },
} as const

export function useCore(name: keyof typeof coreResources): CollectionView {
  return usePath(() => resourcePath(coreResources[name]))
}
