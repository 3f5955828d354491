import { getHeapStatistics } from 'node:v8'
import { stackText } from '../kernel/engine-errors.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { startupStatus } from '../cluster/startup/status.ts'
import { onlyChanges } from '../explain/observer/polling/only-changes.ts'
import type { FromThread } from './thread.ts'

/** Reports progress until the cluster is ready. */
export function reportStartup(cluster: Cluster, post: (message: FromThread) => void): void {
  const postChange = onlyChanges(post)
  const timer = setInterval(() => postChange({ type: 'progress', ...startupStatus(cluster) }), 500).unref()
  void cluster.ready.then(() => clearInterval(timer))
}

/** Logs an error of one event or connection, and keeps the cluster running. Only the pacer's failure is fatal. */
export function reportFaults({ kernel, pacer }: Cluster, post: (message: FromThread) => void): void {
  const log = (error: unknown): void => {
    process.stderr.write(`orrery: an event of the simulation failed: ${stackText(error)}\n`)
  }
  kernel.onFault(log)
  process.on('uncaughtException', log)
  pacer.onCrash((error) => post({ type: 'failed', message: `the lab's clock failed: ${String(error)}`, usage: false }))
}

/**
 * Sends heartbeats to the lab's watchdog. An endless chain of events at one instant also counts as a hang, although the
 * event loop keeps running.
 */
export function sendHeartbeats({ kernel, pacer }: Cluster, post: (message: FromThread) => void): void {
  let last = 0
  setInterval(() => {
    const now = kernel.now()
    if (pacer.state === 'paused' || now > last || kernel.nextTime() !== now)
      post({ type: 'heartbeat', heapMiB: Math.ceil(getHeapStatistics().total_heap_size / 2 ** 20) })
    last = now
  }, 1_000).unref()
}
