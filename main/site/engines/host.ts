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
  // A browser cannot interrupt code that ignores `expired`. It can only end the whole worker. Nor does it tell CPU
  // time, so the limit leaves room for a busy computer.
  watchdog(limitMs, run) {
    const deadline = performance.now() + limitMs * 3
    return run(() => performance.now() > deadline)
  },
  engineStackBytes: 160 * 1024,
}

/** Counting WebAssembly memories needs shared memory, so a browser's own limit applies instead. */
export const countingHost = (): Host => nodeHost
