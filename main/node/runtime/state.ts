import type { ChangeLabel } from '../../../preload/contract/topics/node-work.ts'
import type { Machine } from '../../kernel/machine.ts'
import type { Scope } from '../../kernel/scope.ts'
import type { Tally } from '../../kernel/tally.ts'
import type { RuntimeEvent } from '../cri.ts'
import type { Container } from './container.ts'
import { ContainerLog } from './container-log.ts'
import { CpuSamples } from './cpu-samples.ts'
import { MachineFileSystem } from './files/machine-file-system.ts'
import { configLines, ifReadable } from './files/config-file.ts'
import { Medium } from './files/medium.ts'
import { GroupedMap } from './grouped-map.ts'
import { EarlierLogs } from './earlier-logs.ts'
import { nodePersistencePolicy } from './node-persistence.ts'
import { PersistedFiles } from './persisted-files.ts'
import { diskUsedBytes } from './footprint.ts'
import { nodeFiles } from './host-files.ts'
import { runtimeIdentities, type RuntimeIdentity } from './identity.ts'
import { ImageStore } from './images/image-store.ts'
import { MachineMemory } from './processes/machine-memory.ts'
import type { ProcessEntry } from './processes/program.ts'
import type { Sandbox } from './sandbox.ts'
import { NodeKernel } from './node-kernel.ts'
import type { PidTable } from './processes/pid-table.ts'
import { FileQuota } from './processes/budget/file-budget.ts'
import { labBudget } from './processes/budget/lab-budget.ts'
import type { EditLog } from './files/edit-log.ts'

/** How often a node's files are saved to its disk, and its containers' CPU is sampled. */
export const housekeepingMs = 10_000

/**
 * A node's container state, which outlives the runtime's process: sandboxes, containers (held by their shims), images,
 * logs, volumes and the node's file system.
 */
export class RuntimeState {
  readonly sandboxes = new GroupedMap<Sandbox>(({ config }) => `${config.namespace}/${config.name}`)
  readonly containers = new GroupedMap<Container>(({ sandboxId }) => sandboxId)
  readonly images = new ImageStore()
  /** The stores of docker, podman and ctr on this machine, which the runtime does not read. */
  readonly toolImages = new Map<string, ImageStore>()
  /** The running containers of docker and podman. */
  readonly toolContainers = new Set<Container>()
  /** Whether the preloaded images are in the store. */
  imagesPrepared = false
  readonly logs = new Map<string, ContainerLog>()
  readonly earlierLogs: EarlierLogs
  /** The disk's capacity. */
  diskBytes = 100 * 1024 ** 3
  /** The disk that images, containers, logs and the node's files share. */
  readonly disk = new Medium(
    () => this.diskBytes,
    () => diskUsedBytes(this),
  )
  /** The node's file system, with host paths and pod volumes. Files on disk survive a power failure. */
  readonly files: MachineFileSystem
  /** Installs the node's system files before a container first sees them. Unset if there is nothing to install. */
  installSystem: (() => void) | undefined
  /** The node's process table. Set by `installSystem`. */
  hostPids: PidTable | undefined
  /** What the logins have edited. Set at the first login. */
  edits: EditLog | undefined
  kernel: NodeKernel
  /** Whether containerd last started without its CRI plugin. */
  criDisabled = false
  /** The shims' lifetime. Closing it stops all containers. */
  shims: Scope | undefined
  /** Counts for as long as the shims run. */
  changes: Tally<'change', Exclude<ChangeLabel, 'change'>> | undefined
  /** The CPU time of the containers that were removed. */
  removedCpuMs = 0
  readonly cpu = new CpuSamples(housekeepingMs)
  readonly #listeners = new Set<(event: RuntimeEvent) => void>()
  #memory: MachineMemory | undefined
  readonly #outOfMemoryListeners = new Set<(victim: { readonly process: string; readonly pid: number }) => void>()
  #undelivered: RuntimeEvent[] = []
  /** Whether the runtime is up to deliver events. */
  #delivering = false

  /** The files that survive a lab restart. */
  readonly kept: PersistedFiles
  /** Limits what the node's logins store, across restarts of the lab. */
  readonly loginQuota: FileQuota

  readonly identity: RuntimeIdentity
  /** Whether the machine came without Kubernetes' packages and directories. */
  readonly isEmpty: boolean
  /** The kernel's host name. */
  hostname: string

