import { containerChanges } from '../../../preload/contract/topics/node-work.ts'
import type { Process, Program } from '../../kernel/machine.ts'
import type { Connection } from '../../kernel/network/connection.ts'
import type { NetworkStack } from '../../kernel/network/stack.ts'
import type { ContainerNetwork } from '../cni.ts'
import {
  CriError,
  type ContainerConfig,
  type ContainerResources,
  type ContainerRuntime,
  type ContainerStatus,
  type ContainerUsage,
  type ExecResult,
  type ImageStatus,
  type LogLineOfContainer,
  type MachineFootprint,
  type PodSandboxConfig,
  type PodSandboxStatus,
  type RuntimeEvent,
  type RuntimeStatus,
  type RuntimeVersion,
  type StreamSession,
} from '../cri.ts'
import { CallHistory } from './call-history.ts'
import { CallRing, type CallSubject } from './call-record.ts'
import { withCdiDevices } from './cdi.ts'
import { Container } from './container.ts'
import { countChange } from './container-changes.ts'
import { ContainerSessions } from './container-sessions.ts'
import { FileSystem } from './files/file-system.ts'
import { footprintOf } from './footprint.ts'
import type { RuntimeIdentity } from './identity.ts'
import { preload, requireReference } from './images/image-store.ts'
import type { ImageManifest } from './images/image.ts'
import { canonicalReference, type ImageReference } from './images/reference.ts'
import { PullRefusal, type Registries } from './images/registry.ts'
import { ExecError, type Program as Executable, type ProgramLookup, type Resolver } from './processes/program.ts'
import { runtimeView } from './runtime-view.ts'
import { userOf } from './image-users.ts'
import { rotateLogs, rotationNote } from './log-rotation.ts'
import { Sandbox } from './sandbox.ts'
import { socketAddress, type CallFrame } from './socket.ts'
import { housekeepingMs, runtimeState, type RuntimeState } from './state.ts'
import { ContainerLauncher } from './container-launcher.ts'
import { substitutionOf } from './substitution.ts'
import { serveCall } from './cri-server.ts'
import { InitError, memoryProblem } from './container-init.ts'
import { profileNotes, requireProfiles } from './security/profiles.ts'
import { withFailure, withFailureOf } from '../../api/machinery/typed-failure.ts'
import type { PodAssumption } from '../../api/machinery/assumption.ts'

export interface ContainerRuntimeOptions {
  readonly network: ContainerNetwork
  readonly registries: Registries
  /** The simulated executables, normally `standardPrograms`. */
  readonly programs: ProgramLookup
  /** Runs in place of every executable of an image that is not simulated. */
  readonly placeholder: Executable
  /** Called when a container that may never run again exits with assumptions. */
  readonly onAssumedExit?: (assumptions: readonly PodAssumption[]) => void
  /** Called when a container starts as a placeholder. */
  readonly onPlaceholder?: (started: { namespace: string; pod: string; image: string }) => void
  readonly resolver?: Resolver
  readonly machineCpus?: number
  readonly machineMemoryBytes?: number
  /** Replaces the runtime's usual socket. */
  readonly socketPath?: string
  /** Why no sandbox can start, such as a missing runc. */
  readonly taskProblem?: () => string | undefined
}

/** Call latencies in ms, before jitter. */
const costs = {
  runPodSandbox: 32,
  stopPodSandbox: 12,
  removePodSandbox: 8,
  createContainer: 9,
  startContainer: 14,
  removeContainer: 6,
  updateContainerResources: 5,
  read: 0.25,
  removeImage: 20,
} as const

/** The grace period for containers when their runtime stops. */
const shutdownGraceMs = 10_000

/**
 * A container runtime as a program of a node. `running.program` is then a SimulatedRuntime; clients use RuntimeClient.
 */
export function containerRuntime(options: ContainerRuntimeOptions): (process: Process) => SimulatedRuntime {
  return (process) => new SimulatedRuntime(process, options)
}

/**
 * Serves the CRI on the node's Unix socket. Containers belong to shims, so they survive restarts of this process. Not
 * modelled: checkpoints, image signatures, and the streaming server's own port.
 */
