import { userName } from '../../node/runtime/files/accounts.ts'
import type { Machine } from '../../kernel/machine.ts'
import type { Bridges } from '../../node/network/bridges.ts'
import type { PodInterface } from '../../node/network/pod-network.ts'
import type { RuntimeIdentity } from '../../node/runtime/identity.ts'
import type { RuntimeState } from '../../node/runtime/state.ts'
import type { ProcessContext, Program, ProgramTable, Resolver } from '../../node/runtime/processes/program.ts'
import type { KubeconfigReader } from '../../node/runtime/processes/terminal.ts'
import { standardPrograms } from '../../programs/standard-programs.ts'
import { FileSystem, type MountPoint, type MountTable } from '../../node/runtime/files/file-system.ts'
import type { DirectoryInode } from '../../node/runtime/files/inode.ts'
import type { SharedFolder } from '../../node/runtime/files/shared-folder.ts'
import { runtimeState } from '../../node/runtime/state.ts'
import type { Systemd } from '../../node/systemd/systemd.ts'
import { HostProcesses } from './host-processes.ts'
import { containerRootMounts, hostProc } from './host-proc.ts'
import { LoginFileSystem, startedByUser, workspaceMounts } from './login-files.ts'
import { netnsDirectory } from './namespaces.ts'
import { HostSession, type LoginOptions, type SessionListener } from './session.ts'
import { EditLog, type FileEdited } from '../../node/runtime/files/edit-log.ts'
import { baseName } from '../../node/runtime/files/path.ts'

/** The machine state and callbacks that a node's commands use. */
export interface HostFacts {
  readonly machine: Machine
  readonly systemd: Systemd
  readonly cpus: number
  readonly memoryBytes: number
  readonly storageBytes: number
  readonly resolver?: Resolver
  /** Routes to other nodes' pod CIDRs. */
  readonly podRoutes?: () => readonly { readonly destination: string; readonly via: string }[]
  readonly bridges?: Bridges
  /** The veth interfaces of the node's pods. */
  readonly interfaces?: () => readonly PodInterface[]
  /** The DNS settings of the kubelet that last started. */
  readonly clusterDns?: () => ClusterDns | undefined
  /** Additional commands for this machine. */
  readonly programs?: ProgramTable
  /** Makes a login's reader of kubeconfig files. */
  readonly kubeconfigReader?: (files: FileSystem) => KubeconfigReader
  /** Wraps each of the machine's commands. */
  readonly wrap?: (name: string, program: Program) => Program
  /** Adds the files that only login sessions need. */
  readonly populate?: (files: DirectoryInode) => void
  /** Mounted at ~/workspace for the user's logins. */
  readonly workspace?: SharedFolder
  /** Receives the kernel parameters that differ from their boot values, as `name=value`. None takes effect. */
  readonly onSysctl?: (changed: readonly string[]) => void
  /** Switches the machine off or on. */
  readonly power?: (on: boolean) => void
  /** Resolves when the inhibitor locks that delay a graceful shutdown are released. */
  readonly beforePowerOff?: () => Promise<void>
  /** Resolves an ssh target to its host, or to ssh's error message. */
  readonly resolveSshTarget?: (machine: string) => Host | string
}

export interface ClusterDns {
  readonly servers: readonly string[]
  readonly domain: string
}

/** The commands that every machine has. */
export interface HostTools {
  readonly programs: (host: Host) => readonly (readonly [string, Program])[]
  /** Writes the commands' executables and configuration files. */
  readonly install: (root: DirectoryInode, runtime: RuntimeIdentity, isEmpty: boolean) => void
}

/** A machine's login environment: its files, processes and commands, as root sees them. Created at the first login. */
export class Host {
  readonly facts: HostFacts
  readonly state: RuntimeState
  readonly files: FileSystem
  /** The node's files without the workspace, for sessions that a container started. */
  readonly filesForContainers: FileSystem
  readonly processes: HostProcesses
  readonly programs: ProgramTable
  /** Virtual time of the last login. */
  lastLoginAt: number | undefined

