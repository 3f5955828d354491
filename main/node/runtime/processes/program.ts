import type { Mark } from '../../../../preload/contract/terminal-marks.ts'
import type { DataLayout } from '../../../api/machinery/refusal.ts'
import type { UserCommand } from './user-commands.ts'
import type { Clock } from '../../../kernel/clock.ts'
import type { HttpHandler } from '../../../kernel/http.ts'
import type { TlsServer } from '../../../kernel/tls.ts'
import type { CallOrigin } from '../../../kernel/network/call-watcher.ts'
import type { NetworkStack, Listener } from '../../../kernel/network/stack.ts'
import type { Note, NoteOptions } from '../../../kernel/not-simulated.ts'
import type { Random } from '../../../kernel/random.ts'
import type { Scope } from '../../../kernel/scope.ts'
import type { Declared } from '../../cri.ts'
import type { Credentials, FileSystem } from '../files/file-system.ts'
import type { ImitationSource } from '../images/declaration.ts'
import type { OpenFile } from './open-file.ts'
import type { Signal, SignalAction } from './signals.ts'
import type { Terminal } from './terminal.ts'
import { withFailure } from '../../../api/machinery/typed-failure.ts'
import type { Actor } from '../../../kernel/sender.ts'
import type { ExitCauses } from './exit-causes.ts'
import type { Assumption, AssumptionKind } from '../../../api/machinery/assumption.ts'
import type { RefusalTrail } from '../refusals/refusal-trail.ts'
import type { Protocol } from '../../../kernel/network/connection.ts'

/**
 * A simulated executable, which returns its exit code. A killed program is never resumed, so cleanup must be registered
 * on `context.scope`.
 */
export type Program = (context: ProcessContext) => Promise<number> | number

/** Programs by the name that images' executables refer to. */
export type ProgramTable = ReadonlyMap<string, Program>
export type ProgramLookup = Pick<ProgramTable, 'get'>

/** A process's input stream. */
export interface ByteReader {
  /** Returns undefined at EOF. */
  read(limit?: number): Promise<Uint8Array | undefined>
  /** The process that is charged for buffering and splitting the input. */
  readonly owner?: ProcessContext
}
export interface ByteWriter {
  /** Resolves when the buffer has space. If there is no reader, the process gets SIGPIPE. */
  write(data: Uint8Array | string): Promise<void>
}

export interface DnsRecord {
  readonly name: string
  /** 'A' | 'AAAA' | 'CNAME' | 'SRV' | 'PTR' | 'TXT' … */
  readonly type: string
  readonly ttl: number
  /** As text: an address, a name, `priority weight port target` for SRV. */
  readonly data: string
}

export interface DnsReply {
  readonly status: 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'REFUSED'
  readonly answers: readonly DnsRecord[]
  readonly authority?: readonly DnsRecord[]
  readonly additional?: readonly DnsRecord[]
}

/**
 * Sends one query to one name server over the simulated network. Rejects if there is no response. Programs handle
 * search lists and ndots themselves.
 */
/** A name and the names that its search list makes of it. The queries of one lookup share this object. */
export interface NameSearch {
  readonly name: string
  readonly candidates: readonly string[]
}

export interface Resolver {
  query(
    stack: NetworkStack,
    server: string,
    question: { readonly name: string; readonly type: string },
    search?: NameSearch,
    observer?: undefined,
    origin?: CallOrigin,
  ): Promise<DnsReply>
  send?(stack: NetworkStack, server: string, question: { readonly name: string; readonly type: string }): void
}

export interface SpawnOptions {
  readonly env?: ReadonlyMap<string, string>
  readonly cwd?: string
  /** The child's descriptors. Unset ones are inherited. */
  readonly files?: readonly (OpenFile | undefined)[]
  /** Starts the child in a new process group. */
  readonly newGroup?: boolean
}

export interface ChildProcess {
  readonly pid: number
  readonly group: number
  readonly ended: boolean
  /** The signal that terminated the process, or 0. */
  readonly endSignal?: number
  /** The signal that stopped it, until it continues. */
  readonly stoppedBy?: Signal | undefined
  /** Defaults to root. */
  readonly userId?: number
  /** The caller may not signal it, so `kill` does nothing. */
  readonly denied?: boolean
  /** The exit code, or 128 plus the signal number. Never settles if the container stops first. */
  wait(): Promise<number>
  kill(signal: Signal): void
}

