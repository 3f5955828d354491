/**
 * A child process of the pool. It relays runs to a thread, so that it can report a full heap, and notices at once when
 * its parent has gone.
 */
import { Worker } from 'node:worker_threads'
import type { WorkerAnswer } from '../report/run-result.ts'

/** A large young generation saves collections, since most of a run's objects die young. */
const resourceLimits = { maxOldGenerationSizeMb: 1_024, maxYoungGenerationSizeMb: 96 }

const send = (answer: WorkerAnswer): void =>
  void process.send!(answer, (error: Error | null) => error && process.exit())

const worker = new Worker(process.argv[2]!, { resourceLimits })
worker.on('message', send)
worker.on('error', ({ code, message }: NodeJS.ErrnoException) => {
  const outOfMemory = `it needs more than ${resourceLimits.maxOldGenerationSizeMb} MiB of memory; rehearse fewer workloads or replicas`
  send({ failure: code === 'ERR_WORKER_OUT_OF_MEMORY' ? outOfMemory : message })
})
worker.on('exit', () => send({ failure: 'its thread ended' }))
process.on('message', (run) => worker.postMessage(run))
process.on('disconnect', () => process.exit())
// Ctrl+C reaches the whole process group. The parent decides what it means.
process.on('SIGINT', () => {})
if (!process.connected) process.exit()
