import type { ContainerConfig, Mount, PodSandboxConfig } from '../cri.ts'
import { mountNestedVolumes } from './covered-volumes.ts'
import { cgroupFiles } from './files/cgroup-files.ts'
import { devices } from './files/devices.ts'
import { FileError } from '../file-error.ts'
import { FileSystem, type MountPoint, type MountTable } from './files/file-system.ts'
import { DirectoryInode, FileInode, type Inode } from './files/inode.ts'
import { kernelParameters } from './files/kernel-parameters.ts'
import { absolutePath } from './files/path.ts'
import { processFiles } from './files/process-files.ts'
import type { ImageManifest } from './images/image.ts'
import type { PidNamespace } from './processes/pid-namespace.ts'
import { groupsOf, userOf } from './image-users.ts'
import type { RuntimeState } from './state.ts'
import { processRootMounts } from './files/process-root.ts'
import { boundingSet } from './security/capabilities.ts'
import type { Tmpfs } from './files/tmpfs.ts'

/** Builds a container's file system from its image, volumes and standard mounts. */
export function containerFiles(options: {
  readonly state: RuntimeState
  readonly sandbox: PodSandboxConfig
  readonly ips: readonly string[]
  readonly shm: () => Tmpfs
  readonly config: ContainerConfig
  readonly image: ImageManifest
  readonly processes: PidNamespace
}): FileSystem {
  const { state, sandbox, config, image, processes } = options
  const root = image.root()
  const user = userOf(config.user ?? image.config.user, root)
  const kernel = processes.kernel
  const nested = mountNestedVolumes(image, config, state)
  return new FileSystem({
    root: nested.root,
    mounts: new ContainerMounts(state, sandbox, options.ips, options.shm, config, processes, root, nested.mounts),
    now: () => kernel.now(),
    uid: user.uid,
    gid: user.gid,
    capabilities: boundingSet(config),
    groups: [
      ...new Set([...(config.strictGroups ? [] : groupsOf(user.name, root)), ...(config.supplementalGroups ?? [])]),
    ],
    readOnly: config.readOnlyRootFilesystem,
    // containerd and Docker mount a volume at each VOLUME of the image. CRI-O only creates the directory.
    writable: state.identity.name === 'cri-o' ? undefined : image.config.volumes,
    medium: state.disk,
    charge: processes.tmpfs,
  })
}

const standardPaths: ReadonlySet<string> = new Set([
  '/proc',
  '/proc/sys',
  '/dev',
  '/dev/shm',
  '/sys',
  '/sys/fs/cgroup',
  '/etc/hostname',
  '/etc/hosts',
  '/etc/resolv.conf',
])

/**
 * A container's mounts: the configured ones over the standard ones. Mount points are created lazily, because most are
 * never accessed.
 */
class ContainerMounts implements MountTable {
  readonly #root: DirectoryInode
  readonly #state: RuntimeState
  readonly #sandbox: PodSandboxConfig
  readonly #ips: readonly string[]
  readonly #shm: () => Tmpfs
  readonly #config: ContainerConfig
  readonly #processes: PidNamespace
  /** The node's submounts under each mounted path, as they were at container start. */
  readonly #below = new Map<Mount, ReadonlyMap<string, MountPoint>>()
  /** The configured mounts by resolved target path. A later one shadows an earlier one. */
  readonly #configured = new Map<string, Mount>()
  #made: Map<string, MountPoint> | undefined
  /** The image's VOLUMEs below other mounts, and the mounts that the container created itself. */
  #own: Map<string, MountPoint> | undefined

  constructor(
    state: RuntimeState,
    sandbox: PodSandboxConfig,
    ips: readonly string[],
    shm: () => Tmpfs,
    config: ContainerConfig,
    processes: PidNamespace,
    root: DirectoryInode,
    own: Map<string, MountPoint> | undefined,
  ) {
    this.#own = own
    this.#root = root
    this.#state = state
    this.#sandbox = sandbox
    this.#ips = ips
    this.#shm = shm
    this.#config = config
    this.#processes = processes
    for (const mount of config.mounts) this.#configured.set(mountTarget(mount, root), mount)
    for (const mount of config.mounts)
      if (!mount.image && state.files.mountsBelow(mount.hostPath).some((path) => path !== mount.hostPath))
        this.#below.set(mount, this.#belowNow(mount))
  }

