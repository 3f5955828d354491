import type { Pod } from '../../api/generated/types.ts'
import type { Kind } from '../../api/kinds/kind.ts'
import type { GroupKind, ServedObjects } from '../../api/kinds/object-cache.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { defaultRelease, type Release } from '../../api/machinery/releases.ts'
import type { CacheChange } from '../../control-plane/apiserver/storage/cache-change.ts'
import { cacheKey } from '../../control-plane/apiserver/storage/keys.ts'
import type { CacheEvent, WatchCache } from '../../control-plane/apiserver/storage/watch-cache.ts'
import type { Kernel } from '../../kernel/kernel.ts'

const formerPodsMax = 1_000

/** Reads the API servers' watch caches, so that traffic adds no API requests and outlives the control plane. */
export class ClusterObjects implements ServedObjects {
  /** The most recently changed watch cache, by kind and group. */
  readonly #caches = new Map<string, Map<string, WatchCache>>()
  readonly #kinds: Kind[] = []
  readonly #formerPods = new Map<string, Pod>()
  #release = defaultRelease

  constructor(kernel: Kernel) {
    kernel.trace.on<CacheChange>('cache-change', (_, { kind, cache, event }) => {
      let byGroup = this.#caches.get(kind.kind)
      if (!byGroup) this.#caches.set(kind.kind, (byGroup = new Map<string, WatchCache>()))
      if (!byGroup.has(kind.group)) this.#kinds.push(kind)
      byGroup.set(kind.group, cache)
      if (kind.kind === 'Namespace' && kind.group === '') this.#release = kind.release ?? defaultRelease
      if (event && kind.kind === 'Pod' && kind.group === '') this.#podChanged(event)
    })
  }

  /** The release of the API server that was last heard from. `kinds` does not follow an upgrade. */
  get release(): Release {
    return this.#release
  }

  get<T extends KubeObject>(kind: GroupKind, namespace: string | undefined, name: string): T | undefined {
    return this.#read(kind, (cache) => cache.get(cacheKey(namespace, name)) as T | undefined)
  }

  list<T extends KubeObject>(kind: GroupKind, namespace?: string): T[] {
    const found: T[] = []
    this.#read(kind, (cache) => cache.scan(namespace, (object) => found.push(object as T) > 0))
    return found
  }

  kinds(): readonly Kind[] {
    return this.#kinds
  }

  /** The last pod that released an address, or is about to. */
  formerPodAt(address: string): Pod | undefined {
    return this.#formerPods.get(address)
  }

  #read<T>({ kind, group }: GroupKind, read: (cache: WatchCache) => T): T | undefined {
    const cache = this.#caches.get(kind)?.get(group)
    try {
      return cache && read(cache)
    } catch {
      // Treat a corrupt value in etcd as missing.
      return undefined
    }
  }

  #podChanged({ type, object, previous }: CacheEvent): void {
    const [pod, before] = [object as Pod, previous as Pod | undefined]
    const addresses = before?.status?.podIPs
    if (!addresses || pod.spec?.hostNetwork) return
    const { phase, podIP } = pod.status ?? {}
    const ended = type === 'DELETED' || pod.metadata.deletionTimestamp || phase === 'Failed' || phase === 'Succeeded'
    if (!ended && podIP === before.status?.podIP) return
    // The managed fields are most of a pod's size.
    const former = { ...pod, metadata: { ...pod.metadata, managedFields: [] } }
    for (const { ip } of addresses) {
      this.#formerPods.delete(ip)
      this.#formerPods.set(ip, former)
      if (this.#formerPods.size > formerPodsMax) this.#formerPods.delete(this.#formerPods.keys().next().value!)
    }
  }
}
