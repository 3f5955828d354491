/** What the kernel needs from its JavaScript runtime. See `host.node.ts` and `site/engines/host.ts`. */
export interface Host {
  /**
   * Calls `turn` repeatedly until it returns false. Each call is a separate macrotask, so the microtasks of one call
   * finish before the next.
   */
  turns(turn: () => boolean): void
  /** The wall clock, in ms since the epoch. Only the pacer reads it. */
  wallNow(): number
  /** Calls `wake` once after about `delayMs` of wall time. Returns a cancel function. */
  wallWait(delayMs: number, wake: () => void): () => void
  /**
   * Starts a thread for an engine that could hang or crash. `source` is a CommonJS program. It resolves packages from
   * `workerData.from`, and replies to each message with `{ value }` or `{ error }`. It counts as one WebAssembly memory,
   * and its requests reject if there is none left. `name` tells a browser which packages to download.
   */
  thread(source: string, name?: string): HostThread
  /**
   * Reserves a WebAssembly memory for this thread, and resolves to a function that gives it back. Rejects as a failed
   * allocation does. Absent if the host does not count them.
   */
  reserveMemory?(): Promise<() => void>
  /**
   * Runs code that cannot yield. After `limitMs` of CPU time `expired` returns true. Code that never asks is
   * terminated after several times as much wall time, and the result is undefined.
   */
  watchdog<T>(limitMs: number, run: (expired: () => boolean) => T): T | undefined
  /** The stack that an embedded engine may use, if this host's own would overflow before the engine's usual limit. */
  readonly engineStackBytes?: number
}

export interface HostThread {
  /**
   * Sends a message and waits for the reply, one at a time. Rejects if the program fails or exits. After `limitMs` of
   * wall time it rejects and terminates the thread.
   */
  request(message: unknown, limitMs: number): Promise<unknown>
  end(): void
}
