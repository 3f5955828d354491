import { hasTarMagic } from '../../../kernel/tar/header.ts'
import { DockerError, notSimulated } from '../errors/docker-error.ts'
import type { Instruction } from './dockerfile.ts'
import { pathMatcher } from './dockerignore.ts'
import type { Expansion } from './expansion.ts'
import { FileSystem } from '../../../node/runtime/files/file-system.ts'
import { FileInode, type DirectoryInode, type Inode } from '../../../node/runtime/files/inode.ts'
import { absolutePath, baseName } from '../../../node/runtime/files/path.ts'
import { userOf } from '../../../node/runtime/image-users.ts'
import type { LayerEntry } from '../../../node/runtime/images/layers.ts'
import { gunzip, isGzip } from '../../../programs/coreutils/archives/gzip.ts'
import { imageLimits, limitsText } from '../images/limits.ts'
import { changesOf } from './file-trees.ts'

export interface CopyStep {
  readonly instruction: Instruction
  readonly expansion: Expansion
  readonly source: DirectoryInode
  readonly target: DirectoryInode
  readonly workingDir: string
  /** The file at a URL without its scheme, if the lab has it built in. */
  readonly builtInFile: (url: string) => Uint8Array | undefined
  readonly unpack: (tar: Uint8Array) => Promise<readonly LayerEntry[]>
}

export const filesOf = (root: DirectoryInode): FileSystem => new FileSystem({ root, now: () => 0 })

/** Returns the layer entries that a COPY or ADD creates. Throws DockerError. */
export async function copyEntries(step: CopyStep): Promise<LayerEntry[]> {
  const { instruction, expansion } = step
  const { keyword, json, text, flags } = instruction
  const words = json ? [...json] : expansion.split(text)
  if (words.length < 2) throw new DockerError(`${keyword} requires at least two arguments: a source and a destination`)
  const named = expansion.word(words.pop()!)
  const target = filesOf(step.target)
  const destination = absolutePath(step.workingDir, named)
  const intoDirectory = /(?:^|\/)\.?$/.test(named) || target.find(destination)?.kind === 'directory'
  const sources = words.flatMap((word) => sourcesOf(word, step))
  if (sources.length > 1 && !intoDirectory)
    throw new DockerError(`with more than one source, the destination must be a directory and end with a /`)
  const owner = flags.has('chown') ? ownerOf(expansion.word(flags.get('chown')!), step.target) : undefined
  const mode = flags.has('chmod') ? expansion.word(flags.get('chmod')!) : undefined
  if (/^[ugoa]*[-+=]/.test(mode ?? '')) throw notSimulated('a symbolic --chmod', 'use an octal mode')
  if (mode !== undefined && !/^[0-7]{3,4}$/.test(mode)) throw new DockerError(`--chmod=${mode} is not an octal mode`)
  const entries: LayerEntry[] = []
  const add = (entry: LayerEntry): number =>
    entries.push({ ...entry, ...owner, ...(mode === undefined ? {} : { mode: parseInt(mode, 8) }) })
  for (const { name, inode } of sources) {
    const tar = keyword === 'ADD' && inode.kind === 'file' ? tarOf(inode.bytes(), name) : undefined
    const isTree = tar !== undefined || inode.kind === 'directory'
    const directory = isTree || intoDirectory ? destination : absolutePath(destination, '..')
    for (const path of missingDirectories(target, directory)) entries.push({ type: 'directory', path, ...owner })
    const inside = (path: string): string => absolutePath(destination, `./${path}`)
    if (tar)
      for (const entry of await unpackNamed(step, tar, name))
        add({ ...entry, path: inside(entry.path), ...(entry.type === 'hardlink' && { target: inside(entry.target) }) })
    else
      for (const entry of changesOf(undefined, inode, !isTree && intoDirectory ? inside(name) : destination))
        if (!isTree || entry.path !== destination) add(entry)
  }
  return entries
}

