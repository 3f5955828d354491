import type { HostReadings } from '../../../kernel/host-readings.ts'
import { FileError } from '../../../node/file-error.ts'
import type { FileSystem } from '../../../node/runtime/files/file-system.ts'
import { absolutePath } from '../../../node/runtime/files/path.ts'

/** Reading these can change the simulation. */
const kernelFiles = /^\/(?:proc|dev|sys)(?:\/|$)/
const fileBytesMax = 256 * 1024

/** Reads a node's files without a trace in the run's recording. What cannot be read counts as missing. */
export class NodeFiles {
  readonly cwd: string
  readonly #files: FileSystem
  readonly #readings: HostReadings
  readonly #onRead: (bytes: Uint8Array) => void

  constructor(files: FileSystem, readings: HostReadings, cwd: string, onRead: (bytes: Uint8Array) => void) {
    this.#onRead = onRead
    this.#files = files
    this.#readings = readings
    this.cwd = cwd
  }

  kindOf(path: string): 'file' | 'folder' | undefined {
    return this.#look(path, (at) => (this.#files.get(at).kind === 'directory' ? 'folder' : 'file'))
  }

  /** Also undefined for a file that is too large to examine. */
  read(path: string): Uint8Array | undefined {
    const bytes = this.#look(path, (at) => {
      const inode = this.#files.get(at)
      return inode.kind === 'file' && inode.size <= fileBytesMax ? this.#files.read(at) : undefined
    })
    if (bytes) this.#onRead(bytes)
    return bytes
  }

  realPath(path: string): string | undefined {
    return this.#look(path, (at) => this.#files.realPath(at))
  }

  list(path: string): string[] {
    return this.#look(path, (at) => this.#files.list(at)) ?? []
  }

  #look<T>(path: string, look: (absolute: string) => T): T | undefined {
    const absolute = absolutePath(this.cwd, path)
    if (kernelFiles.test(absolute)) return undefined
    try {
      return this.#readings.peek(() => (kernelFiles.test(this.#files.realPath(absolute)) ? undefined : look(absolute)))
    } catch (error) {
      if (error instanceof FileError) return undefined
      throw error
    }
  }
}
