import type { Clock } from '../../../kernel/clock.ts'
import type { HttpHandler } from '../../../kernel/http.ts'
import type { TlsServer } from '../../../kernel/tls.ts'
import type { NetworkStack } from '../../../kernel/network.ts'
import type { Random } from '../../../kernel/random.ts'
import type { Scope } from '../../../kernel/scope.ts'
import type { FileSystem } from '../files/file-system.ts'
import type { OpenFile } from './open-file.ts'
import type { Signal, SignalAction } from './signals.ts'
import type { Terminal } from './terminal.ts'

/** What a simulated executable does: runs, and answers its exit code. A program that is killed is simply never resumed,
 *  so whatever must be undone belongs to `context.scope`. */
export type Program = (context: ProcessContext) => Promise<number> | number

/** Programs by the name that executables in images refer to them. */
export type ProgramTable = ReadonlyMap<string, Program>
export type ProgramLookup = Pick<ProgramTable, 'get'>

/** One input or output of a process. */
export interface ByteReader {
  /** Some bytes; undefined at the end. */
  read(limit?: number): Promise<Uint8Array | undefined>
  /** The process that pays for buffering and splitting what is read. */
  readonly owner?: ProcessContext
}
export interface ByteWriter {
  /** Resolves when there is room for more. A reader that is gone ends the process by SIGPIPE. */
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
}

/** Asks one name server one question, over the simulated network. Rejects (DialError or any Error) when no answer comes.
 *  The programs do search lists and ndots themselves. */
export interface Resolver {
  query(
    stack: NetworkStack,
    server: string,
    question: { readonly name: string; readonly type: string },
  ): Promise<DnsReply>
}

export interface SpawnOptions {
  readonly env?: ReadonlyMap<string, string>
  readonly cwd?: string
  /** Descriptors of the child; absent ones are the parent's. */
  readonly files?: readonly (OpenFile | undefined)[]
  /** A process group of its own. */
  readonly newGroup?: boolean
}

/** A process that another one started. */
export interface ChildProcess {
  readonly pid: number
  readonly group: number
  readonly ended: boolean
  /** The signal that ended it, 0 = none. */
  readonly endSignal?: number
  /** The signal that stopped it, until it continues. */
  readonly stoppedBy?: Signal | undefined
  /** Absent: root. */
  readonly userId?: number
  /** The caller may not signal it, so `kill` does nothing. */
  readonly denied?: boolean
  /** Exit code, 128 + signal when a signal ended it. Never settles when the container ends first. */
  wait(): Promise<number>
  kill(signal: Signal): void
}

/** A worker that only exists: it shows in `ps` and holds memory, but runs nothing. */
export interface IdleWorker {
  readonly title: readonly string[]
  readonly memoryBytes: number
}

/** One row of `ps`. */
export interface ProcessEntry {
  readonly pid: number
  readonly parentPid: number
  readonly user: string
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
  /** The processors that it may use (`0-3,6`), and how many they are; absent: all. */
  readonly cpus?: { readonly list: string; readonly count: number }
  readonly machineMemoryBytes: number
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
  /** Valid once it has ended. */
  readonly exitCode: number
  /** argv[0] included. */
  readonly argv: readonly string[]
  /** What the image's catalogue says of this executable beyond its program's name. */
  readonly settings: unknown
  readonly env: ReadonlyMap<string, string>
  cwd: string
  readonly files: FileSystem
  /** Where descriptors lead; a program may put others in place. */
  readonly descriptors: (OpenFile | undefined)[]
  readonly stdin: ByteReader
  readonly stdout: ByteWriter
  readonly stderr: ByteWriter
  readonly terminal: Terminal | undefined
  readonly stack: NetworkStack
  /** Warns on standard error if listening on this port needs a capability that the process lacks. */
  checkBind(port: number): void
  readonly resolver: Resolver | undefined
  readonly clock: Clock
  readonly random: Random
  /** Ends with the process. */
  readonly scope: Scope
  readonly hostname: string
  /** Where the pod expects this container to listen, as the kubelet tells the runtime. Only programs that are simulated by their outside may go by it. */
  readonly expectedPorts: readonly number[]
  readonly userId: number
  readonly groupId: number
  readonly limits: ContainerLimits
  /** May do what root of the machine may. */
  readonly privileged: boolean
  /** Whether this is the container's own command, which is not PID 1 in a shared PID namespace. */
  readonly isMain: boolean
  /** Started by `kubectl exec`, directly or not. Probes and lifecycle hooks are not. */
  readonly fromExecSession: boolean
  readonly hostPid: boolean
  /** Setuid bits do nothing. */
  readonly noNewPrivileges: boolean
  /** Virtual time at which the container started. */
  readonly containerStartedAt: number

