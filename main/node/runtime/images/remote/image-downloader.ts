import type { Kernel } from '../../../../kernel/kernel.ts'
import type { ImageCatalogue } from '../catalogue.ts'
import { sha256Digest, type ImageLayer, type ImageManifest } from '../image.ts'
import { LayerError } from '../layers.ts'
import { canonicalReference, repositoryOf, type ImageReference } from '../reference.ts'
import { mayHideSystem, recogniseBase } from './base-recognition.ts'
import { FailedPulls } from './failed-pulls.ts'
import { foreignImage } from './foreign-image.ts'
import type { LayerLimits, LayerReader, ReadLayer } from './layer-reader.ts'
import { documentBytesMax, readConfig, readManifest, type Descriptor, type OciManifest } from './oci-documents.ts'
import { PullFailure } from './pull-failure.ts'
import { digestMismatch, RegistryClient, type Fetch } from './registry-client.ts'
import type { StoredImages } from './stored-images.ts'

const mebibyte = 1024 ** 2

export const pullLimits = {
  /** The compressed size of one layer. */
  layerBytes: 16 * mebibyte,
  imageBytes: 32 * mebibyte,
  /** The unpacked size of one image. */
  unpackedBytes: 96 * mebibyte,
  entries: 50_000,
  /** The total for all layers that a running lab keeps in memory, packed and unpacked. */
  labBytes: 512 * mebibyte,
  /** A layer that exceeds `unpackedBytes` at this compression ratio is a decompression bomb, and fails the pull. */
  bombRatio: 100,
} as const

type ImageLimits = Readonly<Record<'layerBytes' | 'imageBytes' | 'unpackedBytes', number>>

/** Whatever a lab can build and push, it can also pull. */
export const builtImageLimits: ImageLimits = {
  layerBytes: 32 * mebibyte,
  imageBytes: 64 * mebibyte,
  unpackedBytes: 128 * mebibyte,
}

/** Pods of one rollout share a lookup, which spares the user's rate limit. */
const lookupValidMs = 5_000
export const indexDepthMax = 3
const labIsFull = `this lab's images fill their ${pullLimits.labBytes / mebibyte} MiB of memory`

export interface DownloaderOptions {
  readonly kernel: Kernel
  readonly catalogue: ImageCatalogue
  readonly fetch: Fetch
  readonly readLayer: LayerReader
}

/** One pull's blobs by digest. They are stored only if the whole image is valid. */
type Blobs = Map<string, Uint8Array>

interface UnpackedImage {
  readonly image: ImageManifest
  readonly blobs: Blobs
}

/** Pulls images from registries for all nodes of a lab. */
export class ImageDownloader {
  readonly #options: DownloaderOptions
  readonly #client: RegistryClient
  readonly #stored: StoredImages
  readonly #pulls = new Map<string, Promise<ImageManifest>>()
  /** By `repository@digest`. */
  readonly #images = new Map<string, UnpackedImage>()
  readonly #failed = new FailedPulls()
  #heldBytes = 0

  constructor(options: DownloaderOptions, stored: StoredImages) {
    this.#options = options
    this.#stored = stored
    this.#client = new RegistryClient(options.fetch)
  }

  /** Rejects with PullFailure. */
  pull(reference: ImageReference): Promise<ImageManifest> {
    const name = canonicalReference(reference)
    let pull = this.#pulls.get(name)
    if (!pull) {
      const forget = (): void => void this.#pulls.delete(name)
      this.#pulls.set(name, (pull = this.#pull(reference, name)))
      pull.then(() => this.#options.kernel.schedule(lookupValidMs, forget), forget)
    }
    return pull
  }

  /**
   * Pulls from a registry in the lab. It is contacted every time, because it checks the password and its tags move. Its
   * volume has the blobs, so only the name is stored. Rejects with PullFailure.
   */
  async pullFromLab(client: RegistryClient, reference: ImageReference): Promise<ImageManifest> {
    const top = await client.manifest(reference, reference.digest)
    const digest = sha256Digest(top)
    const { image } = await this.#unpacked(client, reference, digest, top, new Map())
    this.#stored.add(repositoryOf(reference), digest, new Map())
    return image
  }

  async #pull(reference: ImageReference, name: string): Promise<ImageManifest> {
    const stored = this.#stored.digestOf(name)
    const isNew = stored === undefined && !this.#failed.has(name)
    if (reference.digest !== undefined || isNew) return this.#image(reference, reference.digest)
    try {
      return await this.#image(reference, await this.#client.currentDigest(reference))
    } catch (error) {
      // A lab that has the image keeps working without the registry.
      const isDown = error instanceof PullFailure && (error.kind === 'unreachable' || error.kind === 'unavailable')
      if (isDown && stored !== undefined) return this.#image(reference, stored)
      throw error
    }
  }

