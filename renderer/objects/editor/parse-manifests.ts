import { editableBytesMax, editableSizeText } from '../../../main/api/machinery/codec/editable-text.ts'
import { placedDocuments } from '../../../main/api/machinery/codec/document-stream.ts'
import { DecodeError } from '../../../main/api/machinery/codec/json.ts'
import { YamlSyntaxError } from '../../../main/api/machinery/codec/yaml-cursor.ts'
import { yamlDocuments } from '../../../main/api/machinery/codec/yaml.ts'
import { isObject, type JsonObject } from '../../../main/api/machinery/json-value.ts'
import { referenceTo } from '../../../main/explain/objects/object.ts'
import { code, literal, prose, unmarked, type Prose } from '../../../main/text/marked-text.ts'
import { fieldRange } from './field-range.ts'
import { inNamespace, objectsMax, type Manifest } from './manifest.ts'

/** Why a text cannot be sent. */
export class ManifestError extends Error {
  /** Where the fault is in the text. Undefined if it concerns the whole text. */
  readonly offset: number | undefined
  /** The message, with its marks. */
  readonly sentence: Prose

  constructor(sentence: Prose, offset?: number, options?: ErrorOptions) {
    super(unmarked(sentence), options)
    this.sentence = sentence
    this.offset = offset
  }
}

/** Parses YAML or JSON manifests as kubectl does. Throws ManifestError. */
export function parseManifests(text: string): Manifest[] {
  return placedManifests(text).map(({ object }) => object)
}

/** Parses the edit of a live object, which must still be that object. Throws ManifestError. */
export function parseEdit(text: string, original: Manifest): Manifest {
  const [first, second] = placedManifests(text)
  if (second) throw new ManifestError('An edit cannot add an object. Use a new manifest.', second.offset)
  const object = inNamespace(first!.object, original.metadata.namespace)
  const [before, after] = [referenceTo(original), referenceTo(object)]
  const fields = { group: 'apiVersion', kind: 'kind', namespace: 'metadata.namespace', name: 'metadata.name' } as const
  for (const [part, field] of Object.entries(fields) as [keyof typeof fields, string][]) {
    if (before[part] === after[part]) continue
    const message = `An edit cannot change the object's ${part}. Undo this change, or use a new manifest.`
    throw new ManifestError(message, fieldRange(text, field)[0])
  }
  return object
}

/** Returns each object with the start of its document. */
function placedManifests(text: string): { readonly object: Manifest; readonly offset: number }[] {
  if (text.length > editableBytesMax)
    throw new ManifestError(`The manifest is larger than ${editableSizeText}. Use kubectl apply.`)
  const placed: { object: Manifest; offset: number }[] = []
  let end = 0
  try {
    for (const { value, from, to } of placedDocuments(text, true)) {
      const offset = contentAfter(text, from)
      for (const item of itemsOf(value)) {
        const missing = missingField(item)
        if (missing) throw new ManifestError(prose`This object needs ${code(missing)}, as a string.`, offset)
        if (placed.push({ object: item as Manifest, offset }) > objectsMax)
          throw new ManifestError(`The manifest has more than ${objectsMax} objects. Use kubectl apply.`)
      }
      end = to
    }
  } catch (error) {
    throw error instanceof DecodeError ? unreadable(text, end, error) : error
  }
  if (placed.length === 0) throw new ManifestError('The manifest has no objects.')
  return placed
}

/** Skips blank lines, comments and separators. */
function contentAfter(text: string, from: number): number {
  const content = /^(?!---[ \t]*(?:#|$))[ \t]*(?=[^\s#])/gm
  content.lastIndex = from
  return content.test(text) ? content.lastIndex : from
}

/** Places the error of the first document after `end`. */
function unreadable(text: string, end: number, cause: DecodeError): ManifestError {
  if (!(cause instanceof YamlSyntaxError))
    return new ManifestError(prose`This cannot be read: ${literal(cause.message)}.`, contentAfter(text, end), { cause })
  let start = end
  for (const { offset } of yamlDocuments(text)) {
    if (offset < end) continue
    start = offset
    break
  }
  const offset = Math.min(start + cause.offset, text.trimEnd().length)
  return new ManifestError(prose`This is not valid YAML: ${literal(cause.problem)}.`, offset, { cause })
}

function itemsOf(value: unknown): readonly unknown[] {
  if (value === null || value === undefined) return []
  const { apiVersion, kind, items } = isObject(value) ? value : ({} as JsonObject)
  if (typeof kind !== 'string' || !kind.endsWith('List') || !Array.isArray(items)) return [value]
  // The items of a typed list from the API have no kind.
  const type = kind === 'List' ? {} : { apiVersion, kind: kind.slice(0, -'List'.length) }
  return items.map((item: unknown) => (isObject(item) ? { ...type, ...item } : item))
}

function missingField(item: unknown): string | undefined {
  const { apiVersion, kind, metadata } = isObject(item) ? item : ({} as JsonObject)
  const name = isObject(metadata) && (metadata['name'] ?? metadata['generateName'])
  const fields = Object.entries({ apiVersion, kind, 'metadata.name': name })
  return fields.find(([, value]) => typeof value !== 'string' || value === '')?.[0]
}
