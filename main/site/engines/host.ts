/** The browser's twin of `kernel/host.node.ts`. */
import { batchedTurns } from '../../kernel/batched-turns.ts'
import type { Host } from '../../kernel/host.ts'
import { wallClock } from '../../kernel/wall-clock.node.ts'
import { startThread } from './thread.ts'

export const nodeHost: Host = {
  // Here an immediate is a message, which takes far longer to arrive than to handle.
  turns: batchedTurns((task) => setImmediate(task), 4, 64),
  ...wallClock,
  thread: startThread,
  // A browser cannot interrupt code that ignores `expired`. It can only end the whole worker.
  watchdog(limitMs, run) {
    const deadline = performance.now() + limitMs
    return run(() => performance.now() > deadline)
  },
}

/** Counting WebAssembly memories needs shared memory, so a browser's own limit applies instead. */
export const countingHost = (): Host => nodeHost
