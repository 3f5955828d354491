import type { Mark } from '../../../../preload/contract/terminal-marks.ts'
import type { DataLayout } from '../../../api/machinery/refusal.ts'
import { fitsExec } from '../../../api/machinery/exec-limits.ts'
import { encodeBytes, normalizeBytes } from '../../../kernel/byte-text.ts'
import { Clock } from '../../../kernel/clock.ts'
import type { HttpHandler } from '../../../kernel/http.ts'
import type { TlsServer } from '../../../kernel/tls.ts'
import { anyPort, type NetworkStack, type Listener } from '../../../kernel/network/stack.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import type { Random } from '../../../kernel/random.ts'
import { Scope } from '../../../kernel/scope.ts'
import type { Credentials, FileSystem } from '../files/file-system.ts'
import { mayBeUnsimulated } from '../files/unsimulated-files.ts'
import { sessionView, type ContainerEdited } from '../files/manual-edits.ts'
import { lookupPath } from '../files/lookup-path.ts'
import { absolutePath } from '../files/path.ts'
import { serveWeb } from '../../../kernel/web-server.ts'
import { defaultUmask, withUmask } from '../files/umask.ts'
import { ExecError, type ProgramNoteOptions } from './program.ts'
import type {
  ContainerFacts,
  ByteReader,
  ByteWriter,
  ChildProcess,
  ContainerLimits,
  IdleWorker,
  JoinedNamespaces,
  ProcessContext,
  ProcessEntry,
  Program,
  Resolver,
  SpawnOptions,
} from './program.ts'
import { ProgramExit } from './program.ts'
import { AbandonableReader, BrokenPipe, type OpenFile } from './open-file.ts'
import { findExecutable } from './executable.ts'
import type { PidNamespace } from './pid-namespace.ts'
import { MissingFileNotes } from './missing-file-notes.ts'
import type { NoteOutput } from './note-output.ts'
import { OutputBuffer } from './output-buffer.ts'
import { SignalState } from './signal-state.ts'
import { defaultAction, signalNumbers, type Signal, type SignalAction } from './signals.ts'
import type { Terminal } from './terminal.ts'
import { caps } from './budget/limits.ts'
import { collectSpent } from './budget/operation.ts'
import { isSharedZeros } from '../files/zeros.ts'
import { failureOf } from './failure.ts'
import { needsBindCapability } from './privileged-port.ts'
import { beginCommand, reportShellAction, type UserCommand } from './user-commands.ts'
import { actorOf, type Session } from './actor.ts'
import type { Actor } from '../../../kernel/sender.ts'
import { ExitCauses } from './exit-causes.ts'
import { RefusalTrail } from '../refusals/refusal-trail.ts'
import type { Protocol } from '../../../kernel/network/connection.ts'

/** The minimum cost of a read or write, so that every I/O loop advances virtual time. */
const callCostMs = 0.002
const byteCostMs = 1 / 500_000
const hostByteMsMax = 1 / 20_000
/** Loading a program: fork, exec, dynamic linking. */
const startCostMs = 1.5
const forkCostMs = 0.5
const startHostMs = 0.2
/** What every HTTP request costs a server besides its handler: the connection, parsing and system calls. */
const requestCostMs = 0.2
/** How many requests may wait for CPU time, like a listen backlog. Further ones get no response. */
const backlogMax = 511
const defaultMemoryBytes = 1_048_576

/** A process's environment, or a function that builds it lazily, because most are never read. */
export type Environment = ReadonlyMap<string, string> | (() => ReadonlyMap<string, string>)

export type Parent = Pick<ProcessContext, 'pid' | 'group' | 'refusals'>

const never = (): Promise<never> => new Promise(() => {})

/**
 * A process in a container. After it exits, its program never resumes: its timers are cancelled with its scope, and any
 * further call hangs.
 */
