import { DockerError } from '../errors/docker-error.ts'
import type { Machine, Process } from '../../../kernel/machine.ts'
import type { ContainerConfig, PodSandboxConfig } from '../../../node/cri.ts'
import { InitError } from '../../../node/runtime/container-init.ts'
import { ContainerLauncher } from '../../../node/runtime/container-launcher.ts'
import { ContainerLog } from '../../../node/runtime/container-log.ts'
import { ContainerSessions } from '../../../node/runtime/container-sessions.ts'
import { Container } from '../../../node/runtime/container.ts'
import { runtimeIdentities } from '../../../node/runtime/identity.ts'
import { userOf } from '../../../node/runtime/image-users.ts'
import type { ImageManifest } from '../../../node/runtime/images/image.ts'
import { ExecError } from '../../../node/runtime/processes/program.ts'
import { parseSignal } from '../../../node/runtime/processes/signals.ts'
import type { ContainerRuntimeOptions } from '../../../node/runtime/runtime.ts'
import { Sandbox } from '../../../node/runtime/sandbox.ts'
import { runtimeState } from '../../../node/runtime/state.ts'

export type PortMapping = PodSandboxConfig['portMappings'][number]

export interface ContainerRequest {
  readonly image: ImageManifest
  readonly config: Partial<ContainerConfig> & Pick<ContainerConfig, 'name' | 'image'>
  readonly hostname?: string
  readonly hostNetwork: boolean
  readonly ports?: readonly PortMapping[]
  readonly autoRemove?: boolean
}

export interface LocalContainer {
  readonly request: ContainerRequest
  readonly sandbox: Sandbox
  readonly container: Container
}

/** For each engine on a node. A further container is refused. */
const containersMax = 100

/** The containers of docker or podman on one node. The kubelet does not see them. */
export class LocalContainers {
  readonly all = new Map<string, LocalContainer>()
  readonly #machine: Machine
  readonly #name: string
  readonly #options: ContainerRuntimeOptions
  #process: Process | undefined

  constructor(machine: Machine, name: string, options: ContainerRuntimeOptions) {
    this.#machine = machine
    this.#name = name
    this.#options = options
  }

