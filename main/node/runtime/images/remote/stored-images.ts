import type { DeferredWrite, Disk } from '../../../../kernel/disk.ts'
import { fieldsOf, isDigest, jsonFields } from './oci-documents.ts'

interface StoredImage {
  /** The digest of the manifest or index that the name resolved to. */
  readonly digest: string
  readonly blobs: readonly string[]
}

const indexPath = 'index.json'
const blobFolder = 'blobs/sha256/'
const blobPath = (digest: string): string => blobFolder + digest.slice('sha256:'.length)

const storedBytesMax = 256 * 1024 ** 2

/** A lab's downloaded images, as the blobs that registries sent, and the names that run as placeholders.
 *  The disk may come from an imported lab, so readers verify every blob. */
export class StoredImages {
  readonly #disk: Disk
  readonly #bytesMax: number
  /** By reference, the most recently downloaded last. */
  readonly #images = new Map<string, StoredImage>()
  readonly #placeholders = new Set<string>()
  /** Files that the disk has refused so far, by path. The index comes last. */
  readonly #unwritten = new Map<string, Uint8Array>()
  readonly #deferred: DeferredWrite = { write: () => this.#write() }

  constructor(disk: Disk, bytesMax = storedBytesMax) {
    this.#disk = disk
    this.#bytesMax = bytesMax
    const bytes = disk.read(indexPath)
    if (!bytes) return
    const { images, placeholders } = jsonFields(bytes)
    if (!Array.isArray(images) || !Array.isArray(placeholders)) {
      disk.quarantine(indexPath, 'damaged list of downloaded images; they are downloaded again')
      return
    }
    for (const { name, digest, blobs } of images.map(fieldsOf))
      if (typeof name === 'string' && isDigest(digest) && Array.isArray(blobs))
        this.#images.set(name, { digest, blobs: blobs.filter(isDigest) })
    for (const name of placeholders) if (typeof name === 'string') this.#placeholders.add(name)
  }

  digestOf(name: string): string | undefined {
    return this.#images.get(name)?.digest
  }

  blob(digest: string): Uint8Array | undefined {
    return this.#unwritten.get(blobPath(digest)) ?? this.#disk.read(blobPath(digest))
  }

  discard(digest: string): void {
    this.#disk.quarantine(blobPath(digest), 'damaged part of a downloaded image; it is downloaded again')
  }

  /** Removes the oldest images if the store would be too large. */
  add(name: string, digest: string, blobs: ReadonlyMap<string, Uint8Array>): void {
    const absent = [...blobs].filter(([each]) => !this.blob(each))
    if (absent.length === 0 && this.digestOf(name) === digest) return
    this.#images.delete(name)
    this.#images.set(name, { digest, blobs: [...blobs.keys()] })
    const used = (): Set<string> => new Set([...this.#images.values()].flatMap((image) => image.blobs))
    const sizeOf = (each: string): number => (blobs.get(each) ?? this.blob(each))?.length ?? 0
    for (const oldest of this.#images.keys()) {
      if (oldest === name || [...used()].reduce((sum, each) => sum + sizeOf(each), 0) <= this.#bytesMax) break
      this.#images.delete(oldest)
    }
    const kept = new Set([...used()].map(blobPath))
    for (const path of this.#disk.list(blobFolder)) if (!kept.has(path)) this.#disk.remove(path)
    for (const path of this.#unwritten.keys()) if (!kept.has(path)) this.#unwritten.delete(path)
    this.#save(absent.map(([each, bytes]) => [blobPath(each), bytes]))
  }

  /** `name` is a repository or a whole reference. */
  isPlaceholder(name: string): boolean {
    return this.#placeholders.has(name)
  }

  setPlaceholder(name: string, chosen: boolean): void {
    if (chosen === this.isPlaceholder(name)) return
    if (chosen) this.#placeholders.add(name)
    else this.#placeholders.delete(name)
    this.#save([])
  }

  /** A failed write is reported and retried, and the lab continues with the image in memory. */
  #save(files: readonly (readonly [path: string, bytes: Uint8Array])[]): void {
    const images = [...this.#images].map(([name, image]) => ({ name, ...image }))
    const index = new TextEncoder().encode(JSON.stringify({ images, placeholders: [...this.#placeholders] }))
    this.#unwritten.delete(indexPath)
    for (const [path, bytes] of [...files, [indexPath, index] as const]) this.#unwritten.set(path, bytes)
    try {
      this.#write()
    } catch (error) {
      this.#report(error)
      this.#disk.defer(this.#deferred, 'command-output')
    }
  }

  #write(): void {
    for (const [path, bytes] of this.#unwritten) {
      this.#disk.write(path, bytes)
      this.#disk.persist(path).catch((error: unknown) => this.#report(error))
      this.#unwritten.delete(path)
    }
  }

  #report(error: unknown): void {
    this.#disk.report(`cannot store an image: ${(error as Error).message}`)
  }
}
