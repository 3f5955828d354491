import { getHeapStatistics, setFlagsFromString } from 'node:v8'

const growthPercent = 50
/** Above the heap of a standard lab that has just started. */
const smallHeapBytes = 96 * 1024 * 1024
const checkPeriodMs = 500

/**
 * Limits how much garbage collects in the heap. By default V8 lets a busy heap grow to four times its live size between
 * full collections, and keeps those pages. A small heap is left alone, because changing a flag invalidates Node's own
 * code cache, which slows the start of later threads.
 */
export function limitHeapGrowth(): void {
  if (process.execArgv.some((flag) => /^--heap[-_]growing[-_]percent/.test(flag))) return
  const timer = setInterval(() => {
    if (getHeapStatistics().used_heap_size <= smallHeapBytes) return
    clearInterval(timer)
    setFlagsFromString(`--heap-growing-percent=${growthPercent}`)
  }, checkPeriodMs).unref()
}
