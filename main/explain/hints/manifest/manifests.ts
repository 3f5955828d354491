import type { TextRange } from '../../../../preload/contract/manifest-check.ts'
import type { CustomResourceDefinition } from '../../../api/generated/types.ts'
import { placedDocuments } from '../../../api/machinery/codec/document-stream.ts'
import { DecodeError } from '../../../api/machinery/codec/json.ts'
import { decodeTyped } from '../../../api/machinery/codec/typed.ts'
import { isObject } from '../../../api/machinery/json-value.ts'
import { mustSchemaOf } from '../../../api/machinery/schema.ts'
import { CliError } from '../../../cli/common/cli-error.ts'
import { fileLines } from '../../../cli/common/file-text.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { valueAt } from '../../objects/field-path.ts'
import { code, type Advice } from '../base/advice.ts'
import { customResources, type ClusterState, type DiscoveredResource } from '../base/cluster-state.ts'
import type { Scene } from '../base/scene.ts'
import { entryNear, examine, objectsIn, type Document, type Kinds } from './document.ts'
import type { LineAdvice } from './mistake.ts'
import { isContent } from './outline.ts'

export interface Manifest extends Document {
  /** `-` is standard input. */
  readonly path: string
  /** The number of lines in front of the document. */
  readonly offset: number
}

const filesMax = 20
export const manifestBytesMax = 256 * 1024

/** Reads the documents of the files that `-f` names. */
export function manifestsOf({ files, client, cluster }: Scene, paths: readonly string[]): Manifest[] {
  const inFolder = (path: string): string[] =>
    files
      .list(path)
      .filter((name) => /\.(?:ya?ml|json)$/.test(name))
      .map((name) => `${path.replace(/\/$/, '')}/${name}`)
  const all = paths.flatMap((path) => (files.kindOf(path) === 'folder' ? inFolder(path) : [path]))
  return all.slice(0, filesMax).flatMap((path) => {
    const bytes = path === '-' ? client?.input : files.read(path)
    return bytes && bytes.length <= manifestBytesMax ? documentsOf(cluster, path, textOf(bytes) ?? '') : []
  })
}

/** Decodes a file as kubectl does. Returns undefined for an encoding that kubectl refuses, and names in its own error. */
export function textOf(bytes: Uint8Array): string | undefined {
  try {
    return fileLines(bytes, '')
  } catch (error) {
    if (error instanceof CliError) return undefined
    throw error
  }
}

/** Finds the JSON objects that a text starts with. */
function jsonRanges(text: string): TextRange[] {
  const ranges: TextRange[] = []
  try {
    if (/^\s*\{/.test(text)) for (const { from, to } of placedDocuments(text, false)) ranges.push({ from, to })
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
  }
  return ranges
}

/** kubectl splits at each line that starts with three dashes, even where YAML would not. */
const kubectlSeparator = /(?<=^|\n)---/g
/** A marker after directives starts their document. */
export const yamlSeparator = /(?<=^|\n)(?<!(?:^|\n)%.*\n)---(?=\s|$)/g

/** Splits a text into its documents, also after one that does not parse. Each may use the kinds that earlier ones define. */
export function documentsOf(
  cluster: ClusterState,
  path: string,
  text: string,
  separator = kubectlSeparator,
): Manifest[] {
  const ranges = jsonRanges(text)
  const rest = ranges.at(-1)?.to ?? (text.startsWith('\ufeff') ? 1 : 0)
  const starts = [rest, ...Array.from(text.slice(rest).matchAll(separator), ({ index }) => rest + index)]
  for (const [at, from] of starts.entries()) ranges.push({ from, to: starts[at + 1] ?? text.length })
  const documents: Manifest[] = []
  let kinds: Kinds = cluster
  let [counted, offset] = [0, 0]
  for (const { from, to } of ranges) {
    const start = from + (/^---[ \t\r]*(?:#.*)?(?:\n|$)/.exec(text.slice(from, to))?.[0].length ?? 0)
    const lines = text.slice(start, to).replace(/\n$/, '').split('\n')
    if (!lines.some(isContent)) continue
    for (; counted < start; counted++) if (text[counted] === '\n') offset++
    const document = examine(kinds, lines, start)
    documents.push({ ...document, path, offset })
    kinds = objectsIn(document).reduce(withDefined, kinds)
  }
  return documents
}

/** Adds the kind that an object defines, if it is a CustomResourceDefinition. */
function withDefined(kinds: Kinds, { resource, value }: Document): Kinds {
  if (resource?.builtIn?.kind !== 'CustomResourceDefinition') return kinds
  let definition: CustomResourceDefinition
  try {
    definition = decodeTyped<CustomResourceDefinition>(value, mustSchemaOf(resource.builtIn.schema)).object
  } catch (error) {
    if (error instanceof DecodeError) return kinds
    throw error
  }
  const { spec } = definition
  const defined = spec.versions ? customResources(definition) : []
  const isKept = ({ builtIn, group, kind }: DiscoveredResource): boolean =>
    builtIn !== undefined || group !== spec.group || kind !== spec.names.kind
  return { resources: [...kinds.resources.filter(isKept), ...defined] }
}

export function atLine(
  { path, offset }: Manifest,
  { line, text }: LineAdvice,
  topic: Advice['topic'] = 'syntax',
): Advice {
  const name = prose`Line ${offset + line + 1} of ${path === '-' ? 'the manifest' : code(path)}`
  return { topic, text: prose`${name}: ${text}`, place: { path, line: offset + line + 1, name, mistake: text } }
}

/** Points at a field of the manifest, or at where it is missing. */
export function atField(manifest: Manifest, field: string, text: Prose, topic?: Advice['topic']): Advice {
  return atLine(manifest, { line: entryNear(manifest, field)?.line ?? 0, text }, topic)
}

export function nameIn({ value: { metadata } }: Document): unknown {
  return isObject(metadata) ? metadata['name'] : undefined
}

export function namespaceOf({ value, resource }: Document, otherwise: string): string {
  const own = valueAt(value, 'metadata.namespace')
  return resource?.namespaced === false ? '' : typeof own === 'string' && own !== '' ? own : otherwise
}
