import { createContext, Script, type Context } from 'node:vm'
import { Worker } from 'node:worker_threads'
import { batchedTurns } from './batched-turns.ts'
import type { Host, HostThread } from './host.ts'
import { SlotOwner, type SlotAccess } from './memory-slots.node.ts'
import { wallClock } from './wall-clock.node.ts'

export const nodeHost: Host = {
  // Node empties the microtask queue between two immediates, and polls for sockets only between two batches.
  turns: batchedTurns((task) => setImmediate(task), 8, 32),
  ...wallClock,
  thread: (source) => startThread(source),
  watchdog,
}

/** A host that shares a limited number of WebAssembly memories with the other threads of its process. */
export function countingHost(access: SlotAccess): Host {
  const slots = new SlotOwner(access)
  return {
    ...nodeHost,
    reserveMemory: async () => (await slots.take()).discard,
    thread(source) {
      let thread: HostThread | undefined
      const started = slots.take().then((slot) => ({ slot, thread: (thread = startThread(source, slot.free)) }))
      // Its requests report a refusal.
      const unlessRefused = started.catch(() => undefined)
      return {
        // Posts at once if it can, because jq wakes its blocked thread right after this call.
        request: async (message, limitMs) => (thread ?? (await started).thread).request(message, limitMs),
        end: () =>
          void unlessRefused.then((running) => {
            running?.slot.retire()
            running?.thread.end()
          }),
      }
    },
  }
}

/** How many times slower than usual a busy computer may run before code is terminated. */
export const busyFactor = 5

/** The CPU time of this thread, or before Node 23.9 that of the process, which is never less. */
function cpuMs(): number {
  const { user, system } = (process as { threadCpuUsage?(): NodeJS.CpuUsage }).threadCpuUsage?.() ?? process.cpuUsage()
  return (user + system) / 1000
}

let guarded: { readonly script: Script; readonly context: Context } | undefined

function watchdog<T>(limitMs: number, run: (expired: () => boolean) => T): T | undefined {
  const { script, context } = (guarded ??= { script: new Script('run()'), context: createContext() })
  const deadline = performance.now() + limitMs
  const cpuDeadline = cpuMs() + limitMs
  context.run = () => run(() => performance.now() > deadline && cpuMs() > cpuDeadline)
  try {
    return script.runInContext(context, { timeout: limitMs * busyFactor }) as T
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error
    return undefined
  } finally {
    context.run = undefined
  }
}

function startThread(source: string, onExit?: () => void): HostThread {
  const worker = new Worker(source, { eval: true, workerData: { from: import.meta.url }, stdout: true, stderr: true })
  let waiting: ((answer: { readonly value?: unknown; readonly error?: string }) => void) | undefined
  let ended: string | undefined
  const settle = (answer: { readonly value?: unknown; readonly error?: string }): void => {
    const tell = waiting
    waiting = undefined
    tell?.(answer)
  }
  const end = (reason: string): void => {
    ended ??= reason
    void worker.terminate()
    settle({ error: ended })
  }
  worker.on('message', settle)
  worker.on('error', (error) => end(String(error)))
  worker.on('exit', () => end('the thread ended'))
  if (onExit) worker.once('exit', onExit)
  // The thread keeps the process alive only while a request is pending.
  worker.unref()
  return {
    request(message, limitMs) {
      if (ended !== undefined) return Promise.reject(new Error(ended))
      return new Promise((resolve, reject) => {
        const limit = setTimeout(() => end('it took too long'), limitMs)
        worker.ref()
        waiting = ({ value, error }) => {
          clearTimeout(limit)
          worker.unref()
          if (error === undefined) resolve(value)
          else reject(new Error(error))
        }
        worker.postMessage(message)
      })
    },
    end: () => end('the thread was ended'),
  }
}
