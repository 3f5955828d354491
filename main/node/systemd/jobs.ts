import { logAsSystemd } from './processes.ts'
import type { Service, ServiceResult } from './service.ts'

export type JobResult = ServiceResult | 'canceled' | 'dependency'

interface Job {
  readonly service: Service
  readonly requires: readonly Service[]
  readonly waitsFor: Set<Job>
  readonly done: ((result: JobResult) => void)[]
  isRunning: boolean
}

export const isAfter = (later: Service, earlier: Service): boolean =>
  later.settings.After.includes(`${earlier.name}.service`) || earlier.settings.Before.includes(`${later.name}.service`)

/** Start jobs. Each waits for the jobs of the units that it is ordered after. */
export class StartJobs {
  readonly #jobs = new Map<Service, Job>()

  /** Queues each service with the services that it requires. `done` gets the result of the first. */
  add(transaction: ReadonlyMap<Service, readonly Service[]>, done?: (result: JobResult) => void): void {
    const added: Job[] = []
    for (const [service, requires] of transaction) {
      if (this.#jobs.has(service)) continue
      added.push({ service, requires, waitsFor: new Set(), done: [], isRunning: false })
      this.#jobs.set(service, added.at(-1)!)
    }
    const [first] = transaction.keys()
    if (first && done) this.#jobs.get(first)!.done.push(done)
    for (const job of added)
      for (const other of this.#jobs.values()) {
        if (other === job || !isAfter(job.service, other.service)) continue
        if (!awaits(other, job)) job.waitsFor.add(other)
        else
          logAsSystemd(
            job.service.journal,
            `${job.service.name}.service: Found ordering cycle on ${other.service.name}.service/start`,
            'warning',
          )
      }
    for (const job of added) this.#runIfDue(job)
  }

  cancel(service: Service): void {
    const job = this.#jobs.get(service)
    if (job) this.#finish(job, 'canceled')
  }

  clear(): void {
    this.#jobs.clear()
  }

  #runIfDue(job: Job): void {
    if (job.isRunning || job.waitsFor.size > 0 || this.#jobs.get(job.service) !== job) return
    job.isRunning = true
    job.service.start((result) => this.#finish(job, result))
  }

  #finish(job: Job, result: JobResult): void {
    if (this.#jobs.get(job.service) !== job) return
    this.#jobs.delete(job.service)
    if (result === 'dependency')
      logAsSystemd(job.service.journal, `Dependency failed for ${job.service.title}.`, 'error')
    for (const done of job.done) done(result)
    for (const other of [...this.#jobs.values()]) {
      if (!other.waitsFor.delete(job)) continue
      if (result !== 'success' && other.requires.includes(job.service)) this.#finish(other, 'dependency')
      else this.#runIfDue(other)
    }
  }
}

function awaits(from: Job, target: Job): boolean {
  const reached = new Set([from])
  for (const job of reached) for (const next of job.waitsFor) reached.add(next)
  return reached.has(target)
}
