import type { CacheChange } from '../../control-plane/apiserver/storage/cache-change.ts'
import { cacheKey } from '../../control-plane/apiserver/storage/keys.ts'
import type { Kernel } from '../../kernel/kernel.ts'

/** Adds every stored object to the run's digest, which otherwise covers only the times and causes of events. */
export function digestObjects({ trace, digest }: Kernel): void {
  trace.on<CacheChange>('cache-change', (_, { cache, event }) => {
    const stored = event && cache.entry(cacheKey(event.object.metadata.namespace, event.object.metadata.name!))
    if (stored) digest.addBytes(stored.value)
  })
}
