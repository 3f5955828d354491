/** Rewrites the strings of an object, and tells for each where it stands. */
import { decodeBase64Text, encodeBase64Text, isBase64 } from '../../api/machinery/codec/base64.ts'
import { isObject } from '../../api/machinery/json-value.ts'
import { namesCredential } from '../../api/machinery/masking/credential-names.ts'

export interface TextPlace {
  /** Such as `spec.containers[web].env[PASSWORD].value`. */
  readonly path: string
  /** The name of its variable, header, entry or field. */
  readonly name: string
  /** `text` is read by a program, `secret` is a Secret's value, and `field` is any other string. */
  readonly role: 'text' | 'secret' | 'field'
  /** For a word of a container's command and arguments. */
  readonly command?: { readonly words: readonly string[]; readonly index: number }
}

export type Rewrite = (text: string, place: TextPlace) => string

const textFields = ['value', 'command', 'args', 'data', 'binaryData', 'annotations']
/** They name things. A CRD's schema has examples, and no values. */
const skippedFields = ['apiVersion', 'kind', 'name', 'namespace', 'image', 'openAPIV3Schema']
/** The user chooses their keys. */
const entryFields = ['data', 'stringData', 'binaryData', 'annotations']

const wordsOf = (list: unknown): string[] => (Array.isArray(list) ? list.map(String) : [])

/** Returns a copy with its keys in the same order. Encoded values are decoded for `rewrite`. */
export function withTexts<T extends object>(object: T, rewrite: Rewrite): T {
  function visit(value: unknown, place: TextPlace): unknown {
    if (typeof value === 'string') return rewrite(value, place)
    if (typeof value === 'number' && namesCredential(place.name)) return visitEntry(value, false, place)
    if (Array.isArray(value))
      return value.map((item: unknown, index) => {
        const label = isObject(item) && typeof item['name'] === 'string' ? item['name'] : index
        const command = place.command && { ...place.command, index: place.command.index + index }
        return visit(item, { ...place, path: `${place.path}[${label}]`, command })
      })
    if (!isObject(value)) return value
    const fields = Object.entries(value).map(([field, child]) => [field, visitField(value, field, child, place)])
    return Object.fromEntries(fields) as unknown
  }

  function visitField(parent: Record<string, unknown>, field: string, child: unknown, above: TextPlace): unknown {
    if (skippedFields.includes(field) && !entryFields.includes(above.name)) return child
    const path = above.path ? `${above.path}.${field}` : field
    const isSecret = parent['kind'] === 'Secret' && (field === 'data' || field === 'stringData')
    if (isSecret || field === 'binaryData') {
      const role = isSecret ? 'secret' : 'text'
      if (!isObject(child)) return visit(child, { path, name: field, role })
      const entries = Object.entries(child).map(([name, value]) => [
        name,
        visitEntry(value, field !== 'stringData', { path: `${path}.${name}`, name, role }),
      ])
      return Object.fromEntries(entries) as unknown
    }
    const name = field === 'value' && typeof parent['name'] === 'string' ? parent['name'] : field
    const role = above.role === 'field' && textFields.includes(field) ? 'text' : above.role
    if (!Array.isArray(child) || (field !== 'command' && field !== 'args')) return visit(child, { path, name, role })
    // Without a command, the arguments are those of the image's own program.
    const program = parent['command'] ? wordsOf(parent['command']) : [programOf(parent['image'])]
    const words = [...program, ...wordsOf(parent['args'])]
    return visit(child, { path, name, role, command: { words, index: field === 'args' ? program.length : 0 } })
  }

  /** A file's Secret has not been validated, so a value may be a number, or lack its encoding. */
  function visitEntry(value: unknown, isEncoded: boolean, place: TextPlace): unknown {
    if (value === null) return value
    const stored = typeof value === 'string' ? value : JSON.stringify(value)
    const unwrapped = stored.replace(/[\r\n]/g, '')
    const text = isEncoded && isBase64(unwrapped) ? decodeBase64Text(unwrapped) : stored
    const result = rewrite(text, place)
    if (result === text) return value
    return isEncoded ? encodeBase64Text(result) : result
  }

  return visit(object, { path: '', name: '', role: 'field' }) as T
}

const programOf = (image: unknown): string => /([^/:@]*)(?:[:@][^/]*)?$/.exec(String(image))?.[1] ?? ''
