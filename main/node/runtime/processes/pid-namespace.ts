import type { Kernel } from '../../../kernel/kernel.ts'
import type { NetworkStack } from '../../../kernel/network.ts'
import type { Random } from '../../../kernel/random.ts'
import type { ContainerConfig } from '../../cri.ts'
import type { FileSystem } from '../files/file-system.ts'
import {
  ExecError,
  type ChildProcess,
  type ContainerLimits,
  type IdleWorker,
  type ProcessEntry,
  type Program,
  type ProgramLookup,
  type Resolver,
} from './program.ts'
import { findExecutable, loadExecutable } from './executable.ts'
import type { MachineMemory } from './machine-memory.ts'
import type { OpenFile } from './open-file.ts'
import { ContainerProcess, type Environment } from './process.ts'
import { signalNumbers, type Signal } from './signals.ts'
import { CpuAccount } from './budget/cpu.ts'
import { FileQuota } from './budget/file-budget.ts'
import { labBudget, type LabBudget } from './budget/lab-budget.ts'
import { caps } from './budget/limits.ts'
import { PodPidTable, type PidTable } from './pid-table.ts'

export interface PidNamespaceOptions {
  readonly kernel: Kernel
  readonly stack: NetworkStack
  readonly random: Random
  readonly hostname: string
  readonly limits: ContainerLimits
  /** What its processes may do. */
  readonly rights?: Pick<ContainerConfig, 'privileged' | 'noNewPrivileges' | 'oomScoreAdj' | 'seccomp'>
  /** Of the machine, shared with other namespaces. */
  readonly memory?: MachineMemory
  /** Whether the pod has as many processes as it may have; absent: never. */
  readonly isFull?: () => boolean
  readonly programs: ProgramLookup
  readonly resolver: Resolver | undefined
  /** Made when a process first looks. */
  readonly files: (namespace: PidNamespace) => FileSystem
  /** Number of the first process; default 1. A login on the machine itself is not the machine's first process. */
  readonly firstPid?: number
  /** Shared with other containers or the node. */
  readonly pids?: PidTable
  /** What runs where a command is nowhere; absent: it is not found. */
  readonly otherwise?: { readonly program: Program; readonly settings: unknown }
  /** What runs in place of certain commands that are not installed. */
  readonly whenMissing?: (command: string) => Program | undefined
  /** Where the pod expects its container to listen. */
  readonly expectedPorts?: readonly number[]
  /** Other processes that these ones can see: a login sees the whole machine's. */
  readonly beyond?: { entries(): readonly ProcessEntry[]; find(pid: number): ChildProcess | undefined }
  /** The first process ended, and with it all others. */
  readonly onEnd: (code: number, signal: number, outOfMemory: boolean) => void
}

const ordinary = { oomScoreAdj: 0 } as const
/** A container can have this many processes even when fork bombs have filled the lab. */
const reservedProcesses = 16

/** The processes of one container, and what they share. */
export class PidNamespace {
  readonly kernel: Kernel
  readonly startedAt: number
  readonly budget: LabBudget
  readonly cpu = new CpuAccount()
  /** Undefined while it shares its PIDs with nobody. */
  pids: PidTable | undefined
  /** Of the process whose end is the container's; 0 before it starts. */
  mainPid = 0
  readonly #options: PidNamespaceOptions
  readonly #processes = new Map<number, ContainerProcess>()
  #files: FileSystem | undefined
  #nextPid: number
  #idle:
    | {
        readonly parentPid: number
        readonly worker: IdleWorker
        readonly firstPid: number
        readonly count: number
        readonly startedAt: number
      }[]
    | undefined
  #endedCpuMs = 0
  #over = false
  #outOfMemory = false
  #limits: ContainerLimits
  #countedBytes = 0
  /** When all CPU time taken so far will have been worked off. */
  #busyUntil = 0

  constructor(options: PidNamespaceOptions) {
    this.#options = options
    this.#limits = options.limits
    this.kernel = options.kernel
    this.budget = labBudget(options.kernel)
    this.startedAt = options.kernel.now()
    this.#nextPid = options.firstPid ?? 1
    this.pids = options.pids
  }