export class SimulatedRuntime implements ContainerRuntime, Program {
  readonly identity: RuntimeIdentity
  readonly history: CallHistory
  readonly #process: Process
  readonly #options: ContainerRuntimeOptions
  readonly #state: RuntimeState
  readonly #calls = new CallRing()
  readonly #pulls = new Map<string, Promise<string>>()
  readonly #sessions: ContainerSessions
  readonly #launcher: ContainerLauncher
  #isStopping = false

  constructor(process: Process, options: ContainerRuntimeOptions) {
    this.#process = process
    this.#options = options
    this.#state = runtimeState(process.machine)
    this.identity = this.#state.identity
    this.history = new CallHistory(process, this.#state, this.#calls)
    this.#launcher = new ContainerLauncher(process, options, (event) => {
      const container = this.#state.containers.get(event.containerId ?? '')
      if (event.type === 'stopped' && container && !container.stopping) this.history.exited(container)
      this.#emit(event)
    })
    this.#sessions = new ContainerSessions(
      process,
      (id) => this.#container(id),
      () => this.#newId(),
    )
    if (!this.#state.imagesPrepared) {
      this.#state.imagesPrepared = true
      preload(this.#state.images, options.registries, options.registries.preloaded)
    }
    this.#startShims()
    // This runtime does not adopt the containers of its previous run.
    if (this.identity.stopsContainersOnExit)
      for (const container of this.#state.containers.values()) container.processes?.killAll()
    const socketPath = options.socketPath ?? this.identity.engineSocketPath ?? this.identity.socketPath
    const connections = new Set<Connection>()
    const stopListening = process.machine.stack.listen(
      0,
      (connection) => {
        connection.owner = process.scope
        connections.add(connection)
        connection.onClose(() => connections.delete(connection))
        connection.onMessage((message) =>
          serveCall(this, process, this.#calls, connection, message.body as CallFrame, message.label),
        )
      },
      'tcp',
      socketAddress(socketPath),
    )
    process.scope.onClose(() => {
      stopListening()
      for (const connection of connections) connection.close('reset')
      this.#state.pauseEvents()
    })
    this.#state.resumeEvents()
    process.expose('cri', () => runtimeView(this.identity, this.#state, this.#calls, options.network, this.#now()))
    process.journal.info(`starting ${this.identity.name}`, { version: this.identity.version, socket: socketPath })
  }

  get name(): string {
    return this.identity.name
  }

  /** The state that outlives this process. */
  get state(): RuntimeState {
    return this.#state
  }

  async stop(): Promise<void> {
    this.#process.journal.info(`stopping ${this.identity.name}`)
    if (!this.identity.stopsContainersOnExit) return
    this.#isStopping = true
    await Promise.all([...this.#state.containers.keys()].map((id) => this.stopContainer(id, shutdownGraceMs / 1000)))
  }

  // ---- RuntimeService

  async version(): Promise<RuntimeVersion> {
    await this.#spend(costs.read)
    return { runtimeName: this.identity.name, runtimeVersion: this.identity.version, runtimeApiVersion: 'v1' }
  }

  async status(): Promise<RuntimeStatus> {
    await this.#spend(costs.read)
    const network = this.#options.network
    return {
      runtimeReady: true,
      networkReady: network.ready,
      message: network.ready ? '' : network.message,
      handlers: this.identity.handlers,
    }
  }

  /** The pod and container that a call is about. */
  subjectOf({ method, arguments: [subject, second, third] }: CallFrame): CallSubject {
    if (method === 'pullImage') return { pod: third as string | undefined }
    const { sandboxes, containers } = this.#state
    const id = typeof subject === 'string' ? subject : ''
    const config =
      method === 'runPodSandbox'
        ? (subject as PodSandboxConfig)
        : sandboxes.get(containers.get(id)?.sandboxId ?? id)?.config
    const container = method === 'createContainer' ? (second as ContainerConfig) : containers.get(id)?.config
    return { pod: config && `${config.namespace}/${config.name}`, container: container?.name }
  }

  async runPodSandbox(config: PodSandboxConfig): Promise<string> {
    if (config.runtimeHandler !== '' && !this.identity.handlers.includes(config.runtimeHandler))
      throw withFailure(
        new CriError(
          'Unknown',
          `failed to get sandbox runtime: no runtime for ${JSON.stringify(config.runtimeHandler)} is configured`,
        ),
        'setup',
        { reason: 'runtime-handler', handler: config.runtimeHandler },
      )
    const network = this.#options.network
    if (!config.hostNetwork && !network.ready) {
      const error = new CriError(
        'Unknown',
        `failed to setup network for sandbox: ${network.message === '' ? 'cni plugin not initialized' : network.message}`,
      )
      throw withFailure(error, 'setup', { reason: 'network' })
    }
    const missing = this.#options.taskProblem?.()
    if (missing) throw new CriError('Unknown', `failed to create containerd task: ${missing}`)
    const problem = memoryProblem(config.resources)
    if (problem) throw new CriError('Unknown', this.identity.failedStart(problem).message)
    const sandbox = new Sandbox(this.#newId(), config, this.#now())
    this.#state.sandboxes.set(sandbox.id, sandbox)
    try {
      if (config.hostNetwork) {
        sandbox.stack = this.#process.machine.stack
        sandbox.ips = [...this.#process.machine.stack.addresses]
      } else {
        const given = await network.add({
          sandboxId: sandbox.id,
          namespace: config.namespace,
          name: config.name,
          uid: config.uid,
          portMappings: config.portMappings.filter((port) => port.hostPort > 0),
        })
        sandbox.stack = given.stack
        sandbox.ips = given.ips
      }
    } catch (error) {
      this.#state.sandboxes.delete(sandbox.id)
      const failure =
        error instanceof CriError
          ? error
          : new CriError('Unknown', `failed to setup network for sandbox "${sandbox.id}": ${(error as Error).message}`)
      throw withFailure(failure, 'setup', { reason: 'network', error: (error as Error).message })
    }
    await this.#spend(costs.runPodSandbox)
    sandbox.state = 'ready'
    this.#emit({ type: 'created', sandboxId: sandbox.id, podUid: config.uid })
    this.#emit({ type: 'started', sandboxId: sandbox.id, podUid: config.uid })
    this.#process.journal.info('RunPodSandbox returns sandbox id', {
      sandbox: sandbox.id,
      pod: `${config.namespace}/${config.name}`,
    })
    return sandbox.id
  }

  async stopPodSandbox(sandboxId: string): Promise<void> {
    const sandbox = this.#state.sandboxes.get(sandboxId)
    if (!sandbox) return
    for (const container of this.#containersOf(sandboxId)) {
      if (container.state === 'running') container.processes?.killAll()
    }
    const wasReady = sandbox.state === 'ready'
    sandbox.state = 'notready'
    await this.#spend(costs.stopPodSandbox)
    if (!sandbox.config.hostNetwork) await this.#options.network.remove(sandboxId)
    sandbox.stack = undefined
    if (wasReady) this.#emit({ type: 'stopped', sandboxId, podUid: sandbox.config.uid })
  }

  async removePodSandbox(sandboxId: string): Promise<void> {
    const sandbox = this.#state.sandboxes.get(sandboxId)
    if (!sandbox) return
    if (sandbox.state === 'ready') await this.stopPodSandbox(sandboxId)
    for (const container of this.#containersOf(sandboxId)) await this.removeContainer(container.id)
    await this.#spend(costs.removePodSandbox)
    this.#state.sandboxes.delete(sandboxId)
    this.#emit({ type: 'deleted', sandboxId, podUid: sandbox.config.uid })
  }

  async podSandboxStatus(sandboxId: string): Promise<PodSandboxStatus> {
    await this.#spend(costs.read)
    return this.#sandbox(sandboxId).status()
  }

  async listPodSandboxes(): Promise<readonly PodSandboxStatus[]> {
    await this.#spend(costs.read)
    return [...this.#state.sandboxes.values()].map((sandbox) => sandbox.status())
  }

  async createContainer(sandboxId: string, requested: ContainerConfig): Promise<string> {
    const config = withCdiDevices(requested, this.#state.files, this.identity)
    const sandbox = this.#sandbox(sandboxId)
    if (sandbox.state !== 'ready')
      throw new CriError(
        'Unknown',
        `failed to get sandbox container task: no running task found: task ${sandboxId} not found`,
      )
    const substitute = substitutionOf(this.#process.kernel)?.substituteFor(sandbox.config, config)
    const image = substitute?.image ?? this.#state.images.find(config.imageId) ?? this.#state.images.find(config.image)
    if (!image) throw new CriError('NotFound', `failed to resolve image "${config.imageId || config.image}": not found`)
    if (
      config.command.length === 0 &&
      config.args.length === 0 &&
      image.config.entrypoint.length === 0 &&
      image.config.cmd.length === 0
    ) {
      const message = 'failed to generate container spec: failed to generate spec: no command specified'
      throw withFailure(new CriError('Unknown', message), 'start', { reason: 'no-command' })
    }
    for (const mount of config.mounts) {
      if (!mount.image) continue
      const mounted = this.#state.images.find(mount.image.image)
      if (!mounted) throw new CriError('NotFound', `failed to resolve image "${mount.image.image}": not found`)
      if (!new FileSystem({ root: mounted.root(), now: () => 0 }).exists(`/${mount.image.subPath}`))
        throw new CriError(
          'Unknown',
          `failed to mount image volume: subpath "${mount.image.subPath}" not found in image volume`,
        )
    }
    const user = config.user ?? image.config.user
    if (userOf(user, image.root()).uid < 0) {
      throw new CriError('Unknown', this.identity.failedCreate('mount callback failed: no users found'))
    }
    requireProfiles(config, this.#state)
    await this.#spend(costs.createContainer)
    const logPath = config.logPath.startsWith('/') ? config.logPath : `${sandbox.config.logDirectory}/${config.logPath}`
    const { kernel } = this.#process
    const now = (): number => kernel.now()
    const container = new Container(
      this.identity,
      this.#newId(),
      sandboxId,
      config,
      image,
      this.#now(),
      this.#state.log(logPath, now),
    )
    container.substitute = substitute
    container.ranPlaceholder = substitute !== undefined
    if (this.identity.checksCommandOnCreate && sandbox.stack)
      this.#launcher.checkCommand(container, sandbox, sandbox.stack)
    this.#state.containers.set(container.id, container)
    this.#emit({ type: 'created', sandboxId, podUid: sandbox.config.uid, containerId: container.id })
    return container.id
  }

  async startContainer(containerId: string): Promise<void> {
    const container = this.#container(containerId)
    if (container.state !== 'created')
      throw new CriError(
        'Unknown',
        `failed to set starting state for container "${containerId}": container is in CONTAINER_${container.state.toUpperCase()} state`,
      )
    if (container.starting)
      throw new CriError(
        'Unknown',
        `failed to set starting state for container "${containerId}": container is already in starting state`,
      )
    const sandbox = this.#sandbox(container.sandboxId)
    if (sandbox.state !== 'ready' || !sandbox.stack)
      throw new CriError('Unknown', `sandbox container "${sandbox.id}" is not running`)
    container.starting = true
    await this.#spend(costs.startContainer)
    container.starting = false
    if (this.#isStopping) throw new CriError('Unavailable', 'the daemon is shutting down')
    for (const note of profileNotes(container.config)) container.noteOutput.showNote(note)
    try {
      this.#launcher.launch(container, sandbox, sandbox.stack)
    } catch (error) {
      if (!(error instanceof ExecError || error instanceof InitError)) throw error
      const failed = this.identity.failedStart(error)
      container.finish({ time: this.#now(), signal: 0, ...failed })
      this.#emit({ type: 'stopped', sandboxId: sandbox.id, podUid: sandbox.config.uid, containerId })
      throw withFailureOf(new CriError('Unknown', failed.message), error)
    }
    this.#emit({ type: 'started', sandboxId: sandbox.id, podUid: sandbox.config.uid, containerId })
  }

  async stopContainer(containerId: string, graceSeconds: number): Promise<void> {
    const container = this.#state.containers.get(containerId)
    if (!container || container.state !== 'running') return
    container.stopping = true
    const first = container.processes?.get(container.processes.mainPid)
    const ended = new Promise<void>((resolve) => container.onExit.push(() => this.#process.clock.after(0, resolve)))
    if (graceSeconds > 0 && first) {
      first.kill(container.stopSignal)
      const timer = this.#process.clock.after(graceSeconds * 1000, () => container.processes?.killAll())
      await ended
      timer.cancel()
    } else {
      container.processes?.killAll()
      await ended
    }
  }

  async removeContainer(containerId: string): Promise<void> {
    const container = this.#state.containers.get(containerId)
    if (!container) return
    if (container.state === 'running') await this.stopContainer(containerId, 0)
    await this.#spend(costs.removeContainer)
    if (this.#state.containers.has(containerId)) this.#state.removedCpuMs += container.endedCpuMs
    this.#state.containers.delete(containerId)
    this.#state.logs.delete(container.log.path)
    const sandbox = this.#state.sandboxes.get(container.sandboxId)
    this.#emit({ type: 'deleted', sandboxId: container.sandboxId, podUid: sandbox?.config.uid ?? '', containerId })
  }

  async containerStatus(containerId: string): Promise<ContainerStatus> {
    await this.#spend(costs.read)
    return this.#container(containerId).status()
  }

  async listContainers(filter?: { readonly sandboxId?: string }): Promise<readonly ContainerStatus[]> {
    await this.#spend(costs.read)
    const { containers } = this.#state
    const listed = filter?.sandboxId === undefined ? [...containers.values()] : containers.of(filter.sandboxId)
    return listed.map((container) => container.status())
  }

  execSync(containerId: string, command: readonly string[], timeoutMs: number): Promise<ExecResult> {
    return this.#sessions.execSync(containerId, command, timeoutMs)
  }

  exec(
    containerId: string,
    command: readonly string[],
    options: { readonly stdin: boolean; readonly tty: boolean },
  ): Promise<StreamSession> {
    return this.#sessions.exec(containerId, command, options)
  }

  attach(containerId: string, options: { readonly stdin: boolean; readonly tty: boolean }): Promise<StreamSession> {
    return this.#sessions.attach(containerId, options)
  }

  sandboxStack(sandboxId: string): NetworkStack | undefined {
    const sandbox = this.#state.sandboxes.get(sandboxId)
    return sandbox?.state === 'ready' ? sandbox.stack : undefined
  }

  async usage(): Promise<readonly ContainerUsage[]> {
    await this.#spend(costs.read)
    const now = this.#now()
    const result: ContainerUsage[] = []
    for (const container of this.#state.containers.values()) {
      if (container.state !== 'running' || !container.processes) continue
      const cpuMs = container.processes.cpuMs
      const last = container.lastUsage
      const from = last ?? { time: container.startedAt, cpuMs: 0, nanoCores: 0 }
      const elapsed = now - from.time
      const nanoCores = elapsed >= 1000 ? Math.round(((cpuMs - from.cpuMs) / elapsed) * 1e9) : from.nanoCores
      if (elapsed >= 1000) container.lastUsage = { time: now, cpuMs, nanoCores }
      result.push({
        id: container.id,
        cpuNanoCores: nanoCores,
        cpuNanoSeconds: Math.round(cpuMs * 1e6),
        memoryWorkingSetBytes: container.processes.workingSetBytes,
        throttling: container.processes.throttling,
      })
    }
    return result
  }

  async updatePodSandboxResources(sandboxId: string, resources: ContainerResources): Promise<void> {
    await this.#spend(costs.updateContainerResources)
    const sandbox = this.#state.sandboxes.get(sandboxId)
    if (!sandbox) throw new CriError('NotFound', `failed to find sandbox: ${sandboxId}: not found`)
    sandbox.resources = resources
  }

  async updateContainerResources(containerId: string, resources: ContainerResources): Promise<void> {
    await this.#spend(costs.updateContainerResources)
    const container = this.#container(containerId)
    if (container.state !== 'running' && container.state !== 'created')
      throw new CriError(
        'Unknown',
        `failed to update resources: container is in CONTAINER_${container.state.toUpperCase()} state`,
      )
    const { cpus } = container.resources ?? container.config.resources
    container.resources = { ...(cpus === undefined ? {} : { cpus }), ...resources }
    container.processes?.setLimits(this.#launcher.limits(container.resources))
  }

  footprint(): MachineFootprint {
    return footprintOf(this.#state)
  }

  onSystemOutOfMemory(listener: (victim: { readonly process: string; readonly pid: number }) => void): () => void {
    return this.#state.onSystemOutOfMemory(listener)
  }

  // ---- ImageService

  async pullImage(image: string, auth?: { readonly username: string; readonly password: string }): Promise<string> {
    const reference = requireReference(image)
    const name = canonicalReference(reference)
    // Pulls of the same image by the same user share one download.
    const key = `${name} ${auth?.username ?? ''}`
    const running = this.#pulls.get(key)
    if (running) return running
    const pull = this.#pull(reference, image, auth).finally(() => this.#pulls.delete(key))
    this.#pulls.set(key, pull)
    return pull
  }

  async imageStatus(image: string): Promise<ImageStatus | undefined> {
    await this.#spend(costs.read)
    return this.#state.images.status(image)
  }

  async listImages(): Promise<readonly ImageStatus[]> {
    await this.#spend(costs.read)
    return this.#state.images.list()
  }

  async removeImage(image: string): Promise<void> {
    await this.#spend(costs.removeImage)
    this.#state.images.remove(image)
    this.#process.changed('cri')
  }

  // ---- Logs and events

  readLog(logPath: string): readonly LogLineOfContainer[] {
    return this.#state.logs.get(logPath)?.lines() ?? []
  }

  followLog(logPath: string, onLine: (line: LogLineOfContainer) => void): { cancel(): void } {
    const { kernel } = this.#process
    const cancel = this.#state
      .log(logPath, () => kernel.now())
      .follow((line) => this.#process.clock.after(0, () => onLine(line)))
    return { cancel }
  }

  onEvent(listener: (event: RuntimeEvent) => void): () => void {
    return this.#state.onEvent(listener)
  }

  // ---- Private

  async #pull(
    reference: ImageReference,
    requested: string,
    auth: { readonly username: string; readonly password: string } | undefined,
  ): Promise<string> {
    const { registries } = this.#options
    const name = canonicalReference(reference)
    await this.#spend(registries.resolveMs)
    const substitute = substitutionOf(this.#process.kernel)?.imageFor(requested)
    const image = substitute ?? (await this.#resolve(reference, requested, auth))
    const missing = this.#state.images.missingBytes(image)
    if (missing > 0) await this.#spend((missing / registries.bytesPerSecond) * 1000 + 60)
    this.#state.images.addPulled(image, name, this.#process.kernel.now())
    this.#process.journal.info('PullImage returns image reference', {
      image: name,
      reference: image.id,
      bytes: missing,
    })
    return image.id
  }

  async #resolve(
    reference: ImageReference,
    requested: string,
    auth: { readonly username: string; readonly password: string } | undefined,
  ): Promise<ImageManifest> {
    const { registries } = this.#options
    try {
      return await (registries.pull?.(reference, auth, requested, this.#process) ?? registries.resolve(reference, auth))
    } catch (error) {
      if (error instanceof PullRefusal) throw withFailureOf(this.identity.failedPull(error), error)
      throw error
    }
  }

  #startShims(): void {
    const machine = this.#process.machine
    if (this.#state.shims && !this.#state.shims.closed) return
    const state = this.#state
    const kernel = this.#process.kernel
    machine.start(this.identity.monitor.process, (process) => {
      state.shims = process.scope
      state.changes = kernel.tallies.open(containerChanges, machine.name, process.scope)
      process.clock.every(
        () => housekeepingMs,
        () => {
          state.cpu.take(state.containers.values(), kernel.now())
          if (rotateLogs(state.files.root)) kernel.notes.record(rotationNote, `node ${machine.name}`)
          state.earlierLogs.save('exited')
          state.kept.savePeriodically()
        },
      )
      process.scope.onClose(() => {
        for (const container of state.containers.values()) {
          const processes = container.processes
          container.processes = undefined
          processes?.killAll()
          container.processes = processes
        }
        state.powerFailed(kernel.now())
      })
      return {}
    })
  }

  #emit(event: RuntimeEvent): void {
    countChange(this.#state, event)
    this.#state.emit(event)
    this.#process.changed('cri')
  }

  #containersOf(sandboxId: string): Container[] {
    return [...this.#state.containers.of(sandboxId)]
  }

  #sandbox(id: string): Sandbox {
    const sandbox = this.#state.sandboxes.get(id)
    if (!sandbox) throw new CriError('NotFound', `an error occurred when try to find sandbox: not found`)
    return sandbox
  }

  #container(id: string): Container {
    const container = this.#state.containers.get(id)
    if (!container) throw new CriError('NotFound', `an error occurred when try to find container "${id}": not found`)
    return container
  }

  #now(): number {
    return this.#process.kernel.now()
  }

  #spend(costMs: number): Promise<void> {
    return this.#process.clock.sleep(this.#process.random.jitter(costMs, 0.4))
  }

  #newId(): string {
    let id = ''
    for (let index = 0; index < 8; index++) id += this.#process.random.uint32().toString(16).padStart(8, '0')
    return id
  }
}
