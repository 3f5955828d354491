import type { NetworkClient, Recent } from '../../../preload/contract/topics/node-network.ts'
import type { NetworkStack } from '../../kernel/network/stack.ts'
import { currentAction } from '../user-actions.ts'

const capacity = 30
/** A repeat after this long counts as a new start. */
const pauseMs = 60_000

interface Entry<T> {
  readonly value: T
  readonly action: number
  readonly recent: Recent
}

/** The last value for each recent key. The cluster's own traffic never displaces the user's. */
export class RecentLog<T extends object> {
  readonly #user = new Map<string, Entry<T>>()
  readonly #system = new Map<string, Entry<T>>()

  /** Returns whether the user started it just now, as opposed to a program that repeats itself. */
  add(source: NetworkStack, destination: string, user: boolean, value: T): boolean {
    const { kernel } = source.network
    const entries = user ? this.#user : this.#system
    const key = `${source.name} ${destination}`
    const old = entries.get(key)
    const time = kernel.now()
    const action = Math.max(currentAction(kernel), old?.action ?? 0)
    // Commands in a node's shell have no trace.
    const isNode = !source.parent && source.name === source.machine && source.machine !== 'host'
    const isNew = !old || action > old.action || time - old.recent.time > (isNode ? 1_000 : pauseMs)
    const startedAt = isNew ? time : old.recent.startedAt
    if (isNew) entries.delete(key)
    entries.set(key, { value, action, recent: { key, time, user, startedAt, count: (old?.recent.count ?? 0) + 1 } })
    if (entries.size > capacity) entries.delete(entries.keys().next().value!)
    return user && isNew
  }

  /** The user's first, and of those the most recently started. */
  list(): (T & Recent)[] {
    return [...this.#system.values(), ...this.#user.values()]
      .reverse()
      .map(({ value, recent }) => ({ ...value, ...recent }))
  }
}

export function clientOf(stack: NetworkStack, address = stack.address): NetworkClient {
  return { machine: stack.machine, pod: stack.parent && stack.name, address }
}
