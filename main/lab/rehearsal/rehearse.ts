import type { RehearsalInput, RehearsalProgress, RehearsalReport } from '../../../preload/contract/rehearsal.ts'
import { checkInput } from '../../rehearsal/input/input.ts'

export interface RehearseOptions {
  /** The folder that has `out/` and `resources/`. */
  readonly product: string
  /** Ends every run. `rehearse` then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined
  readonly onProgress?: ((progress: RehearsalProgress) => void) | undefined
  /** The number of threads. Default: one for each core, as far as memory allows. It does not change the report. */
  readonly workers?: number | undefined
}

/** Runs every scenario on every seed. Rejects with RehearsalError if the input cannot be rehearsed. */
export async function rehearse(input: RehearsalInput, { signal }: RehearseOptions): Promise<RehearsalReport> {
  checkInput(input)
  signal?.throwIfAborted()
  return Promise.reject(new Error('rehearsals are not implemented'))
}
