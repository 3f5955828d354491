import { open } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { archiveLimits } from '../../../preload/contract/checkpoints.ts'
import { chunkBytes } from '../../../preload/contract/files.ts'
import { createTemporaryFolder, removeTemporaryFolder } from '../store/temporary-folder.ts'
import { LabUsageError } from '../errors/usage-error.ts'

/** The temporary file on its way to or from the window. A new transfer replaces an abandoned one. */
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
    if (!this.#folder || basename(this.#folder) !== id) throw new LabUsageError('another export or import has started')
    return join(this.#folder, 'lab.orrery')
  }

  async append(id: string, base64: string): Promise<void> {
    const file = await open(this.path(id), 'a')
    try {
      if ((await file.stat()).size > archiveLimits.bytes) throw new LabUsageError('the file is too large')
      await file.appendFile(base64, 'base64')
    } finally {
      await file.close()
    }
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
