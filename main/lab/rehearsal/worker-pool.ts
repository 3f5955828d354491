import { availableParallelism, totalmem } from 'node:os'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import type { RehearsalRun } from '../../../preload/contract/rehearsal.ts'
import type { RunResult, WorkerAnswer } from '../../rehearsal/report/run-result.ts'

interface Job {
  readonly run: RehearsalRun
  readonly resolve: (result: RunResult) => void
  readonly reject: (reason: unknown) => void
}

/** A large young generation saves collections, since most of a run's objects die young. */
const resourceLimits = { maxOldGenerationSizeMb: 1_024, maxYoungGenerationSizeMb: 96 }
const workerBytes = 400 * 1024 ** 2
/** Each thread compiles its own code, so beyond this more threads save little. */
const workersMax = 16

/** One for each core, as far as half the memory allows. */
export function defaultWorkers(): number {
  const memoryBytes = Math.min(totalmem(), process.constrainedMemory() || Infinity)
  return Math.max(1, Math.min(availableParallelism(), workersMax, Math.floor(memoryBytes / 2 / workerBytes)))
}

/** Performs runs on threads that start when they are needed. The first failure ends every run. */
export class WorkerPool {
  readonly #file: string
  readonly #size: number
  readonly #queue: Job[] = []
  readonly #workers = new Map<Worker, Job | undefined>()
  #closed: { readonly reason: unknown } | undefined

  constructor(product: string, size: number) {
    this.#file = join(product, 'out', 'main', 'rehearsal.cjs')
    this.#size = size
  }

  execute(run: RehearsalRun): Promise<RunResult> {
    return new Promise((resolve, reject: Job['reject']) => {
      if (this.#closed) return reject(this.#closed.reason)
      this.#queue.push({ run, resolve, reject })
      const idle = [...this.#workers].find(([, job]) => !job)?.[0]
      if (idle) this.#feed(idle)
      else if (this.#workers.size < this.#size) this.#feed(this.#spawn())
    })
  }

  /** Rejects the unfinished runs with `reason`, and resolves when the threads have ended. */
  async close(reason: unknown): Promise<void> {
    this.#closed ??= { reason }
    for (const job of [...this.#queue.splice(0), ...this.#workers.values()]) job?.reject(this.#closed.reason)
    await Promise.all([...this.#workers.keys()].map((worker) => worker.terminate()))
  }

  #spawn(): Worker {
    const worker = new Worker(this.#file, { resourceLimits })
    const fail = (message: string): void => {
      const run = this.#workers.get(worker)?.run
      const subject = run ? `the run of ${run.scenario} with seed ${run.seed}` : 'a rehearsal thread'
      if (!this.#closed) void this.close(new Error(`${subject} failed: ${message}`))
    }
    worker.on('message', (answer: WorkerAnswer) => {
      if ('failure' in answer) return fail(answer.failure)
      this.#workers.get(worker)?.resolve(answer.result)
      this.#feed(worker)
    })
    worker.on('error', (error) => fail(error.message))
    worker.on('exit', () => fail('its thread ended'))
    return worker
  }

  #feed(worker: Worker): void {
    const job = this.#queue.shift()
    this.#workers.set(worker, job)
    if (job) worker.postMessage(job.run)
  }
}
