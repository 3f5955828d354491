/** Where a file is that a container did not find: under a mount, beside the path, or elsewhere in its pod. */
import type { CoveringMount, Elsewhere, RefusalReason } from '../../../api/machinery/refusal.ts'
import { nearestName } from '../../../api/machinery/nearest-name.ts'
import type { Container } from '../container.ts'
import { ifReadable } from '../files/config-file.ts'
import { FileSystem } from '../files/file-system.ts'
import type { DirectoryInode, Inode } from '../files/inode.ts'
import { directoryName, joinPath } from '../files/path.ts'
import type { Scene } from './file-refusal.ts'

interface Miss {
  readonly path: string
  /** The deepest directory that exists, and the rest of the path, which starts with a slash. */
  readonly directory: string
  readonly rest: string
  readonly mount: CoveringMount | undefined
  readonly isCreation: boolean
}

/** A larger directory holds data, among which a similar name is chance. */
const namesComparedMax = 200

const writtenMax = 500

const has = (files: FileSystem, path: string): boolean => ifReadable(() => files.find(path, false)) !== undefined
const treeHas = (root: DirectoryInode, path: string): boolean => has(new FileSystem({ root, now: () => 0 }), path)

/** The names in the directories of a PATH. */
export function programsIn(files: FileSystem, searchPath: string): string[] {
  const all = files.unrestricted()
  const directories = searchPath.split(':').filter((each) => each.startsWith('/'))
  return directories.flatMap((each) => (all.isDirectory(each) ? all.list(each) : []))
}

function nearestPath({ files }: Scene, { directory, rest }: Miss): string | undefined {
  const [, name = '', ...below] = rest.split('/')
  const names = ifReadable(() => files.list(directory)) ?? []
  if (names.length > namesComparedMax) return undefined
  const pathOf = (each: string): string => [joinPath(directory, each), ...below].join('/')
  const near = nearestName(name, below.length > 0 ? names.filter((each) => has(files, pathOf(each))) : names)
  return near && pathOf(near)
}

/** A volume that has the path's end, wherever it is mounted. */
function inVolumes({ state }: Scene, { config }: Container, path: string): Elsewhere | undefined {
  const parts = path.split('/').slice(1)
  for (let start = 0; start < parts.length; start++)
    for (const { hostPath, containerPath: mountPath } of config.mounts) {
      const end = parts.slice(start).join('/')
      if (!hostPath.includes('/kube-api-access-') && has(state.files, `${hostPath}/${end}`))
        return { container: config.name, path: joinPath(mountPath, end), mountPath }
    }
  return undefined
}

/** The first few paths that a container has changed outside its volumes. */
function writtenPaths(root: DirectoryInode): string[] {
  const found: [string, Inode][] = [['', root]]
  for (const [path, inode] of found) {
    if (inode.kind !== 'directory') continue
    for (const name of inode.names()) {
      const entry = inode.get(name)
      if (entry && !entry.shared && found.length < writtenMax) found.push([`${path}/${name}`, entry])
    }
  }
  return found.map(([path]) => path)
}

/** A container with the same volume may have written the file beside it, under another directory. */
function inWritableLayer({ container }: Scene, other: Container, { path, mount }: Miss): Elsewhere | undefined {
  const root = other.writtenRoot ?? other.processes?.files.writtenRoot
  if (!root) return undefined
  const volume = container.config.mounts.find(({ containerPath }) => containerPath === mount?.mountPath)
  const isShared = mount && other.config.mounts.some(({ hostPath }) => hostPath === volume?.hostPath)
  const alike = isShared ? writtenPaths(root).filter((each) => each.endsWith(path.slice(mount.path.length))) : []
  const written = [path, ...alike].find((each) => treeHas(root, each) && !treeHas(other.image.root(), each))
  return written === undefined ? undefined : { container: other.config.name, path: written }
}

function elsewhere(scene: Scene, miss: Miss): Elsewhere | undefined {
  const { container, state } = scene
  const { path } = miss
  const others = state.containers.of(container.sandboxId).filter(({ config }) => config.name !== container.config.name)
  for (const other of others) {
    const written = inWritableLayer(scene, other, miss)
    if (written) return written
  }
  for (const each of [container, ...others]) {
    const found = inVolumes(scene, each, path)
    if (found) return found
  }
  return undefined
}

export function missingReason(scene: Scene, miss: Miss): RefusalReason {
  const { directory, rest, mount, isCreation } = miss
  const needed = isCreation ? { ...miss, path: directoryName(miss.path), rest: directoryName(rest) } : miss
  const common = { type: 'missing', directory, isCreation } as const
  if (mount?.mountPath !== undefined && treeHas(scene.container.image.root(), directory + needed.rest))
    return { ...common, isHidden: true }
  const path = joinPath(directory, rest.split('/')[1] ?? '')
  const inode = ifReadable(() => scene.files.find(path, false))
  if (inode?.kind === 'link') return { ...common, link: { path, target: inode.target } }
  return { ...common, nearest: nearestPath(scene, needed), elsewhere: isCreation ? undefined : elsewhere(scene, miss) }
}
