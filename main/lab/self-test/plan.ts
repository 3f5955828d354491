export interface PlannedCheck {
  readonly name: string
  readonly title: string
  readonly limitMs: number
  /** The check is not run if this one has failed. */
  readonly needs?: string
}

/** Generous, for a first start under a virus scanner. A check that has to start the lab again does so in its time. */
const limitMs = 90_000

export const plan = [
  { name: 'lab', title: 'Starting a lab', limitMs },
  { name: 'mutualTls', title: 'Mutual TLS', limitMs, needs: 'lab' },
  { name: 'http2', title: 'HTTP/2', limitMs, needs: 'lab' },
  { name: 'exec', title: 'kubectl exec', limitMs, needs: 'lab' },
  { name: 'portForward', title: 'kubectl port-forward', limitMs, needs: 'lab' },
  { name: 'hostTerminal', title: 'Host terminal', limitMs, needs: 'lab' },
  { name: 'interrupt', title: 'Ctrl-C in the host terminal', limitMs, needs: 'hostTerminal' },
  { name: 'jq', title: 'WebAssembly: jq', limitMs, needs: 'lab' },
  { name: 'quickJs', title: 'WebAssembly: QuickJS (node)', limitMs, needs: 'lab' },
  { name: 'sqlite', title: 'WebAssembly: SQLite (mysql)', limitMs, needs: 'lab' },
  { name: 'pglite', title: 'WebAssembly: PGlite (postgres)', limitMs, needs: 'lab' },
  { name: 'stop', title: 'Stopping the lab', limitMs, needs: 'lab' },
  { name: 'childProcess', title: 'Child process (rehearsal)', limitMs },
  { name: 'settings', title: 'Saving settings', limitMs },
  { name: 'outOfMemory', title: 'A worker out of memory', limitMs },
] as const satisfies readonly PlannedCheck[]

export type CheckName = (typeof plan)[number]['name']