  /** The process that owns the containers. They are killed when it exits, as at a power-off. */
  get #monitor(): Process {
    if (this.#process) return this.#process
    const process = this.#machine.start(`${this.#name}-shim`, () => ({}))
    process.scope.onClose(() => {
      this.#process = undefined
      for (const { container } of [...this.all.values()]) container.processes?.killAll()
    })
    return (this.#process = process)
  }

  get sessions(): ContainerSessions {
    return new ContainerSessions(
      this.#monitor,
      (id) => this.all.get(id)!.container,
      () => this.#newId(),
    )
  }

  /** Finds a container by name or by id prefix. */
  find(name: string): LocalContainer | undefined {
    const all = [...this.all.values()]
    const byId = name === '' ? [] : all.filter(({ container }) => container.id.startsWith(name))
    return all.find(({ container }) => container.config.name === name) ?? (byId.length === 1 ? byId[0] : undefined)
  }

  create(request: ContainerRequest): LocalContainer {
    const { image, config, hostNetwork, ports = [] } = request
    if (this.all.size >= containersMax)
      throw new DockerError(`a node holds at most ${containersMax} containers; remove some with ${this.#name} rm`, 125)
    const user = config.user ?? image.config.user
    if (userOf(user, image.root()).uid < 0)
      throw new DockerError(`unable to find user ${user}: no matching entries in passwd file`, 125)
    const id = this.#newId()
    const { kernel } = this.#machine
    const sandbox: PodSandboxConfig = {
      ...{ name: config.name, uid: id, namespace: `(${this.#name})`, attempt: 0, logDirectory: '' },
      ...{ labels: {}, annotations: {}, runtimeHandler: '', hostAliases: [], hostNetwork, portMappings: ports },
      hostname: request.hostname ?? (hostNetwork ? this.#machine.name : id.slice(0, 12)),
      dns: { servers: ['192.168.64.1'], searches: [], options: [] },
    }
    const whole: ContainerConfig = {
      ...{ attempt: 0, imageId: image.id, command: [], args: [], workingDir: '', env: [], mounts: [], labels: {} },
      ...{ annotations: {}, logPath: '', stdin: false, stdinOnce: true, tty: false, oomScoreAdj: 0 },
      ...{ terminationMessagePath: '', readOnlyRootFilesystem: false },
      resources: { cpuRequestMillis: 0, cpuLimitMillis: 0, memoryLimitBytes: 0 },
      ...config,
    }
    const log = new ContainerLog(id, () => kernel.now())
    const container = new Container(runtimeIdentities['cri-dockerd'], id, id, whole, image, kernel.now(), log)
    if (container.command.length === 0) throw new DockerError('no command specified', 125)
    const local = { request, sandbox: new Sandbox(id, sandbox, kernel.now()), container }
    this.all.set(id, local)
    return local
  }

  /** Sets up the container's network. Call `launch` next. */
  async connect({ sandbox }: LocalContainer): Promise<void> {
    const { hostNetwork, portMappings, namespace, name, uid } = sandbox.config
    const taken = [...this.all.values()].flatMap((other) =>
      other.container.state === 'running' ? other.sandbox.config.portMappings : [],
    )
    for (const { hostPort, protocol } of portMappings)
      if (taken.some((port) => port.hostPort === hostPort && port.protocol === protocol))
        throw new DockerError(`Bind for 0.0.0.0:${hostPort} failed: port is already allocated`, 125)
    const { network } = this.#options
    if (!hostNetwork && !network.ready)
      throw new DockerError('containers use the pod network, which is not ready yet; use --network host', 125)
    const { stack, ips } = hostNetwork
      ? { stack: this.#machine.stack, ips: [] }
      : await network.add({ sandboxId: sandbox.id, namespace, name, uid, portMappings })
    Object.assign(sandbox, { stack, ips, state: 'ready' })
  }

  launch(local: LocalContainer): void {
    const { container, sandbox, request } = local
    const { toolContainers } = runtimeState(this.#machine)
    toolContainers.add(container)
    container.onExit.push(() => {
      toolContainers.delete(container)
      this.#disconnect(local)
      if (request.autoRemove) this.all.delete(container.id)
    })
    try {
      new ContainerLauncher(this.#monitor, this.#options, () => {}).launch(container, sandbox, sandbox.stack!)
    } catch (error) {
      if (!(error instanceof ExecError || error instanceof InitError)) throw error
      const exitCode = error instanceof InitError ? 125 : error.reason === 'not-found' ? 127 : 126
      const failed = container.runtime.failedStart(error)
      container.finish({ time: this.#machine.kernel.now(), signal: 0, ...failed, exitCode })
      throw new DockerError(failed.message, exitCode)
    }
  }

  /** Sends the stop signal, and kills the container after the grace period. */
  stop({ container }: LocalContainer, graceSeconds: number): void {
    const { processes } = container
    if (!processes) return
    container.stopping = true
    if (graceSeconds === 0) return processes.killAll()
    processes.get(processes.mainPid)?.kill(parseSignal(container.image.config.stopSignal) ?? 'TERM')
    if (graceSeconds > 0) this.#monitor.clock.after(graceSeconds * 1000, () => container.processes?.killAll())
  }

  remove(local: LocalContainer): void {
    this.stop(local, 0)
    this.#disconnect(local)
    this.all.delete(local.container.id)
  }

  #disconnect({ sandbox }: LocalContainer): void {
    if (sandbox.state === 'ready' && !sandbox.config.hostNetwork) void this.#options.network.remove(sandbox.id)
    Object.assign(sandbox, { ips: [], state: 'notready' })
  }

  #newId(): string {
    const { random } = this.#monitor
    return Array.from({ length: 8 }, () => random.uint32().toString(16).padStart(8, '0')).join('')
  }
}
