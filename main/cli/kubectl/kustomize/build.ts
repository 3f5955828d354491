import { isObject, type JsonObject } from '../../../api/machinery/json-value.ts'
import { DecodeError } from '../../../api/machinery/codec/json.ts'
import { splitYamlDocuments } from '../../../api/machinery/codec/yaml.ts'
import { checkYamlSize } from '../../../api/machinery/codec/yaml-size.ts'
import type { Pace } from '../../streams.ts'
import type { HostPaths } from '../../host-paths.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { CliError } from '../../common/cli-error.ts'
import { hashSuffix } from '../commands/create/hash-suffix.ts'
import { printYaml } from '../printing/go-yaml.ts'
import { specsOf, type Configuration } from './field-specs.ts'
import { checkedFields, configurationFields } from './fields.ts'
import { generate } from './generators.ts'
import { parseKustomization, typeErrors, type Kustomization } from './kustomization.ts'
import { fixReferences } from './names.ts'
import { inLegacyOrder } from './order.ts'
import { applyPatch } from './patches.ts'
import { readYaml } from './read-yaml.ts'
import { isRemote } from './remote.ts'
import { identityOf, idText, kindOf, metadataOf, withMetadata, type Resource } from './resource.ts'
import { applyFields, applyTransformer, type Transformation } from './transformers.ts'
import { Vars } from './vars.ts'
import { fileLines } from '../../common/file-text.ts'

/** The file system interface of a kustomize build. Paths are absolute. */
export interface BuildFiles {
  readonly paths: HostPaths
  /** Throws if the file does not exist. */
  read(path: string): Uint8Array
  kindOf(path: string): 'file' | 'folder' | undefined
  readonly pace?: Pace
  /** Clones a remote kustomization, and calls `build` with its folder. */
  remote?<T>(target: string, build: (folder: string) => Promise<T>): Promise<T>
}

/** What a kustomization passes on to the one that lists it. */
interface Accumulated {
  readonly resources: Resource[]
  readonly configurations: Configuration[]
}

/** On a node. Name references and patches are matched against every object, without yielding. */
export const objectsMax = 2_000
/** Each clone has a new path, so a cycle among repositories shows only as depth. */
const remoteDepthMax = 5
/** Marks an object that only supplies values to others. */
const localConfig = 'config.kubernetes.io/local-config'

/**
 * Builds a folder into one YAML stream, like `kustomize build` in kustomize 5. Plugins, functions, Helm
 * charts and remote files are not supported.
 */
export async function buildKustomization(
  files: BuildFiles,
  folder: string,
  shown: string,
  warn: (line: string) => void,
  onObject?: (object: JsonObject, patchedAs: Resource['patchedAs']) => void,
): Promise<string> {
  const documents: string[] = []
  for (const { object, patchedAs } of await build(files, folder, shown, warn)) {
    onObject?.(object, patchedAs)
    documents.push(printYaml(object))
    await files.pace?.(documents.at(-1)!.length)
  }
  return documents.join('---\n')
}

export const buildResources = async (...given: Parameters<typeof build>): Promise<JsonObject[]> =>
  (await build(...given)).map(({ object }) => object)

async function build(
  files: BuildFiles,
  folder: string,
  shown: string,
  warn: (line: string) => void,
): Promise<Resource[]> {
  const kind = files.kindOf(folder)
  if (kind === undefined)
    throw new CliError(
      `must build at directory: not a valid directory: evalsymlink failure on '${shown}' : lstat ${folder}: no such file or directory`,
    )
  if (kind === 'file') throw new CliError(`must build at directory: '${shown}': file is not directory`)
  const resources: Resource[] = []
  const configurations: Configuration[] = []
  const builder = new Builder(files, warn)
  const order = await builder.folder(folder, { resources, configurations }, [])
  for (const resource of resources) if (resource.hashed) addHash(resource)
  fixReferences(
    resources,
    configurations.flatMap(({ nameReference = [] }) => nameReference),
  )
  builder.vars.apply(resources, specsOf(configurations, 'varReference'))
  const output = resources.filter(
    ({ object }) => String(metadataOf(object).annotations?.[localConfig] ?? false) === 'false',
  )
  return order === 'fifo' ? output : inLegacyOrder(output)
}

