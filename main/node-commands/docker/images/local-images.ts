import { FileError } from '../../../node/file-error.ts'
import type { FileSystem } from '../../../node/runtime/files/file-system.ts'
import type { ImageCatalogue } from '../../../node/runtime/images/catalogue.ts'
import type { ImageStore } from '../../../node/runtime/images/image-store.ts'
import type { ImageManifest } from '../../../node/runtime/images/image.ts'
import { parseReference, repositoryOf } from '../../../node/runtime/images/reference.ts'
import { layoutFiles, readLayout } from './archive.ts'
import { exportImage, type OciImage } from './oci-image.ts'
import { unpackImage } from './unpack.node.ts'

/**
 * An image store, with the OCI form of its built and loaded images. Those are also saved in a directory of the node,
 * because no registry has them when the lab is reopened.
 */
export class LocalImages {
  readonly store: ImageStore
  readonly catalogue: ImageCatalogue
  readonly #files: FileSystem
  readonly #directory: string
  readonly #sources = new Map<string, OciImage>()

  constructor(store: ImageStore, catalogue: ImageCatalogue, files: FileSystem, directory: string) {
    this.store = store
    this.catalogue = catalogue
    this.#files = files
    this.#directory = directory
  }

  /** Loads the saved images. Runs outside virtual time. */
  async restore(): Promise<void> {
    const read = (path: string): Uint8Array | undefined => {
      const inode = this.#files.find(`${this.#directory}/${path}`)
      return inode?.kind === 'file' ? inode.bytes() : undefined
    }
    if (!read('index.json')) return
    for (const { names, image } of readLayout(read)) this.#name(await this.unpack(image), names, true)
  }

  /** Unpacks an image outside virtual time. Call `add` to put it in the store. */
  async unpack(source: OciImage): Promise<ImageManifest> {
    const known = this.store.find(source.config.digest)
    const image = known?.digest === source.manifest.digest ? known : await unpackImage(this.catalogue, source)
    this.#sources.set(image.id, source)
    return image
  }

  /** The original OCI form of an image that was built or loaded on this node, or undefined for other images. */
  sourceOf(image: ImageManifest): OciImage | undefined {
    return this.#sources.get(image.id)
  }

  /** Returns an image's OCI form. Throws DockerError. */
  export(image: ImageManifest): OciImage {
    return this.sourceOf(image) ?? exportImage(image)
  }

  add(image: ImageManifest, names: readonly string[], imported = false): void {
    this.#name(image, names, imported)
    this.#save()
  }

  /** Replaces the image's names. If none remain, removes the image. */
  keepNames(image: ImageManifest, names: readonly string[]): void {
    this.store.remove(image.id)
    if (names.length > 0) this.#name(image, names)
    else this.#sources.delete(image.id)
    this.#save()
  }

  #name(image: ImageManifest, names: readonly string[], imported = false): void {
    if (names.length === 0) this.store.add(image, `${image.repository}@${image.digest}`)
    for (const name of names) {
      const reference = parseReference(name)!
      // A catalogue image keeps its name, which identifies its base.
      const named = this.sourceOf(image) && { repository: repositoryOf(reference), tag: reference.tag ?? '' }
      this.store.add({ ...image, ...named }, name, imported)
    }
  }

  #save(): void {
    if (this.#sources.size === 0 && !this.#files.exists(this.#directory)) return
    const images = this.store.list().flatMap(({ id, repoTags }) => {
      const image = this.#sources.get(id)
      return image ? [{ names: repoTags, image }] : []
    })
    const layout = layoutFiles(images)
    const blobs = `${this.#directory}/blobs/sha256`
    this.#files.makeDirectory(blobs, { parents: true })
    for (const [name, bytes] of layout) {
      const path = `${this.#directory}/${name}`
      try {
        if (!name.startsWith('blobs/') || !this.#files.exists(path)) this.#files.write(path, bytes)
      } catch (error) {
        // Remove a partly written file (disk full), because the next save skips blobs that already exist.
        if (error instanceof FileError && this.#files.exists(path)) this.#files.remove(path)
        throw error
      }
    }
    for (const name of this.#files.list(blobs))
      if (!layout.has(`blobs/sha256/${name}`)) this.#files.remove(`${blobs}/${name}`, { recursive: true })
  }
}
