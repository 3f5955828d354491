import { DecodeError } from '../../../api/machinery/codec/json.ts'
import { decodeTyped } from '../../../api/machinery/codec/typed.ts'
import { mustSchemaOf } from '../../../api/machinery/schema.ts'
import { fileLines } from '../../common/file-text.ts'
import { documentsOf } from './documents.ts'
import { expandPattern } from './file-pattern.ts'
import { compactJson } from '../printing/go-json.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { CliError, throwCollected } from '../../common/cli-error.ts'
import type { CommandContext } from '../command.ts'
import { kustomizeText } from '../commands/kustomize.ts'
import { checkLength } from '../../../api/machinery/codec/yaml-size.ts'
import { pasteHint } from '../../../api/machinery/codec/paste-hint.ts'
import type { Pace } from '../../streams.ts'
import { isObject } from '../../../api/machinery/json-value.ts'

/** On a node. */
export const fileBytesMax = 32 * 2 ** 20

/** An object read from a file, with the file name to use in error messages. */
export interface FileObject {
  readonly object: KubeObject & Record<string, unknown>
  readonly source: string
}

export interface FileSource {
  /** `STDIN` for standard input. */
  readonly name: string
  readonly bytes: Uint8Array
}

/** Reads the sources given with -f: files, folders (their .yaml, .yml and .json files), or `-` for standard input. */
export async function fileSources(context: CommandContext): Promise<FileSource[]> {
  const { flags, factory } = context
  const { connector } = factory
  const recursive = flags.has('recursive') && flags.bool('recursive')
  const encoded = (text: string): Uint8Array => new TextEncoder().encode(text)
  if (flags.has('kustomize') && flags.text('kustomize')) {
    if (flags.list('filename').length > 0) throw new CliError('only one of -f or -k can be specified')
    if (recursive) throw new CliError("the -k flag can't be used with -f or -R")
    return [{ name: flags.text('kustomize'), bytes: encoded(await kustomizeText(context, flags.text('kustomize'))) }]
  }
  const sources: FileSource[] = []
  const errors: unknown[] = []
  for (const given of flags.list('filename')) {
    try {
      if (/^https?:\/\//.test(given)) sources.push({ name: given, bytes: await connector.machine.download(given) })
      else if (given === '-') sources.push({ name: 'STDIN', bytes: await factory.readInput() })
      else {
        const paths = await expandPattern(context, given)
        for (const path of paths)
          for (const file of await connector.listFiles(path, recursive)) {
            await context.environment.pace?.(0)
            sources.push({ name: file, bytes: await connector.readFile(file) })
          }
        if (sources.length === 0 && errors.length === 0)
          throw new CliError(`error reading [${paths.join(' ')}]: recognized file extensions are [.json .yaml .yml]`)
      }
    } catch (error) {
      errors.push(error)
    }
  }
  throwCollected(errors)
  return sources
}

/**
 * Yields the objects of one file in order, flattening Lists. `skip` receives the error for a document that is not a
 * valid object.
 */
export async function* parseSource(
  { name, bytes }: FileSource,
  validate: boolean,
  skip?: (error: CliError) => void,
  pace?: Pace,
): AsyncGenerator<FileObject> {
  let text = ''
  try {
    if (pace) checkLength('the file', bytes.length, fileBytesMax)
    text = fileLines(bytes, name)
    for await (const value of documentsOf(text, pace)) {
      if (value === null || value === undefined) continue
      const problem = validate && typeProblem(value)
      if (problem)
        throw new CliError(
          `error validating "${name}": error validating data: ${problem}; if you choose to ignore these errors, turn validation off with --validate=false`,
        )
      try {
        yield* objectsOf(value, name)
      } catch (error) {
        if (!skip || !(error instanceof CliError)) throw error
        skip(error)
      }
    }
  } catch (error) {
    throw error instanceof DecodeError
      ? new CliError(`error parsing ${name}: ${error.message}${pasteHint(text)}`)
      : error
  }
}

/** What --validate finds without the server. */
export function typeProblem(value: unknown): string | undefined {
  if (!isObject(value)) return 'invalid object to validate'
  const missing = ['apiVersion', 'kind'].filter((field) => !value[field]).map((field) => `${field} not set`)
  return missing.length > 1 ? `[${missing.join(', ')}]` : missing[0]
}

function* objectsOf(value: unknown, source: string, isItem = false): Generator<FileObject> {
  const isMap = typeof value === 'object' && value !== null && !Array.isArray(value)
  const object = value as KubeObject & Record<string, unknown>
  if (!isMap)
    throw new CliError(
      `unable to decode "${source}": json: cannot unmarshal ${Array.isArray(value) ? 'array' : typeof value} into Go value of type unstructured.detector`,
    )
  if (!object.kind || typeof object.kind !== 'string')
    throw new CliError(`unable to decode "${source}": Object 'Kind' is missing in '${compactJson(object)}'`)
  if (!object.apiVersion)
    throw new CliError(`unable to decode "${source}": Object 'apiVersion' is missing in '${compactJson(object)}'`)
  if (typeof object.apiVersion !== 'string')
    throw mismatch(source, object.apiVersion, 'metadataOnlyObject.TypeMeta.apiVersion', 'string')
  if (!isItem) checkMetadata({ object, source })
  if (object.kind.endsWith('List') && Array.isArray(object.items)) {
    // The items of a typed list from the API, such as a PodList, have no kind field.
    const type = { apiVersion: object.apiVersion, kind: object.kind.slice(0, -'List'.length) }
    for (const item of object.items as (KubeObject | null)[])
      yield* objectsOf(item && type.kind && !item.kind && !item.apiVersion ? { ...item, ...type } : item, source, true)
    return
  }
  yield { object, source }
}

function mismatch(source: string, value: unknown, field: string, goType: string): CliError {
  const found = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value
  return new CliError(
    `unable to decode "${source}": json: cannot unmarshal ${found} into Go struct field ${field} of type ${goType}`,
  )
}

/** kubectl decodes each document's metadata, but leaves that of a List's items to the API server. Throws CliError. */
export function checkMetadata({ object, source }: FileObject): void {
  const metadata: unknown = object.metadata ?? {}
  if (!isObject(metadata)) throw mismatch(source, metadata, 'metadataOnlyObject.metadata', 'v1.ObjectMeta')
  try {
    // Any kind would do: it only gives the error its path.
    decodeTyped({ metadata }, mustSchemaOf('io.k8s.api.core.v1.ConfigMap'))
  } catch (error) {
    throw error instanceof DecodeError ? new CliError(`unable to decode "${source}": ${error.message}`) : error
  }
}
