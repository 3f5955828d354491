import type { GoodRun } from '../../../../preload/contract/evidence.ts'
import type { Pod } from '../../../api/generated/types.ts'
import { goodPodOf, isSteady, workloadKey } from '../../../api/machinery/workloads.ts'
import type { CacheEvent } from '../../../control-plane/apiserver/storage/watch-cache.ts'

const workloadsMax = 200
const podsMax = 6

/** When each workload last had a pod that worked. */
export class GoodRuns {
  readonly #runs = new Map<string, GoodRun>()

  list(): Record<string, GoodRun> {
    return Object.fromEntries(this.#runs)
  }

  /** Returns whether the event ended a good run. */
  podChanged({ type, object, previous }: CacheEvent, now: number): boolean {
    const pod = object as Pod
    const before = (previous ?? (type === 'DELETED' ? object : undefined)) as Pod | undefined
    if (!before) return false
    const hasSucceeded = pod.status?.phase === 'Succeeded' && before.status?.phase !== 'Succeeded'
    const hasStopped = isSteady(before, now) && (type === 'DELETED' || !isSteady(pod, now))
    if (!hasStopped && !(hasSucceeded && !pod.metadata.deletionTimestamp)) return false
    const key = workloadKey(pod.metadata)
    const created = Date.parse(pod.metadata.creationTimestamp ?? '')
    const { since = created, createdAt = created, pods = [] } = this.#runs.get(key) ?? {}
    const good = goodPodOf(hasStopped ? before : pod, now)!
    const same = pods.find((each) => each.createdAt === created && each.template === good.template)
    const longest = same && same.readyMs > good.readyMs ? same : good
    this.#runs.delete(key)
    this.#runs.set(key, {
      since: Math.min(since, created),
      createdAt: Math.max(createdAt, created),
      until: now,
      pods: [...pods.filter((each) => each !== same), longest].slice(-podsMax),
    })
    for (const oldest of this.#runs.keys()) if (this.#runs.size <= workloadsMax || !this.#runs.delete(oldest)) break
    return true
  }
}