export class ContainerProcess implements ProcessContext {
  readonly pid: number
  parentPid: number
  /** Whether its parent has exited. */
  adopted = false
  execSession: Session | undefined
  command: UserCommand | undefined
  /** Whether `command` ends with this process, and not with an ancestor. */
  #isCommand = false
  /** Set for a session. Other processes use their namespace's. */
  noteOutput: NoteOutput | undefined
  causes: ExitCauses | undefined
  readonly refusals: RefusalTrail | undefined
  group: number
  argv: readonly string[]
  /** What `ps` shows instead of argv. */
  title: readonly string[] | undefined
  settings: unknown
  #cwd = '/'
  umask = defaultUmask
  ended = false
  exitCode = 0
  /** The signal that terminated the process, or 0. */
  endSignal = 0
  readonly startedAt: number
  readonly descriptors: (OpenFile | undefined)[]
  #baseBytes = defaultMemoryBytes
  #heapBytes = 0
  #pausedUntil = 0
  readonly #namespace: PidNamespace
  /** Its files after a chroot or a change of user, by itself or an ancestor. */
  #root: FileSystem | undefined
  /** Its own view of them, which reports what it is refused. */
  #view: FileSystem | undefined
  joined: JoinedNamespaces | undefined
  /** Ports that it has listened on. */
  boundPorts: number[] | undefined
  #cpuMs = 0
  #debtMs = 0
  #demandMillis = 0
  #loadSince = 0
  #generation = 0
  #env: Environment
  #scope: Scope | undefined
  #clock: Clock | undefined
  #signals: SignalState | undefined
  #output: OutputBuffer | undefined
  #missingFiles: MissingFileNotes | undefined
  #stopWaiters: (() => void)[] | undefined
  #waiters: ((code: number) => void)[] | undefined

  constructor(
    namespace: PidNamespace,
    pid: number,
    parent: Parent | undefined,
    argv: readonly string[],
    options: {
      env: Environment
      cwd: string
      files: readonly (OpenFile | undefined)[]
      newGroup?: boolean
      settings?: unknown
      root?: FileSystem
    },
  ) {
    this.#namespace = namespace
    this.#root = options.root
    this.refusals = namespace.recorder && new RefusalTrail(parent?.refusals ?? namespace.mainPid === 0)
    this.pid = pid
    this.parentPid = parent?.pid ?? 0
    this.group = options.newGroup || !parent ? pid : parent.group
    this.argv = argv
    this.settings = options.settings
    this.#env = options.env
    this.cwd = options.cwd
    this.startedAt = namespace.kernel.now()
    this.descriptors = [...options.files]
    for (const file of this.descriptors) file?.retain()
  }