async function unpackNamed({ unpack }: CopyStep, tar: Uint8Array, name: string): Promise<readonly LayerEntry[]> {
  try {
    return await unpack(tar)
  } catch (error) {
    throw error instanceof DockerError ? new DockerError(`${name}: ${error.message}`) : error
  }
}

/** The directories to create for `path`, outermost first. Throws DockerError if a file is in the way. */
export function missingDirectories(files: FileSystem, path: string): string[] {
  const names = path.split('/').filter((name) => name !== '')
  const paths = names.map((_, index) => `/${names.slice(0, index + 1).join('/')}`)
  for (const [index, each] of paths.entries()) {
    const kind = files.find(each)?.kind
    if (kind === undefined) return paths.slice(index)
    if (kind !== 'directory') throw new DockerError(`${each}: not a directory`)
  }
  return []
}

function sourcesOf(word: string, step: CopyStep): { name: string; inode: Inode }[] {
  const { instruction, expansion, source } = step
  const heredoc = instruction.heredocs.find(({ name }) => word.replace(/^<<-?|["']/g, '') === name && word[0] === '<')
  if (heredoc) {
    const { name, content, expands } = heredoc
    return [{ name, inode: new FileInode(expands ? expansion.heredoc(content) : content) }]
  }
  const pattern = expansion.word(word)
  if (/^(?:https?:\/\/|git@)/.test(pattern)) {
    const bytes = instruction.keyword === 'ADD' && step.builtInFile(pattern.replace(/^https?:\/\//, ''))
    // Docker does not unpack an archive from a URL, as it does one from the build context.
    if (bytes && !isGzip(bytes)) return [{ name: baseName(pattern), inode: new FileInode(bytes, { mode: 0o600 }) }]
    throw notSimulated(`${instruction.keyword} from a URL`, 'download it with curl, and use COPY')
  }
  const files = filesOf(source)
  const whole = absolutePath('/', pattern)
  let paths = ['']
  for (const part of whole.split('/').slice(1)) {
    const matches = /[*?[]/.test(part) ? pathMatcher(part) : undefined
    paths = paths.flatMap((path) => {
      if (files.find(path || '/')?.kind !== 'directory') return []
      return (matches ? files.list(path || '/').filter(matches) : [part]).map((name) => `${path}/${name}`)
    })
  }
  const found = paths.filter((path) => files.exists(path)).sort()
  if (found.length === 0 && !/[*?[]/.test(whole)) {
    const from = instruction.flags.get('from')
    throw new DockerError(`"${whole}": not found in ${from ?? 'the build context, or excluded by .dockerignore'}`)
  }
  return found.map((path) => ({ name: baseName(path), inode: files.get(path) }))
}

function tarOf(bytes: Uint8Array, name: string): Uint8Array | undefined {
  if (/\.(?:tar\.(?:xz|bz2|zst)|txz|tbz2?)$/.test(name))
    throw notSimulated(`unpacking ${name}`, 'compress it with gzip')
  const plain = isGzip(bytes) ? gunzip(bytes, imageLimits.bytes) : bytes
  if (!plain) throw new DockerError(`${name} is damaged, or has more than ${limitsText}`)
  return hasTarMagic(plain) ? plain : undefined
}

function ownerOf(owner: string, root: DirectoryInode): { uid: number; gid: number } {
  const [user = '', group] = owner.split(':')
  const { uid } = userOf(user, root)
  if (uid < 0) throw new DockerError(`--chown: unable to find user ${user} in /etc/passwd`)
  if (group === undefined || /^\d+$/.test(group)) return { uid, gid: Number(group ?? uid) }
  const files = filesOf(root)
  const lines = files.exists('/etc/group') ? files.readText('/etc/group').split('\n') : []
  const gid = lines.find((line) => line.startsWith(`${group}:`))?.split(':')[2]
  if (gid === undefined) throw new DockerError(`--chown: unable to find group ${group} in /etc/group`)
  return { uid, gid: Number(gid) }
}
