import { closeSync, openSync, readdirSync, readSync, statSync } from 'node:fs'
import { InputError } from './manifest.ts'

export const fileMiBMax = 8
const fileBytesMax = fileMiBMax * 2 ** 20

const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'no such file or folder',
  ENOTDIR: 'no such file or folder',
  EACCES: 'permission denied',
  EISDIR: 'this is a folder, not a file',
  ELOOP: 'too many levels of symbolic links',
}

function onPath<T>(path: string, work: () => T): T {
  try {
    return work()
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw code ? new InputError(`${path}: ${reasons[code] ?? `cannot be read (${code})`}`) : error
  }
}

const tooLarge = (name: string): InputError => new InputError(`${name}: larger than the limit of ${fileMiBMax} MiB`)

/** Reads in parts, because a pipe, as from `<(command)`, has no size. Throws InputError. */
export function readFile(path: string): Uint8Array {
  return onPath(path, () => {
    const descriptor = openSync(path, 'r')
    try {
      const parts: Uint8Array[] = []
      for (let length = 0; length <= fileBytesMax;) {
        const part = Buffer.allocUnsafe(65_536)
        const count = readSync(descriptor, part)
        if (count === 0) return Buffer.concat(parts)
        parts.push(part.subarray(0, count))
        length += count
      }
      throw tooLarge(path)
    } finally {
      closeSync(descriptor)
    }
  })
}

export async function readStream(stream: AsyncIterable<Uint8Array>, name: string): Promise<Uint8Array> {
  const parts: Uint8Array[] = []
  let length = 0
  for await (const part of stream) {
    if ((length += part.length) > fileBytesMax) throw tooLarge(name)
    parts.push(part)
  }
  return Buffer.concat(parts)
}

export function kindOfPath(path: string): 'file' | 'folder' | undefined {
  try {
    return statSync(path).isDirectory() ? 'folder' : 'file'
  } catch {
    return undefined
  }
}

/** Sorted, since file systems differ in their order. */
const listFolder = (path: string): string[] => onPath(path, () => readdirSync(path).sort())

/** How the readers get at files. Each function may throw InputError. */
export interface LocalFiles {
  readonly read: (path: string) => Uint8Array
  readonly kindOf: (path: string) => 'file' | 'folder' | undefined
  readonly list: (path: string) => string[]
}

export const hostFiles: LocalFiles = { read: readFile, kindOf: kindOfPath, list: listFolder }
