import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import type { LabState } from '../../../preload/contract/lab.ts'
import type { FromThread, ReplayTarget, ThreadOptions, ToReplay } from '../../cluster-thread/thread.ts'
import type { SlotAccess } from '../../kernel/memory-slots.node.ts'
import { desktopBudget, expectedHeapMiB, type HeapClaim } from './heap-budget.ts'

const heapMiBMin = 256

let preloaded: Worker | undefined
const claims = new WeakMap<Worker, HeapClaim>()
const memoryAccess = new WeakMap<Worker, SlotAccess>()

/** With a limit, running out of memory ends the cluster's thread and not the app. */
function spawn(product: string, host: LabState['host'], heapMiB: number): Worker {
  return new Worker(
    join(product, 'out', 'main', 'worker.cjs'),
    host === 'desktop' ? { resourceLimits: { maxOldGenerationSizeMb: Math.max(heapMiB, heapMiBMin) } } : {},
  )
}

/** Loads the next lab's thread while the caller loads its own code. Unused, it does not keep the process alive. */
export function preloadThread(product: string, host: LabState['host']): void {
  if (preloaded) return
  const worker = (preloaded = spawn(product, host, desktopBudget.freeMiB))
  // Electron prints an error if the process exits while a thread is still starting.
  worker.once('online', () => preloaded === worker && worker.unref())
  // Its replacement fails in the same way, and the lab reports that.
  worker.once('error', () => (preloaded = undefined))
}

/** Throws LabUsageError if the desktop app has no memory for the cluster. If it runs out later, the worker emits one. */
export function startThread(
  product: string,
  host: LabState['host'],
  isOwn: boolean,
  options: ThreadOptions,
  spareMiB?: number,
): Worker {
  const heapMiB = isOwn ? desktopBudget.totalMiB : desktopBudget.freeMiB
  const claim: HeapClaim = {
    expectedMiB: spareMiB ?? expectedHeapMiB(options.spec),
    usedMiB: 0,
    isOwn,
    isSpare: spareMiB !== undefined,
    stop: (reason) => worker.emit('error', reason),
  }
  if (host === 'desktop') desktopBudget.admit(claim)
  // A preloaded thread has the limit of the moment when it was loaded.
  const worker = (host === 'desktop' && isOwn ? undefined : preloaded) ?? spawn(product, host, heapMiB)
  if (worker === preloaded) preloaded = undefined
  claims.set(worker, claim)
  worker.once('exit', () => desktopBudget.release(claim))
  const memories = host === 'desktop' ? desktopBudget.memories.addOwner(spareMiB !== undefined) : undefined
  if (memories) {
    memoryAccess.set(worker, memories)
    worker.once('exit', () => desktopBudget.memories.removeOwner(memories))
  }
  worker.on('message', (message: FromThread) => {
    if (message.type === 'heartbeat') desktopBudget.update(claim, message.heapMiB)
    else if (message.type === 'failed') desktopBudget.release(claim)
  })
  worker.ref()
  worker.postMessage({ ...options, memories } satisfies ThreadOptions)
  // A process's first TLS context parses all of Node's root certificates. Do that here while the thread is loading.
  if (host !== 'site') setImmediate(() => process.getBuiltinModule('node:tls').createSecureContext())
  return worker
}

/** A spare cluster no longer gives way to others. */
export function promoteThread(worker: Worker): void {
  desktopBudget.promote(claims.get(worker)!)
  const memories = memoryAccess.get(worker)
  if (memories) desktopBudget.memories.promote(memories)
}

export function sendReplayTarget(worker: Worker, target: ReplayTarget): void {
  if (target.live) promoteThread(worker)
  worker.postMessage({ type: 'replay-to', ...target } satisfies ToReplay)
}
