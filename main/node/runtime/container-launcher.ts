import type { Process } from '../../kernel/machine.ts'
import type { NetworkStack } from '../../kernel/network/stack.ts'
import { containerPortsAnnotation, CriError, type ContainerResources, type RuntimeEvent } from '../cri.ts'
import { parseCpuSet } from '../cpu-set.ts'
import { systemMemoryBytes } from '../machine-usage.ts'
import type { Container } from './container.ts'
import { containerFiles } from './container-files.ts'
import { LogSink } from './container-log.ts'
import { diskArray } from './network-disks.ts'
import { nullFile, type OpenFile } from './processes/open-file.ts'
import { PidNamespace } from './processes/pid-namespace.ts'
import { Pipe } from './processes/pipe.ts'
import { Terminal } from './processes/terminal.ts'
import { ExecError, type ContainerLimits } from './processes/program.ts'
import { userOf } from './image-users.ts'
import {
  factsOf,
  initialReason,
  isPlaceholder,
  placeholderFor,
  isInConfigMap,
  startBeside,
  withNativePrograms,
} from './placeholder-fallback.ts'
import { endIfStuck, settledExitCode, takeoverOf, type Takeover } from './placeholder-exit.ts'
import type { Sandbox } from './sandbox.ts'
import { runtimeState, type RuntimeState } from './state.ts'
import type { ContainerRuntimeOptions } from './runtime.ts'
import { initContainer, InitError } from './container-init.ts'
import { PodPidTable, type PidTable } from './processes/pid-table.ts'
import { placeholderNote } from './images/placeholder-note.ts'
import { missingCommand } from './images/missing-commands.ts'
import { PodMemory } from './processes/pod-memory.ts'
import { Tmpfs } from './files/tmpfs.ts'
import { withFailureOf } from '../../api/machinery/typed-failure.ts'
import { withFields } from '../../kernel/with-fields.ts'
import { placeholderCalls } from './placeholder-waits.ts'
import { assume, assumeImage, assumeTag, assumptionsOf, showNote } from './placeholder-assumptions.ts'
import { ExitCauses } from './processes/exit-causes.ts'
import type { Refusal } from '../../api/machinery/refusal.ts'
import { authors } from './refusals/file-refusal.ts'
import { RefusalRecorder } from './refusals/refusal-recorder.ts'

/** The size that container runtimes give /dev/shm. */
export const shmBytes = 64 * 1_048_576

/** A script that has not opened its port by then waits for something of the real image's. */
const scriptMs = 15_000

const terminationMessageBytesMax = 4096

/** Starts a container's processes and records their exit: the job of an OCI runtime and its shim. */
export class ContainerLauncher {
  readonly #process: Process
  readonly #options: ContainerRuntimeOptions
  readonly #state: RuntimeState
  readonly #emit: (event: RuntimeEvent) => void

  constructor(process: Process, options: ContainerRuntimeOptions, emit: (event: RuntimeEvent) => void) {
    this.#process = process
    this.#options = options
    this.#state = runtimeState(process.machine)
    this.#emit = emit
  }