  constructor(facts: HostFacts, tools: HostTools) {
    this.facts = facts
    const { machine } = facts
    this.state = runtimeState(machine)
    this.processes = new HostProcesses(facts, this.state)
    this.state.hostPids = this.processes
    const own = [...tools.programs(this), ...(facts.programs ?? [])]
    this.programs = new Map([
      ...standardPrograms,
      ...own.map(([name, program]) => [name, facts.wrap?.(name, program) ?? program] as const),
    ])
    this.state.kept.system.install(() => {
      tools.install(this.state.files.root, this.state.identity, this.state.isEmpty)
      facts.populate?.(this.state.files.root)
    })
    const disk = {
      root: this.state.files.root,
      now: () => machine.kernel.now(),
      type: 'ext4',
      medium: this.state.disk,
      mounts: joinedMounts(
        new Map<string, MountPoint>([
          ['/proc', mounted('proc', hostProc(this))],
          ['/run/netns', mounted('tmpfs', netnsDirectory(this))],
          ['/var/run/netns', mounted('tmpfs', netnsDirectory(this))],
          ['/dev', mounted('devtmpfs', this.state.files.root.get('dev') as DirectoryInode)],
          ['/sys', mounted('sysfs', this.state.files.get('/sys') as DirectoryInode)],
          ['/sys/fs/cgroup', mounted('cgroup2', this.state.files.get('/sys/fs/cgroup') as DirectoryInode)],
        ]),
        withContainerRoots(this, this.state.files.mounts),
      ),
    }
    const workspace = workspaceMounts(facts.workspace, machine.kernel.now())
    this.files = new LoginFileSystem({ ...disk, mounts: joinedMounts(workspace, disk.mounts) })
    this.files.onChange = () => this.state.kept.markEdited()
    this.state.edits = this.files.edits = new EditLog(disk.now, (uid, path) => this.#authorOf(uid, path))
    this.files.edits.onEdit = (edit) => {
      const event: FileEdited = { name: 'file-edited', machine: machine.name, edit }
      machine.kernel.trace.emit(0, event)
    }
    this.filesForContainers = new FileSystem(disk)
  }

  /** A write does not know its process, so this is the newest command that names the file, if there is one. */
  #authorOf(uid: number, path: string): string {
    const isPath = (word: string): boolean => baseName(word) === baseName(path)
    const writer = [...this.processes.sessions]
      .flatMap(({ processes }) => processes.own())
      .filter(({ command }) => command.slice(1).some(isPath))
      .sort((a, b) => a.startedAt - b.startedAt)
      .at(-1)
    const login = uid === 0 ? 'root' : writer ? userName(this.files, writer.userId) : `uid ${uid}`
    return writer ? `${login} (${baseName(writer.command[0] ?? '')})` : login
  }

  /** The view of this node's files that the calling process may use. */
  filesFor(context: ProcessContext): FileSystem {
    return startedByUser(context) ? this.files : this.filesForContainers
  }

  /**
   * Starts a login. The session ends when its first process exits, the client disconnects, or the machine powers off.
   */
  login(options: LoginOptions, listener: SessionListener): HostSession {
    // Not before, so that a full node still gets the files that it needs to start.
    this.files.quota ??= this.state.loginQuota
    return new HostSession(this, options, listener)
  }
}

/** Combines two mount tables. New mounts go into the second. */
function joinedMounts(first: MountTable, second: MountTable): MountTable {
  return {
    get: (path) => first.get(path) ?? second.get(path),
    has: (path) => first.has(path) || second.has(path),
    keys: (near) => [...first.keys(near), ...second.keys(near)],
    [Symbol.iterator]: () => [...first, ...second][Symbol.iterator](),
    attach: (path, point) => second.attach?.(path, point),
    detach: (path) => second.detach?.(path),
  }
}

function withContainerRoots(host: Host, mounts: MountTable): MountTable {
  return {
    ...joinedMounts(new Map(), mounts),
    get: (path) => (containerRootMounts(host, path) ?? mounts).get(path),
    keys: (near = '') => (containerRootMounts(host, near) ?? mounts).keys(),
  }
}

function mounted(type: string, inode: DirectoryInode): MountPoint {
  return { type, readOnly: false, root: () => inode }
}
