import { copyFile, mkdir, open, readdir, readlink, symlink } from 'node:fs/promises'
import type { Dirent } from 'node:fs'
import { join } from 'node:path'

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