function addHash(resource: Resource): void {
  const { object } = resource
  const { data = '', binaryData, type, stringData } = object
  const content =
    kindOf(object) === 'Secret'
      ? { kind: 'Secret', type: type ?? '', name: '', data, ...(stringData === undefined ? {} : { stringData }) }
      : { kind: 'ConfigMap', name: '', data, ...(binaryData === undefined ? {} : { binaryData }) }
  const { name = '' } = metadataOf(object)
  resource.before.push({ name, namespace: metadataOf(object).namespace ?? '' })
  resource.object = withMetadata(object, { name: `${name}-${hashSuffix(content)}` })
}

const fileNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']

/** The field of another kustomization that names a folder. */
type Listing = 'resources' | 'components'

/** A kustomization's `kind` or `apiVersion` is wrong, in itself or for its listing. */
class TypeMismatch extends CliError {}

function checkType(kustomization: Kustomization, folder: string, listedIn: Listing | undefined): void {
  const errors = typeErrors(kustomization)
  const step = listedIn ? `couldn't make target for path '${folder}': ` : ''
  if (errors.length > 0)
    throw new TypeMismatch(`${step}Failed to read kustomization file under ${folder}:\n${errors.join('\n')}`)
  const isComponent = kustomization.kind === 'Component'
  if (listedIn === 'resources' && isComponent)
    throw new TypeMismatch(`expected kind != 'Component' for path '${folder}'`)
  if (listedIn === 'components' && !isComponent)
    throw new TypeMismatch(`expected kind 'Component' for path '${folder}' but got 'Kustomization'`)
}

class Builder {
  readonly vars = new Vars()
  readonly #files: BuildFiles
  readonly #warn: (line: string) => void
  #remoteDepth = 0

  constructor(files: BuildFiles, warn: (line: string) => void) {
    this.#files = files
    this.#warn = warn
  }

