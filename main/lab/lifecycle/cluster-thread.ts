import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import type { LabState } from '../../../preload/contract/lab.ts'
import type { ThreadOptions } from '../../cluster-thread/thread.ts'

/** Below Electron's 4 GB heap cap, so that running out of memory ends the cluster thread and not the app. */
const desktopLimits = { maxOldGenerationSizeMb: 3_072 }

let preloaded: Worker | undefined

function spawn(product: string, host: LabState['host']): Worker {
  return new Worker(
    join(product, 'out', 'main', 'worker.cjs'),
    host === 'desktop' ? { resourceLimits: desktopLimits } : {},
  )
}

/** Loads the next lab's thread while the caller loads its own code. Unused, it does not keep the process alive. */
export function preloadThread(product: string, host: LabState['host']): void {
  if (preloaded) return
  const worker = (preloaded = spawn(product, host))
  worker.unref()
  // Its replacement fails in the same way, and the lab reports that.
  worker.once('error', () => (preloaded = undefined))
}

export function startThread(product: string, host: LabState['host'], options: ThreadOptions): Worker {
  const worker = preloaded ?? spawn(product, host)
  preloaded = undefined
  worker.ref()
  worker.postMessage(options)
  // A process's first TLS context parses all of Node's root certificates. Do that here while the thread is loading.
  setImmediate(() => process.getBuiltinModule('node:tls').createSecureContext())
  return worker
}
