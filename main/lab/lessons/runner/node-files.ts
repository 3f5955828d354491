import type { RunCommand } from '../../../cluster/console/run-command.ts'
import { editableText, type EditableText } from '../../host/editable-text.ts'
import { LabUsageError } from '../../errors/usage-error.ts'

const bytesMax = 64 * 1024
const tooLarge = `it is larger than ${bytesMax / 1024} KiB, so edit it in the terminal`
/** In base64, this fits into the output that a command keeps. */
const chunkBytes = 11_000

/** The Editor's access to files on a lesson's first node. It leaves the clock alone. */
export class NodeFiles {
  readonly #run: RunCommand

  constructor(run: RunCommand) {
    this.#run = run
  }

  /** A file that does not exist is empty. */
  async read(path: string): Promise<string> {
    return (await this.#decode(path)).text
  }

  /** Refuses if the file no longer holds `base`, the text that the edit started from. */
  async write(path: string, text: string, base: string): Promise<void> {
    const existing = await this.#decode(path)
    if (existing.text !== base && existing.text !== text) {
      throw new LabUsageError(`${path} changed on the node during your edit. Copy what you need, and choose Discard.`)
    }
    const bytes = existing.encode(text)
    if (bytes.length > bytesMax) throw new LabUsageError(`${path}: ${tooLarge}`)
    await this.#bash('mkdir -p "${1%/*}/" && echo "$2" | base64 -d > "$1"', path, bytes.toString('base64'))
  }

  async #decode(path: string): Promise<EditableText> {
    const script = `[ -e "$1" ] || exit 0
      [ -f "$1" ] || { echo it is not a regular file; exit 1; }
      tail -c "+$2" "$1" | head -c ${chunkBytes} | base64`
    let bytes = Buffer.alloc(0)
    for (let count = chunkBytes; count === chunkBytes;) {
      const chunk = Buffer.from(await this.#bash(script, path, `${bytes.length + 1}`), 'base64')
      bytes = Buffer.concat([bytes, chunk])
      count = chunk.length
      if (bytes.length > bytesMax) throw new LabUsageError(`${path}: ${tooLarge}`)
    }
    try {
      return editableText(bytes)
    } catch (cause) {
      throw new LabUsageError(`${path}: ${(cause as Error).message}`)
    }
  }

  async #bash(script: string, path: string, argument: string): Promise<string> {
    const argv = ['bash', '-c', script, 'bash', path, argument]
    const { exitCode, output } = await this.#run({ machine: '', argv, fast: false })
    if (exitCode !== 0) throw new LabUsageError(`${path}: ${output.trim() || 'the node is down'}`)
    return output
  }
}
