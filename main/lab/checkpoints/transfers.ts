import { open } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { chunkBytes } from '../../../preload/contract/files.ts'
import { createTemporaryFolder, removeTemporaryFolder } from '../store/temporary-folder.ts'
import { LabUsageError } from '../errors/usage-error.ts'

/** The temporary file on its way to a browser. A new transfer replaces an abandoned one. */
export class Transfers {
  #folder: string | undefined

  readonly end = (): void => {
    if (this.#folder) removeTemporaryFolder(this.#folder)
    this.#folder = undefined
  }

  begin(): string {
    this.end()
    this.#folder = createTemporaryFolder('orrery-transfer-')
    return basename(this.#folder)
  }

  path(id: string): string {
    if (!this.#folder || basename(this.#folder) !== id) throw new LabUsageError('another export has started')
    return join(this.#folder, 'lab.orrery')
  }

  /** A short chunk is the last, and ends the transfer. */
  async read(id: string, offset: number): Promise<string> {
    const file = await open(this.path(id))
    const buffer = Buffer.alloc(chunkBytes)
    const { bytesRead } = await file.read(buffer, 0, chunkBytes, offset).finally(() => file.close())
    if (bytesRead < chunkBytes) this.end()
    return buffer.toString('base64', 0, bytesRead)
  }
}
