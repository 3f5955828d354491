/** The settings with which a container keeps the data that Orrery 0.11 gave it without them. */
import type { Container, VolumeMount } from '../../../api/generated/types.ts'
import { mountAtOrAbove } from '../../../node/runtime/covered-volumes.ts'
import { inodeAt } from '../../../node/runtime/files/archive.ts'
import { absolutePath } from '../../../node/runtime/files/path.ts'
import type { ImageConfig } from '../../../node/runtime/images/image.ts'
import { parseReference } from '../../../node/runtime/images/reference.ts'
import { currentFolder, earlierFolder, postgresHome } from '../../../programs/databases/postgres/data-layout.ts'
import type { Roots } from './stored-volumes.ts'

export interface ContainerFacts {
  /** Undefined for an image in a registry of the lab, which cannot serve it yet. */
  readonly image: ImageConfig | undefined
  /** The VOLUMEs that the image may have. Empty if the runtime mounts none. */
  readonly volumes: readonly string[]
  readonly rootsOf: (volume: string) => Roots
  /** Whether the container's `envFrom` has this variable. */
  readonly importsVariable: (name: string) => boolean
}

const mountOf = ({ volumeMounts = [] }: Container, path: string): { mount: VolumeMount; rest: string } | undefined =>
  mountAtOrAbove(path, volumeMounts, (mount) => mount.mountPath)

/** Whether a container's path is a file, or a directory with files, on a volume. Undefined if that cannot be known. */
function isStored(container: Container, path: string, { rootsOf }: ContainerFacts): boolean | undefined {
  const { mount, rest } = mountOf(container, path) ?? {}
  if (!mount) return false
  const roots = rootsOf(mount.name)
  if (!roots || (mount.subPathExpr && roots.length > 0)) return undefined
  const relative = absolutePath('/', `${mount.subPath ?? ''}${rest}`).slice(1)
  return roots.some((root) => {
    const inode = root.kind === 'directory' ? inodeAt(root, relative) : undefined
    return inode !== undefined && (inode.kind !== 'directory' || inode.names().length > 0)
  })
}

/** Mounts each VOLUME from the directory where it has its files, in the volume above it. */
function volumeMounts(container: Container, facts: ContainerFacts): VolumeMount[] {
  return facts.volumes.flatMap((volume) => {
    const { mount, rest } = mountOf(container, volume) ?? {}
    if (!mount || !rest || !(isStored(container, volume, facts) ?? facts.image)) return []
    const field = mount.subPathExpr ? 'subPathExpr' : 'subPath'
    const below = mount[field] ? mount[field].replace(/\/$/, '') + rest : rest.slice(1)
    return { ...mount, mountPath: absolutePath('/', volume), [field]: below }
  })
}

/** Finds the directory that PostgreSQL 18 used in place of its image's PGDATA. */
function postgresFolder(container: Container, facts: ContainerFacts): string | undefined {
  if (facts.image && !facts.image.env.includes(`PGDATA=${currentFolder}`)) return undefined
  const own = container.env?.findLast(({ name }) => name === 'PGDATA')
  if (own ? own.value !== currentFolder : facts.importsVariable('PGDATA')) return undefined
  const hasDatabase = (folder: string): boolean | undefined => isStored(container, `${folder}/PG_VERSION`, facts)
  const used = [currentFolder, earlierFolder, postgresHome].find(hasDatabase)
  if (used) return used === currentFolder ? undefined : used
  if (!facts.image || mountOf(container, earlierFolder)?.rest !== '') return undefined
  // A tag that names the version was already refused an empty volume there.
  const namesVersion = /^1[89]\b/.test(parseReference(container.image ?? '')?.tag ?? '')
  return namesVersion && hasDatabase(earlierFolder) === false ? undefined : earlierFolder
}

/** Returns the same container if it needs no change. */
export function migrateContainer(container: Container, facts: ContainerFacts): Container {
  if (!container.volumeMounts) return container
  const [mounts, folder] = [volumeMounts(container, facts), postgresFolder(container, facts)]
  if (mounts.length === 0 && !folder) return container
  const env = container.env?.filter(({ name }) => name !== 'PGDATA') ?? []
  return {
    ...container,
    volumeMounts: [...container.volumeMounts, ...mounts],
    // It comes first, because a variable can refer only to those before it.
    ...(folder && { env: [{ name: 'PGDATA', value: folder }, ...env] }),
  }
}
