import { fetchSiteFile, fileWaits, retryDelay } from './site-files.ts'
import type { FileReport } from './site.ts'

interface WorkerError {
  readonly message?: string
  preventDefault(): void
}

interface BrowserWorker {
  onmessage: ((event: { readonly data: unknown }) => void) | null
  onerror: ((event: WorkerError) => void) | null
  postMessage(message: unknown): void
  terminate(): void
}

// The page replaces the global with `SiteWorker`.
const { Worker: NativeWorker } = globalThis as unknown as {
  Worker: new (url: string, options: { type: 'module'; name: string }) => BrowserWorker
}
const started = 'site-worker-started'
/** After this many, the module arrives and something that it imports does not. */
const quietFailuresMax = 2

/**
 * A worker that waits for its module if the site's host is away, and whose own waits count as its parent's. It starts
 * from a blob, because only those inherit the page's content security policy.
 */
export class SiteWorker implements BrowserWorker {
  onmessage: BrowserWorker['onmessage'] = null
  onerror: BrowserWorker['onerror'] = null
  readonly #url: string
  readonly #name: string
  readonly #script: string
  #worker: BrowserWorker | undefined
  /** What another attempt would need. Undefined once the module runs. */
  #sent: unknown[] | undefined = []
  #failures = 0

  /** `url` is absolute. */
  constructor(url: string | URL, { name = '' }: { name?: string } = {}) {
    this.#url = String(url)
    this.#name = name
    const source = `import ${JSON.stringify(this.#url)}; postMessage('${started}')`
    this.#script = URL.createObjectURL(new Blob([source], { type: 'text/javascript' }))
    fileWaits.set(this, 'loading')
    this.#start()
  }

  postMessage(message: unknown): void {
    this.#sent?.push(structuredClone(message))
    this.#worker?.postMessage(message)
  }

  terminate(): void {
    this.#worker?.terminate()
    this.#worker = this.#sent = undefined
    URL.revokeObjectURL(this.#script)
    fileWaits.set(this, undefined)
  }

  #start(): void {
    const worker = (this.#worker = new NativeWorker(this.#script, { type: 'module', name: this.#name }))
    worker.onmessage = (event) => {
      if (this.#worker !== worker) return
      if (this.#sent) fileWaits.set(this, undefined)
      this.#sent = undefined
      const report = event.data as FileReport | null
      if (report?.type === 'file-wait') fileWaits.set(this, report.wait)
      else if (event.data !== started) this.onmessage?.(event)
    }
    worker.onerror = (event) => {
      // The event has no message if the module did not load.
      if (event.message || !this.#sent) return this.onerror?.(event)
      event.preventDefault()
      worker.terminate()
      void this.#retry()
    }
    for (const message of this.#sent ?? []) worker.postMessage(message)
  }

  async #retry(): Promise<void> {
    if (++this.#failures > quietFailuresMax) fileWaits.set(this, 'missing')
    // A cached copy would not tell whether the host is back.
    await Promise.all([fetchSiteFile(this.#url, { skipsCache: true }), retryDelay()])
    if (this.#worker) this.#start()
  }
}
