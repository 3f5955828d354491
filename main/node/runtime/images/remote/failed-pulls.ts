import type { PullFailure } from './pull-failure.ts'

interface FailedPull {
  readonly digest: string
  readonly failure: PullFailure
  readonly blobs: ReadonlyMap<string, Uint8Array>
}

const pullsMax = 100
/** Enough for an index, a manifest and a config. Layers are in the download cache. */
const keptBytesMax = 256 * 1024

/** Pulls that failed after their manifest, by name. Registries count each manifest against the user's rate limit. */
export class FailedPulls {
  readonly #pulls = new Map<string, FailedPull>()

  has(name: string): boolean {
    return this.#pulls.has(name)
  }

  /** The failure that another pull of this digest would end in. */
  permanentFailure(name: string, digest: string): PullFailure | undefined {
    const pull = this.#pulls.get(name)
    return pull && pull.digest === digest && !pull.failure.transient ? pull.failure : undefined
  }

  /** The caller verifies it. */
  blob(digest: string): Uint8Array | undefined {
    return [...this.#pulls.values()].find(({ blobs }) => blobs.has(digest))?.blobs.get(digest)
  }

  add(name: string, { digest, failure, blobs }: FailedPull): void {
    let bytes = 0
    const kept = [...blobs].filter(([, blob]) => (bytes += blob.length) <= keptBytesMax)
    this.#pulls.delete(name)
    this.#pulls.set(name, { digest, failure, blobs: new Map(kept) })
    if (this.#pulls.size > pullsMax) this.#pulls.delete(this.#pulls.keys().next().value!)
  }

  succeeded(name: string, digest: string): void {
    if (this.#pulls.get(name)?.digest === digest) this.#pulls.delete(name)
  }
}
