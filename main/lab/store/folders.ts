import { copyFile, mkdir, open, readdir, readlink, symlink } from 'node:fs/promises'
import { cpSync, lstatSync, readdirSync, type Dirent } from 'node:fs'
import { join } from 'node:path'
import { removePathSync, renamePathSync } from '../../kernel/busy-files.node.ts'

export const privateFolders = { recursive: true, mode: 0o700 }

/** Everything below `root`, parents first, with slash-separated paths. Follows no links. */
export async function* walk(root: string, prefix = ''): AsyncGenerator<readonly [path: string, entry: Dirent]> {
  for (const entry of await readdir(join(root, prefix), { withFileTypes: true })) {
    yield [prefix + entry.name, entry]
    if (entry.isDirectory()) yield* walk(root, `${prefix}${entry.name}/`)
  }
}

/** Copies files, folders and links. */
export async function copyTree(from: string, to: string): Promise<void> {
  await mkdir(to, privateFolders)
  for await (const [path, entry] of walk(from)) {
    const [source, target] = [join(from, path), join(to, path)]
    if (entry.isDirectory()) await mkdir(target, privateFolders)
    else if (entry.isFile()) await copyFile(source, target)
    else if (entry.isSymbolicLink()) await symlink(await readlink(source), target)
  }
}

/** Flushes the files below `root` to the device. */
export async function flushTree(root: string): Promise<void> {
  for await (const [path, entry] of walk(root)) {
    // Windows flushes only through a writable handle, which a read-only file does not give.
    const file = entry.isFile() && (await open(join(root, path), 'r+').catch(() => undefined))
    if (file) await file.datasync().finally(() => file.close())
  }
}

/** Adds up the sizes of a file, or of the files below a folder. Follows no links. */
export function bytesIn(path: string): number {
  try {
    const stats = lstatSync(path)
    if (!stats.isDirectory()) return stats.isFile() ? stats.size : 0
    return readdirSync(path).reduce((sum, name) => sum + bytesIn(join(path, name)), 0)
  } catch {
    // It belongs to another user, or another process has just removed it.
    return 0
  }
}

/** Renames a file or a folder. Across disks it copies first, so `to` still appears whole or not at all. */
export function movePathSync(from: string, to: string): void {
  try {
    renamePathSync(from, to)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EXDEV') throw error
    const copy = `${to}.copying`
    removePathSync(copy)
    cpSync(from, copy, { recursive: true, verbatimSymlinks: true, preserveTimestamps: true })
    renamePathSync(copy, to)
    removePathSync(from)
  }
}
