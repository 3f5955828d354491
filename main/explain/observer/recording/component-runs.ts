import type { RunningProcess } from '../../../kernel/machine.ts'
import type { Contacts } from './contacts.ts'
import { hasStarted } from './last-known.ts'

/** A process that got to work. */
export interface ComponentRun {
  readonly startedAt: number
  readonly until: number
}

const processesMax = 200
const runsMax = 10
const uptimeMinMs = 3_000
const components = new Set([
  'etcd',
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
  'cloud-controller-manager',
  'kubelet',
  'kube-proxy',
  'containerd',
  'crio',
  'dockerd',
])

/** When each component worked: it started, and its server answered it. */
export class ComponentRuns {
  readonly #contacts: Contacts
  readonly #byProcess = new Map<string, ComponentRun[]>()

  constructor(contacts: Contacts) {
    this.#contacts = contacts
  }

  exiting(process: RunningProcess): void {
    const run = this.#runOf(process)
    if (!run) return
    const runs = [...(this.#byProcess.get(process.id) ?? []), run]
    // The first is kept, because a crash loop can consist of runs that work for a while.
    if (runs.length > runsMax) runs.splice(1, 1)
    this.#byProcess.delete(process.id)
    this.#byProcess.set(process.id, runs)
    if (this.#byProcess.size > processesMax) this.#byProcess.delete(this.#byProcess.keys().next().value!)
  }

  /** Oldest first. */
  of(processId: string, running: RunningProcess | undefined): ComponentRun[] {
    const current = running && this.#runOf(running)
    return [...(this.#byProcess.get(processId) ?? []), ...(current ? [current] : [])]
  }

  #runOf(process: RunningProcess): ComponentRun | undefined {
    const { name, startedAt, kernel } = process
    const until = kernel.now()
    if (!components.has(name) || until - startedAt < uptimeMinMs || !process.program) return undefined
    return hasStarted(process) && this.#contacts.wasServed(process) ? { startedAt, until } : undefined
  }
}
