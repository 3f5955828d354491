import { totalmem } from 'node:os'
import type { ClusterSpec } from '../../cluster/spec/spec.ts'
import { MemorySlots } from '../../kernel/memory-slots.node.ts'
import { desktopMemoriesMax } from '../../kernel/wasm-memory.ts'
import { LabUsageError } from '../errors/usage-error.ts'

const advice = 'close a branch or replay, use fewer nodes or pods, or run the lab with "orrery serve"'

/** A cluster's share of the budget. */
export interface HeapClaim {
  /** Reserved for the cluster, even while it uses less. */
  readonly expectedMiB: number
  usedMiB: number
  /** A stored lab of the user's is the last to be stopped. */
  readonly isOwn: boolean
  /** A trailing replay or a lesson that was set up ahead, which nothing depends on. It gives way to every other cluster. */
  isSpare?: boolean
  readonly stop: (reason: Error) => void
}

/** From the `scale` benchmark. */
export const expectedHeapMiB = ({ machines }: ClusterSpec): number => Math.ceil(100 + machines.length / 2)

export const spareShare = 1 / 16
/** The largest cluster that is kept as a spare, in either host. */
export const spareMiBMax = (): number =>
  (Math.min(totalmem(), process.constrainedMemory() || Infinity) / 2 ** 20) * spareShare

const sizeMiB = (claims: readonly HeapClaim[]): number =>
  claims.reduce((sum, claim) => sum + Math.max(claim.expectedMiB, claim.usedMiB), 0)

/** Divides one heap, and the WebAssembly memories, among the clusters of a process. */
export class HeapBudget {
  readonly totalMiB: number
  #memories: MemorySlots | undefined
  /** Oldest first. */
  readonly #claims = new Set<HeapClaim>()

  constructor(totalMiB: number) {
    this.totalMiB = totalMiB
  }

  /** Created at first use, since it needs shared memory, which a browser lacks. */
  get memories(): MemorySlots {
    return (this.#memories ??= new MemorySlots(desktopMemoriesMax, () => this.#evictSpares(0)))
  }

  /** Includes what spare clusters use. */
  get freeMiB(): number {
    return this.totalMiB - sizeMiB([...this.#claims].filter(({ isSpare }) => !isSpare))
  }

  /** Throws LabUsageError if the cluster would not fit. */
  admit(claim: HeapClaim): void {
    if (claim.expectedMiB > this.freeMiB)
      throw new LabUsageError(
        `not enough memory for another cluster: it needs about ${claim.expectedMiB} MiB, and ${Math.max(0, this.freeMiB)} of the app's ${this.totalMiB} MiB are free; ${advice}`,
      )
    this.#claims.add(claim)
    this.#evictSpares()
  }

  /** Makes a spare cluster the newest ordinary one. */
  promote(claim: HeapClaim): void {
    claim.isSpare = false
    if (this.#claims.delete(claim)) this.#claims.add(claim)
  }

  /** Stops the newest clusters until the rest fit. The last one is left to its thread's own limit. */
  update(claim: HeapClaim, usedMiB: number): void {
    claim.usedMiB = usedMiB
    this.#evictSpares()
    while (this.freeMiB < 0 && this.#claims.size > 1) {
      const claims = [...this.#claims]
      const newest = claims.findLast(({ isOwn }) => !isOwn) ?? claims.at(-1)!
      this.release(newest)
      newest.stop(
        new LabUsageError(
          `the open clusters outgrew the app's ${this.totalMiB} MiB of memory, so this one was stopped; ${advice}`,
        ),
      )
    }
  }

  release(claim: HeapClaim): void {
    this.#claims.delete(claim)
  }

  /** Stops spare clusters until all clusters together fit in `roomMiB`. */
  #evictSpares(roomMiB = this.totalMiB): void {
    for (const claim of this.#claims) {
      if (!claim.isSpare || sizeMiB([...this.#claims]) <= roomMiB) continue
      this.release(claim)
      claim.stop(new LabUsageError('another cluster needs the memory'))
    }
  }
}

/**
 * Electron builds V8 with pointer compression, so the heaps of all threads share 4 GB, and filling that ends the app.
 * The rest is left for the main thread, and for growth between two heartbeats. Node has no such limit.
 */
export const desktopBudget = new HeapBudget(3_072)
