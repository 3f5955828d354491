import { FileError } from '../../../../node/file-error.ts'
import type { Inode } from '../../../../node/runtime/files/inode.ts'
import { runtimeState } from '../../../../node/runtime/state.ts'
import { manifestsFolder, type ObservedNode } from './cluster.ts'
import type { FileEdit } from '../../../../node/runtime/files/edit-log.ts'

const fileBytesMax = 65_536
const decoder = new TextDecoder()

const isLazy = (machine: ObservedNode['machine'], path: string): boolean =>
  path.startsWith(`${manifestsFolder}/`) && !runtimeState(machine).isEmpty

export function findFile({ machine }: ObservedNode, path: string): Inode | undefined {
  // Looking up a manifest creates its inode, which would change the run.
  if (isLazy(machine, path)) return undefined
  try {
    return runtimeState(machine).files.find(path)
  } catch (error) {
    if (error instanceof FileError) return undefined
    throw error
  }
}

export const editsOf = ({ machine }: ObservedNode): readonly FileEdit[] => runtimeState(machine).edits?.list() ?? []

/**
 * The start of a regular file, as it was at `asOf` if a login has edited it since. Devices and generated files are not
 * read, because that can change the run.
 */
export function readFile(node: ObservedNode, path: string, asOf?: number): string | undefined {
  const edit = asOf === undefined ? undefined : editsOf(node).find((each) => each.path === path && each.time > asOf)
  if (edit) return edit.before
  if (isLazy(node.machine, path))
    return node.manifests.textOf(path.slice(manifestsFolder.length + 1))?.slice(0, fileBytesMax)
  const inode = findFile(node, path)
  return inode?.kind === 'file' && !inode.generated ? decoder.decode(inode.slice(0, fileBytesMax)) : undefined
}

export function namesIn(node: ObservedNode, path: string): string[] {
  const inode = findFile(node, path)
  return inode?.kind === 'directory' ? inode.names().sort() : []
}

export const listFolder = (node: ObservedNode, path: string): string[] =>
  namesIn(node, path)
    .slice(0, 20)
    .map((name) => `${path}/${name}`)
