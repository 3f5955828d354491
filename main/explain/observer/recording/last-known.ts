import type { TopicName, TopicSnapshot } from '../../../../preload/contract/topics/topics.ts'
import type { LogLine } from '../../../kernel/journal.ts'
import type { RunningProcess } from '../../../kernel/machine.ts'

interface Exit {
  readonly time: number
  readonly log: readonly LogLine[]
  readonly snapshots: ReadonlyMap<TopicName, TopicSnapshot>
}

const processesMax = 100
const logLinesMax = 100
/** A process that exits sooner failed to start, and its empty state would replace a useful one. */
const uptimeMinMs = 3_000

/** False for a process that only logs why it cannot start, or that has yet to read its leader Lease. */
export function hasStarted(process: RunningProcess): boolean {
  return process.topics().length > 0 && process.view('leader-election')?.lease !== null
}

/** The topics of exited processes, as they were just before the exit. */
export class LastKnownTopics {
  readonly #byProcess = new Map<string, Exit>()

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
    this.#byProcess.set(process.id, { time, snapshots, log: process.journal.lines().slice(-logLinesMax) })
    if (this.#byProcess.size > processesMax) this.#byProcess.delete(this.#byProcess.keys().next().value!)
  }

  get(processId: string, topic: TopicName): TopicSnapshot | undefined {
    return this.#byProcess.get(processId)?.snapshots.get(topic)
  }

  exitOf(processId: string): Exit | undefined {
    return this.#byProcess.get(processId)
  }
}
