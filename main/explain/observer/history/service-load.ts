import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'

/** An autoscaler's metrics are about this old. */
const windowMs = 90_000
/** An autoscaler scales down this long after the load, at the latest, with its default stabilization window. */
const formerMs = 480_000
const pairsMax = 500
const callsPerSecondMin = 1

export interface Caller {
  readonly client: ObjectKey
  readonly service: ObjectKey
  readonly callsPerSecond: number
}

interface Calls {
  readonly client: ObjectKey
  readonly service: ObjectKey
  /** The pod that answered last. */
  served: ObjectKey
  readonly since: number
  last: number
  count: number
}

/** Counts the connections that pods make through Services, to say who gives a workload its load. */
export class ServiceLoad {
  readonly #byPair = new Map<string, Calls>()

  add(client: ObjectKey, service: ObjectKey, served: ObjectKey, now: number): void {
    const key = `${client} ${service}`
    const known = this.#byPair.get(key)
    if (known && now - known.last < windowMs)
      return void Object.assign(known, { served, last: now, count: known.count + 1 })
    this.#byPair.delete(key)
    this.#byPair.set(key, { client, service, served, since: now, last: now, count: 1 })
    if (this.#byPair.size > pairsMax) this.#byPair.delete(this.#byPair.keys().next().value!)
  }

  /** The pod that calls a workload's pods steadily, and more than all others together. */
  mainCaller(isServed: (pod: ObjectKey) => boolean, now: number): Caller | undefined {
    return this.#mainSince(isServed, now - windowMs, () => now)
  }

  /** The same for the last few minutes, whether it still calls or not. */
  formerCaller(isServed: (pod: ObjectKey) => boolean, now: number): Caller | undefined {
    return this.#mainSince(isServed, now - formerMs, ({ last }) => last)
  }

  #mainSince(isServed: (pod: ObjectKey) => boolean, from: number, endOf: (calls: Calls) => number): Caller | undefined {
    const callers = [...this.#byPair.values()]
      .filter(({ served, last }) => last > from && isServed(served))
      .map((calls) => ({
        client: calls.client,
        service: calls.service,
        callsPerSecond: (1_000 * calls.count) / Math.max(1_000, endOf(calls) - calls.since),
      }))
    const total = callers.reduce((sum, { callsPerSecond }) => sum + callsPerSecond, 0)
    return callers.find(({ callsPerSecond }) => callsPerSecond >= callsPerSecondMin && callsPerSecond > total / 2)
  }
}