  /** Runs a program in this process, replacing the previous one, like exec. */
  run(program: Program): void {
    const generation = ++this.#generation
    this.charge(startCostMs, startHostMs)
    const finished = (code: number): void => {
      const continued = this.#signals?.continued
      if (continued) void continued.then(() => finished(code))
      else if (generation === this.#generation) this.end(code & 0xff, 0)
    }
    void Promise.resolve(this.#startDelay())
      .then(() => (this.ended ? never() : this.#runAndFlush(program)))
      .then(finished, (error: unknown) => {
        if (this.ended || generation !== this.#generation) return
        if (error instanceof ProgramExit) return finished(error.code)
        if (error instanceof NotSimulatedError) {
          this.notSimulated(error.feature, error.instead, error)
          return finished(error.exitCode)
        }
        const failure = failureOf(error)
        if (failure) {
          if (failure.exit === 'out-of-memory') return this.outOfMemory(failure.message)
          this.refusals?.uncaught(failure.message)
          this.#report(failure.message)
          return finished(failure.exit)
        }
        // A bug in Orrery, not a simulated failure. Report it as a kernel error.
        this.end(139, signalNumbers.SEGV)
        this.#namespace.kernel.schedule(0, () => {
          throw error
        })
      })
  }

  get fromExecSession(): boolean {
    return this.execSession !== undefined
  }

  get actor(): Actor {
    return actorOf(this, this.execSession ?? this.#namespace.session)
  }

  reportAction(words: readonly string[], output?: string): void {
    reportShellAction(this, this.#namespace, words, output)
  }

  #beginCommand(): void {
    if (this.command) return
    this.command = beginCommand(this, this.#namespace)
    this.#isCommand = this.command !== undefined
  }

  async #runAndFlush(program: Program): Promise<number> {
    try {
      return await program(this)
    } finally {
      if (this.#output) await this.flushOutput()
    }
  }

  /** A throttled container starts no program, or forking would escape the throttle. */
  #startDelay(): Promise<void> | undefined {
    const { cpu, kernel } = this.#namespace
    if (cpu.debtMs >= caps.quantumMs) return this.work(0)
    if (kernel.instant) return this.work(0)
    return cpu.throttledUntil > kernel.now() ? this.sleep(cpu.throttledUntil - kernel.now()) : undefined
  }

  /** Writes a message to stderr. It is lost if stderr is full or closed. */
  #report(message: string): void {
    const write = async (): Promise<void> =>
      this.descriptors[2]?.write(encodeBytes(`${this.argv[0] ?? ''}: ${message}\n`))
    write().catch(() => {})
  }

  notSimulated(feature: string, instead: string, { manual, fatal, silent, assumed }: ProgramNoteOptions = {}): void {
    if (this.ended) return
    const { kernel, place } = this.#namespace
    const note = { feature, instead, manual, fatal }
    this.charge(callCostMs)
    kernel.notes.record(note, place)
    this.causes?.noted(feature, fatal)
    if (fatal) this.refusals?.wentOn()
    if (!silent) (this.noteOutput ?? this.#namespace.noteOutput).showNote(note)
    if (!silent && !fatal && assumed !== null && !this.fromExecSession) this.facts?.noted(note, assumed)
  }

  relayNote(line: string): void {
    ;(this.noteOutput ?? this.#namespace.noteOutput).show(line)
  }

  get env(): ReadonlyMap<string, string> {
    return typeof this.#env === 'function' ? this.#env() : this.#env
  }
  #sessionFiles(view: FileSystem): FileSystem {
    return sessionView(this.#namespace.files, view, (verb, path) => {
      const { pod, container = '' } = (this.actor === 'user' && this.facts) || {}
      if (!pod) return
      const { trace } = this.#namespace.kernel
      const event: ContainerEdited = {
        name: 'container-edited',
        pod: `${pod.namespace}/${pod.name}`,
        container,
        verb,
        path,
      }
      trace.emit(trace.current, event)
    })
  }
  get files(): FileSystem {
    const files = (this.#view ??= this.#newView())
    return this.umask === defaultUmask ? files : withUmask(files, this.umask)
  }
  #newView(): FileSystem {
    const { files, recorder } = this.#namespace
    const own = this.#root ?? files
    // Paths in another root or mount namespace say nothing about the pod's volumes.
    const isRecorded = recorder && own.mounts === files.mounts
    const view = isRecorded ? own.watchedBy((denial, from) => recorder.denied(this, denial, from)) : own
    return this.fromExecSession && !this.#root ? this.#sessionFiles(view) : view
  }
  #setRoot(files: FileSystem): void {
    this.#root = files
    this.#view = undefined
  }
  get stack(): NetworkStack {
    return this.joined?.stack ?? this.#namespace.stack
  }
  get resolver(): Resolver | undefined {
    return this.#namespace.resolver
  }
  get random(): Random {
    return this.#namespace.random
  }
  get expectedPorts(): readonly number[] {
    return this.#namespace.expectedPorts
  }
  get facts(): ContainerFacts | undefined {
    return this.#namespace.facts
  }
  get hostname(): string {
    return this.joined?.hostname ?? this.#namespace.hostname
  }
  get image(): string {
    return this.#namespace.image
  }
  get limits(): ContainerLimits {
    return this.#namespace.limits
  }
  get privileged(): boolean {
    return this.#namespace.rights.privileged ?? false
  }
  get isMain(): boolean {
    return this.pid === this.#namespace.mainPid
  }
  get hostPid(): boolean {
    return this.#namespace.pids?.isHost ?? false
  }
  get noNewPrivileges(): boolean {
    return this.#namespace.rights.noNewPrivileges ?? false
  }
  get containerStartedAt(): number {
    return this.#namespace.startedAt
  }
  get userId(): number {
    return this.files.uid
  }
  get groupId(): number {
    return this.files.gid
  }
  get stdin(): ByteReader {
    return { read: (limit) => this.read(0, limit), owner: this }
  }
  get stdout(): ByteWriter {
    return { write: (data) => this.write(1, data) }
  }
  get stderr(): ByteWriter {
    return { write: (data) => this.write(2, data) }
  }
  get terminal(): Terminal | undefined {
    for (const file of this.descriptors) if (file?.terminal) return file.terminal
    return undefined
  }

  get scope(): Scope {
    if (!this.#scope) {
      this.#scope = new Scope()
      if (this.ended) this.#scope.close()
    }
    return this.#scope
  }

  get clock(): Clock {
    return (this.#clock ??= new Clock(this.#namespace.kernel, this.scope))
  }

  get cwd(): string {
    return this.#cwd
  }

  set cwd(path: string) {
    this.#cwd = absolutePath('/', path)
  }

  /** All processes share one file system view, so /proc/self is resolved here. */
  #withOwnPid(path: string): string {
    return path.startsWith('/proc/') ? path.replace(/^\/proc\/self(?=\/|$)/, `/proc/${this.pid}`) : path
  }

  path(path: string): string {
    // Charge for the lookup that follows, whose cost grows with the path's depth.
    this.charge(0, 0.004 + (this.cwd.length + path.length) / 2_000)
    const { files } = this
    const absolute = this.#withOwnPid(lookupPath(files, this.cwd, this.#withOwnPid(normalizeBytes(path))))
    if (mayBeUnsimulated(files, absolute)) (this.#missingFiles ??= new MissingFileNotes(this)).onLookup(files, absolute)
    this.causes?.lookedUp(path, absolute)
    return absolute
  }

  sleep(delayMs: number): Promise<void> {
    this.refusals?.wentOn()
    return new Promise((resolve) => this.clock.after(delayMs, () => resolve(this.#signals?.continued)))
  }

  charge(cpuMs: number, hostMs = cpuMs): void {
    const spentMs = collectSpent()
    this.#cpuMs += cpuMs + spentMs
    if (this.#namespace.kernel.instant) {
      // CPU debt cannot be paid while the clock is paused. The kernel's budget for instant events limits the program
      // instead.
      this.#namespace.cpu.instantMs += hostMs + spentMs
      this.#debtMs = this.#namespace.cpu.debtMs = 0
      return
    }
    this.#debtMs += cpuMs + spentMs
    this.#namespace.cpu.debtMs += hostMs + spentMs
    this.#namespace.budget.cpu.usedMs += hostMs + spentMs
  }

  chargeMeasured(wallMs: number): void {
    const { cpu, kernel } = this.#namespace
    if (!cpu.measured.take(wallMs, kernel.now())) this.charge(0, wallMs)
  }

  work(cpuMs: number, hostMs = cpuMs): Promise<void> | undefined {
    if (this.ended) return never()
    this.charge(cpuMs, hostMs)
    if (this.#signals?.continued) return this.#signals.continued
    if (this.#namespace.kernel.instant) return this.#workInstantly()
    const now = this.#namespace.kernel.now()
    if (this.#debtMs >= caps.quantumMs || this.#namespace.cpu.debtMs >= caps.quantumMs) {
      const { usedMs, pauseMs } = this.#namespace.takeCpu(this.#debtMs)
      this.#cpuMs += usedMs - this.#debtMs
      this.#debtMs = 0
      this.#pausedUntil = now + pauseMs
      return this.clock.sleep(pauseMs)
    }
    // An earlier caller may not have waited.
    return this.#pausedUntil > now ? this.clock.sleep(this.#pausedUntil - now) : undefined
  }

  #workInstantly(): Promise<void> | undefined {
    const { cpu } = this.#namespace
    if (cpu.instantMs < caps.quantumMs) return undefined
    cpu.instantMs = 0
    return this.clock.sleep(caps.quantumMs)
  }

  load(millicores: number): void {
    this.settleLoad()
    const { machineCpus, cpus } = this.limits
    const demand = Math.min(millicores, (cpus?.count ?? machineCpus) * 1000)
    this.#namespace.addDemand(demand - this.#demandMillis)
    this.#demandMillis = demand
  }

  /** @internal Books the constant load so far, before its rate changes. */
  settleLoad(): void {
    this.#cpuMs = this.cpuMs
    this.#loadSince = this.#namespace.kernel.now()
  }

  /** Cumulative CPU time. */
  get cpuMs(): number {
    if (this.#demandMillis === 0 || this.stoppedBy) return this.#cpuMs
    const millicores = this.#namespace.granted(this.#demandMillis)
    return this.#cpuMs + ((this.#namespace.kernel.now() - this.#loadSince) * millicores) / 1000
  }

  useMemory(bytes: number, heapBytes = this.#heapBytes): void {
    if (this.ended) return
    this.#baseBytes = bytes
    this.growHeap(heapBytes - this.#heapBytes)
    this.#namespace.checkMemory()
  }

  get memoryBytes(): number {
    return this.#baseBytes + this.#heapBytes
  }

  growHeap(bytes: number, unbackedBytes = 0): void {
    if (this.ended || (bytes === 0 && unbackedBytes === 0)) return
    this.#baseBytes += unbackedBytes
    this.#heapBytes = Math.max(0, this.#heapBytes + Math.round(Math.min(bytes, 2 * caps.heapBytes)))
    this.#namespace.checkMemory()
    if (!this.ended) this.#namespace.budget.setHeap(this, this.#heapBytes)
  }

  outOfMemory(reason: string): void {
    if (this.ended) return
    this.#report(`out of memory (simulation limit: ${reason})`)
    if (!this.#namespace.isLogin) this.#namespace.killForMemory()
    this.kill('KILL')
  }

  onSignal(signal: Signal, action: SignalAction): void {
    ;(this.#signals ??= new SignalState()).set(signal, action)
  }

  ignores(signal: Signal): boolean {
    return this.#signals?.get(signal) === 'ignore'
  }

  handles(signal: Signal): boolean {
    return typeof this.#signals?.get(signal) === 'function'
  }

  untilSignal(...signals: readonly Signal[]): Promise<Signal> {
    return new Promise((resolve) => {
      for (const signal of signals) this.onSignal(signal, resolve)
    })
  }

  get stoppedBy(): Signal | undefined {
    return this.#signals?.stoppedBy
  }

  kill(signal: Signal): void {
    if (this.ended) return
    if (signal === 'KILL') return this.end(128 + signalNumbers.KILL, signalNumbers.KILL)
    if (signal === 'STOP') return this.#stop(signal)
    if (signal === 'CONT') this.#continue()
    const action = this.#signals?.get(signal) ?? 'default'
    const effect = defaultAction(signal)
    if (action === 'ignore') return
    if (signal === 'INT' && this.#isCommand) this.command?.onInterrupt?.()
    if (this.stoppedBy) {
      if (effect !== 'stop') this.#signals!.hold(signal)
    } else if (action !== 'default') {
      this.#namespace.kernel.schedule(0, () => {
        if (!this.ended) action(signal)
      })
    } else if (this.pid !== 1) {
      // PID 1 receives only the signals that it handles.
      if (effect === 'end') this.end(128 + signalNumbers[signal], signalNumbers[signal])
      else if (effect === 'stop' && !this.#namespace.isOrphaned(this.group)) this.#stop(signal)
    }
  }

  /** The program runs until its next call, which blocks. Its timers and connections wait too. */
  #stop(signal: Signal): void {
    if (this.stoppedBy) return
    this.scope.freeze(this.#namespace.kernel)
    this.#cpuMs = this.cpuMs
    ;(this.#signals ??= new SignalState()).stop(signal)
    for (const waiter of this.#stopWaiters?.splice(0) ?? []) waiter()
  }

  #continue(): void {
    if (!this.stoppedBy) return
    this.#scope?.thaw()
    this.#loadSince = this.#namespace.kernel.now()
    for (const signal of this.#signals!.resume()) this.kill(signal)
  }

  signalGroup(group: number, signal: Signal | undefined): boolean {
    const members = [...this.#namespace.living()].filter((process) => process.group === group)
    // Signal this process last, because its exit may stop the container.
    members.sort((one, other) => Number(one === this) - Number(other === this))
    if (signal) for (const member of members) this.find(member.pid)?.kill(signal)
    return members.length > 0
  }

  async suspend(): Promise<void> {
    if (this.#namespace.isOrphaned(this.group)) return
    this.#stop('TSTP')
    this.signalGroup(this.group, 'TSTP')
    await this.#signals!.continued
    while (this.#inBackground(this.terminal)) {
      this.#stop('TTOU')
      this.signalGroup(this.group, 'TTOU')
      await this.#signals!.continued
    }
    if (this.ended) await never()
  }

  awaitTerminal(terminal: Terminal): Promise<void> | undefined {
    if (!this.stoppedBy && this.#inBackground(terminal)) this.signalGroup(this.group, 'TTIN')
    return this.#signals?.continued
  }

  #inBackground(terminal: Terminal | undefined): boolean {
    if (!terminal || terminal.foreground === 0 || terminal.foreground === this.group) return false
    return !this.ended && !this.#namespace.isOrphaned(this.group)
  }

  untilStoppedOrEnded(): Promise<void> {
    if (this.ended || this.stoppedBy) return Promise.resolve()
    return new Promise((resolve) => (this.#stopWaiters ??= []).push(resolve))
  }

  wait(): Promise<number> {
    if (this.ended) return Promise.resolve(this.exitCode)
    return new Promise((resolve) => (this.#waiters ??= []).push(resolve))
  }

  #load(argv: readonly string[], env: ReadonlyMap<string, string>, cwd: string): ReturnType<PidNamespace['resolve']> {
    let loaded
    try {
      loaded = this.#namespace.resolve(argv, env.get('PATH'), cwd, this.files, this.joined?.mount?.programs)
    } catch (error) {
      const [name = ''] = argv
      if (name.includes('/')) this.causes?.lookedUp(name, absolutePath(cwd, name))
      // The caller runs a file without a `#!` line as a script.
      if (error instanceof ExecError && error.reason !== 'not-executable')
        this.#namespace.recorder?.notStarted(this, error, this.files, env.get('PATH'))
      throw error
    }
    this.refusals?.wentOn()
    // A session that was opened with a larger script passes it on, as `env` and `timeout` do for a lesson.
    if (!fitsExec(argv, env) && fitsExec(this.argv, new Map())) throw new ExecError('too-long', argv[0] ?? '')
    return loaded
  }

  spawn(argv: readonly string[], options: SpawnOptions = {}): ContainerProcess {
    const env = options.env ?? this.#env
    const cwd = options.cwd ?? this.cwd
    const loaded = this.#load(argv, options.env ?? this.env, cwd)
    const child = this.#namespace.create(this, loaded.argv, {
      env,
      cwd,
      files: options.files ?? this.descriptors,
      newGroup: options.newGroup,
      settings: loaded.settings,
      root: this.#root,
    })
    this.charge(startCostMs, startHostMs)
    child.joined = this.joined
    child.umask = this.umask
    child.execSession = this.execSession
    child.noteOutput = this.noteOutput
    child.causes = this.causes && new ExitCauses(child, this.causes)
    child.command = this.command
    child.#beginCommand()
    child.run(loaded.program)
    return child
  }

  fork(program: Program, options: SpawnOptions & { readonly title?: readonly string[] } = {}): ContainerProcess {
    const child = this.#namespace.create(this, this.argv, {
      env: options.env ?? this.#env,
      cwd: options.cwd ?? this.cwd,
      files: options.files ?? this.descriptors,
      newGroup: options.newGroup,
      settings: this.settings,
      root: this.#root,
    })
    if (this.refusals) child.refusals?.inherit(this.refusals)
    child.title = options.title
    child.joined = this.joined
    child.umask = this.umask
    child.execSession = this.execSession
    child.noteOutput = this.noteOutput
    child.causes = this.causes && new ExitCauses(child, this.causes)
    child.command = this.command
    this.charge(forkCostMs, startHostMs)
    child.run(program)
    return child
  }

  startIdle(worker: IdleWorker, count: number): number {
    return this.#namespace.startIdle(this.pid, worker, count)
  }

  replace(argv: readonly string[], env?: ReadonlyMap<string, string>): Promise<never> {
    const loaded = this.#load(argv, env ?? this.env, this.cwd)
    this.causes?.replaced()
    this.refusals?.replaced()
    this.argv = loaded.argv
    this.settings = loaded.settings
    this.title = undefined
    if (env) this.#env = env
    this.#signals?.dropHandlers()
    this.#output = undefined
    this.#scope?.close()
    this.#scope = undefined
    this.#clock = undefined
    this.growHeap(-this.#heapBytes)
    this.#beginCommand()
    this.run(loaded.program)
    return never()
  }

  changeRoot(directory: string): void {
    this.#setRoot(this.files.rootedAt(this.path(directory)))
    this.cwd = '/'
  }

  setUser(user: Credentials): boolean {
    this.refusals?.declare({ capabilities: ['SETGID', 'SETUID'] })
    if (!this.files.demand('SETGID') || !this.files.demand('SETUID')) return false
    this.#setRoot(this.files.as(user))
    return true
  }

  join(namespaces: JoinedNamespaces): void {
    this.joined = { ...this.joined, ...namespaces }
    if (!namespaces.mount) return
    this.#setRoot(namespaces.mount.files)
    this.cwd = '/'
  }

  processes(): ProcessEntry[] {
    return (this.joined?.mount ?? this.#namespace).entries()
  }

  find(pid: number): ChildProcess | undefined {
    const target = this.joined?.find ? this.joined.find(pid) : this.#namespace.find(pid)
    if (!target) return undefined
    if ((target.userId ?? 0) === this.userId || this.files.can('KILL'))
      return pid === 1 && !this.hostPid && target instanceof ContainerProcess ? seenFromInside(target) : target
    return { pid, group: target.group, ended: target.ended, denied: true, wait: () => target.wait(), kill: () => {} }
  }

  which(command: string): string | undefined {
    try {
      return findExecutable(this.files, command, this.env.get('PATH'), this.cwd).path
    } catch {
      return undefined
    }
  }

  async read(descriptor: number, limit?: number, abandoned?: () => boolean): Promise<Uint8Array | undefined> {
    if (this.ended) return never()
    const file = this.descriptors[descriptor]
    if (!file) return undefined
    const pause = this.work(callCostMs)
    if (pause) await pause
    const bytes = await file.read(limit, abandoned ? new AbandonableReader(this, abandoned) : this)
    this.charge((bytes?.length ?? 0) * byteCostMs)
    if (this.#signals?.continued) await this.#signals.continued
    return this.ended ? never() : bytes
  }

  write(descriptor: number, data: Uint8Array | string, marks?: readonly Mark[]): Promise<void> {
    if (descriptor === 2 && typeof data === 'string' && this.#missingFiles?.replaces(data)) data = ''
    if (typeof data === 'string') this.refusals?.wrote(data)
    if (descriptor === 2 && this.#isCommand && typeof data === 'string') this.command!.onError?.(data)
    const written = this.#output
      ? this.#writeBuffered(this.#output, descriptor, data)
      : this.#write(descriptor, data, marks)
    // Servers do not await their log writes, and a full disk must not cause an unhandled rejection.
    written.catch(() => {})
    return written
  }

  bufferOutput(): void {
    if (this.descriptors[1]?.terminal || /^[L0]$/.test(this.env.get('_STDBUF_O') ?? '')) return
    this.#output ??= new OutputBuffer()
  }

  async flushOutput(): Promise<void> {
    const due = this.#output?.take()
    if (due) await this.#write(1, due)
  }

  async #writeBuffered(buffer: OutputBuffer, descriptor: number, data: Uint8Array | string): Promise<void> {
    if (descriptor !== 1) {
      await this.flushOutput()
      return this.#write(descriptor, data)
    }
    const due = buffer.add(typeof data === 'string' ? encodeBytes(data) : data)
    await (due ? this.#write(1, due) : this.work(callCostMs))
  }

  async #write(descriptor: number, data: Uint8Array | string, marks?: readonly Mark[]): Promise<void> {
    if (this.#signals?.continued) await this.#signals.continued
    if (this.ended) return never()
    const file = this.descriptors[descriptor]
    if (!file) return
    const bytes = typeof data === 'string' ? encodeBytes(data) : data
    try {
      const drained = file.write(bytes, marks)
      if (drained) await drained
    } catch (error) {
      if (!(error instanceof BrokenPipe)) throw error
      if (this.ignores('PIPE')) throw error
      this.kill('PIPE')
      if (!this.ended) this.end(128 + signalNumbers.PIPE, signalNumbers.PIPE)
      return never()
    }
    const callMs = file.writeCostMs ?? callCostMs
    const byteMs = file.byteCostMs ?? byteCostMs
    // Runs of zeros are counted, not copied, and a terminal is slow only in the simulation.
    const hostByteMs = !file.byteCostMs && isSharedZeros(bytes) ? 0 : Math.min(byteMs, hostByteMsMax)
    const pause = this.work(callMs + bytes.length * byteMs, callMs + bytes.length * hostByteMs)
    if (pause) await pause
    else if (this.ended) await never()
  }

  refusePort(taken: Listener): void {
    this.#namespace.recorder?.portTaken(this, taken)
  }

  refuseLock(path: string, holder: ProcessContext): void {
    this.#namespace.recorder?.lockTaken(this, path, holder)
  }

  refuseDataDirectory(path: string, layout: DataLayout): void {
    this.#namespace.recorder?.wrongLayout(this, path, layout)
  }

  checkBind(port: number, protocol: Protocol = 'tcp', address = '*'): this {
    const listener = { port, protocol, address }
    if (this.stack.hasListener(listener)) {
      this.refusePort(listener)
      return this
    }
    if (this.causes) this.causes.run.hasListened = true
    if (!this.boundPorts?.includes(port)) this.boundPorts = [...(this.boundPorts ?? []), port]
    if (needsBindCapability(this.files, port))
      this.notSimulated('the NET_BIND_SERVICE check', `port ${port} is bound, which a real node may refuse`, {
        manual: 'component-configuration.md#container-security',
      })
    this.refusals?.wentOn()
    return this
  }

  serveHttp(port: number, handler: HttpHandler, address?: string, tls?: TlsServer): (graceful?: boolean) => void {
    if (port !== anyPort) this.checkBind(port, 'tcp', address)
    let backlog = 0
    const unlessStopped: HttpHandler = (exchange) => {
      const continued = this.#signals?.continued
      this.stack.network.calls.serving = exchange.call
      this.refusals?.wentOn()
      if (continued) void continued.then(() => this.ended || unlessStopped(exchange))
      else handler(exchange)
    }
    const accept: HttpHandler = (exchange) => {
      if (backlog >= backlogMax) return
      const { weight = 1 } = exchange.request
      if (weight > 1) this.#loadForASecond((weight - 1) * requestCostMs)
      const pause = this.work(requestCostMs, 0)
      if (!pause) return unlessStopped(exchange)
      backlog++
      void pause.then(() => {
        backlog--
        if (!this.ended) unlessStopped(exchange)
      })
    }
    return serveWeb(this.stack, port, accept, { scope: this.scope, address, tls, holder: this })
  }

  /** Spreads CPU time over the next second, without delaying any request. */
  #loadForASecond(cpuMs: number): void {
    const before = this.#demandMillis
    // Multiples of 1/64 add and subtract without rounding, so the load returns to exactly what it was.
    this.load(before + Math.round(cpuMs * 64) / 64)
    const added = this.#demandMillis - before
    this.clock.after(1_000, () => this.load(Math.max(0, this.#demandMillis - added)))
  }

  /** Terminates the process immediately. */
  end(code: number, signal: number): void {
    if (this.ended) return
    this.charge(0)
    this.#namespace.budget.setHeap(this, 0)
    this.load(0)
    this.ended = true
    this.exitCode = code
    this.endSignal = signal
    this.causes?.exited(code !== 0)
    this.refusals?.exited(this.pid, code, signal !== 0)
    if (this.#isCommand && this.command) {
      this.command.onExit?.(code)
      this.#namespace.kernel.trace.end(this.command.span, { exitCode: code })
    }
    this.#scope?.close()
    this.#signals = this.#output = this.#view = undefined
    const descriptors = this.descriptors.splice(0)
    for (const file of descriptors) file?.release()
    this.#namespace.ended(this)
    const waiters = this.#waiters
    this.#waiters = undefined
    for (const waiter of waiters ?? []) waiter(code)
    for (const waiter of this.#stopWaiters?.splice(0) ?? []) waiter()
  }
}

/** PID 1 cannot be killed or stopped from its own namespace. */
function seenFromInside(first: ContainerProcess): ChildProcess & Pick<ProcessContext, 'descriptors'> {
  const { pid, group, ended, userId, descriptors } = first
  const kill = (signal: Signal): void => {
    if (signal !== 'KILL' && signal !== 'STOP') first.kill(signal)
  }
  return { pid, group, ended, userId, descriptors, kill, wait: () => first.wait() }
}