  /** Absolute path of a path relative to the working directory. */
  path(path: string): string
  sleep(delayMs: number): Promise<void>
  /** Accounts for CPU time; now and then answers a promise that has to be awaited before going on.
   *  `hostMs` estimates what the step costs the host, where that differs. */
  work(cpuMs: number, hostMs?: number): Promise<void> | undefined
  /** Like `work`, where the caller cannot wait: the next `work` does. */
  charge(cpuMs: number, hostMs?: number): void
  /** Reports wall time for which an embedded engine held the lab. Only sustained use is charged. */
  chargeMeasured(wallMs: number): void
  /** Adds (or, if negative, frees) data that the host really holds for this process. May OOM-kill it.
   *  `unbackedBytes` count only against the container and its node. */
  growHeap(bytes: number, unbackedBytes?: number): void
  /** OOM-kills the container, or only this process in a node login. `reason` goes to standard error. */
  outOfMemory(reason: string): void
  /** CPU used from now on all the time, in millicores, beside what `work` counts. */
  load(millicores: number): void
  /** Sets the resident memory. Beyond the container's limit the container is killed for lack of memory.
   *  `heapBytes` also sets the total of `growHeap`, which comes on top. */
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
  /** Starts processes that do nothing until they are killed or this process ends; answers the first's pid. */
  startIdle(worker: IdleWorker, count: number): number
  /** Becomes another executable. Resolves never. Throws ExecError when it cannot be started. */
  replace(argv: readonly string[], env?: ReadonlyMap<string, string>): Promise<never>
  /** Takes a directory for `/` from now on, and so do the processes that it starts. Throws FileError. */
  changeRoot(directory: string): void
  join(namespaces: JoinedNamespaces): void
  /** All processes that this one can see, by pid. */
  processes(): ProcessEntry[]
  find(pid: number): ChildProcess | undefined
  /** The path of an executable as the PATH finds it. */
  which(command: string): string | undefined
  /** Once `abandoned` says so, a read that is waiting takes nothing. */
  read(descriptor: number, limit?: number, abandoned?: () => boolean): Promise<Uint8Array | undefined>
  write(descriptor: number, data: Uint8Array | string): Promise<void>
  /** Buffers standard output in blocks, as the C library does, unless it is a terminal or `stdbuf` says otherwise.
   *  The buffer is flushed at exit and before a write to standard error. */
  bufferOutput(): void
  flushOutput(): Promise<void>
  /** Serves HTTP until the process ends, over TLS if told how; speaks values to simulated clients and HTTP/1.1 to byte streams. */
  serveHttp(port: number, handler: HttpHandler, address?: string, tls?: TlsServer): (graceful?: boolean) => void
}

/** An executable could not be started. */
export class ExecError extends Error {
  readonly reason: 'not-found' | 'not-permitted' | 'not-executable' | 'is-directory' | 'no-process'
  readonly command: string
  constructor(reason: ExecError['reason'], command: string) {
    super(
      {
        'not-found': command.includes('/') ? 'no such file or directory' : 'executable file not found in $PATH',
        'not-permitted': 'permission denied',
        'not-executable': 'exec format error',
        'is-directory': 'is a directory',
        'no-process': 'resource temporarily unavailable',
      }[reason],
    )
    this.reason = reason
    this.command = command
  }

  /** As runc words it. */
  get runtimeText(): string {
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

/** Ends a program from anywhere inside it, with an exit code. */
export class ProgramExit extends Error {
  readonly code: number
  constructor(code: number) {
    super(`exit ${code}`)
    this.code = code
  }
}