  async #image(reference: ImageReference, wanted: string | undefined): Promise<ImageManifest> {
    const blobs: Blobs = new Map()
    const top = await this.#manifest(this.#client, reference, wanted, blobs)
    const digest = wanted ?? sha256Digest(top)
    const name = canonicalReference(reference)
    const permanent = this.#failed.permanentFailure(name, digest)
    if (permanent) throw permanent
    try {
      const known = await this.#unpacked(this.#client, reference, digest, top, blobs)
      this.#failed.succeeded(name, digest)
      this.#stored.add(name, digest, known.blobs)
      return known.image
    } catch (failure) {
      if (failure instanceof PullFailure) this.#failed.add(name, { digest, failure, blobs })
      throw failure
    }
  }

  async #unpacked(
    client: RegistryClient,
    reference: ImageReference,
    digest: string,
    top: Uint8Array,
    blobs: Blobs,
  ): Promise<UnpackedImage> {
    const key = `${repositoryOf(reference)}@${digest}`
    let known = this.#images.get(key)
    if (!known) {
      let manifest = readManifest(top)
      for (let depth = 0; 'digest' in manifest; depth++) {
        if (depth === indexDepthMax) throw new PullFailure('invalid', 'invalid manifest: indexes are nested too deeply')
        manifest = readManifest(await this.#manifest(client, reference, manifest.digest, blobs))
      }
      known = { image: await this.#assemble(client, reference, digest, manifest, blobs), blobs }
      this.#images.set(key, known)
    }
    return known
  }

  async #manifest(
    client: RegistryClient,
    reference: ImageReference,
    digest: string | undefined,
    blobs: Blobs,
  ): Promise<Uint8Array> {
    const bytes = (digest && this.#storedDocument(digest)) || (await client.manifest(reference, digest))
    blobs.set(digest ?? sha256Digest(bytes), bytes)
    return bytes
  }

  #storedDocument(digest: string): Uint8Array | undefined {
    const kept = this.#failed.blob(digest)
    if (kept && sha256Digest(kept) === digest) return kept
    const bytes = this.#stored.blob(digest)
    if (!bytes || (bytes.length <= documentBytesMax && sha256Digest(bytes) === digest)) return bytes
    this.#stored.discard(digest)
    return undefined
  }

  async #assemble(
    client: RegistryClient,
    reference: ImageReference,
    digest: string,
    manifest: OciManifest,
    blobs: Blobs,
  ): Promise<ImageManifest> {
    const id = manifest.config.digest
    if (manifest.config.size > documentBytesMax) throw new PullFailure('invalid', 'invalid image config: too large')
    const bytes = this.#storedDocument(id) ?? (await client.blob(reference, manifest.config))
    if (sha256Digest(bytes) !== id) throw digestMismatch(id)
    blobs.set(id, bytes)
    const document = readConfig(bytes)
    const base = recogniseBase(document, manifest.layers.length)
    const layers: ImageLayer[] = manifest.layers.map((layer) => ({ digest: layer.digest, sizeBytes: layer.size }))
    const imageLimits = base?.exact ? builtImageLimits : pullLimits
    const labRoom = pullLimits.labBytes - this.#heldBytes
    const used = { downloaded: 0, unpacked: 0, entries: 0 }
    let omitted: string | undefined
    // From the top down, because an application's own files come last.
    for (let index = layers.length - 1; index >= (base?.layers ?? 0); index--) {
      const layer = manifest.layers[index]!
      const limits = {
        bytes: Math.min(imageLimits.unpackedBytes, labRoom) - used.unpacked,
        entries: pullLimits.entries - used.entries,
      }
      const skipped =
        labRoom < used.downloaded + layer.size ? labIsFull : reasonToSkip(layer, used.downloaded, imageLimits)
      if (!skipped) used.downloaded += layer.size
      const read = skipped ?? (await this.#layer(client, reference, layer, limits, imageLimits, blobs))
      if (typeof read === 'string') {
        omitted ??= `a layer of ${sizeText(layer.size)} was left out, because ${read}`
        // Unpacking has reached a limit, and could do so again for every layer below.
        if (!skipped) break
      } else {
        used.unpacked += read.unpackedBytes
        used.entries += read.entries.length
        layers[index] = { ...layers[index]!, entries: read.entries }
      }
    }
    try {
      const omittedSystem = omitted !== undefined && (base !== undefined || mayHideSystem(document, layers))
      const parts = { digest, id, config: document.config, base, layers, omitted, omittedSystem }
      const image = foreignImage(this.#options.catalogue, reference, parts)
      this.#heldBytes += used.downloaded + used.unpacked
      return image
    } catch (error) {
      throw error instanceof LayerError
        ? new PullFailure('invalid', `failed to extract layer: ${error.message}`, { reason: 'corrupt' })
        : error
    }
  }

  /** The layer's entries, or why it is left out. */
  async #layer(
    client: RegistryClient,
    reference: ImageReference,
    layer: Descriptor,
    limits: LayerLimits,
    imageLimits: ImageLimits,
    blobs: Blobs,
  ): Promise<Extract<ReadLayer, { entries: unknown }> | string> {
    const stored = this.#stored.blob(layer.digest)
    const blob = stored ?? (await client.blob(reference, layer))
    const read = await this.#onHost(this.#options.readLayer(blob, layer.digest, limits))
    blobs.set(layer.digest, blob)
    if (!('problem' in read)) return read
    const failure = (why: string): PullFailure =>
      new PullFailure('invalid', `failed to extract layer ${layer.digest}: ${why}`, { reason: 'corrupt' })
    if (read.problem === 'damaged') throw failure(read.message)
    if (read.problem === 'digest') {
      if (!stored) throw digestMismatch(layer.digest)
      this.#stored.discard(layer.digest)
      return this.#layer(client, reference, layer, limits, imageLimits, blobs)
    }
    if (read.problem === 'too-many-entries') return `the image has more than ${pullLimits.entries} files`
    if (limits.bytes > pullLimits.unpackedBytes / 2 && limits.bytes > layer.size * pullLimits.bombRatio)
      throw failure(`${sizeText(layer.size)} expand to more than ${sizeText(limits.bytes)} (a decompression bomb)`)
    return pullLimits.labBytes - this.#heldBytes < imageLimits.unpackedBytes
      ? labIsFull
      : `the image unpacks to more than ${sizeText(imageLimits.unpackedBytes)}`
  }

  /** Pauses the simulation during host work, so that the result arrives at the same event in every run. */
  #onHost<T>(work: Promise<T>): Promise<T> {
    const { kernel } = this.#options
    let result: T
    kernel.hold(work.then((value) => (result = value)))
    return new Promise((resolve) => kernel.schedule(0, () => resolve(result)))
  }
}

function reasonToSkip(
  { mediaType, size }: Descriptor,
  downloaded: number,
  { layerBytes, imageBytes }: ImageLimits,
): string | undefined {
  if (!/tar(?:[+.]gzip)?$/.test(mediaType)) return 'only tar and gzip layers are supported'
  if (size > layerBytes) return `the limit is ${sizeText(layerBytes)}`
  if (downloaded + size > imageBytes) return `an image may download ${sizeText(imageBytes)}`
  return undefined
}

const sizeText = (bytes: number): string =>
  bytes < mebibyte ? `${Math.ceil(bytes / 1024)} KiB` : `${Math.ceil(bytes / mebibyte)} MiB`
