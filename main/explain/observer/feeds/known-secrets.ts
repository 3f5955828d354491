import { typedSecrets } from '../../../../preload/contract/secret-values.ts'
import type { Secret } from '../../../api/generated/types.ts'
import type { ObjectCache } from '../../../api/kinds/object-cache.ts'
import type { TextMask } from '../../../api/machinery/masking/text-mask.ts'
import type { CacheChange } from '../../../control-plane/apiserver/storage/cache-change.ts'
import type { Trace } from '../../../kernel/trace.ts'
import { namingKinds, secretMask } from '../../objects/secret-mask.ts'

// This limit is stated in docs/limits.md.
const earlierLengthMax = 1024 * 1024

/** The lab's Secrets, and their earlier values, which pods and the history still hold. */
export class KnownSecrets {
  readonly #objects: ObjectCache
  /** By value, oldest first. */
  readonly #earlier = new Map<string, Secret>()
  #earlierLength = 0
  readonly close: () => void

  constructor(trace: Trace, objects: ObjectCache) {
    this.#objects = objects
    this.close = trace.on<CacheChange>('cache-change', (_, { kind, event }) => {
      if (!event || kind.kind !== 'Secret' || kind.group !== '') return
      const gone = event.type === 'DELETED' ? event.object : event.previous
      if (gone) this.#keep(gone as Secret)
    })
  }

  /** One Secret for each value that was changed or deleted. */
  get earlier(): Secret[] {
    return [...this.#earlier.values()]
  }

  /** Also masks the values in `commands`, which may have failed to store them, and the `others`. */
  mask(commands: readonly (readonly string[])[] = [], others: readonly string[] = []): TextMask {
    const list = (kind: string): object[] => this.#objects.list({ group: '', kind })
    const typed = [...commands.flatMap(typedSecrets), ...others]
    return secretMask([...list('Secret'), ...this.#earlier.values()], () => namingKinds.flatMap(list), typed)
  }

  #keep({ type, data = {}, metadata }: Secret): void {
    if (type === 'helm.sh/release.v1') return
    for (const [key, value] of Object.entries(data)) {
      if (this.#earlier.has(value)) continue
      this.#earlier.set(value, {
        apiVersion: 'v1',
        kind: 'Secret',
        type,
        metadata: { name: metadata?.name, namespace: metadata?.namespace },
        data: { [key]: value },
      })
      this.#earlierLength += value.length
    }
    for (const value of this.#earlier.keys()) {
      if (this.#earlierLength <= earlierLengthMax) break
      this.#earlier.delete(value)
      this.#earlierLength -= value.length
    }
  }
}
