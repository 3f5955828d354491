import type { RehearsalInput, RehearsalProgress, RehearsalReport } from '../../../preload/contract/rehearsal.ts'
import { checkInput, RehearsalError } from '../../experiments/rehearsal/input/input.ts'
import { rehearseWith } from '../../experiments/rehearsal/report/rehearsal.ts'
import { defaultWorkers, WorkerPool } from './worker-pool.ts'

export interface RehearseOptions {
  /** The folder that has `out/` and `resources/`. */
  readonly product: string
  /** Ends every run. `rehearse` then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined
  readonly onProgress?: ((progress: RehearsalProgress) => void) | undefined
  /** The number of processes. Default: one for each core, as far as memory allows. It does not change the report. */
  readonly workers?: number | undefined
}

/** Runs every scenario on every seed. Rejects with RehearsalError if the input cannot be rehearsed. */
export async function rehearse(input: RehearsalInput, options: RehearseOptions): Promise<RehearsalReport> {
  const { product, signal, onProgress, workers = defaultWorkers() } = options
  const checked = checkInput(input)
  if (!Number.isInteger(workers) || workers < 1 || workers > 64)
    throw new RehearsalError(`the number of workers must be a whole number from 1 to 64, not ${workers}`)
  signal?.throwIfAborted()
  const pool = new WorkerPool(product, workers)
  const cancel = (): void => void pool.close(signal?.reason)
  signal?.addEventListener('abort', cancel)
  try {
    return await rehearseWith(checked, (run) => pool.execute(run), onProgress)
  } finally {
    signal?.removeEventListener('abort', cancel)
    await pool.close(new Error('the rehearsal has ended'))
  }
}
