import type { Informer } from '../../../api/client/contract.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { Clock } from '../../../kernel/clock.ts'

const delayMs = 200

export function onAnyChange(informers: readonly Pick<Informer<KubeObject>, 'onChange'>[], changed: () => void): void {
  for (const informer of informers) informer.onChange({ added: changed, updated: changed, deleted: changed })
}

/** Returns a function that requests a run of `sync`. Runs do not overlap, and a failed one is repeated with backoff. */
export function syncLoop(clock: Clock, sync: () => Promise<void> | void, failed: (error: Error) => void): () => void {
  let isDirty = false
  let isRunning = false
  const run = async (): Promise<void> => {
    isRunning = true
    for (let failures = 0; isDirty;) {
      await clock.sleep(delayMs * 2 ** Math.min(failures, 7))
      isDirty = false
      try {
        await sync()
        failures = 0
      } catch (error) {
        failed(error as Error)
        isDirty = true
        failures++
      }
    }
    isRunning = false
  }
  return () => {
    isDirty = true
    if (!isRunning) void run()
  }
}
