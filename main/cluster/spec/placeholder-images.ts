import { bundledCatalogue } from '../../node/runtime/images/bundled-catalogue.ts'
import { parseReference, repositoryOf } from '../../node/runtime/images/reference.ts'
import type { ImageSpec } from './image-spec.ts'

/** Collects the images that a lab needs in order to run pods from another cluster. */
export class PlaceholderImages {
  readonly #catalogue = bundledCatalogue()
  readonly #repositories = new Set<string>()

  /** The reference that pulls a placeholder; undefined if the image is simulated or its name is invalid. */
  placeholderFor(image: string): string | undefined {
    const reference = parseReference(image)
    if (!reference) return undefined
    const repository = repositoryOf(reference)
    if (!this.#catalogue.hasRepository(repository)) {
      this.#repositories.add(repository)
      return image
    }
    const found = this.#catalogue.permits(repository, undefined) && this.#catalogue.find(reference)
    if (found) return found.placeholder ? image : undefined
    // Redefining a known repository would turn its other tags into placeholders too.
    return this.placeholderFor(`placeholder.invalid/${reference.path}:${reference.tag ?? 'latest'}`)
  }

  specs(): ImageSpec[] {
    const like = 'docker.io/library/debian'
    return [...this.#repositories].map((name) => ({
      name,
      like,
      standIn: true,
      entrypoint: ['/entrypoint'],
      cmd: [],
      user: '65532',
    }))
  }
}