  constructor({ name, kernel, disk }: Machine, identity: RuntimeIdentity, isEmpty = false) {
    this.isEmpty = isEmpty
    this.hostname = name
    this.identity = identity
    this.earlierLogs = new EarlierLogs(disk, this.containers)
    const root = nodeFiles(name, this, kernel.random.stream(`dev@${name}`))
    this.loginQuota = new FileQuota(labBudget(kernel).files, { roots: () => this.files.roots() })
    this.kept = new PersistedFiles(disk, root, nodePersistencePolicy(kernel.now()), this.loginQuota)
    this.files = new MachineFileSystem({ root, now: () => kernel.now(), medium: this.disk })
    this.kernel = new NodeKernel(this.files)
    this.readHostname()
  }

  /** Called at boot. Other machines keep the name that their certificates and Node have. */
  readHostname(): void {
    if (this.isEmpty) this.hostname = ifReadable(() => configLines(this.files, '/etc/hostname'))?.[0] ?? 'localhost'
  }

  /** The node's memory. The first call sets its capacity. */
  memory(capacityBytes: number): MachineMemory {
    return (this.#memory ??= new MachineMemory(capacityBytes, () => this.#outOfMemory()))
  }

  onSystemOutOfMemory(listener: (victim: { readonly process: string; readonly pid: number }) => void): () => void {
    this.#outOfMemoryListeners.add(listener)
    return () => this.#outOfMemoryListeners.delete(listener)
  }

  /** Kills the container with the highest OOM score: its share of memory in thousandths, plus its oom_score_adj. */
  #outOfMemory(): void {
    let worst: { readonly container: Container; readonly score: number } | undefined
    for (const container of this.containers.values()) {
      if (container.state !== 'running' || !container.processes) continue
      const score =
        (1000 * container.processes.memoryBytes) / this.#memory!.capacityBytes + container.config.oomScoreAdj
      if (container.config.oomScoreAdj > -1000 && (!worst || score > worst.score)) worst = { container, score }
    }
    const processes = worst?.container.processes
    if (!processes) return
    const largest = processes
      .own()
      .reduce<ProcessEntry | undefined>(
        (most, each) => (!most || each.memoryBytes > most.memoryBytes ? each : most),
        undefined,
      )
    processes.killForMemory()
    for (const listener of [...this.#outOfMemoryListeners])
      listener({ process: (largest?.command[0] ?? '').split('/').at(-1)!, pid: largest?.pid ?? 1 })
  }

  log(path: string, now: () => number): ContainerLog {
    let log = this.logs.get(path)
    if (!log) this.logs.set(path, (log = new ContainerLog(path, now)))
    return log
  }

  onEvent(listener: (event: RuntimeEvent) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Emits an event, or queues it until the runtime is back. */
  emit(event: RuntimeEvent): void {
    if (!this.#delivering) {
      this.#undelivered.push(event)
      return
    }
    for (const listener of [...this.#listeners]) listener(event)
  }

  resumeEvents(): void {
    this.#delivering = true
    for (const event of this.#undelivered.splice(0)) this.emit(event)
  }

  pauseEvents(): void {
    this.#delivering = false
  }

  /** Handles a power failure: all containers stop, and memory contents are lost. */
  powerFailed(time: number): void {
    for (const container of this.containers.values()) {
      if (container.state !== 'running') continue
      container.finish({ time, exitCode: 255, signal: 0, reason: 'Unknown', message: '' })
    }
    for (const sandbox of this.sandboxes.values()) sandbox.state = 'notready'
    this.files.unmountAll()
    this.kernel = new NodeKernel(this.files)
    this.shims = undefined
    this.#undelivered = []
  }
}

const states = new WeakMap<Machine, RuntimeState>()

/** For readers, which must not create it. */
export const knownRuntimeState = (machine: Machine): RuntimeState | undefined => states.get(machine)

/** A node's runtime state, created on first use. The first caller's `identity` selects the runtime. */
export function runtimeState(
  machine: Machine,
  identity: RuntimeIdentity = runtimeIdentities.containerd,
  isEmpty = false,
): RuntimeState {
  let state = states.get(machine)
  if (!state) states.set(machine, (state = new RuntimeState(machine, identity, isEmpty)))
  return state
}
