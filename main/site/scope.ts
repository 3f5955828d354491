/** The parts of a browser's worker API that this host uses. The rest of `main` is typed for Node. */

export interface WebPort {
  onmessage: ((event: { readonly data: unknown }) => void) | null
  postMessage(message: unknown): void
}

export interface WebErrorEvent {
  readonly message?: string
  readonly error?: unknown
  readonly reason?: unknown
  preventDefault(): void
}

export interface WebWorker extends WebPort {
  onerror: ((event: WebErrorEvent) => void) | null
  terminate(): void
}

interface WorkerScope extends WebPort {
  readonly name: string
  readonly navigator: {
    readonly userAgent: string
    readonly hardwareConcurrency: number
    readonly deviceMemory?: number
  }
  readonly Worker: new (url: string, options: { type: 'module'; name: string }) => WebWorker
  readonly MessageChannel: new () => { readonly port1: WebPort; readonly port2: WebPort }
  addEventListener(type: 'error' | 'unhandledrejection', listener: (event: WebErrorEvent) => void): void
}

export const scope = globalThis as unknown as WorkerScope