  /** Creates a container's empty PID namespace, and returns it with the main process's argv and environment. */
  #prepare(
    container: Container,
    sandbox: Sandbox,
    stack: NetworkStack,
  ): {
    readonly processes: PidNamespace
    readonly argv: readonly string[]
    readonly env: () => ReadonlyMap<string, string>
    readonly cwd: string
  } {
    const { config, image } = container
    const placeholder =
      isPlaceholder(container) || image.foreign ? placeholderFor(container, this.#options.placeholder) : undefined
    const processes = new PidNamespace({
      kernel: this.#process.kernel,
      stack,
      random: this.#process.random.secure,
      hostname: sandbox.config.hostname,
      place: placeOf(container, sandbox),
      noteOutput: container.noteOutput,
      image: config.image,
      limits: this.limits(container.resources ?? config.resources),
      fitsLimit: isPlaceholder(container) && !container.substitute,
      rights: config,
      pids: this.#sharedPids(container, sandbox),
      memory: this.#state.memory(this.#machineMemoryBytes - systemMemoryBytes),
      podMemory: (sandbox.memory ??= this.#podMemory(sandbox)),
      ...(sandbox.config.processesMax === undefined
        ? {}
        : { isFull: () => this.#processesIn(sandbox.id) >= sandbox.config.processesMax! }),
      programs: placeholder
        ? withNativePrograms(container, this.#options.programs, placeholder)
        : this.#options.programs,
      expectedPorts: placeholder
        ? [...new Set([...expectedPorts(container), ...(config.probedPorts ?? [])])]
        : expectedPorts(container),
      facts: () => factsOf(container, sandbox.config, stack.machine),
      ...(placeholder && isPlaceholder(container)
        ? {
            otherwise: (path) =>
              path && !container.substitute && isInConfigMap(container, path) ? undefined : placeholder,
          }
        : // A pulled image that lacks its command continues as a placeholder.
          { whenMissing: (command, files) => (image.foreign ? undefined : missingCommand(image, command, files)) }),
      resolver: this.#options.resolver,
      files: (namespace) =>
        containerFiles({
          state: this.#state,
          sandbox: sandbox.config,
          ips: sandbox.ips,
          shm: () => (sandbox.shm ??= new Tmpfs(shmBytes, this.#process.kernel.now())),
          config,
          image,
          processes: namespace,
        }),
      recorder: new RefusalRecorder(container, this.#state),
      onEnd: (...end) => this.#exited(container, sandbox, processes, ...end),
    })
    const cwd = config.workingDir === '' ? image.config.workingDir : config.workingDir
    try {
      initContainer(container, processes.files, this.#state.files, cwd)
    } catch (error) {
      processes.files.quota?.close()
      throw error
    }
    if (processes.files.quota) authors.set(processes.files.quota, { sandboxId: sandbox.id, config })
    const home = userOf(config.user ?? image.config.user, image.root()).home
    return {
      processes,
      argv: container.command,
      env: () => environmentOf(container, sandbox.config.hostname, home),
      cwd,
    }
  }

  #sharedPids({ config: { pidNamespace } }: Container, sandbox: Sandbox): PidTable | undefined {
    if (pidNamespace === undefined) return undefined
    if (pidNamespace === 'pod') return (sandbox.pids ??= new PodPidTable(7, sandbox.createdAt))
    if (pidNamespace === 'node') {
      this.#state.installSystem?.()
      return this.#state.hostPids
    }
    for (const { sandboxId, config, processes } of this.#state.containers.values())
      if (sandboxId === sandbox.id && config.name === pidNamespace.target && processes) return processes.share()
    throw new InitError(`invalid target container: "${pidNamespace.target}" is not running`)
  }

  #podMemory(sandbox: Sandbox): PodMemory {
    const processBytes = (): number => {
      let sum = 0
      for (const { sandboxId, processes } of this.#state.containers.values())
        if (sandboxId === sandbox.id) sum += processes?.memoryBytes ?? 0
      return sum
    }
    return new PodMemory(() => sandbox.resources?.memoryLimitBytes ?? 0, processBytes)
  }

  #processesIn(sandboxId: string): number {
    let count = 0
    for (const { sandboxId: of, state, processes } of this.#state.containers.values())
      if (of === sandboxId && state === 'running') count += processes?.count ?? 0
    return count
  }

  checkCommand(container: Container, sandbox: Sandbox, stack: NetworkStack): void {
    try {
      const { processes, argv, ...execOptions } = this.#prepare(container, sandbox, stack)
      processes.load(argv, execOptions)
    } catch (error) {
      if (failsInExec(error) || lacksOwnCommand(container, error)) return
      throw error instanceof ExecError || error instanceof InitError
        ? withFailureOf(new CriError('Unknown', this.#state.identity.failedStart(error).message), error)
        : error
    }
  }

  launch(container: Container, sandbox: Sandbox, stack: NetworkStack): void {
    container.placeholderReason = initialReason(container)
    container.mayFallBack = this.#options.registries.runsEvery === true && !container.config.stdin
    if (container.image.foreign && container.image.placeholder)
      this.#note(container, sandbox, `it is incomplete, because ${container.placeholderReason}`)
    try {
      this.#start(container, sandbox, stack)
    } catch (error) {
      if (lacksOwnCommand(container, error))
        this.#startPlaceholder(container, sandbox, stack, {
          kind: 'takeover',
          reason: `the built-in base lacks ${error.interpreter ?? error.command}`,
        })
      else if (failsInExec(error)) this.#start(container, sandbox, stack, error)
      else throw error
    }
  }

  #startPlaceholder(container: Container, sandbox: Sandbox, stack: NetworkStack, { kind, reason }: Takeover): void {
    assume(container, kind, reason, { note: null })
    container.placeholderReason = reason
    container.ranPlaceholder = true
    this.#note(container, sandbox, `it continues as a placeholder, because ${reason}`)
    this.#start(container, sandbox, stack)
  }

  #note(container: Container, sandbox: Sandbox, instead: string): void {
    const note = placeholderNote(container.config.image, instead)
    showNote(container, note, { kernel: this.#process.kernel, place: placeOf(container, sandbox) })
  }

  /** With `failure`, the container only logs it and exits. */
  #start(container: Container, sandbox: Sandbox, stack: NetworkStack, failure?: ExecError): void {
    const { config } = container
    const { processes, argv, ...execOptions } = this.#prepare(container, sandbox, stack)
    const output = new LogSink(container.log, 'stdout', container)
    let files: OpenFile[]
    if (config.tty) {
      const terminal = new Terminal(
        (bytes) => output.write(bytes),
        (group, signal) => processes.signalGroup(group, signal),
      )
      container.terminal = terminal
      files = [terminal.file, terminal.file, terminal.file]
    } else {
      let input: OpenFile = nullFile
      if (config.stdin) {
        const pipe = new Pipe()
        pipe.writer.retain()
        container.stdin = pipe
        input = pipe.reader
      }
      files = [input, output, new LogSink(container.log, 'stderr', container)]
    }
    processes.budget.files.trees.add(this.#state.files)
    container.processes = processes
    container.state = 'running'
    container.startedAt ||= this.#process.kernel.now()
    try {
      if (failure !== undefined)
        processes.create(undefined, argv, withFields(execOptions, { files })).run(async (context) => {
          processes.recorder?.notStarted(context, failure, context.files)
          context.refusals?.failsOnLast()
          await context.stderr.write(`${failure.runtimeText}\n`)
          return 255
        })
      else if (container.ranPlaceholder)
        processes
          .create(undefined, argv, { ...execOptions, files })
          .run(placeholderFor(container, this.#options.placeholder))
      else {
        const main = processes.launch(argv, { ...execOptions, files })
        container.causes = main.causes = new ExitCauses(main, {
          isInConfigMap: (path) => isInConfigMap(container, path),
          ...placeholderCalls(container, processes),
        })
      }
      if (container.terminal) container.terminal.foreground = processes.mainPid
    } catch (error) {
      container.processes = undefined
      container.state = 'created'
      container.startedAt = 0
      throw error
    }
    if (this.#options.registries.assumesTag(container.config.image, container.image)) assumeTag(container)
    if (container.mayFallBack && config.runsForever && !isPlaceholder(container))
      processes.get(processes.mainPid)?.clock.after(scriptMs, () => endIfStuck(container))
    if (container.image.source === 'assumed' && !isPlaceholder(container))
      assume(container, 'imitation', config.image, { field: 'image', note: null })
    if (!isPlaceholder(container) || container.substitute) return
    assumeImage(container, expectedPorts(container))
    const { placeholder, onPlaceholder } = this.#options
    onPlaceholder?.({ namespace: sandbox.config.namespace, pod: sandbox.config.name, image: config.image })
    if (config.probedPorts?.length && config.command.length + config.args.length > 0)
      startBeside(container, { argv, env: new Map() }, placeholder, scriptMs)
  }

  get #machineMemoryBytes(): number {
    return this.#options.machineMemoryBytes ?? 8 * 1024 ** 3
  }

  limits({ cpuRequestMillis, cpuLimitMillis, memoryLimitBytes, cpus }: ContainerResources): ContainerLimits {
    return {
      cpuRequestMillis,
      cpuLimitMillis,
      memoryLimitBytes,
      ...(cpus === undefined ? {} : { cpus: { list: cpus, count: parseCpuSet(cpus).size } }),
      machineCpus: this.#options.machineCpus ?? 4,
      machineMemoryBytes: this.#machineMemoryBytes,
    }
  }

  #exited(
    container: Container,
    sandbox: Sandbox,
    processes: PidNamespace,
    exitCode: number,
    signal: number,
    outOfMemory: boolean,
    refusal?: Refusal,
  ): void {
    if (container.state !== 'running' || container.processes !== processes) return
    const takeover = signal === 0 && !outOfMemory && takeoverOf(container, exitCode)
    if (takeover && sandbox.stack && sandbox.state === 'ready') {
      try {
        return this.#startPlaceholder(container, sandbox, sandbox.stack, takeover)
      } catch (error) {
        if (!(error instanceof InitError)) throw error
      }
    }
    if (exitCode !== 0 && signal === 0 && !container.stopping) exitCode = settledExitCode(container, exitCode)
    if (container.assumptions && !container.config.runsForever)
      this.#options.onAssumedExit?.(assumptionsOf(container, sandbox.config))
    if (refusal && exitCode !== 0 && !container.stopping && !mayBeLimit(container, refusal))
      container.refusals?.endedBy(refusal, this.#process.kernel.now())
    // Work that the API records as completed is not repeated after a crash, so its files must be on the disk first.
    if (exitCode === 0 && !container.stopping) {
      this.#state.kept.expedite()
      diskArray(this.#process.kernel).expedite()
    }
    container.finish({
      time: this.#process.kernel.now(),
      exitCode,
      signal,
      reason: outOfMemory ? 'OOMKilled' : exitCode === 0 ? 'Completed' : 'Error',
      message: terminationMessage(container, processes),
    })
    this.#emit({ type: 'stopped', sandboxId: sandbox.id, podUid: sandbox.config.uid, containerId: container.id })
  }
}

/**
 * Whether the image's own entrypoint is missing. A published image has it, so it must be in the layers that the
 * built-in base replaces.
 */
function lacksOwnCommand({ image, command }: Container, error: unknown): error is ExecError {
  const [own] = [...image.config.entrypoint, ...image.config.cmd]
  return image.foreign === true && command[0] === own && error instanceof ExecError && error.mayExist
}

/** A limit of the simulation, or a file that only the real image has. */
function mayBeLimit({ causes, image }: Container, { reason, mount }: Refusal): boolean {
  const isIncomplete = image.placeholder || image.foreign || image.genericFiles
  return causes?.cause?.type === 'limit' || (!!isIncomplete && reason.type === 'missing' && !mount)
}

function failsInExec(error: unknown): error is ExecError {
  return error instanceof ExecError && error.isFromExecve
}

/** A container of `docker run` has its engine's name in parentheses as its namespace. */
function placeOf({ config }: Container, { config: pod }: Sandbox): string {
  return pod.namespace.startsWith('(')
    ? `container ${config.name} ${pod.namespace}`
    : `pod ${pod.namespace}/${pod.name}, container ${config.name}`
}

/** The TCP ports that a container should listen on: from its pod spec, or else its image. */
function expectedPorts({ config, image }: Container): readonly number[] {
  const annotation = config.annotations[containerPortsAnnotation]
  if (annotation === undefined) {
    const isUnknown = image.config.ports.length === 0 && (image.foreign || image.placeholderReason !== undefined)
    return isUnknown ? (config.likelyPorts ?? []) : image.config.ports
  }
  return (JSON.parse(annotation) as readonly { readonly containerPort: number; readonly protocol?: string }[])
    .filter((port) => (port.protocol ?? 'TCP') === 'TCP')
    .map((port) => port.containerPort)
}

/** The main process's environment. */
export function environmentOf({ config, image }: Container, hostname: string, home: string): Map<string, string> {
  const env = new Map<string, string>()
  for (const pair of image.config.env) env.set(pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1))
  env.set('HOSTNAME', hostname)
  if (config.tty) env.set('TERM', 'xterm')
  for (const { name, value } of config.env) env.set(name, value)
  if (!env.has('HOME')) env.set('HOME', home)
  return env
}

function terminationMessage(container: Container, processes: PidNamespace): string {
  const path = container.config.terminationMessagePath
  if (path === '') return ''
  const inode = processes.files.find(path)
  if (inode?.kind !== 'file') return ''
  return new TextDecoder().decode(inode.bytes().subarray(0, terminationMessageBytesMax))
}
