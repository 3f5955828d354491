import type { CriImage } from '../../../../preload/contract/topics/node.ts'
import { CriError, type ImageStatus } from '../../cri.ts'
import type { ImageManifest } from './image.ts'
import type { Registries } from './registry.ts'
import { canonicalReference, parseReference } from './reference.ts'

interface StoredImage {
  readonly manifest: ImageManifest
  readonly imported: boolean
  readonly tags: Set<string>
  readonly digests: Set<string>
  pulledAt?: number
}

/** The images on one node, and the layers that they share. */
export class ImageStore {
  /** Called after an image was added, named or removed. */
  onChange: (() => void) | undefined
  #images = new Map<string, StoredImage>()
  #byName = new Map<string, string>()
  #layers = new Map<string, { readonly sizeBytes: number; users: number }>()
  /** Whether the maps are shared with another store, and must be copied before a change. */
  #isShared = false
  /** Kept until the next change, so that the history's records share them. */
  readonly #details = new Map<StoredImage, CriImage>()

  get isEmpty(): boolean {
    return this.#images.size === 0
  }

  /** Shares the contents of a store that no longer changes. */
  share(template: ImageStore): void {
    this.#images = template.#images
    this.#byName = template.#byName
    this.#layers = template.#layers
    this.#isShared = true
  }

  #unshare(): void {
    this.#details.clear()
    if (!this.#isShared) return
    this.#isShared = false
    const copy = (image: StoredImage): StoredImage => ({
      ...image,
      tags: new Set(image.tags),
      digests: new Set(image.digests),
    })
    this.#images = new Map([...this.#images].map(([id, image]) => [id, copy(image)]))
    this.#byName = new Map(this.#byName)
    this.#layers = new Map([...this.#layers].map(([digest, layer]) => [digest, { ...layer }]))
  }

  /** The size of the image's layers that this node does not have yet. */
  missingBytes(manifest: ImageManifest): number {
    let sum = 0
    for (const layer of manifest.layers) if (!this.#layers.has(layer.digest)) sum += layer.sizeBytes
    return sum
  }

  /** Adds an image under the requested name. `imported` means that it came from an archive, not a pull. */
  add(manifest: ImageManifest, name: string, imported = false): void {
    this.#unshare()
    let image = this.#images.get(manifest.id)
    if (!image) {
      this.#images.set(manifest.id, (image = { manifest, imported, tags: new Set(), digests: new Set() }))
      for (const layer of manifest.layers) {
        const known = this.#layers.get(layer.digest)
        if (known) known.users++
        else this.#layers.set(layer.digest, { sizeBytes: layer.sizeBytes, users: 1 })
      }
    }
    const digest = `${manifest.repository}@${manifest.digest}`
    image.digests.add(digest)
    this.#byName.set(digest, manifest.id)
    if (!name.includes('@')) {
      const before = this.#byName.get(name)
      if (before !== undefined && before !== manifest.id) this.#images.get(before)?.tags.delete(name)
      image.tags.add(name)
      this.#byName.set(name, manifest.id)
    }
    this.onChange?.()
  }

  addPulled(manifest: ImageManifest, name: string, time: number): void {
    this.add(manifest, name)
    this.#images.get(manifest.id)!.pulledAt = time
    this.#details.clear()
  }

  /** Finds an image by tag, digest, ID or ID prefix (`sha256:` is optional). */
  find(image: string): ImageManifest | undefined {
    return this.#find(image)?.manifest
  }

  status(image: string): ImageStatus | undefined {
    const stored = this.#find(image)
    return stored && statusOf(stored)
  }

  list(): ImageStatus[] {
    return [...this.#images.values()].map(statusOf)
  }

  /** For the dashboard: each image with its origin and layers. */
  details(): CriImage[] {
    return [...this.#images.values()].map((stored) => this.#detailOf(stored))
  }

  detail(image: string): CriImage | undefined {
    const stored = this.#find(image)
    return stored && this.#detailOf(stored)
  }

  #detailOf(stored: StoredImage): CriImage {
    const detail = this.#details.get(stored) ?? {
      ...statusOf(stored),
      origin: originOf(stored),
      ...(stored.pulledAt !== undefined && { pulledAt: stored.pulledAt }),
      layers: stored.manifest.layers.map(({ digest, sizeBytes, entries }) => ({
        digest,
        sizeBytes,
        entries: entries?.length,
        users: this.#layers.get(digest)!.users,
      })),
    }
    this.#details.set(stored, detail)
    return detail
  }

  /** Removes an image and all its names. */
  remove(image: string): void {
    this.#unshare()
    const stored = this.#find(image)
    if (!stored) return
    this.#images.delete(stored.manifest.id)
    for (const name of [...stored.tags, ...stored.digests]) this.#byName.delete(name)
    for (const layer of stored.manifest.layers) {
      const known = this.#layers.get(layer.digest)
      if (known && --known.users === 0) this.#layers.delete(layer.digest)
    }
    this.onChange?.()
  }

  /** The total size of all layers. */
  get usedBytes(): number {
    let sum = 0
    for (const layer of this.#layers.values()) sum += layer.sizeBytes
    return sum
  }

  #find(image: string): StoredImage | undefined {
    const byId = this.#images.get(image.startsWith('sha256:') ? image : `sha256:${image}`)
    if (byId) return byId
    if (/^[0-9a-f]{6,64}$/.test(image)) {
      for (const [id, stored] of this.#images) if (id.startsWith(`sha256:${image}`)) return stored
    }
    const reference = parseReference(image)
    if (!reference) return undefined
    const id = this.#byName.get(canonicalReference(reference))
    return id === undefined ? undefined : this.#images.get(id)
  }
}

function originOf({ manifest, imported }: StoredImage): CriImage['origin'] {
  if (imported) return 'imported'
  if (manifest.placeholder) return 'placeholder'
  if (manifest.foreign) return 'registry'
  return manifest.layers.some(({ entries }) => entries) ? 'spec' : 'catalogue'
}

function statusOf(stored: StoredImage): ImageStatus {
  return {
    id: stored.manifest.id,
    repoTags: [...stored.tags],
    repoDigests: [...stored.digests],
    sizeBytes: stored.manifest.sizeBytes,
    user: stored.manifest.config.user,
  }
}

/** A lab's nodes all start with the same images. */
const templates = new WeakMap<readonly string[], ImageStore>()

/** Puts images on a node as if they had been pulled before it started. Throws when the catalogue lacks one. */
export function preload(store: ImageStore, registries: Registries, images: readonly string[]): void {
  if (!store.isEmpty) return addAll(store, registries, images)
  let template = templates.get(images)
  if (!template) {
    template = new ImageStore()
    addAll(template, registries, images)
    templates.set(images, template)
  }
  store.share(template)
}

function addAll(store: ImageStore, registries: Registries, images: readonly string[]): void {
  for (const image of images) {
    const reference = parseReference(image)
    if (!reference) throw new Error(`preloaded image ${image}: invalid reference format`)
    store.add(registries.resolve(reference), canonicalReference(reference))
  }
}

/** Parses a reference, or throws containerd's error. */
export function requireReference(image: string): NonNullable<ReturnType<typeof parseReference>> {
  const reference = parseReference(image)
  if (!reference)
    throw new CriError('InvalidArgument', `failed to parse image reference "${image}": invalid reference format`)
  return reference
}
