import { inherited } from '../../node/runtime/images/inherit.ts'
import type { CatalogueData } from '../../node/runtime/images/catalogue.ts'
import type { RepositoryDeclaration } from '../../node/runtime/images/declaration.ts'
import { withDependencies } from '../../node/runtime/images/packages.ts'
import { parseReference, repositoryOf } from '../../node/runtime/images/reference.ts'
import { SpecError } from './spec-error.ts'

/** A user-defined image. It inherits every field that it does not set from the image named by `like`. */
export type ImageSpec = Pick<RepositoryDeclaration, 'name'> &
  Partial<Omit<RepositoryDeclaration, 'placeholder'>> & {
    readonly like: string
    /** The name under which labs store `placeholder`. */
    readonly standIn?: boolean
  }

const stringFields = ['workingDir', 'user', 'stopSignal'] as const
const lists = ['cmd', 'entrypoint', 'packages'] as const
const tables = ['files', 'env'] as const
export const imageFields = ['name', 'like', 'tags', ...stringFields, ...lists, ...tables, 'ports']

/** Parses a spec's `images` field. Throws SpecError. */
export function parseImages(value: unknown): readonly ImageSpec[] {
  if (!Array.isArray(value)) throw new SpecError('images must be a list')
  return value.map((entry: unknown, index) => parseImage(entry, `images[${index}]`))
}

function parseImage(entry: unknown, where: string): ImageSpec {
  if (typeof entry !== 'object' || entry === null || Array.isArray(entry))
    throw new SpecError(`${where} must be a mapping`)
  const given = entry as Record<string, unknown>
  for (const key of Object.keys(given))
    if (!imageFields.includes(key))
      throw new SpecError(`unknown field "${key}" in ${where}; valid fields are ${imageFields.join(', ')}`)
  const check = (isValid: boolean, field: string, what: string): void => {
    if (!isValid) throw new SpecError(`${where}.${field} must be ${what}`)
  }
  const isTexts = (found: unknown): found is string[] =>
    Array.isArray(found) && found.every((each) => typeof each === 'string')
  for (const field of stringFields)
    check(given[field] === undefined || typeof given[field] === 'string', field, 'a text')
  for (const field of lists) check(given[field] === undefined || isTexts(given[field]), field, 'a list of strings')
  for (const field of tables)
    check(
      given[field] === undefined ||
        (typeof given[field] === 'object' &&
          given[field] !== null &&
          Object.values(given[field]).every((each) => typeof each === 'string')),
      field,
      'a mapping of strings',
    )
  check(
    given.ports === undefined || (Array.isArray(given.ports) && given.ports.every((port) => Number.isInteger(port))),
    'ports',
    'a list of numbers',
  )
  const paths = Object.keys(given.files ?? {})
  check(
    paths.every((path) => path.split('/').length <= 100),
    'files',
    'at most 100 directories deep',
  )
  const tags = given.tags ?? ['latest']
  check(isTexts(tags) && tags.length > 0, 'tags', 'a list of strings')
  const installed = withDependencies((given.packages ?? []) as readonly string[])
  if ('unknown' in installed) throw new SpecError(`${where}.packages: there is no package ${installed.unknown}`)
  const { tags: _tags, ...fields } = given
  return {
    ...fields,
    name: repository(given.name, `${where}.name`),
    like: repository(given.like, `${where}.like`),
    versions: Object.fromEntries((tags as string[]).map((tag) => [tag, tag])),
  } as ImageSpec
}

/** Expands a short name as a pod spec does: `shop` is docker.io/library/shop. */
function repository(value: unknown, where: string): string {
  const reference = typeof value === 'string' ? parseReference(value) : undefined
  if (!reference) throw new SpecError(`${where} must be the name of an image, not ${JSON.stringify(value)}`)
  return repositoryOf(reference)
}

/** One catalogue for all machines of a cluster, so that they share its files. */
const catalogues = new WeakMap<readonly ImageSpec[], CatalogueData>()

/** Throws SpecError if an image's `like` names an unknown image. */
export function checkImages(data: CatalogueData, own: readonly ImageSpec[]): void {
  for (const { name, like } of own)
    if (![...data.repositories, ...own].some((each) => each.name === like && each.name !== name))
      throw new SpecError(`the image ${name} has "like: ${like}", but that image is not in the catalogue`)
}

/** One layer for each image in the `like` chain above the built-in base. `inherited` has already rejected cycles. */
function layersOf(name: string, own: readonly ImageSpec[]): NonNullable<RepositoryDeclaration['layers']> {
  const spec = own.findLast((each) => each.name === name)
  if (!spec) return { from: name, declared: [] }
  const { from, declared } = layersOf(spec.like, own)
  return { from, declared: [...declared, { files: spec.files, packages: spec.packages }] }
}

/** Adds a spec's images to the catalogue. */
export function withImages(data: CatalogueData, own: readonly ImageSpec[] | undefined): CatalogueData {
  if (!own || own.length === 0) return data
  const made = catalogues.get(own)
  if (made) return made
  const names = new Set(own.map(({ name }) => name))
  const configs = own.map(({ files: _files, packages: _packages, standIn, ...config }) =>
    standIn === undefined ? config : { ...config, placeholder: standIn, genericFiles: standIn },
  )
  const repositories = inherited([...data.repositories.filter(({ name }) => !names.has(name)), ...configs]).map(
    (repository) =>
      names.has(repository.name) ? { ...repository, layers: layersOf(repository.name, own) } : repository,
  )
  const catalogue = { ...data, repositories }
  catalogues.set(own, catalogue)
  return catalogue
}
