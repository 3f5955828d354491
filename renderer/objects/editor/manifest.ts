import { formatYaml } from '../../../main/api/machinery/codec/yaml-format.ts'
import { parseYaml } from '../../../main/api/machinery/codec/yaml.ts'
import { isObject, type JsonObject } from '../../../main/api/machinery/json-value.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'

export type Manifest = ApiObject & JsonObject

export const charactersMax = 3 * 1_048_576
export const objectsMax = 200

const toolFiles = /^(Chart|values|kustomization|package|package-lock)\.\w+$/i

/** Tells a file for `kubectl apply` from one that is only saved: a node's configuration, a tool's file or a template. */
export function isManifestFile(path: string, text: string): boolean {
  if (!/\.(ya?ml|json)$/i.test(path) || /^\/(etc|var)\//.test(path)) return false
  const isHelmTemplate = /(^|\/)templates\//.test(path) && text.includes('{{')
  return !isHelmTemplate && !toolFiles.test(path.slice(path.lastIndexOf('/') + 1))
}

/** Parses YAML or JSON manifests as kubectl does. Line numbers in errors are relative to the whole input. */
export function parseManifests(text: string): Manifest[] {
  if (text.length > charactersMax) throw new Error('The manifest is larger than 3 MiB. Use kubectl apply.')
  const objects: Manifest[] = []
  let linesBefore = 0
  for (const part of text.split(/^---(?:[ \t].*)?$/m)) {
    const value = parsePart(part, linesBefore)
    const isList = isObject(value) && String(value['kind']).endsWith('List') && Array.isArray(value['items'])
    for (const item of isList ? (value['items'] as unknown[]) : value === null ? [] : [value]) {
      const missing = missingField(item)
      if (missing) throw new Error(`The document at line ${linesBefore + 1} needs ${missing}, as a string.`)
      if (objects.push(item as Manifest) > objectsMax) {
        throw new Error(`The manifest has more than ${objectsMax} objects. Use kubectl apply.`)
      }
    }
    linesBefore += part.split('\n').length - 1
  }
  if (objects.length === 0) throw new Error('The manifest has no objects.')
  return objects
}

function parsePart(part: string, linesBefore: number): unknown {
  try {
    return parseYaml(part) ?? null
  } catch (cause) {
    const shift = (_: string, line: string): string => `line ${Number(line) + linesBefore}`
    throw new Error((cause as Error).message.replace(/line (\d+)/g, shift) + pasteHint(part), { cause })
  }
}

function pasteHint(text: string): string {
  if (/^```/m.test(text)) return '. Remove the Markdown fence (```).'
  return text.includes('\u00a0') ? '. Replace the non-breaking spaces, which are shown as dots.' : ''
}

function missingField(item: unknown): string | undefined {
  const { apiVersion, kind, metadata } = isObject(item) ? item : ({} as JsonObject)
  const name = isObject(metadata) && (metadata['name'] ?? metadata['generateName'])
  const fields = Object.entries({ apiVersion, kind, 'metadata.name': name })
  return fields.find(([, value]) => typeof value !== 'string' || value === '')?.[0]
}

function omit<T extends object>(value: T, ...keys: string[]): T {
  return Object.fromEntries(Object.entries(value).filter(([key]) => !keys.includes(key))) as T
}

/** Like `kubectl get -o yaml`. */
export function yamlOf(object: ApiObject): string {
  return formatYaml({ ...object, metadata: omit(object.metadata, 'managedFields') })
}

export const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration'

/** Returns the object without its status and the metadata that the server and kubectl maintain. */
export function userFields(object: Manifest): Manifest {
  const maintained = ['managedFields', 'resourceVersion', 'uid', 'creationTimestamp', 'generation']
  const metadata = omit(object.metadata, 'annotations', ...maintained)
  const given = object.metadata.annotations ?? {}
  const annotations = isObject(given) ? omit(given, lastApplied) : given
  const isEmpty = isObject(annotations) && Object.keys(annotations).length === 0
  return { ...omit(object, 'status'), metadata: isEmpty ? metadata : { ...metadata, annotations } }
}