  /** The table through which another container joins this one. */
  share(): PidTable {
    if (this.pids) return this.pids
    const table = new PodPidTable(this.#nextPid)
    table.members.add(this)
    return (this.pids = table)
  }

  #reserve(count: number): number {
    return this.pids?.reserve(count) ?? (this.#nextPid += count) - count
  }

  get files(): FileSystem {
    if (!this.#files) {
      this.#files = this.#options.files(this)
      if (!this.#over) this.#files.quota ??= new FileQuota(this.budget.files, this.#files)
    }
    return this.#files
  }
  get isLogin(): boolean {
    return this.#options.firstPid !== undefined
  }
  get stack(): NetworkStack {
    return this.#options.stack
  }
  get random(): Random {
    return this.#options.random
  }
  get expectedPorts(): readonly number[] {
    return this.#options.expectedPorts ?? []
  }
  get hostname(): string {
    return this.#options.hostname
  }
  get limits(): ContainerLimits {
    return this.#limits
  }
  get rights(): NonNullable<PidNamespaceOptions['rights']> {
    return this.#options.rights ?? ordinary
  }
  get programs(): ProgramLookup {
    return this.#options.programs
  }
  get resolver(): Resolver | undefined {
    return this.#options.resolver
  }
  get over(): boolean {
    return this.#over
  }

  /** Takes CPU time for a process and answers how long that takes: its processes share what the limit allows (or all of
   *  the machine's CPUs), and one process uses one CPU at most. */
  takeCpu(cpuMs: number): { readonly usedMs: number; readonly pauseMs: number } {
    const { cpuLimitMillis, machineCpus, cpus: own } = this.limits
    const usable = own?.count ?? machineCpus
    const cpus = cpuLimitMillis > 0 ? Math.min(cpuLimitMillis / 1000, usable) : usable
    const now = this.kernel.now()
    // A program that is slowed to spare the host sees a slower CPU, so its metrics still show it busy.
    const usedMs = Math.max(cpuMs, this.budget.cpu.settle(this.cpu, now) * Math.min(1, cpus))
    this.#busyUntil = Math.max(now, this.#busyUntil) + usedMs / cpus
    return { usedMs, pauseMs: Math.max(usedMs, this.#busyUntil - now, this.cpu.throttledUntil - now) }
  }

  /** Starts an executable that no process of the namespace asked for: the container's own, or an exec. Throws ExecError. */
  launch(
    argv: readonly string[],
    options: { env: Environment; cwd: string; files: readonly (OpenFile | undefined)[] },
  ): ContainerProcess {
    const loaded = this.load(argv, options)
    const process = this.create(undefined, loaded.argv, { ...options, settings: loaded.settings })
    process.run(loaded.program)
    return process
  }

  /** What a command would run. Throws ExecError. */
  load(
    argv: readonly string[],
    { env, cwd }: { readonly env: Environment; readonly cwd: string },
  ): ReturnType<typeof loadExecutable> {
    const variables = typeof env === 'function' ? env() : env
    const loaded = this.resolve(argv, variables.get('PATH'), cwd)
    if (cwd !== '/' && this.files.find(cwd)?.kind !== 'directory') throw new ExecError('not-found', cwd)
    return loaded
  }

  /** The program behind a command, as execvp finds it in the files that the caller sees. Throws ExecError. */
  resolve(
    argv: readonly string[],
    path: string | undefined,
    cwd: string,
    files = this.files,
    programs = this.programs,
  ): ReturnType<typeof loadExecutable> {
    try {
      return loadExecutable(files, findExecutable(files, argv[0] ?? '', path, cwd), argv, programs)
    } catch (error) {
      const program = programs === this.programs ? this.#options.whenMissing?.(argv[0] ?? '') : undefined
      const otherwise = program ? { program, settings: undefined } : this.#options.otherwise
      if (!otherwise || !(error instanceof ExecError) || error.reason !== 'not-found') throw error
      return { ...otherwise, argv }
    }
  }

  /** Throws ExecError when there may be no more processes. */
  create(
    parent: { readonly pid: number; readonly group: number } | undefined,
    argv: readonly string[],
    options: {
      env: Environment
      cwd: string
      files: readonly (OpenFile | undefined)[]
      newGroup?: boolean
      settings?: unknown
      root?: FileSystem
    },
  ): ContainerProcess {
    if (parent && this.#isFull()) throw new ExecError('no-process', argv[0] ?? '')
    const process = new ContainerProcess(this, this.#reserve(1), parent, argv, options)
    if (this.mainPid === 0 && this.pids instanceof PodPidTable) this.pids.members.add(this)
    this.mainPid ||= process.pid
    this.#processes.set(process.pid, process)
    if (this.#processes.size > reservedProcesses) this.budget.extraProcesses++
    this.checkMemory()
    return process
  }

  #isFull(): boolean {
    const { size } = this.#processes
    if (this.#over || size >= caps.containerProcesses) return true
    if (size >= reservedProcesses && this.budget.extraProcesses >= caps.labProcesses) return true
    return this.#options.isFull?.() ?? false
  }

  get(pid: number): ContainerProcess | undefined {
    return this.#processes.get(pid)
  }

  /** Starts processes that run nothing; answers the first's pid. */
  startIdle(parentPid: number, worker: IdleWorker, count: number): number {
    const firstPid = this.#reserve(count)
    ;(this.#idle ??= []).push({ parentPid, worker, firstPid, count, startedAt: this.kernel.now() })
    this.checkMemory()
    return firstPid
  }

  /** A process to wait for or to signal, also one that runs nothing. */
  find(pid: number): ChildProcess | undefined {
    return this.findOwn(pid) ?? (this.pids ?? this.#options.beyond)?.find(pid)
  }

  findOwn(pid: number): ChildProcess | undefined {
    const process = this.#processes.get(pid)
    if (process) return process
    const group = this.#idle?.find((each) => pid >= each.firstPid && pid < each.firstPid + each.count)
    // Whoever ends a worker finds that its server has started another one.
    if (!group) return undefined
    return {
      pid,
      group: group.parentPid,
      userId: this.files.uid,
      ended: false,
      wait: () => new Promise(() => {}),
      kill: () => {},
    }
  }

  living(): IterableIterator<ContainerProcess> {
    return this.#processes.values()
  }

  /** What `ps` shows. */
  entries(): ProcessEntry[] {
    if (this.pids) return this.pids.entries().sort((a, b) => a.pid - b.pid)
    const entries = this.own()
    if (!this.#options.beyond) return entries
    return [...entries, ...this.#options.beyond.entries()].sort((a, b) => a.pid - b.pid)
  }

  /** The processes of this namespace alone, by pid. */
  own(): ProcessEntry[] {
    const user = this.#userName()
    const entries: ProcessEntry[] = [...this.#processes.values()].map((process) => ({
      pid: process.pid,
      parentPid: process.parentPid,
      user,
      command: process.title ?? process.argv,
      startedAt: process.startedAt,
      cpuMs: process.cpuMs,
      memoryBytes: process.memoryBytes,
      ...(process.stoppedBy ? { stopped: true } : {}),
    }))
    for (const { parentPid, worker, firstPid, count, startedAt } of this.#idle ?? []) {
      for (let pid = firstPid; pid < firstPid + count; pid++)
        entries.push({
          pid,
          parentPid,
          user,
          command: worker.title,
          startedAt,
          cpuMs: 0,
          memoryBytes: worker.memoryBytes,
        })
    }
    return entries.sort((a, b) => a.pid - b.pid)
  }

  signalGroup(group: number, signal: Signal): void {
    for (const process of [...this.#processes.values()]) if (process.group === group) process.kill(signal)
  }

  /** Whether no shell could continue the group, because no member has a parent in another one. */
  isOrphaned(group: number): boolean {
    for (const process of this.#processes.values()) {
      const parent = process.group === group && !process.adopted ? this.#processes.get(process.parentPid) : undefined
      if (parent && parent.group !== group) return false
    }
    return true
  }

  /** CPU time of all processes, living and ended. */
  get cpuMs(): number {
    let sum = this.#endedCpuMs
    for (const process of this.#processes.values()) sum += process.cpuMs
    return sum
  }

  get memoryBytes(): number {
    let sum = 0
    for (const process of this.#processes.values()) sum += process.memoryBytes
    for (const group of this.#idle ?? []) sum += group.worker.memoryBytes * group.count
    return sum
  }

  /** Kills the whole container when its processes hold more memory than it may have (memory.oom.group). */
  checkMemory(): void {
    this.#countMemory()
    const limit = this.limits.memoryLimitBytes
    if (limit <= 0 || this.#over || this.memoryBytes <= limit) return
    this.killForMemory()
  }

  /** The kernel ends the container to get its memory back. */
  killForMemory(): void {
    this.#outOfMemory = true
    const first = this.#processes.get(this.mainPid)
    if (first) first.kill('KILL')
    else this.killAll()
  }

  /** What the container may use from now on. */
  setLimits(limits: ContainerLimits): void {
    this.#limits = limits
    this.checkMemory()
  }

  /** Number of processes, those that run nothing included. */
  get count(): number {
    return (this.#idle ?? []).reduce((sum, group) => sum + group.count, this.#processes.size)
  }

  /** Bytes in files that its processes have written over the image. */
  get writtenBytes(): number {
    return this.#files?.writtenBytes ?? 0
  }

  #countMemory(): void {
    const { memory } = this.#options
    if (!memory) return
    const bytes = this.memoryBytes
    const change = bytes - this.#countedBytes
    this.#countedBytes = bytes
    if (change !== 0) memory.change(change)
  }

  /** The container stops existing: nothing in it runs again. */
  killAll(): void {
    for (const process of [...this.#processes.values()]) process.kill('KILL')
  }

  /** @internal A process ended. */
  ended(process: ContainerProcess): void {
    if (this.#processes.size > reservedProcesses) this.budget.extraProcesses--
    this.#processes.delete(process.pid)
    this.#endedCpuMs += process.cpuMs
    this.#idle = this.#idle?.filter((group) => group.parentPid !== process.pid)
    for (const other of this.#processes.values()) {
      if (other.parentPid !== process.pid) continue
      other.parentPid = 1
      other.adopted = true
    }
    this.#countMemory()
    if (process.pid !== this.mainPid || this.#over) return
    this.#over = true
    if (!this.isLogin) this.#files?.quota?.close()
    this.killAll()
    if (this.pids instanceof PodPidTable) this.pids.leave(this)
    this.#options.onEnd(
      process.exitCode,
      process.endSignal,
      this.#outOfMemory && process.endSignal === signalNumbers.KILL,
    )
  }

  #userName(): string {
    const uid = this.files.uid
    if (uid === 0) return 'root'
    try {
      const line = this.files
        .readText('/etc/passwd')
        .split('\n')
        .find((each) => each.split(':')[2] === String(uid))
      return line?.split(':')[0] ?? String(uid)
    } catch {
      return String(uid)
    }
  }
}
