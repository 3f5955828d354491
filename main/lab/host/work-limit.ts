import { isLoadingParts } from './loading.ts'

const tickMs = 1_000

/** A time limit on a thread's work, which leaves out the wait for Orrery's own parts. Returns its cancellation. */
export function limitWork(limitMs: number, onLate: () => void): () => void {
  let timer: NodeJS.Timeout
  function wait(leftMs: number): void {
    if (leftMs <= 0) return onLate()
    timer = setTimeout(() => wait(isLoadingParts() ? leftMs : leftMs - tickMs), Math.min(leftMs, tickMs)).unref()
  }
  wait(limitMs)
  return () => clearTimeout(timer)
}