/** A worker process that appears in `ps` and uses memory, but runs no code. */
export interface IdleWorker {
  readonly title: readonly string[]
  readonly memoryBytes: number
  /** The account that it runs as, if its parent is root and the account exists. */
  readonly user?: string
}

/** One row of `ps`. */
export interface ProcessEntry {
  readonly pid: number
  readonly parentPid: number
  /** A tool finds the name in its own /etc/passwd, which may not be that of the process's image. */
  readonly userId: number
  readonly command: readonly string[]
  readonly startedAt: number
  readonly cpuMs: number
  readonly memoryBytes: number
  readonly stopped?: boolean
}

export interface ContainerLimits {
  readonly cpuRequestMillis: number
  /** 0 = none. */
  readonly cpuLimitMillis: number
  readonly memoryLimitBytes: number
  readonly machineCpus: number
  /** The container's cpuset (`0-3,6`) and its size. If unset, all CPUs. */
  readonly cpus?: { readonly list: string; readonly count: number }
  readonly machineMemoryBytes: number
}

/** What a placeholder knows of its container. */
export interface ContainerFacts extends Declared {
  /** Unset under `docker run`. */
  readonly pod?: { readonly namespace: string; readonly name: string }
  readonly container: string
  readonly node: string
  /** Set if it answers on every port but these. */
  readonly anyPortExcept: readonly number[] | undefined
  readonly isPlaceholder: boolean
  readonly source?: ImitationSource | undefined
  /** It is a placeholder with a probe or hook on a port. */
  readonly isProbed: boolean
  readonly runsForever: boolean
  /** Records an assumption about the container. */
  readonly assume: (kind: AssumptionKind, detail?: string, field?: string) => void
  /** Lists a note of the container's log under Assumed. */
  readonly noted: (note: Note, assumed?: ProgramNoteOptions['assumed']) => void
}

export interface ProgramNoteOptions extends NoteOptions {
  /** How Assumed lists the note. `field` is a path in the container, and null leaves the note out. */
  readonly assumed?: Partial<Pick<Assumption, 'kind' | 'detail' | 'field' | 'lacks' | 'failsRequests'>> | null
}

/** Namespaces that a process joined with setns(2). Its children inherit them. */
export interface JoinedNamespaces {
  readonly stack?: NetworkStack
  readonly hostname?: string
  /** The programs and the process list that come with another mount namespace. */
  readonly mount?: { readonly files: FileSystem; readonly programs: ProgramLookup; entries(): ProcessEntry[] }
  /** Resolves the PIDs of another PID namespace. */
  readonly find?: (pid: number) => ChildProcess | undefined
}

/** A process as its program sees it. */
export interface ProcessContext extends ChildProcess {
  readonly parentPid: number
  /** Valid after the process exits. */
  readonly exitCode: number
  /** argv[0] included. */
  readonly argv: readonly string[]
  /** The image catalogue's settings for this executable. */
  readonly settings: unknown
  readonly env: ReadonlyMap<string, string>
  cwd: string
  /** The permission bits that new files and directories do not get. Children inherit it. */
  umask: number
  readonly files: FileSystem
  /** The descriptor table, which the program may modify. */
  readonly descriptors: (OpenFile | undefined)[]
  readonly stdin: ByteReader
  readonly stdout: ByteWriter
  readonly stderr: ByteWriter
  readonly terminal: Terminal | undefined
  readonly stack: NetworkStack
  /**
   * Call it before listening. It records a port that is taken, and notes one that needs a capability. Returns the holder
   * to give to `stack.listen`.
   */
  checkBind(port: number, protocol?: Protocol, address?: string): object
  /** Both record that another process has what this one asked for. */
  refusePort(taken: Listener): void
  refuseLock(path: string, holder: ProcessContext): void
  /** Records that a server does not start with its data or its volume at `path`. */
  refuseDataDirectory(path: string, layout: DataLayout): void
  readonly resolver: Resolver | undefined
  readonly clock: Clock
  readonly random: Random
  /** Closes when the process exits. */
  readonly scope: Scope
  readonly hostname: string
  /** The container's image, as the pod spec names it. Empty on a node. */
  readonly image: string
  /**
   * The ports that the pod declares for this container. Only for programs that simulate just their external behaviour.
   */
  readonly expectedPorts: readonly number[]
  /** Undefined on a node. */
  readonly facts: ContainerFacts | undefined
  /** Set under a container's command, probes and hooks. */
  readonly causes: ExitCauses | undefined
  /** Set in a container. */
  readonly refusals: RefusalTrail | undefined
  readonly userId: number
  readonly groupId: number
  readonly limits: ContainerLimits
  readonly privileged: boolean
  /** Whether this is the container's own command, which is not PID 1 in a shared PID namespace. */
  readonly isMain: boolean
  /** Started by `kubectl exec`, directly or not. Probes and lifecycle hooks are not. */
  readonly fromExecSession: boolean
  readonly actor: Actor
  /** The user's command that this process is, or was started by. */
  readonly command?: UserCommand | undefined
  readonly hostPid: boolean
  /** no_new_privs: setuid bits have no effect. */
  readonly noNewPrivileges: boolean
  /** Virtual time at which the container started. */
  readonly containerStartedAt: number

