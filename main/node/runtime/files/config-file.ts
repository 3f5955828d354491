import { FileError } from '../../file-error.ts'
import type { FileSystem } from './file-system.ts'

/** Reading a larger configuration file or security profile fails with EFBIG. */
export const configBytesMax = 1_048_576

/** Reads a node's configuration file. Throws FileError. */
export function readConfigFile(files: FileSystem, path: string): string {
  const inode = files.get(path)
  if (inode.kind === 'file' && inode.size > configBytesMax) throw new FileError('EFBIG', path, 'the limit is 1 MiB')
  return files.readText(path)
}

/** A configuration file's lines, trimmed, without comments and blank lines. */
export function configLines(files: FileSystem, path: string): string[] {
  return readConfigFile(files, path)
    .split(/[\r\n]/)
    .map((line) => line.trim())
    .filter((line) => /^[^#;]/.test(line))
}

/** The result of a file operation, or undefined if it fails. */
export function ifReadable<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch (error) {
    if (error instanceof FileError) return undefined
    throw error
  }
}
