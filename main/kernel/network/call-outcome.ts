import type { Endpoint } from './connection.ts'
import type { NetworkStack } from './stack.ts'

/** Sees how each call of a client ends. `path` is empty for other protocols than HTTP. It must only read. */
export type CallObserver = (
  caller: { readonly name?: string; readonly stack: NetworkStack },
  to: Endpoint,
  path: string,
  outcome: Error | { readonly status?: number; readonly body?: Uint8Array | object },
) => void
