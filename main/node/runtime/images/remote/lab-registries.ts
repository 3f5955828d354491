import type { Disk } from '../../../../kernel/disk.ts'
import type { ImageConfig, ImageManifest } from '../image.ts'
import { canonicalReference, parseReference, repositoryOf, type ImageReference } from '../reference.ts'
import {
  catalogueRegistries,
  PullRefusal,
  type Registries,
  type RegistryAuth,
  type RegistryCaller,
} from '../registry.ts'
import { notDownloaded, placeholderImage } from './foreign-image.ts'
import { ImageDownloader, indexDepthMax, type DownloaderOptions } from './image-downloader.ts'
import { labRegistryClient } from './lab-registry-client.ts'
import { isLabRegistry } from './lab-registry.ts'
import { readConfig, readManifest } from './oci-documents.ts'
import { PullFailure } from './pull-failure.ts'
import { registryOrigin } from './registry-client.ts'
import { StoredImages } from './stored-images.ts'
import { failureIn, withFailure } from '../../../../api/machinery/typed-failure.ts'
import { ifInstalled } from '../../../../kernel/host-advice.ts'

/** What a lab does with an image that its catalogue lacks.
 *  - `ask`: downloads it if the user has agreed, and otherwise fails and offers the remedies.
 *  - `hint`: the same, but the error starts as a registry's would, for lessons that may be about a wrong name.
 *  - `placeholder`: downloads it if it can, and otherwise runs a placeholder.
 *  - `fail`: fails as if its registry did not have it. */
export type UnknownImagePolicy = 'ask' | 'hint' | 'placeholder' | 'fail'

/** A failed pull that the user can remedy. */
export interface MissingImage {
  /** The reference as it was passed to the runtime: `myapp:v1`. */
  readonly image: string
  /** Set if allowing downloads from this origin would help. */
  readonly origin?: string
}

export interface LabRegistriesOptions extends DownloaderOptions {
  readonly policy: UnknownImagePolicy
  /** Called for the first image outside the catalogue, so that labs without one never open the disk. */
  readonly openDisk: () => Disk
}

const missingMax = 500
/** Stored among the placeholders' names. No image can have it. */
const everyImage = '*'

/** Resolves images from the catalogue first, then from registries in the lab, real registries and placeholders. */
export class LabRegistries implements Registries {
  readonly preloaded: readonly string[]
  readonly resolveMs: number
  readonly bytesPerSecond: number
  readonly #options: LabRegistriesOptions
  readonly #offline: Registries
  readonly #missing = new Map<string, MissingImage>()
  readonly #placeholders = new Map<string, ImageManifest>()
  #opened: { readonly stored: StoredImages; readonly downloader: ImageDownloader } | undefined

  constructor(options: LabRegistriesOptions) {
    this.#options = options
    this.#offline = catalogueRegistries({ catalogue: options.catalogue })
    this.preloaded = this.#offline.preloaded
    this.resolveMs = this.#offline.resolveMs
    this.bytesPerSecond = this.#offline.bytesPerSecond
  }

  resolve(reference: ImageReference, auth?: RegistryAuth): ImageManifest {
    return this.#offline.resolve(reference, auth)
  }

  assumesTag(requested: string, image: ImageManifest): boolean {
    return image.placeholderReason === notDownloaded || this.#offline.assumesTag(requested, image)
  }

  async pull(
    reference: ImageReference,
    auth: RegistryAuth | undefined,
    requested: string,
    caller: RegistryCaller | 'docker',
  ): Promise<ImageManifest> {
    const { catalogue, policy } = this.#options
    try {
      return this.resolve(reference, auth)
    } catch (error) {
      const { credentials, layers } = catalogue.declaration(repositoryOf(reference)) ?? {}
      // Images that the lab's spec defines exist in no other registry.
      if (!(error instanceof PullRefusal) || credentials || layers) throw error
      const inLab = caller !== 'docker' && isLabRegistry(reference.host)
      if (!inLab && policy === 'fail') throw error
      const image = inLab
        ? await this.#pullFromLab(reference, auth, requested, caller)
        : await this.#pullUnknown(reference, auth, requested, error, caller === 'docker')
      this.#missing.delete(requested)
      return image
    }
  }

