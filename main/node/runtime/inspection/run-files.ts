import type { Layer } from '../../../../preload/contract/topics/container-files.ts'
import type { Mount } from '../../cri.ts'
import { existingMounts, mountTarget, podFiles } from '../container-files.ts'
import { environmentOf } from '../container-launcher.ts'
import type { Container } from '../container.ts'
import { nestedVolumes } from '../covered-volumes.ts'
import { ifReadable } from '../files/config-file.ts'
import { FileSystem, type MountPoint } from '../files/file-system.ts'
import { DirectoryInode, FileInode, type Inode } from '../files/inode.ts'
import { joinPath } from '../files/path.ts'
import { userOf } from '../image-users.ts'
import { nativeProgram } from '../images/layers.ts'
import type { Sandbox } from '../sandbox.ts'
import type { RuntimeState } from '../state.ts'

const now = (): number => 0
const pointOf = (inode: Inode, type = 'ext4'): MountPoint => ({ type, readOnly: false, root: () => inode })
/** Stands for what the kernel generates. Reading that draws random numbers and samples usage. */
const generated = pointOf(new DirectoryInode(), 'proc')

/** Unlike `find`, this does not count as a use of the file. */
export const inodeAt = (files: FileSystem, path: string): Inode | undefined =>
  ifReadable(() => files.mountable(path))?.root()

/**
 * A run's files as root would see them, for one reading. It is built beside the container's own file system, whose
 * lookups create mounts and host paths, and are recorded.
 */
export class RunFiles {
  readonly container: Container
  readonly root: DirectoryInode
  readonly image: FileSystem
  readonly files: FileSystem
  /** By resolved path. */
  readonly volumes = new Map<string, Mount>()
  /** The paths of the volumes that the node does not have. */
  readonly absent = new Set<string>()
  readonly #mounts: Map<string, MountPoint>
  /** The image's VOLUMEs below a volume, whose files are in the root. */
  readonly #nested: readonly string[]

  constructor(state: RuntimeState, sandbox: Sandbox, container: Container) {
    const imageRoot = container.image.root()
    const own = container.processes?.files
    const existing = own ? existingMounts(own.mounts) : new Map<string, MountPoint>()
    const nodeHosts = (): string => {
      const file = inodeAt(state.files, '/etc/hosts')
      return file?.kind === 'file' ? new TextDecoder().decode(file.copy().bytes()) : ''
    }
    this.container = container
    this.root = own?.writtenRoot ?? container.writtenRoot ?? imageRoot
    this.image = new FileSystem({ root: imageRoot, now })
    const mounts = (this.#mounts = new Map())
    for (const [path, text] of Object.entries(podFiles(sandbox.config, sandbox.ips, nodeHosts)))
      mounts.set(path, pointOf(new FileInode(text())))
    for (const [path, point] of existing) if (!/^\/(proc|sys)\//.test(path)) mounts.set(path, point)
    for (const path of ['/proc', '/sys', '/dev']) mounts.set(path, generated)
    if (sandbox.shm) mounts.set('/dev/shm', sandbox.shm.mountPoint())
    for (const mount of container.config.mounts) {
      const path = mountTarget(mount, imageRoot)
      const point = existing.get(path) ?? sourceOf(mount, state)
      if (!point) this.absent.add(path)
      this.volumes.set(path, mount)
      mounts.set(path, point ?? pointOf(new DirectoryInode()))
    }
    this.#nested = nestedVolumes(container, state).map(({ volume }) => volume)
    const layer = new FileSystem({ root: this.root, now })
    for (const path of this.#nested) mounts.set(path, pointOf(inodeAt(layer, path) ?? new DirectoryInode()))
    this.files = new FileSystem({ root: this.root, mounts, now })
  }

  get uid(): number {
    const { config, image } = this.container
    return userOf(config.user ?? image.config.user, image.root()).uid
  }

  /** The innermost mount point at or above a resolved path. */
  mountAbove(path: string): string | undefined {
    for (let end = path.length; end > 0; end = path.lastIndexOf('/', end - 1))
      if (this.#mounts.has(path.slice(0, end))) return path.slice(0, end)
    return this.#mounts.has('/') ? '/' : undefined
  }

  /** Like `mountAbove`, but passes over the node's mounts within a volume. */
  volumeAbove(path: string): string | undefined {
    const above = [...this.volumes.keys(), ...this.#nested]
      .filter((each) => joinPath(path, '').startsWith(joinPath(each, '')))
      .sort()
      .at(-1)
    return above !== undefined && this.volumes.has(above) ? above : undefined
  }

  /** Of what lies at a resolved path. A directory belongs to the image if it has one there. */
  layerOf(path: string, inode: Inode): Layer {
    if (this.volumeAbove(path) !== undefined) return 'volume'
    const mount = this.mountAbove(path)
    if (mount !== undefined && !this.#nested.includes(mount)) return 'runtime'
    const original = inodeAt(this.image, path)
    if (inode.kind !== 'directory') return inode.shared && (original || inode.kind === 'link') ? 'image' : 'written'
    return original ? 'image' : this.leadsToMount(path) ? 'runtime' : 'written'
  }

  leadsToMount(path: string): boolean {
    return [...this.#mounts.keys()].some((mounted) => mounted.startsWith(`${path}/`))
  }

  isGenerated(path: string): boolean {
    return ['proc', 'sysfs', 'cgroup2'].includes(ifReadable(() => this.files.mountable(path))?.type ?? '')
  }

  /** What a command of `kubectl exec` could do with a path. Undefined once the run has ended. */
  access(path: string): { mayStat: boolean; mayRead: boolean; has(program: string): boolean } | undefined {
    const own = this.container.processes?.files
    if (!own) return undefined
    const { uid, gid, groups, capabilities } = own
    const user = new FileSystem({ root: this.root, mounts: this.#mounts, now, uid, gid, groups, capabilities })
    const inode = inodeAt(user, path)
    const directories = (environmentOf(this.container, '', '').get('PATH') ?? '/usr/bin:/bin').split(':')
    return {
      mayStat: inode !== undefined,
      mayRead: !!inode && user.permits(inode, 4) && (inode.kind !== 'directory' || user.permits(inode, 1)),
      has(program) {
        const file = directories.map((each) => inodeAt(user, joinPath(each, program))).find(Boolean)
        return file?.kind === 'file' && (file.program ?? nativeProgram) !== nativeProgram && user.permits(file, 1)
      },
    }
  }
}

function sourceOf({ image, hostPath }: Mount, { files, images }: RuntimeState): MountPoint | undefined {
  const root = image && images.find(image.image)?.root()
  if (image) return root && ifReadable(() => new FileSystem({ root, now }).mountable(`/${image.subPath}`))
  return ifReadable(() => files.mountable(hostPath))
}
