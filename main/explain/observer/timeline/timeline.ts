import type { TimelineEntry } from '../../../../preload/contract/time.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { CacheChange } from '../../../control-plane/apiserver/storage/cache-change.ts'
import type { CacheEvent } from '../../../control-plane/apiserver/storage/watch-cache.ts'
import type { Kernel } from '../../../kernel/kernel.ts'
import type { Machine } from '../../../kernel/machine.ts'
import type { Network } from '../../../kernel/network/network.ts'
import { changesBetween } from '../../../api/machinery/object-changes.ts'
import { requireHistory } from '../history/require-history.ts'
import { MachineryHistory } from './machinery-history.ts'
import { ObjectHistory } from './object-history.ts'

export const timelineAgeMs = 30 * 60_000
const mebibyte = 1_048_576
export const historyBytes = { objects: 96 * mebibyte, machinery: 4 * mebibyte }
export const changesMax = 10_000

const verbs = { ADDED: 'created', MODIFIED: 'updated', DELETED: 'deleted' } as const

interface PastStates {
  readonly objects: ObjectHistory
  readonly machinery: MachineryHistory
}

/**
 * The recent past of a cluster: its states and its object changes. A cluster without history keeps only the changes,
 * which date its components' problems.
 */
export class Timeline {
  /** Oldest first, without heartbeats and Events. */
  readonly changes: TimelineEntry[] = []
  readonly close: () => void
  readonly #states: PastStates | undefined
  readonly #kernel: Kernel
  readonly #startedAt: number

  /** `followed` names the machine of the API server that the window uses. */
  constructor(network: Network, machines: ReadonlyMap<string, Machine>, followed: () => string | undefined) {
    const { kernel } = network
    if (kernel.trace.keepsHistory)
      this.#states = {
        objects: new ObjectHistory({ ageMs: timelineAgeMs, bytes: historyBytes.objects }),
        machinery: new MachineryHistory(network, machines, { ageMs: timelineAgeMs, bytes: historyBytes.machinery }),
      }
    for (const machine of machines.values()) this.watchMachine(machine)
    this.machineryChanged()
    this.#kernel = kernel
    this.#startedAt = kernel.now()
    this.close = kernel.trace.on<CacheChange>('cache-change', (_, change) => {
      const machine = followed()
      this.#states?.objects.record(change, machine, kernel.now())
      if (change.machine === machine) this.#noteChange(change)
    })
  }

  /** Throws BridgeError if the cluster keeps no history. */
  get objects(): ObjectHistory {
    return requireHistory(this.#states).objects
  }

  /** Throws BridgeError if the cluster keeps no history. */
  get machinery(): MachineryHistory {
    return requireHistory(this.#states).machinery
  }

  /** The earliest instant that can be shown. */
  get from(): number {
    if (!this.#states) return this.#kernel.now()
    const { objects, machinery } = this.#states
    return Math.max(this.#startedAt, this.#kernel.now() - timelineAgeMs, objects.versions.from, machinery.versions.from)
  }

  watchMachine(machine: Machine): void {
    this.#states?.machinery.watch(machine)
  }

  /** Records these machines, or all, and the partitions. */
  machineryChanged(names?: readonly string[]): void {
    this.#states?.machinery.record(names)
  }

  #noteChange({ kind: { kind }, event }: CacheChange): void {
    if (!event || kind === 'Event' || isHeartbeat(kind, event)) return
    const { namespace, name } = event.object.metadata
    const text = `${kind} ${namespace ? `${namespace}/` : ''}${name} ${verbs[event.type]}`
    if (this.changes.push({ time: this.#kernel.now(), text }) > changesMax * 1.1)
      this.changes.splice(0, this.changes.length - changesMax)
  }
}

function isHeartbeat(kind: string, { type, object, previous }: CacheEvent): boolean {
  if (type !== 'MODIFIED' || !previous) return false
  if (kind === 'Lease') return holderOf(object) === holderOf(previous)
  return kind === 'Node' && changesBetween(previous, object).length === 0
}

function holderOf(lease: KubeObject): string | undefined {
  return (lease as { spec?: { holderIdentity?: string } }).spec?.holderIdentity
}
