/** Node's threads as Web Workers. Each message carries the changes to the files that both ends use. */
import { EventEmitter } from 'events'
import { SiteWorker } from '../../../preload/contract/site-worker.ts'
import type { FileReport } from '../../../preload/contract/site.ts'
import { ChangeLog } from '../files/change-log.ts'
import { files, type FileChange } from '../files/memory-files.ts'
import { scope } from '../scope.ts'
import { pathsUsedBy } from '../threads.ts'
import { basename } from './path.ts'

export type ThreadPacket =
  | { readonly type: 'start' | 'message' | 'exit'; readonly value: unknown; readonly changes: readonly FileChange[] }
  | { readonly type: 'failed'; readonly message: string }

type Received = ThreadPacket | Extract<FileReport, { type: 'loaded' }>

let entryUrl = ''

export function setThreadEntry(url: string): void {
  entryUrl = url
}

export class Worker extends EventEmitter {
  readonly #name: string
  readonly #log = new ChangeLog(files)
  #worker: SiteWorker | undefined

  constructor(file: string, { workerData }: { workerData?: unknown } = {}) {
    super()
    this.#name = basename(file, '.cjs')
    this.#worker = new SiteWorker(entryUrl, { name: this.#name })
    this.#worker.onmessage = ({ data }) => this.#receive(data as Received)
    this.#worker.onerror = (event) => {
      event.preventDefault()
      this.#receive({ type: 'failed', message: event.message ?? 'the browser ended a worker' })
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

  #receive(packet: Received): void {
    if (!this.#worker) return
    if (packet.type === 'loaded') return scope.postMessage(packet)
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
