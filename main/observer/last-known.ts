import type { TopicName, TopicSnapshot } from '../../preload/contract/topics/topics.ts'
import type { RunningProcess } from '../kernel/machine.ts'

const processesMax = 100
/** A process that exits sooner failed to start, and its empty state would replace a useful one. */
const uptimeMinMs = 3_000

/** False for a process that only logs why it cannot start, or that has yet to read its leader Lease. */
export function hasStarted(process: RunningProcess): boolean {
  return process.topics().length > 0 && process.view('leader-election')?.lease !== null
}

/** The topics of exited processes, as they were just before the exit. */
export class LastKnownTopics {
  readonly #byProcess = new Map<string, ReadonlyMap<TopicName, TopicSnapshot>>()

  keep(process: RunningProcess): void {
    const time = process.kernel.now()
    if (!process.program || !hasStarted(process)) return
    if (time - process.startedAt < uptimeMinMs && this.#byProcess.has(process.id)) return
    const snapshots = new Map<TopicName, TopicSnapshot>()
    for (const topic of process.topics()) {
      try {
        snapshots.set(topic, { time, value: process.view(topic) ?? null, lastKnown: true })
      } catch {
        // The process may exit because its state is corrupt, and observing it must not fail the run.
      }
    }
    this.#byProcess.delete(process.id)
    this.#byProcess.set(process.id, snapshots)
    if (this.#byProcess.size > processesMax) this.#byProcess.delete(this.#byProcess.keys().next().value!)
  }

  get(processId: string, topic: TopicName): TopicSnapshot | undefined {
    return this.#byProcess.get(processId)?.get(topic)
  }
}