  /**
   * Adds the output of a folder's kustomization to `into`; a component also modifies the existing ones. Returns
   * the kustomization's sort order.
   */
  async folder(folder: string, into: Accumulated, within: readonly string[], listedIn?: Listing): Promise<string> {
    const { resources, configurations } = into
    if (within.includes(folder))
      throw new CliError(
        `cycle detected: candidate root '${folder}' ${within.at(-1) === folder ? 'is the same as' : 'contains'} visited root '${folder}'`,
      )
    const name = fileNames.find(
      (candidate) => this.#files.kindOf(this.#files.paths.resolve(folder, candidate)) === 'file',
    )
    if (!name)
      throw new CliError(
        `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${folder}'`,
      )
    const text = fileLines(this.#files.read(this.#files.paths.resolve(folder, name)), name)
    if (text.trim() === '') throw new CliError('kustomization.yaml is empty')
    const kustomization = parseKustomization(text, this.#warn)
    checkType(kustomization, folder, listedIn)
    await this.#files.pace?.(text.length)
    for (const path of [...(kustomization.resources ?? []), ...(kustomization.bases ?? [])])
      await this.#resource(folder, path, into, [...within, folder])
    for (const path of kustomization.configurations ?? [])
      configurations.push(
        checkedFields(this.#readYaml(folder, path), configurationFields, 'configurations.') as Configuration,
      )
    const read = (path: string): Uint8Array => this.#read(folder, path)
    const shared = kustomization.generatorOptions ?? {}
    try {
      for (const generator of kustomization.configMapGenerator ?? [])
        generate(resources, 'ConfigMap', generator, shared, read)
      for (const generator of kustomization.secretGenerator ?? [])
        generate(resources, 'Secret', generator, shared, read)
    } catch (error) {
      throw error instanceof FileError
        ? new CliError(`loading KV pairs: file sources: [${error.path}]: ${error.message}`)
        : error
    }
    for (const path of kustomization.components ?? [])
      await this.folder(this.#files.paths.resolve(folder, path), into, [...within, folder], 'components').catch(
        (error: unknown) => {
          throw error instanceof TypeMismatch
            ? new CliError(`accumulating components: accumulateDirectory: ${JSON.stringify(error.message)}`)
            : error
        },
      )
    await this.#transform(folder, kustomization, into, [...within, folder])
    this.vars.add(kustomization.vars ?? [], resources)
    return kustomization.sortOptions?.order ?? 'legacy'
  }

  async #resource(
    folder: string,
    path: string,
    { resources, configurations }: Accumulated,
    within: readonly string[],
  ): Promise<void> {
    const inner: Accumulated = { resources: [], configurations: [] }
    const merge = async (): Promise<void> => {
      configurations.push(...inner.configurations)
      for (const resource of inner.resources) await this.#add(resources, resource)
    }
    const place = this.#files.paths.resolve(folder, path)
    const kind = this.#files.kindOf(place)
    if (kind === 'folder') {
      try {
        await this.folder(place, inner, within, 'resources')
      } catch (error) {
        if (!(error instanceof CliError)) throw error
        const action = error.message.startsWith('unable to find one of')
          ? "couldn't make target for"
          : 'recursed accumulation of'
        const step = error instanceof TypeMismatch ? '' : `${action} path '${place}': `
        throw new CliError(
          `accumulating resources: accumulation err='accumulating resources from '${path}': '${place}' must resolve to a file': ${step}${error.message}`,
        )
      }
      return merge()
    }
    if (kind === undefined && isRemote(path) && !/\.(?:ya?ml|json)(?:\?|$)/.test(path) && this.#files.remote) {
      if (++this.#remoteDepth > remoteDepthMax)
        throw new Error(`remote kustomizations nest more than ${remoteDepthMax} deep, which is Orrery's limit`)
      await this.#files.remote(path, (clone) => this.folder(clone, inner, within, 'resources'))
      this.#remoteDepth--
      return merge()
    }
    if (kind === undefined && isRemote(path))
      throw new NotSimulatedError(
        `the remote resource ${path} in a kustomization`,
        'download it and refer to the local copy',
        { manual: 'differences.md#built-in-kubectl' },
      )
    const missing = `evalsymlink failure on '${place}' : lstat ${place}: no such file or directory`
    if (kind === undefined)
      throw new CliError(
        `accumulating resources: accumulation err='accumulating resources from '${path}': ${missing}': must build at directory: not a valid directory: ${missing}`,
      )
    try {
      const { pace } = this.#files
      for (const document of splitYamlDocuments(fileLines(this.#read(folder, path), path))) {
        for (const object of objectsIn(document, place, pace !== undefined))
          await this.#add(resources, { object, before: [], hashed: false })
        await pace?.(document.length)
      }
    } catch (error) {
      if (!(error instanceof CliError || error instanceof FileError)) throw error
      throw new CliError(
        `accumulating resources: accumulation err='${error.message.startsWith('may not') ? 'merging' : 'accumulating'} resources from '${path}': ${error.message}': must build at directory: '${place}': file is not directory`,
      )
    }
  }

  async #add(resources: Resource[], resource: Resource): Promise<void> {
    const { pace } = this.#files
    if (pace && resources.length >= objectsMax)
      throw new Error(`the kustomization has more than ${objectsMax} objects, which is Orrery's limit on a node`)
    await pace?.(resources.length)
    const id = idText(resource.object)
    const { name } = metadataOf(resource.object)
    if (resources.some(({ object }) => metadataOf(object).name === name && idText(object) === id))
      throw new CliError(`may not add resource with an already registered id: ${id}`)
    resources.push(resource)
  }

  /** Reads a file, which must be inside the kustomization's own folder. */
  #read(folder: string, path: string): Uint8Array {
    const place = this.#files.paths.resolve(folder, path)
    if (this.#files.kindOf(place) !== 'file')
      throw new FileError(path, `evalsymlink failure on '${place}' : lstat ${place}: no such file or directory`)
    if (!this.#files.paths.contains(folder, place))
      throw new FileError(path, `security; file '${place}' is not in or below '${folder}'`)
    return this.#files.read(place)
  }

  async #transform(
    folder: string,
    kustomization: Kustomization,
    { resources, configurations }: Accumulated,
    within: readonly string[],
  ): Promise<void> {
    const isInline = (entry: string): boolean =>
      entry.includes(':') && this.#files.kindOf(this.#files.paths.resolve(folder, entry)) === undefined
    const context: Transformation = {
      resources,
      patch: (patch) => this.#patch(resources, patch, this.#patchText(folder, patch)),
      strategicMerge: (entry) =>
        this.#patch(resources, {}, isInline(entry) ? entry : this.#patchText(folder, { path: entry })),
      readYaml: (path) => this.#readYaml(folder, path),
      pace: async () => this.#files.pace?.(resources.length),
    }
    for (const resource of resources) resource.patchedAs = identityOf(resource.object)
    await applyFields(context, kustomization, configurations)
    const inline: JsonObject[] = []
    const listed: Accumulated = { resources: [], configurations: [] }
    for (const entry of kustomization.transformers ?? [])
      if (/:\s|":/.test(entry))
        inline.push(...splitYamlDocuments(entry).flatMap((document) => objectsIn(document, folder, true)))
      else await this.#resource(folder, entry, listed, within)
    for (const transformer of [...inline, ...listed.resources.map(({ object }) => object)]) {
      await applyTransformer(context, transformer)
      await context.pace()
    }
  }

  #readYaml(folder: string, path: string): unknown {
    try {
      const documents = splitYamlDocuments(fileLines(this.#read(folder, path), path))
      return documents.map((document) => readYaml(document)).find(Boolean) ?? null
    } catch (error) {
      throw error instanceof FileError || error instanceof DecodeError ? new CliError(error.message) : error
    }
  }

  async #patch(resources: Resource[], patch: Parameters<typeof applyPatch>[1], text: string): Promise<void> {
    if (this.#files.pace) checkYamlSize(text, 'the patch')
    applyPatch(resources, patch, text)
    await this.#files.pace?.(text.length + resources.length)
  }

  #patchText(folder: string, { path, patch }: { readonly path?: string; readonly patch?: string }): string {
    if (path === undefined) return patch ?? ''
    try {
      return fileLines(this.#read(folder, path), path)
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      throw new CliError(
        `trouble configuring builtin PatchTransformer with config: \`\npath: ${path}\n\`: failed to get the patch file from path(${path}): ${error.message}`,
      )
    }
  }
}

class FileError extends Error {
  readonly path: string
  constructor(path: string, message: string) {
    super(message)
    this.path = path
  }
}

/** Parses the objects in one document of a resource file, flattening Lists. */
function objectsIn(document: string, place: string, limited: boolean): JsonObject[] {
  let value: unknown
  try {
    value = readYaml(document, limited)
  } catch (error) {
    if (error instanceof DecodeError)
      throw new CliError(
        `MalformedYAMLError: ${error.message.replace('error converting YAML to JSON: ', '')} in File: ${place}`,
      )
    throw error
  }
  if (value === null || value === undefined) return []
  if (!isObject(value)) throw new CliError(`invalid resource in file: ${place}`)
  if (kindOf(value).endsWith('List') && Array.isArray(value.items)) return value.items as JsonObject[]
  if (!value.kind)
    throw new CliError(`missing metadata.name in object {{${String(value.apiVersion ?? '')} } {{ } map[] map[]}}`)
  return [value]
}
