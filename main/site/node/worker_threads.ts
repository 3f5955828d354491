/** Node's threads as Web Workers. Each message carries the changes to the files that both ends use. */
import { EventEmitter } from 'events'
import type { FileReport } from '../../../preload/contract/site.ts'
import { ChangeLog } from '../files/change-log.ts'
import { files, type FileChange } from '../files/memory-files.ts'
import { scope, type WebWorker } from '../scope.ts'
import { pathsUsedBy } from '../threads.ts'
import { basename } from './path.ts'

export type ThreadPacket =
  | { readonly type: 'start' | 'message' | 'exit'; readonly value: unknown; readonly changes: readonly FileChange[] }
  | { readonly type: 'failed'; readonly message: string }

let script = ''

/** A worker that starts from a blob inherits the page's content security policy. One from an address has none. */
export function setThreadEntry(url: string): void {
  script = URL.createObjectURL(new Blob([`import ${JSON.stringify(url)}`], { type: 'text/javascript' }))
}

export class Worker extends EventEmitter {
  readonly #name: string
  readonly #log = new ChangeLog(files)
  #worker: WebWorker | undefined

  constructor(file: string, { workerData }: { workerData?: unknown } = {}) {
    super()
    this.#name = basename(file, '.cjs')
    this.#worker = new scope.Worker(script, { type: 'module', name: this.#name })
    this.#worker.onmessage = ({ data }) => this.#receive(data as ThreadPacket | FileReport)
    this.#worker.onerror = (event) => {
      event.preventDefault()
      if (!event.message) this.#receive({ type: 'missing' })
      this.#receive({ type: 'failed', message: event.message ?? 'a part of the site did not load; reload the page' })
    }
    this.#send('start', workerData)
  }

  postMessage(value: unknown): void {
    this.#send('message', value)
  }

  terminate(): Promise<void> {
    return this.#end(1)
  }

  ref(): void {}

  unref(): void {}

  #send(type: 'start' | 'message', value: unknown): void {
    for (const path of pathsUsedBy(this.#name, value)) this.#log.include(path)
    this.#worker?.postMessage({ type, value, changes: this.#log.take() } satisfies ThreadPacket)
  }

  #receive(packet: ThreadPacket | FileReport): void {
    if (!this.#worker) return
    if (packet.type === 'loaded' || packet.type === 'missing') return scope.postMessage(packet)
    if (packet.type === 'failed') {
      void this.#end(1)
      return void this.emit('error', new Error(packet.message))
    }
    this.#log.applyUnlogged(packet.changes)
    if (packet.type === 'exit') void this.#end(0)
    else this.emit('message', packet.value)
  }

  async #end(code: number): Promise<void> {
    if (!this.#worker) return
    this.#worker.terminate()
    this.#worker = undefined
    this.#log.close()
    await new Promise((resolve) => setImmediate(resolve))
    this.emit('exit', code)
  }
}

export class ParentPort extends EventEmitter {
  readonly log = new ChangeLog(files).include('/')

  postMessage(value: unknown): void {
    scope.postMessage({ type: 'message', value, changes: this.log.take() } satisfies ThreadPacket)
  }

  close(): void {
    scope.postMessage({ type: 'exit', value: null, changes: this.log.take() } satisfies ThreadPacket)
  }
}

export let parentPort: ParentPort | null = null
export let workerData: unknown

/** Makes this worker a thread. Call it before the thread's own code loads. */
export function becomeThread(data: unknown): ParentPort {
  workerData = data
  return (parentPort = new ParentPort())
}
