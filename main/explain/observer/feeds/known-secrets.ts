import { typedSecrets } from '../../../../preload/contract/secret-values.ts'
import type { Pod, Secret } from '../../../api/generated/types.ts'
import type { ObjectCache } from '../../../api/kinds/object-cache.ts'
import { credentialsIn } from '../../../api/machinery/masking/credentials.ts'
import type { TextMask } from '../../../api/machinery/masking/text-mask.ts'
import { ValueIndex } from '../../../api/machinery/masking/value-index.ts'
import type { CacheChange } from '../../../control-plane/apiserver/storage/cache-change.ts'
import type { Trace } from '../../../kernel/trace.ts'
import type { LineStart, RunStart } from '../../../node/runtime/processes/user-commands.ts'
import { credentialsOf, isUnmistakable, namingKinds, secretMask } from '../../objects/secret-mask.ts'

export const earlierLengthMax = 1024 * 1024
export const credentialsMax = 200
export const credentialLengthMax = 4_096

/**
 * The lab's Secrets, their earlier values, which pods and the history still hold, and the credentials that commands
 * and pods were given in plain text.
 */
export class KnownSecrets {
  readonly #objects: ObjectCache
  /** By value, oldest first. */
  readonly #earlier = new Map<string, Secret>()
  #earlierLength = 0
  /** Oldest first. */
  readonly #credentials = new Set<string>()
  #credentialIndex: ValueIndex | undefined
  readonly #stops: readonly (() => void)[]

  constructor(trace: Trace, objects: ObjectCache) {
    this.#objects = objects
    this.#stops = [
      trace.on<CacheChange>('cache-change', (_, { kind, event }) => {
        if (!event || kind.group !== '') return
        if (kind.kind === 'Pod' && event.type === 'ADDED') this.#remember(credentialsOf(event.object as Pod))
        const gone = event.type === 'DELETED' ? event.object : event.previous
        if (gone && kind.kind === 'Secret') this.#keep(gone as Secret)
      }),
      // Only the line has an assignment such as `TOKEN=…`, and only the run has the value of `$TOKEN`.
      trace.on<LineStart>('line-start', (_, { text }) => this.#remember(credentialsIn(['sh', '-c', text]))),
      trace.on<RunStart>('run-start', (_, { run }) => this.#remember(credentialsIn(run.argv))),
    ]
  }

  close(): void {
    for (const stop of this.#stops) stop()
  }

  /** One Secret for each value that was changed or deleted. */
  get earlier(): Secret[] {
    return [...this.#earlier.values()]
  }

  /** Also masks the values in `commands`, which may have failed to store them, and the `others`. */
  mask(commands: readonly (readonly string[])[] = [], others: readonly string[] = []): TextMask {
    const list = (kind: string): object[] => this.#objects.list({ group: '', kind })
    const typed = new ValueIndex([...commands.flatMap(typedSecrets), ...others])
    const plain = (this.#credentialIndex ??= new ValueIndex([...this.#credentials]))
    return secretMask([...list('Secret'), ...this.#earlier.values()], () => namingKinds.flatMap(list), [typed, plain])
  }

  #remember(values: readonly string[]): void {
    for (const value of values) {
      if (value.length > credentialLengthMax || !isUnmistakable(value) || this.#credentials.has(value)) continue
      if (this.#credentials.add(value).size > credentialsMax)
        this.#credentials.delete(this.#credentials.values().next().value!)
      this.#credentialIndex = undefined
    }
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