  /**
   * Reports a limit of the simulation: shows `orrery: FEATURE is not simulated: INSTEAD`, and adds it to the lab's list.
   * The line goes to the session's terminal or the container's log, never through a descriptor, so it cannot be
   * redirected. Repeats are counted but not shown. To refuse the feature, set `fatal` and fail. Any other note
   * that goes to a container's log is also listed under Assumed, and given as a hint after the command that caused it.
   *
   * @param feature A singular noun phrase that names the command, such as `tar --zstd`. Leave out operands.
   * @param instead What happens instead, and any remedy: `the option is ignored`, `the command fails; use gzip`.
   */
  notSimulated(feature: string, instead: string, options?: ProgramNoteOptions): void
  /** Shows the line of a note that a remote session has already recorded. For ssh, `kubectl exec` and the like. */
  relayNote(line: string): void
  /** Tells observers of a change that a shell makes without a program: a builtin's, or a redirection to `output`. */
  reportAction(words: readonly string[], output?: string): void

  /** Resolves a path against the working directory, for `files`. A trailing slash stays where it matters. */
  path(path: string): string
  sleep(delayMs: number): Promise<void>
  /**
   * Charges CPU time. If it returns a promise, the caller must await it. `hostMs` is the estimated cost on the host, if
   * that differs.
   */
  work(cpuMs: number, hostMs?: number): Promise<void> | undefined
  /** Like `work`, for callers that cannot wait. The next `work` waits instead. */
  charge(cpuMs: number, hostMs?: number): void
  /** Reports wall time for which an embedded engine blocked the lab. Only sustained use is charged. */
  chargeMeasured(wallMs: number): void
  /** Adds (or, if negative, frees) data that the host really holds for this process. May OOM-kill it.
   *  `unbackedBytes` count only against the container and its node. */
  growHeap(bytes: number, unbackedBytes?: number): void
  /** OOM-kills the container, or only this process in a node shell. `reason` is written to stderr. */
  outOfMemory(reason: string): void
  /** Sets a constant background CPU load, in addition to `work`. */
  load(millicores: number): void
  /**
   * Sets the resident memory. Exceeding the container's limit OOM-kills it. `heapBytes` also sets the `growHeap` total,
   * which is added on top.
   */
  useMemory(bytes: number, heapBytes?: number): void
  readonly memoryBytes: number

  onSignal(signal: Signal, action: SignalAction): void
  ignores(signal: Signal): boolean
  /** Signals the members of a process group that this process may signal. False if there are none. */
  signalGroup(group: number, signal: Signal | undefined): boolean
  /** Stops this process's job, as Ctrl-Z does in cooked mode, and resolves when it continues in the foreground.
   *  Resolves at once if no shell could continue it. */
  suspend(): Promise<void>
  /** Resolves when the process has stopped or ended. */
  untilStoppedOrEnded(): Promise<void>
  /** Resolves at the first of these signals. */
  untilSignal(...signals: readonly Signal[]): Promise<Signal>

