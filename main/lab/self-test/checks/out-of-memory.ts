import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import type { Check } from './context.ts'

const limitMiB = 64
/** The worker stops here by itself, so that a runtime that ignores the limit does not fill the computer's memory. */
const allocatedMiBMax = 8 * limitMiB

/** Each array holds 128 KiB of doubles, with or without pointer compression. */
const source = `const kept = []
while (kept.length < ${allocatedMiBMax * 8}) kept.push(new Array(16384).fill(0.5))`

/** The desktop app relies on this to lose one cluster, and not the whole app. */
export const outOfMemory: Check = async ({ step }) => {
  step(`filling a worker's heap of ${limitMiB} MiB`)
  const worker = new Worker(source, { eval: true, resourceLimits: { maxOldGenerationSizeMb: limitMiB } })
  try {
    await once(worker, 'exit')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_WORKER_OUT_OF_MEMORY') return
    throw error
  }
  throw new Error(`the worker allocated ${allocatedMiBMax} MiB; does --max-old-space-size override its limit?`)
}
