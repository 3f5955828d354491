import type { ContainerRuntime, ContainerStatus, PodSandboxStatus } from '../../cri.ts'

/** A pod's sandboxes and containers in the runtime. */
export interface PodRuntime {
  readonly uid: string
  /** Newest first. */
  readonly sandboxes: readonly PodSandboxStatus[]
  /** Newest first, across all sandboxes. */
  readonly containers: readonly ContainerStatus[]
}

function emptyRuntime(uid: string): PodRuntime {
  return { uid, sandboxes: [], containers: [] }
}

/** The newest container of that name, whatever its state. */
export function newestContainer(runtime: PodRuntime, name: string): ContainerStatus | undefined {
  return runtime.containers.find((container) => container.config.name === name)
}

/** The pod's newest sandbox, if it is ready. */
export function activeSandbox(runtime: PodRuntime): PodSandboxStatus | undefined {
  const newest = runtime.sandboxes[0]
  return newest?.state === 'ready' ? newest : undefined
}

interface Entry {
  readonly sandboxes: Map<string, PodSandboxStatus>
  readonly containers: Map<string, ContainerStatus>
  /** Sandboxes that have had an event since they were last read. */
  readonly stale: Set<string>
  view: PodRuntime | undefined
  reading: Promise<void> | undefined
}

/**
 * Caches each pod's runtime state (evented PLEG). An event marks a sandbox stale, and the next `get` rereads only that
 * sandbox.
 */
export class PodRuntimeCache {
  readonly #runtime: ContainerRuntime
  readonly #pods = new Map<string, Entry>()
  readonly #changed: (uid: string) => void
  readonly #crashed: (uid: string, container: ContainerStatus) => void
  #unsubscribe: (() => void) | undefined

  /**
   * `changed` is called with the pod's UID when a sandbox or container starts or stops, and `crashed` once for each
   * container that exits with an error.
   */
  constructor(
    runtime: ContainerRuntime,
    changed: (uid: string) => void,
    crashed: (uid: string, container: ContainerStatus) => void,
  ) {
    this.#runtime = runtime
    this.#changed = changed
    this.#crashed = crashed
  }

  /** Lists all sandboxes after the kubelet or runtime starts, then follows events until `stop`. */
  async start(): Promise<void> {
    this.#unsubscribe?.()
    this.#unsubscribe = this.#runtime.onEvent((event) => {
      if (event.type === 'deleted' && !this.#pods.has(event.podUid)) return
      this.invalidate(event.podUid, event.sandboxId)
      // Created and deleted events result from the kubelet's own calls, so they need no sync.
      if (event.type === 'started' || event.type === 'stopped') this.#changed(event.podUid)
    })
    const [sandboxes, containers] = await Promise.all([
      this.#runtime.listPodSandboxes(),
      this.#runtime.listContainers(),
    ])
    this.#pods.clear()
    const podOf = new Map<string, string>()
    for (const sandbox of sandboxes) {
      podOf.set(sandbox.id, sandbox.config.uid)
      this.#entry(sandbox.config.uid).sandboxes.set(sandbox.id, sandbox)
    }
    for (const container of containers) {
      const uid = podOf.get(container.sandboxId)
      if (uid === undefined) continue
      this.#entry(uid).containers.set(container.id, withLogMessage(container, this.#runtime))
      if (hasCrashed(container)) this.#crashed(uid, container)
    }
  }

  stop(): void {
    this.#unsubscribe?.()
    this.#unsubscribe = undefined
  }

  invalidate(uid: string, sandboxId: string): void {
    this.#entry(uid).stale.add(sandboxId)
  }

  /** The pod's runtime state, up to date with the last event. */
  async get(uid: string): Promise<PodRuntime> {
    const entry = this.#pods.get(uid)
    if (!entry) return emptyRuntime(uid)
    while (entry.stale.size > 0) {
      entry.reading ??= this.#read(entry).finally(() => {
        entry.reading = undefined
      })
      await entry.reading
    }
    return this.#view(uid, entry)
  }

  isStale(uid: string): boolean {
    return (this.#pods.get(uid)?.stale.size ?? 0) > 0
  }

  /** The cached state, without calling the runtime. */
  known(uid: string): PodRuntime {
    const entry = this.#pods.get(uid)
    return entry ? this.#view(uid, entry) : emptyRuntime(uid)
  }

  /** The UIDs of pods that have a sandbox in the runtime. */
  uids(): string[] {
    return [...this.#pods].filter(([, entry]) => entry.sandboxes.size > 0 || entry.stale.size > 0).map(([uid]) => uid)
  }

  forget(uid: string): void {
    this.#pods.delete(uid)
  }

  #view(uid: string, entry: Entry): PodRuntime {
    return (entry.view ??= {
      uid,
      sandboxes: [...entry.sandboxes.values()].sort(
        (a, b) => b.createdAt - a.createdAt || b.config.attempt - a.config.attempt,
      ),
      containers: [...entry.containers.values()].sort(
        (a, b) => b.createdAt - a.createdAt || b.config.attempt - a.config.attempt,
      ),
    })
  }

  #entry(uid: string): Entry {
    let entry = this.#pods.get(uid)
    if (!entry)
      this.#pods.set(
        uid,
        (entry = {
          sandboxes: new Map(),
          containers: new Map(),
          stale: new Set(),
          view: undefined,
          reading: undefined,
        }),
      )
    return entry
  }

  async #read(entry: Entry): Promise<void> {
    const stale = [...entry.stale]
    entry.stale.clear()
    try {
      for (const id of stale) await this.#readSandbox(entry, id)
    } catch (error) {
      for (const id of stale) entry.stale.add(id)
      throw error
    } finally {
      entry.view = undefined
    }
  }

  async #readSandbox(entry: Entry, id: string): Promise<void> {
    const [sandbox, containers] = await Promise.all([
      this.#runtime.podSandboxStatus(id).catch((error: unknown) => {
        if (isNotFound(error)) return undefined
        throw error
      }),
      this.#runtime.listContainers({ sandboxId: id }),
    ])
    if (sandbox) entry.sandboxes.set(id, sandbox)
    else entry.sandboxes.delete(id)
    for (const container of containers)
      if (sandbox && hasCrashed(container) && entry.containers.get(container.id)?.state !== 'exited')
        this.#crashed(sandbox.config.uid, container)
    for (const [containerId, container] of entry.containers)
      if (container.sandboxId === id) entry.containers.delete(containerId)
    for (const container of containers) entry.containers.set(container.id, withLogMessage(container, this.#runtime))
  }
}

const hasCrashed = ({ state, reason }: ContainerStatus): boolean => state === 'exited' && reason === 'Error'

const logMessageLinesMax = 80
const logMessageBytesMax = 2048

/** FallbackToLogsOnError: a failed container without a termination message uses its last log lines. */
function withLogMessage(container: ContainerStatus, runtime: ContainerRuntime): ContainerStatus {
  if (container.state !== 'exited' || container.exitCode === 0 || container.message !== '') return container
  if (container.config.annotations['io.kubernetes.container.terminationMessagePolicy'] !== 'FallbackToLogsOnError')
    return container
  const decoder = new TextDecoder()
  const text = runtime
    .readLog(container.config.logPath)
    .slice(-logMessageLinesMax)
    .map((line) => decoder.decode(line.bytes) + (line.partial ? '' : '\n'))
    .join('')
  return { ...container, message: text.slice(-logMessageBytesMax) }
}

function isNotFound(error: unknown): boolean {
  return error instanceof Error && (error as { code?: unknown }).code === 'NotFound'
}