  /** Starts an executable. Throws ExecError when it cannot be started. */
  spawn(argv: readonly string[], options?: SpawnOptions): ProcessContext
  /** Starts a copy of this process that runs `program`: subshells, worker processes. */
  fork(program: Program, options?: SpawnOptions & { readonly title?: readonly string[] }): ProcessContext
  /** Starts idle processes, which last until they are killed or this process exits. Returns the first PID. */
  startIdle(worker: IdleWorker, count: number): number
  /** Replaces this process's program, like execve. Never resolves. Throws ExecError on failure. */
  replace(argv: readonly string[], env?: ReadonlyMap<string, string>): Promise<never>
  /** chroot for this process and its future children. Throws FileError. */
  changeRoot(directory: string): void
  /** Changes the user of this process and its future children. False if it lacks SETUID or SETGID. */
  setUser(user: Credentials): boolean
  join(namespaces: JoinedNamespaces): void
  /** All processes that this one can see, by pid. */
  processes(): ProcessEntry[]
  find(pid: number): ChildProcess | undefined
  /** Looks up an executable in PATH. */
  which(command: string): string | undefined
  /** Once `abandoned` returns true, a pending read consumes nothing. */
  read(descriptor: number, limit?: number, abandoned?: () => boolean): Promise<Uint8Array | undefined>
  /** The offsets of `marks` count in `data` as text. */
  write(descriptor: number, data: Uint8Array | string, marks?: readonly Mark[]): Promise<void>
  /**
   * Buffers stdout in blocks, like the C library, unless it is a terminal or `stdbuf` overrides that. The buffer is
   * flushed at exit and before a write to stderr.
   */
  bufferOutput(): void
  flushOutput(): Promise<void>
  /**
   * Serves HTTP, or HTTPS with `tls`, until the process exits. Simulated clients exchange objects, and byte streams use
   * HTTP/1.1.
   */
  serveHttp(port: number, handler: HttpHandler, address?: string, tls?: TlsServer): (graceful?: boolean) => void
}

/** An executable could not be started. */
export class ExecError extends Error {
  readonly reason: 'not-found' | 'not-permitted' | 'not-executable' | 'is-directory' | 'no-process' | 'too-long'
  readonly command: string
  /** Set if the file is a script that was found and may be executed, but its `#!` line is missing or wrong. */
  readonly inScript: boolean
  /** The program that the `#!` line names. */
  readonly interpreter: string | undefined
  /** The file that was tried. Unset if no directory of PATH has the command. */
  file: string | undefined
  constructor(reason: ExecError['reason'], command: string, inScript = false, interpreter?: string) {
    super(
      {
        'not-found':
          command.includes('/') || inScript ? 'no such file or directory' : 'executable file not found in $PATH',
        'not-permitted': 'permission denied',
        'not-executable': 'exec format error',
        'is-directory': 'is a directory',
        'no-process': 'resource temporarily unavailable',
        'too-long': 'argument list too long',
      }[reason],
    )
    this.reason = reason
    this.command = command
    this.inScript = inScript
    this.interpreter = interpreter
    if (reason !== 'no-process' && reason !== 'too-long')
      withFailure(this, 'start', { reason: reason === 'not-found' ? 'no-executable' : 'not-executable', command })
  }

  at(file: string | undefined): this {
    this.file = file
    return this
  }

  /** Whether a real image might have the missing file. None has one whose name ends in a carriage return. */
  get mayExist(): boolean {
    return this.reason === 'not-found' && !this.interpreter?.endsWith('\r')
  }

  /** runc checks only the command's own file, so these errors come from execve, when the container has started. */
  get isFromExecve(): boolean {
    return this.inScript || this.reason === 'too-long'
  }

  /** As strerror words it. */
  get systemText(): string {
    if (this.reason === 'not-found') return 'No such file or directory'
    return this.reason === 'is-directory' ? 'Permission denied' : this.message[0]!.toUpperCase() + this.message.slice(1)
  }

  /** runc's error message. */
  get runtimeText(): string {
    if (this.isFromExecve) return `exec ${this.command}: ${this.message}`
    const operation =
      this.reason === 'not-found' && !this.command.includes('/')
        ? 'exec'
        : this.reason === 'not-executable'
          ? 'exec'
          : 'stat'
    if (operation === 'stat' && this.reason === 'not-found')
      return `exec: ${JSON.stringify(this.command)}: stat ${this.command}: no such file or directory`
    if (this.reason === 'not-executable') return `exec ${this.command}: exec format error`
    return `exec: ${JSON.stringify(this.command)}: ${this.message}`
  }
}

/** Thrown to exit a program with a code. */
export class ProgramExit extends Error {
  readonly code: number
  constructor(code: number) {
    super(`exit ${code}`)
    this.code = code
  }
}
