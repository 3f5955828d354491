import type { DirectoryInode } from '../../../node/runtime/files/inode.ts'
import type { PackedLayer } from '../images/oci-image.ts'

export interface CachedStep {
  readonly created: string
  /** Absent if the step changes only the config. */
  readonly layer?: PackedLayer
  readonly root: DirectoryInode
  readonly contentBytes: number
}

const stepsMax = 2_000
const bytesMax = 64 * 1024 ** 2

/** An LRU cache of build step results, keyed by a digest of the step and all earlier ones. */
export class LayerCache {
  readonly #steps = new Map<string, CachedStep>()
  #bytes = 0

  get(key: string): CachedStep | undefined {
    return this.#steps.get(key)
  }

  set(key: string, step: CachedStep): void {
    this.#delete(key)
    this.#steps.set(key, step)
    this.#bytes += step.contentBytes
    for (const oldest of this.#steps.keys()) {
      if (this.#steps.size <= stepsMax && this.#bytes <= bytesMax) break
      this.#delete(oldest)
    }
  }

  #delete(key: string): void {
    this.#bytes -= this.#steps.get(key)?.contentBytes ?? 0
    this.#steps.delete(key)
  }
}
