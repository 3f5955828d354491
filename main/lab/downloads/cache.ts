import { createHash, randomUUID } from 'node:crypto'
import { mkdir, readdir, readFile, rename, rm, stat, utimes, writeFile } from 'node:fs/promises'
import { join } from 'node:path'

export interface StoredResponse {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  readonly body: Uint8Array
}

export const cacheBytesMax = 512 * 2 ** 20
/** Small files take a whole block, so this also bounds their number. */
const entryBytesMin = 16 * 2 ** 10
/** Reading the folder after each of a project's thousand packages would take longer than downloading them. */
const recountMs = 5_000

export const sha256 = (data: Uint8Array | string): string => createHash('sha256').update(data).digest('hex')

/** Responses on disk, one file each: a checksum, a line of JSON and the body. The least recently used are evicted.
 *  Processes share the folder, and a damaged or unwritable entry is only a miss. */
export class DownloadCache {
  readonly bytesMax: number
  readonly #folder: string
  /** The folder's size when it was last read, plus what this process has added since. */
  #counted = { bytes: 0, at: -Infinity }

  constructor(folder: string, bytesMax = cacheBytesMax) {
    this.#folder = folder
    this.bytesMax = bytesMax
  }

  async get(key: string): Promise<StoredResponse | undefined> {
    const path = join(this.#folder, sha256(key))
    const file = await readFile(path).catch(() => undefined)
    if (!file || file.toString('latin1', 0, 64) !== sha256(file.subarray(64))) return undefined
    await utimes(path, new Date(), new Date()).catch(() => {})
    const end = file.indexOf('\n')
    const head = JSON.parse(file.toString('utf8', 64, end)) as Omit<StoredResponse, 'body'>
    return { ...head, body: new Uint8Array(file.subarray(end + 1)) }
  }

  async put(key: string, { status, headers, body }: StoredResponse): Promise<void> {
    const content = Buffer.concat([Buffer.from(`${JSON.stringify({ status, headers })}\n`), body])
    if (content.length > this.bytesMax) return
    const temporary = join(this.#folder, `${randomUUID()}.tmp`)
    try {
      await mkdir(this.#folder, { recursive: true, mode: 0o700 })
      await writeFile(temporary, [sha256(content), content], { mode: 0o600 })
      await rename(temporary, join(this.#folder, sha256(key)))
      this.#counted.bytes += Math.max(64 + content.length, entryBytesMin)
      if (this.#counted.bytes > this.bytesMax || performance.now() - this.#counted.at > recountMs) await this.#evict()
    } catch {
      await rm(temporary, { force: true }).catch(() => {})
    }
  }

  async usage(): Promise<number> {
    return (await this.#entries()).reduce((sum, { size }) => sum + size, 0)
  }

  async clear(): Promise<void> {
    for (const { path } of await this.#entries()) await rm(path, { force: true })
  }

  async #evict(): Promise<void> {
    let bytes = 0
    for (const { path, size } of (await this.#entries()).sort((a, b) => b.usedAt - a.usedAt)) {
      bytes += Math.max(size, entryBytesMin)
      if (bytes > this.bytesMax) await rm(path, { force: true })
    }
    this.#counted = { bytes, at: performance.now() }
  }

  async #entries(): Promise<{ path: string; size: number; usedAt: number }[]> {
    const names = await readdir(this.#folder).catch(() => [])
    const entries = names.map(async (name) => {
      const path = join(this.#folder, name)
      const stats = await stat(path).catch(() => undefined)
      return stats?.isFile() ? [{ path, size: stats.size, usedAt: stats.mtimeMs }] : []
    })
    return (await Promise.all(entries)).flat()
  }
}
