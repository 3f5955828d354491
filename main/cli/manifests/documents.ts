import { DecodeError } from '../../api/machinery/codec/json.ts'
import { pasteHint } from '../../api/machinery/codec/paste-hint.ts'
import { YamlSyntaxError } from '../../api/machinery/codec/yaml-cursor.ts'
import { parseYaml, yamlDocuments } from '../../api/machinery/codec/yaml.ts'
import { isObject } from '../../api/machinery/json-value.ts'
import type { Unstructured } from '../../api/machinery/object.ts'
import { decodeTextStrictly, EncodingError } from '../../kernel/text-file.ts'
import { InputError, placeOf, type Manifest } from './manifest.ts'

export interface Document {
  readonly value: unknown
  readonly file: string
  readonly document: NonNullable<Manifest['document']>
}

function lineBreaks(text: string, from: number, to: number): number {
  let count = 0
  for (let at = text.indexOf('\n', from); at >= 0 && at < to; at = text.indexOf('\n', at + 1)) count++
  return count
}

/** Decodes a file as a person may have saved it, with LF line ends. Throws InputError. */
export function textOf(bytes: Uint8Array, file: string): string {
  try {
    return decodeTextStrictly(bytes).replace(/\r\n?/g, '\n')
  } catch (error) {
    throw error instanceof EncodingError ? new InputError(`${file}: ${error.message}`) : error
  }
}

/** Yields the YAML or JSON documents that are not empty. Throws InputError, with the line in the whole file. */
export function* documentsIn(
  text: string,
  file: string,
  repeatedKeys: 'refused' | 'last wins' = 'last wins',
): Generator<Document> {
  let [line, counted] = [1, 0]
  let current: string | undefined
  try {
    for (const { text: part, offset } of yamlDocuments(text)) {
      line += lineBreaks(text, counted, offset)
      counted = offset
      current = part
      const value = parseYaml(part.endsWith('\n') ? part : `${part}\n`, repeatedKeys)
      current = undefined
      if (value !== null && value !== undefined) yield { value, file, document: { text: part, line, path: '' } }
    }
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    if (current === undefined) line = 1 + lineBreaks(text, 0, text.search(/^---[^\S\n]*[^\s#]/m))
    else if (error instanceof YamlSyntaxError)
      line += lineBreaks(current, 0, Math.min(error.offset, current.trimEnd().length))
    const hasTab = current !== undefined && /^ *\t/.test(text.split('\n', line)[line - 1] ?? '')
    const hint = hasTab ? '; indent with spaces, not tabs' : pasteHint(text).replace('\n', '; ') || templateHint(text)
    const problem =
      error instanceof YamlSyntaxError
        ? `invalid YAML: ${error.problem}`
        : error.message.replace(/^error converting YAML to JSON: (yaml: )?/, 'invalid YAML: ')
    throw new InputError(`${file}:${line}: ${problem}${hint}`)
  }
}

const templateHint = (text: string): string =>
  /\{\{-? *(\.Values|\.Release|include |if )/.test(text) ? "; this is a Helm template, so name its chart's folder" : ''

/** Yields the objects of a file, with Lists flattened. Throws InputError. */
export function* manifestsIn(text: string, file: string): Generator<Manifest> {
  for (const document of documentsIn(text, file)) yield* objectsOf(document)
}

/** Yields objects that a program gave. */
export function* givenManifests(values: readonly unknown[], name: string): Generator<Manifest> {
  for (const [index, value] of values.entries())
    yield* objectsOf({ value: JSON.parse(JSON.stringify(value)), file: `${name}[${index}]` })
}

/** Yields the objects of generated YAML, whose lines mean nothing to the user. */
export function* renderedManifests(text: string, file: string): Generator<Manifest> {
  for (const { value } of documentsIn(text, file)) yield* objectsOf({ value, file })
}

function* objectsOf({ value, ...source }: Omit<Manifest, 'object'> & { readonly value: unknown }): Generator<Manifest> {
  const fail = (problem: string, field?: string): never => {
    const hint = pasteHint(source.document?.line === 1 ? source.document.text : '').replace('\n', '; ')
    throw new InputError(`${placeOf(source, field)}: ${problem}${hint}`)
  }
  if (!isObject(value)) return fail('not a Kubernetes object: expected apiVersion, kind and metadata')
  const { apiVersion, kind, items, metadata } = value
  if (typeof apiVersion !== 'string' || apiVersion === '') return fail('not a Kubernetes object: apiVersion is not set')
  if (typeof kind !== 'string' || kind === '') return fail('not a Kubernetes object: kind is not set')
  if (kind.endsWith('List') && 'items' in value && (items === null || Array.isArray(items))) {
    // The items of a typed list from the API have no kind.
    const type = kind === 'List' ? {} : { apiVersion, kind: kind.slice(0, -'List'.length) }
    for (const [index, item] of (items ?? []).entries()) {
      const document = source.document && { ...source.document, path: `${source.document.path}items[${index}].` }
      yield* objectsOf({ value: isObject(item) ? { ...type, ...item } : item, file: source.file, document })
    }
    return
  }
  if (!isObject(metadata) || !(metadata.name ?? metadata.generateName))
    return fail(`the ${kind} has no metadata.name`, 'metadata')
  for (const field of ['name', 'namespace'])
    if (typeof (metadata[field] ?? '') !== 'string')
      fail(`the ${kind}'s metadata.${field} must be a string; put it in quotes`, `metadata.${field}`)
  yield { object: value as unknown as Unstructured, ...source }
}