  /** The config of a built-in or downloaded image, without a pull. Call inside an event. */
  knownConfig(reference: ImageReference): ImageConfig | undefined {
    const builtIn = this.#options.catalogue.find(reference)
    if (builtIn) return builtIn.config
    const { stored } = this.#open()
    try {
      let digest = stored.digestOf(canonicalReference(reference))
      for (let depth = 0; digest && depth <= indexDepthMax; depth++) {
        const manifest = readManifest(stored.blob(digest) ?? new Uint8Array())
        if ('config' in manifest) return readConfig(stored.blob(manifest.config.digest) ?? new Uint8Array()).config
        digest = manifest.digest
      }
    } catch (error) {
      // A damaged image is downloaded again.
      if (!(error instanceof PullFailure)) throw error
    }
    return undefined
  }

  missing(): MissingImage[] {
    return [...this.#missing.values()]
  }

  /** Undefined if the policy leaves no choice. Like `lacks`, it runs outside an event, so it must not open the disk. */
  get runsEvery(): boolean | undefined {
    const { policy } = this.#options
    return policy === 'ask' || policy === 'hint' ? !!this.#opened?.stored.isPlaceholder(everyImage) : undefined
  }

  setRunsEvery(chosen: boolean): void {
    this.#open().stored.setPlaceholder(everyImage, chosen)
  }

  /** Whether a pull would need a download, and a placeholder could be chosen instead. */
  lacks(reference: ImageReference): boolean {
    const { catalogue } = this.#options
    const stored = this.#opened?.stored
    if (this.runsEvery === undefined || isLabRegistry(reference.host)) return false
    if (stored?.isPlaceholder(this.#choiceName(reference)) || stored?.digestOf(canonicalReference(reference)))
      return false
    return catalogue.hasRepository(repositoryOf(reference)) ? !catalogue.find(reference) : !this.runsEvery
  }

  /** Whether the user chose to run this image as a placeholder. */
  isChosenPlaceholder(image: string): boolean {
    const reference = parseReference(image)
    return !!reference && !!this.#opened?.stored.isPlaceholder(this.#choiceName(reference))
  }

  /** Returns the IDs of the placeholder images that nodes should now remove. */
  setPlaceholder(image: string, chosen: boolean): string[] {
    // An image that the user takes back must not become a placeholder again at its next pull.
    if (!chosen) this.setRunsEvery(false)
    const reference = parseReference(image)
    if (!reference) return []
    const name = this.#choiceName(reference)
    this.#open().stored.setPlaceholder(name, chosen)
    if (chosen) return []
    return [...this.#placeholders]
      .filter(([each, { repository }]) => each === name || repository === name)
      .map(([, { id }]) => id)
  }

  /** A choice covers every tag, except in a repository whose other tags are simulated. */
  #choiceName(reference: ImageReference): string {
    const repository = repositoryOf(reference)
    return this.#options.catalogue.hasRepository(repository) ? canonicalReference(reference) : repository
  }

  #open(): { readonly stored: StoredImages; readonly downloader: ImageDownloader } {
    if (!this.#opened) {
      const stored = new StoredImages(this.#options.openDisk())
      this.#opened = { stored, downloader: new ImageDownloader(this.#options, stored) }
    }
    return this.#opened
  }

  #placeholder(reference: ImageReference): ImageManifest {
    const name = canonicalReference(reference)
    let image = this.#placeholders.get(name)
    if (!image) this.#placeholders.set(name, (image = placeholderImage(this.#options.catalogue, reference)))
    return image
  }

  #noteMissing(missing: MissingImage): void {
    if (this.#missing.size >= missingMax) this.#missing.delete(this.#missing.keys().next().value!)
    this.#missing.set(missing.image, missing)
  }

  async #pullFromLab(
    reference: ImageReference,
    auth: RegistryAuth | undefined,
    requested: string,
    caller: RegistryCaller,
  ): Promise<ImageManifest> {
    const { policy } = this.#options
    const { stored, downloader } = this.#open()
    if (stored.isPlaceholder(this.#choiceName(reference))) return this.#placeholder(reference)
    this.#missing.delete(requested)
    try {
      return await downloader.pullFromLab(labRegistryClient(caller, reference, auth), reference)
    } catch (failure) {
      if (!(failure instanceof PullFailure)) throw failure
      // A registry that has served this repository before is only temporarily down, as just after the lab starts.
      const absent = failure.kind === 'unreachable' && policy !== 'fail' && !stored.digestOf(repositoryOf(reference))
      if (absent && policy === 'placeholder') return this.#placeholder(reference)
      if (absent) this.#noteMissing({ image: requested })
      const note = absent ? ' (orrery: enable a registry add-on, and push the image to it)' : ''
      const { code, resolving, reading, resolved } = runtimeErrors(reference, failure)
      const error = new PullRefusal(code, canonicalReference(reference), resolving + note, reading + note, resolved)
      throw withFailure(error, 'pull', { reason: failure.reason })
    }
  }

  async #pullUnknown(
    reference: ImageReference,
    auth: RegistryAuth | undefined,
    requested: string,
    offline: PullRefusal,
    byDocker: boolean,
  ): Promise<ImageManifest> {
    const { catalogue, policy } = this.#options
    const { stored, downloader } = this.#open()
    if (stored.isPlaceholder(this.#choiceName(reference))) return this.#placeholder(reference)
    try {
      return await downloader.pull(reference)
    } catch (failure) {
      if (!(failure instanceof PullFailure)) throw failure
      // Tutorials break a rollout with a wrong tag of a well-known image, so that keeps failing.
      const known = catalogue.hasRepository(repositoryOf(reference))
      if ((policy === 'placeholder' || this.runsEvery) && !known && failure.kind !== 'invalid') {
        if (this.runsEvery) stored.setPlaceholder(this.#choiceName(reference), true)
        return this.#placeholder(reference)
      }
      const { refusal } = failure
      const origin = refusal?.reason === 'no-consent' || refusal?.reason === 'denied' ? refusal.origin : undefined
      this.#noteMissing({ image: requested, ...(origin && { origin }), ...(byDocker && refusal && { byDocker }) })
      const { code, resolving, reading, resolved } =
        refusal && (known || policy === 'hint') ? offline : runtimeErrors(reference, failure)
      const subject = known ? 'this tag' : 'this image'
      const note = refusal
        ? ` (orrery: ${subject} is not in Orrery's offline catalogue${remedy(refusal.message, origin, known, byDocker)})`
        : auth && failure.kind === 'missing'
          ? ' (orrery: imagePullSecrets are never sent to a real registry, so private images cannot be downloaded)'
          : ''
      const error = new PullRefusal(code, offline.image, resolving + note, reading + note, resolved)
      const notInCatalogue = known ? 'tag-not-in-catalogue' : 'image-not-in-catalogue'
      throw withFailure(error, 'pull', {
        ...failureIn(offline, 'pull'),
        reason: refusal ? notInCatalogue : failure.reason,
      })
    }
  }
}

function runtimeErrors(
  reference: ImageReference,
  { code, message, resolved, refusal }: PullFailure,
): Pick<PullRefusal, 'code' | 'resolving' | 'reading' | 'resolved'> {
  const step = refusal
    ? `pinging container registry ${registryOrigin(reference).slice('https://'.length)}`
    : `reading manifest ${reference.digest ?? reference.tag} in ${repositoryOf(reference)}`
  const reading = `${step}: ${code === 'NotFound' && !resolved ? 'manifest unknown' : message}`
  return { code, resolving: message, reading, resolved }
}

function remedy(reason: string, origin: string | undefined, known: boolean, byDocker: boolean): string {
  const flags = [...(origin ? [`--allow-downloads ${origin}`] : []), ...(known ? [] : ['--unknown-images placeholder'])]
  return (
    (origin ? '. Choose "Allow download" or ' : `, and cannot be downloaded: ${reason}. Choose `) +
    `"Run as a placeholder" ${byDocker ? 'above the terminal and run the command again' : 'in Problems'}` +
    (flags.length > 0 ? ifInstalled(`, or start the lab with ${flags.join(' or ')}`, '') : '')
  )
}