  get(path: string): MountPoint | undefined {
    const made = this.#own?.get(path) ?? this.#made?.get(path)
    if (made) return made
    const foreign = processRootMounts(path, this.#processes, this.#state.files)
    if (foreign) return foreign.get(path)
    const mount = this.#configured.get(path)
    if (!mount && !standardPaths.has(path)) return this.#propagated(path)
    const point = mount ? mountPoint(mount, this.#state) : this.#standard(path)
    ;(this.#made ??= new Map()).set(path, point)
    return point
  }

  has(path: string): boolean {
    return (
      standardPaths.has(path) ||
      this.#own?.has(path) === true ||
      this.#configured.has(path) ||
      this.#propagated(path) !== undefined
    )
  }

  keys(near = ''): Iterable<string> {
    const foreign = processRootMounts(near, this.#processes, this.#state.files)
    if (foreign) return foreign.keys()
    const { mounts } = this.#config
    if (mounts.length === 0 && !this.#own) return standardPaths
    return new Set([
      ...standardPaths,
      ...(this.#own?.keys() ?? []),
      ...mounts.flatMap((mount) => [mountTarget(mount, this.#root), ...this.#mountsBelow(mount).keys()]),
    ])
  }

  hasBelow(path: string): boolean {
    const prefix = path === '/' ? '/' : `${path}/`
    const isPlain = !this.#own && this.#below.size === 0 && !this.#propagates && !path.startsWith('/proc/')
    for (const paths of isPlain ? [standardPaths, this.#configured.keys()] : [this.keys(path)]) {
      for (const mounted of paths) if (mounted.startsWith(prefix)) return true
    }
    return false
  }

  get existing(): Map<string, MountPoint> {
    const below = this.#config.mounts.flatMap((mount) => [...this.#mountsBelow(mount)])
    return new Map([...below, ...(this.#made ?? []), ...(this.#own ?? [])])
  }

  get #propagates(): boolean {
    return this.#config.mounts.some(({ propagation }) => propagation !== undefined)
  }

  *[Symbol.iterator](): Iterator<readonly [string, MountPoint]> {
    for (const path of this.keys()) yield [path, this.get(path)!]
  }

  /**
   * Needs SYS_ADMIN. A mount under a bidirectional volume propagates to the node. Others are private to the container.
   */
  attach(path: string, point: MountPoint): void {
    if (!this.#processes.files.can('SYS_ADMIN')) throw new FileError('EPERM', path)
    const onMachine = this.#pathOnMachine(path)
    if (onMachine === undefined) (this.#own ??= new Map()).set(path, point)
    else this.#state.files.mount(onMachine, point)
  }

  detach(path: string): void {
    const onMachine = this.#pathOnMachine(path)
    if (onMachine === undefined) this.#own?.delete(path)
    else this.#state.files.unmount(onMachine)
  }

  #pathOnMachine(path: string): string | undefined {
    for (const mount of this.#config.mounts) {
      const target = mountTarget(mount, this.#root)
      if (mount.propagation === 'bidirectional' && path.startsWith(`${target}/`))
        return mount.hostPath + path.slice(target.length)
    }
    return undefined
  }

  #propagated(path: string): MountPoint | undefined {
    for (const mount of this.#config.mounts) {
      if (mount.propagation === undefined && !this.#below.has(mount)) continue
      const target = mountTarget(mount, this.#root)
      if (path.startsWith(target === '/' ? '/' : `${target}/`)) {
        const point = this.#mountsBelow(mount).get(path)
        if (point) return point
      }
    }
    return undefined
  }

  /** By path in the container. */
  #mountsBelow(mount: Mount): ReadonlyMap<string, MountPoint> {
    if (mount.image) return nothing
    return mount.propagation === undefined ? (this.#below.get(mount) ?? nothing) : this.#belowNow(mount)
  }

  #belowNow(mount: Mount): ReadonlyMap<string, MountPoint> {
    const { files } = this.#state
    const target = mountTarget(mount, this.#root).replace(/\/$/, '')
    const found = new Map<string, MountPoint>()
    for (const path of files.mountsBelow(mount.hostPath)) {
      if (path === mount.hostPath) continue
      const point = files.mountable(path)!
      found.set(
        target + path.slice(mount.hostPath.replace(/\/$/, '').length),
        mount.recursiveReadOnly ? { ...point, readOnly: true } : point,
      )
    }
    return found
  }

  #standard(path: string): MountPoint {
    switch (path) {
      case '/proc':
        return fixed(
          'proc',
          false,
          processFiles(this.#processes, () => this),
        )
      case '/proc/sys':
        return fixed(
          'proc',
          !this.#config.privileged,
          kernelParameters(this.#sandbox.hostname, {
            // containerd and Docker open the low ports in a pod's own network namespace.
            ...((this.#sandbox.hostNetwork || this.#state.identity.name === 'cri-o') && {
              'net.ipv4.ip_unprivileged_port_start': '1024',
            }),
            ...Object.fromEntries(this.#processes.stack.parameters),
            ...this.#sandbox.sysctls,
          }),
        )
      case '/sys/fs/cgroup':
        return fixed('cgroup2', !this.#config.privileged, cgroupFiles(this.#processes))
      case '/dev':
        return fixed('tmpfs', false, devices(this.#processes.random, this.#config.terminationMessagePath))
      case '/dev/shm':
        return { ...this.#shm().mountPoint(), device: 'shm' }
      case '/sys':
        return fixed(
          'sysfs',
          true,
          new DirectoryInode(
            new Map([
              ['class', new DirectoryInode()],
              ['fs', new DirectoryInode()],
            ]),
          ),
        )
      default: {
        const { files } = this.#state
        const nodeHosts = (): string => (files.exists('/etc/hosts') ? files.readText('/etc/hosts') : '')
        return fixed('ext4', false, new FileInode(podFiles(this.#sandbox, this.#ips, nodeHosts)[path]!()))
      }
    }
  }
}

/** The mounts that a container has used so far. Unlike a lookup, this creates none. */
export const existingMounts = (mounts: MountTable): Map<string, MountPoint> =>
  mounts instanceof ContainerMounts ? mounts.existing : new Map(mounts)

const nothing: ReadonlyMap<string, MountPoint> = new Map()

function fixed(type: string, readOnly: boolean, inode: Inode): MountPoint {
  return { type, readOnly, root: () => inode }
}

/** Resolved mount targets, cached per image. */
const mountTargets = new WeakMap<DirectoryInode, Map<string, string>>()

/** Resolves a mount's target through the image's symlinks, as runc does (/var/run is /run in many images). */
export function mountTarget(mount: Mount, root: DirectoryInode): string {
  let known = mountTargets.get(root)
  if (!known) mountTargets.set(root, (known = new Map()))
  let path = known.get(mount.containerPath)
  if (path === undefined) {
    path = resolveLinks(new FileSystem({ root, now: () => 0 }), absolutePath('/', mount.containerPath))
    if (known.size < 256) known.set(mount.containerPath, path)
  }
  return path
}

function resolveLinks(image: FileSystem, path: string): string {
  for (let slash = path.length; slash > 0; slash = path.lastIndexOf('/', slash - 1)) {
    const above = path.slice(0, slash)
    if (image.exists(above)) return image.realPath(above).replace(/\/$/, '') + path.slice(slash)
  }
  return path
}

/** Host paths whose mounts need the node's system files to be installed. */
const systemPaths = /^\/(?:(?:etc(?:\/kubernetes)?|usr(?:\/s?bin)?|s?bin|root)\/?)?$/

function mountPoint({ hostPath, readOnly, image }: Mount, { files, images, installSystem }: RuntimeState): MountPoint {
  if (image) {
    const root = new FileSystem({ root: images.find(image.image)?.root() ?? new DirectoryInode(), now: () => 0 }).get(
      `/${image.subPath}`,
    )
    return { type: 'overlay', readOnly: true, root: () => root }
  }
  if (systemPaths.test(hostPath)) installSystem?.()
  if (!files.exists(hostPath)) files.makeDirectory(hostPath, { parents: true })
  const source = files.mountable(hostPath)!
  return { ...source, readOnly: readOnly || source.readOnly }
}

/** The files that the runtime writes for a pod, by path. A hostNetwork pod gets the node's /etc/hosts. */
export function podFiles(
  sandbox: PodSandboxConfig,
  ips: readonly string[],
  nodeHosts: () => string,
): Readonly<Record<string, () => string>> {
  return {
    '/etc/hostname': () => `${sandbox.hostname}\n`,
    '/etc/hosts': () =>
      sandbox.hostNetwork
        ? `# Kubernetes-managed hosts file (host network).\n${nodeHosts()}${aliasLines(sandbox)}`
        : hostsFile(sandbox, ips),
    '/etc/resolv.conf': () => resolvConf(sandbox),
  }
}

function hostsFile(sandbox: PodSandboxConfig, ips: readonly string[]): string {
  const { hostname, hostDomain } = sandbox
  // With setHostnameAsFQDN, the host name includes the domain.
  const short = hostDomain ? hostname.replace(`.${hostDomain}`, '') : hostname
  const names = hostDomain ? `${short}.${hostDomain}\t${short}` : short
  const lines = [
    '# Kubernetes-managed hosts file.',
    '127.0.0.1\tlocalhost',
    '::1\tlocalhost ip6-localhost ip6-loopback',
    'fe00::0\tip6-localnet',
    'fe00::0\tip6-mcastprefix',
    'fe00::1\tip6-allnodes',
    'fe00::2\tip6-allrouters',
    ...ips.map((ip) => `${ip}\t${names}`),
  ]
  return `${lines.join('\n')}\n${aliasLines(sandbox)}`
}

function aliasLines({ hostAliases }: PodSandboxConfig): string {
  if (hostAliases.length === 0) return ''
  return `\n# Entries added by HostAliases.\n${hostAliases.map(({ ip, hostnames }) => `${ip}\t${hostnames.join('\t')}\n`).join('')}`
}

function resolvConf(sandbox: PodSandboxConfig): string {
  const dns = sandbox.dns
  if (!dns) return 'nameserver 127.0.0.53\n'
  return [
    ...(dns.searches.length > 0 ? [`search ${dns.searches.join(' ')}`] : []),
    ...dns.servers.map((server) => `nameserver ${server}`),
    ...(dns.options.length > 0 ? [`options ${dns.options.join(' ')}`] : []),
    '',
  ].join('\n')
}
