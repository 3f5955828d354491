import { FileError } from '../../../node/file-error.ts'
import type { FileSystem } from '../../../node/runtime/files/file-system.ts'
import type { ImageCatalogue } from '../../../node/runtime/images/catalogue.ts'
import type { ImageStore } from '../../../node/runtime/images/image-store.ts'
import type { ImageManifest } from '../../../node/runtime/images/image.ts'
import { parseReference, repositoryOf } from '../../../node/runtime/images/reference.ts'
import { fieldsOf, jsonFields } from '../../../node/runtime/images/remote/oci-documents.ts'
import { layoutFiles, readLayout, type NamedImage } from './archive.ts'
import { exportImage, jsonBytes, type OciImage } from './oci-image.ts'
import { unpackImage } from './unpack.node.ts'

/** Lists the names of built-in images, which need no blobs. */
const builtInFile = 'built-in.json'

interface BuiltInImage {
  readonly image: string
  readonly names: readonly string[]
}

/**
 * An image store, with the OCI form of its built and loaded images. Those, and the names that a user gave to others,
 * are also saved in a directory of the node, because no registry has them when the lab is reopened.
 */
export class LocalImages {
  readonly store: ImageStore
  readonly catalogue: ImageCatalogue
  /** Called with each name that a command gives to an image, or takes from it. */
  readonly nameListeners = new Set<(name: string) => void>()
  readonly #files: FileSystem
  readonly #directory: string
  readonly #sources = new Map<string, OciImage>()
  /** Catalogue and downloaded images that a command pulled or tagged, by ID. `exported` is set on first use. */
  readonly #pulled = new Map<string, { readonly image: ImageManifest; exported?: OciImage }>()
  /** Set during this class's own changes to the store, which it saves itself. */
  #isChanging = false

  constructor(store: ImageStore, catalogue: ImageCatalogue, files: FileSystem, directory: string) {
    this.store = store
    this.catalogue = catalogue
    this.#files = files
    this.#directory = directory
    store.onChange = () => this.#saveOutsideChange()
  }

  /** Loads the saved images. Runs outside virtual time. */
  async restore(): Promise<void> {
    const read = (path: string): Uint8Array | undefined => {
      const inode = this.#files.find(`${this.#directory}/${path}`)
      return inode?.kind === 'file' ? inode.bytes() : undefined
    }
    this.#isChanging = true
    try {
      if (read('index.json'))
        for (const { names, image } of readLayout(read, Infinity)) this.#name(await this.unpack(image), names, true)
      const builtIn = read(builtInFile)
      if (builtIn) this.#restoreBuiltIn(builtIn)
    } finally {
      this.#isChanging = false
    }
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
    this.#change(() => this.#name(image, names, imported))
    this.#announce(names)
  }

  /** Adds an image of another store, with the same ID. */
  copyFrom(other: LocalImages, image: ImageManifest, names: readonly string[]): void {
    const source = other.sourceOf(image)
    if (source) this.#sources.set(image.id, source)
    this.add(image, names, source !== undefined)
  }

  /** Replaces the image's names. If none remain, removes the image. */
  keepNames(image: ImageManifest, names: readonly string[]): void {
    const before = this.store.status(image.id)?.repoTags ?? []
    this.#change(() => {
      this.store.remove(image.id)
      if (names.length > 0) this.#name(image, names)
      else this.#sources.delete(image.id)
    })
    this.#announce(before.filter((name) => !names.includes(name)))
  }

  #announce(names: readonly string[]): void {
    for (const listener of this.nameListeners) for (const name of names) listener(name)
  }

  #change(change: () => void): void {
    this.#isChanging = true
    try {
      change()
    } finally {
      this.#isChanging = false
    }
    this.#save()
  }

  /** The runtime changes its store too: for crictl, a pod's pull, or the kubelet's garbage collection. */
  #saveOutsideChange(): void {
    if (this.#isChanging) return
    try {
      this.#save()
    } catch (error) {
      // A full node must still be able to remove images. The next change saves again.
      if (!(error instanceof FileError)) throw error
    }
  }

  #restoreBuiltIn(bytes: Uint8Array): void {
    const { images } = jsonFields(bytes)
    if (!Array.isArray(images)) throw new Error(`${builtInFile} is damaged`)
    const isName = (name: unknown): name is string => typeof name === 'string' && parseReference(name) !== undefined
    for (const { image, names } of images.map(fieldsOf)) {
      const found = isName(image) && this.catalogue.find(parseReference(image)!)
      if (!found || !Array.isArray(names) || !names.every(isName))
        throw new Error(`${builtInFile} names the unknown image ${JSON.stringify(image)}`)
      this.#name(found, names)
    }
  }

  #name(image: ImageManifest, names: readonly string[], imported = false): void {
    if (!this.sourceOf(image) && !this.#pulled.has(image.id)) this.#pulled.set(image.id, { image })
    if (names.length === 0) this.store.add(image, `${image.repository}@${image.digest}`)
    for (const name of names) {
      const reference = parseReference(name)!
      // A catalogue image keeps its name, which identifies its base.
      const named = this.sourceOf(image) && { repository: repositoryOf(reference), tag: reference.tag ?? '' }
      this.store.add({ ...image, ...named }, name, imported)
    }
  }

  #contents(): { readonly images: NamedImage[]; readonly builtIn: BuiltInImage[] } {
    const images: NamedImage[] = []
    const builtIn: BuiltInImage[] = []
    for (const id of this.#pulled.keys()) if (!this.store.find(id)) this.#pulled.delete(id)
    for (const { id, repoTags: names } of this.store.list()) {
      const source = this.#sources.get(id)
      if (source) images.push({ names, image: source })
      const pulled = this.#pulled.get(id)
      if (source || !pulled) continue
      const { repository, tag, digest, placeholderReason } = pulled.image
      const own = `${repository}:${tag}`
      const image = [own, `${own}@${digest}`, `${repository}@${digest}`].find((name) => {
        const reference = parseReference(name)
        return reference && this.catalogue.find(reference)?.id === id
      })
      // A downloaded image is pulled again under its own name, so only other names need a copy.
      const given = names.filter((name) => name !== own)
      if (image) builtIn.push({ image, names })
      else if (given.length > 0 && placeholderReason === undefined)
        images.push({ names: given, image: (pulled.exported ??= exportImage(pulled.image)) })
    }
    return { images, builtIn }
  }

  #save(): void {
    const { images, builtIn } = this.#contents()
    if (images.length + builtIn.length === 0 && !this.#files.exists(this.#directory)) return
    const layout = layoutFiles(images).set(builtInFile, jsonBytes({ images: builtIn }))
    const blobs = `${this.#directory}/blobs/sha256`
    this.#files.makeDirectory(blobs, { parents: true })
    for (const [name, bytes] of layout) {
      const path = `${this.#directory}/${name}`
      const isNew = !this.#files.exists(path)
      try {
        if (isNew || !name.startsWith('blobs/')) this.#files.write(path, bytes)
      } catch (error) {
        // A failed write (disk full) leaves a new file empty, and an existing one as it was.
        if (error instanceof FileError && isNew && this.#files.exists(path)) this.#files.remove(path)
        throw error
      }
    }
    for (const name of this.#files.list(blobs))
      if (!layout.has(`blobs/sha256/${name}`)) this.#files.remove(`${blobs}/${name}`, { recursive: true })
  }
}
