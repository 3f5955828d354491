/**
 * An image's VOLUMEs that lie below one of a container's mounts. containerd and Docker mount a directory of the
 * container's own over each of them, so its files never reach that mount.
 */
import type { ContainerConfig } from '../cri.ts'
import type { Container } from './container.ts'
import { ifReadable } from './files/config-file.ts'
import { FileSystem, type MountPoint } from './files/file-system.ts'
import type { DirectoryInode, Inode } from './files/inode.ts'
import { absolutePath } from './files/path.ts'
import type { ImageManifest } from './images/image.ts'
import type { RuntimeState } from './state.ts'

type Subject = Pick<Container, 'image' | 'config'>

interface NestedVolume {
  readonly volume: string
  readonly mountPath: string
  /** The directory on the node that the VOLUME hides. Undefined if the mount is an image. */
  readonly hostPath: string | undefined
}

/** Finds the innermost of `mounts` at or above a path, and the rest of the path, which is empty or starts with a slash. */
export function mountAtOrAbove<M>(
  path: string,
  mounts: readonly M[],
  pathOf: (mount: M) => string,
): { readonly mount: M; readonly rest: string } | undefined {
  const whole = absolutePath('/', path)
  return mounts
    .map((mount) => ({ mount, above: absolutePath('/', pathOf(mount)).replace(/\/$/, '') }))
    .filter(({ above }) => `${whole}/`.startsWith(`${above}/`))
    .map(({ mount, above }) => ({ mount, rest: whole.slice(above.length) }))
    .sort((a, b) => a.rest.length - b.rest.length)[0]
}

export function nestedVolumes({ image, config }: Subject, { identity }: RuntimeState): NestedVolume[] {
  // CRI-O only creates the directory.
  if (!image.config.volumes || identity.name === 'cri-o') return []
  return image.config.volumes.flatMap((declared) => {
    const { mount, rest } = mountAtOrAbove(declared, config.mounts, (each) => each.containerPath) ?? {}
    if (!mount || !rest) return []
    const hostPath = mount.image ? undefined : mount.hostPath + rest
    return { volume: absolutePath('/', declared), mountPath: mount.containerPath, hostPath }
  })
}

/**
 * Returns a new container's root, and the mounts of its nested VOLUMEs. Each mounts the root's own directory, so it starts
 * with the image's files and ends with the container.
 */
export function mountNestedVolumes(
  image: ImageManifest,
  config: ContainerConfig,
  state: RuntimeState,
): { readonly root: DirectoryInode; readonly mounts: Map<string, MountPoint> | undefined } {
  const nested = nestedVolumes({ image, config }, state)
  if (nested.length === 0) return { root: image.root(), mounts: undefined }
  const layer = new FileSystem({ root: image.root(), now: state.files.now })
  const mounts = new Map<string, MountPoint>()
  for (const { volume, hostPath } of nested) {
    // The runtime leaves the mount point in the volume.
    if (hostPath) ifReadable(() => state.files.makeDirectory(hostPath, { parents: true }))
    ifReadable(() => {
      layer.makeDirectory(volume, { parents: true })
      // This copies the directory from the image.
      layer.change(volume, {})
      const directory = layer.get(volume)
      mounts.set(volume, { type: 'ext4', readOnly: false, root: () => directory, medium: state.disk })
    })
  }
  return { root: layer.ownRoot(), mounts }
}

const hasOwnEntries = (inode: Inode | undefined): boolean =>
  inode?.kind === 'directory' && inode.names().some((name) => !inode.get(name)!.shared)

/** Finds the nested VOLUMEs that a running container has written to, or that hide files of the mount. */
export function coveredVolumes(
  container: Container,
  state: RuntimeState,
): (Omit<NestedVolume, 'hostPath'> & { readonly hidesFiles: boolean })[] {
  return nestedVolumes(container, state).flatMap(({ volume, mountPath, hostPath }) => {
    const hidesFiles = hostPath !== undefined && hasOwnEntries(ifReadable(() => state.files.find(hostPath)))
    const isWritten = hasOwnEntries(container.processes?.files.mounts.get(volume)?.root())
    return hidesFiles || isWritten ? { volume, mountPath, hidesFiles } : []
  })
}
