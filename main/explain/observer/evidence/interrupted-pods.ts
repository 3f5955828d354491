import type { Pod } from '../../../api/generated/types.ts'
import type { CacheEvent } from '../../../control-plane/apiserver/storage/watch-cache.ts'
import type { Disk } from '../../../kernel/disk.ts'

const path = 'interrupted-pods.txt'
const podsMax = 1_000

/** The pods that were running when the lab stopped or crashed, and failed without running again. */
export class InterruptedPods {
  /** In whole seconds, like a status. */
  readonly #startedAt: number
  readonly #wereRunning = new Set<string>()
  #failed: readonly string[] = []
  #disk: Disk | undefined

  constructor(startedAt: number) {
    this.#startedAt = startedAt - (startedAt % 1_000)
  }

  /** A failed pod outlasts later restarts, so its record must too. */
  keepOn(disk: Disk): void {
    this.#disk = disk
    this.#failed = new TextDecoder().decode(disk.read(path)).split('\n').filter(Boolean).slice(-podsMax)
  }

  /** Their UIDs. */
  list(): readonly string[] {
    return this.#failed
  }

  /** Returns whether the list changed. */
  podChanged({ type, object, previous }: CacheEvent): boolean {
    const { uid = '', creationTimestamp } = object.metadata
    if (!this.#isEarlier(creationTimestamp)) return false
    if (type === 'DELETED') {
      this.#wereRunning.delete(uid)
      return this.#failed.includes(uid) && this.#store(this.#failed.filter((each) => each !== uid))
    }
    const { initContainerStatuses = [], containerStatuses = [] } = (previous as Pod | undefined)?.status ?? {}
    const runs = [...initContainerStatuses, ...containerStatuses].flatMap(({ state }) => state?.running ?? [])
    if (runs.some(({ startedAt }) => this.#isEarlier(startedAt))) this.#wereRunning.add(uid)
    else if (runs.length > 0) this.#wereRunning.delete(uid)
    if ((object as Pod).status?.phase !== 'Failed' || !this.#wereRunning.delete(uid)) return false
    return !this.#failed.includes(uid) && this.#store([...this.#failed, uid].slice(-podsMax))
  }

  #isEarlier(timestamp = ''): boolean {
    return Date.parse(timestamp) < this.#startedAt
  }

  #store(failed: readonly string[]): true {
    this.#failed = failed
    try {
      this.#disk?.write(path, new TextEncoder().encode(failed.join('\n')))
    } catch {
      // A full disk must not fail the pod's update.
    }
    return true
  }
}
