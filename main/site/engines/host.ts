/** The browser's twin of `kernel/host.node.ts`. */
import { batchedTurns } from '../../kernel/batched-turns.ts'
import type { Host } from '../../kernel/host.ts'
import { startThread } from './thread.ts'

const tasks: (() => void)[] = []
let channel: InstanceType<typeof MessageChannel> | undefined

/** Queues a macrotask. Unlike a timer, a message is neither clamped to 4 ms nor throttled in a hidden tab. */
function queueTask(task: () => void): void {
  if (!channel) {
    channel = new MessageChannel()
    Object.assign(channel.port1, { onmessage: () => tasks.shift()!() })
  }
  tasks.push(task)
  channel.port2.postMessage(0)
}

export const nodeHost: Host = {
  // A message takes far longer to arrive than to handle.
  turns: batchedTurns(queueTask, 4, 64),
  wallNow: () => Date.now(),
  wallWait(delayMs, wake) {
    const timer = setTimeout(wake, Math.max(0, Math.ceil(delayMs)))
    return () => clearTimeout(timer)
  },
  thread: startThread,
  // A browser cannot interrupt code that ignores `expired`. It can only end the whole worker.
  watchdog(limitMs, run) {
    const deadline = performance.now() + limitMs
    return run(() => performance.now() > deadline)
  },
}

/** Counting WebAssembly memories needs shared memory, so a browser's own limit applies instead. */
export const countingHost = (): Host => nodeHost
