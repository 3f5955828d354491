import type { FileSystem } from '../files/file-system.ts'
import { baseName } from '../files/path.ts'
import { isKernelPath, unsimulatedFile } from '../files/unsimulated-files.ts'
import type { ProcessContext } from './program.ts'

const rememberedMax = 64
const saysMissing = /no such file or directory|not found|nonexistent|does not exist/i

/**
 * Tells a process's user about files that a real node has and a simulated one lacks. It watches the lookups and error
 * messages of every program, so that none needs to know about such files.
 */
export class MissingFileNotes {
  readonly #process: Pick<ProcessContext, 'notSimulated'>
  /** By the last name in a path that was looked up: the file or directory that is not simulated. */
  readonly #missing = new Map<string, string>()

  constructor(process: Pick<ProcessContext, 'notSimulated'>) {
    this.#process = process
  }

  /** Outside /proc and /sys the process may be about to create the file, so the note waits for an error. */
  onLookup(files: FileSystem, path: string): void {
    const missing = unsimulatedFile(files, path)
    if (this.#missing.size >= rememberedMax) this.#missing.clear()
    if (missing === undefined) return void this.#missing.delete(baseName(path))
    this.#missing.set(baseName(path), missing)
    if (isKernelPath(path)) this.#note(missing)
  }

  /** Returns whether a note takes the place of this error message. One with several lines is kept. */
  replaces(message: string): boolean {
    if (this.#missing.size === 0 || !saysMissing.test(message)) return false
    const words = message.split(/[\s/:'"‘’]+/)
    const named = [...this.#missing].filter(([name]) => words.includes(name))
    for (const [, missing] of named) this.#note(missing)
    return named.length > 0 && !message.trimEnd().includes('\n')
  }

  #note(file: string): void {
    this.#process.notSimulated(`the file ${file}`, 'a real system has it, and this one does not', {
      manual: 'images.md#kernel-files',
      fatal: true,
    })
  }
}
