/** The browser's twin of `kernel/host.node.ts`. */
import type { Host } from '../../kernel/host.ts'
import { startThread } from './thread.ts'

/** How many turns are queued at once. A message takes far longer to arrive than to handle, but most runs are short. */
const batchLengthMin = 4
const batchLengthMax = 64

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
  turns(turn) {
    let stopped = false
    let batchLength = batchLengthMin
    const one = (): void => {
      if (!stopped && !turn()) stopped = true
    }
    const batch = (): void => {
      one()
      if (stopped) return
      for (let index = 1; index < batchLength; index++) queueTask(one)
      batchLength = Math.min(batchLength * 2, batchLengthMax)
      queueTask(batch)
    }
    queueTask(batch)
  },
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
