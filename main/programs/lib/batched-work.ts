import type { ProcessContext } from '../../node/runtime/processes/program.ts'

/**
 * Returns a function that adds up estimates of host time, and charges them once they reach `yieldAfterMs`. Small jobs
 * therefore take no virtual time. If it returns a promise, the caller must await it.
 */
export function batchedWork(
  context: ProcessContext,
  yieldAfterMs: number,
): (hostMs: number) => Promise<void> | undefined {
  let pendingMs = 0
  return (hostMs) => {
    const totalMs = pendingMs + hostMs
    pendingMs = totalMs < yieldAfterMs ? totalMs : 0
    return totalMs < yieldAfterMs ? undefined : context.work(totalMs / 4, totalMs)
  }
}
