import { quote } from '../../../api/machinery/go-text.ts'
import { isObject, type JsonObject } from '../../../api/machinery/json-value.ts'
import { LinearRegExp } from '../../../api/machinery/linear-regexp.ts'
import { CliError } from '../../common/cli-error.ts'
import { hasGvk, splitPath, type Gvk } from './field-specs.ts'
import { notSimulated } from './fields.ts'
import { selected, type Target } from './patches.ts'
import { readYaml } from './read-yaml.ts'
import { identitiesOf, type Resource } from './resource.ts'

interface Options {
  readonly delimiter?: string
  readonly index?: number
  readonly create?: boolean
}

interface Source extends Gvk {
  readonly name?: string
  readonly namespace?: string
  readonly fieldPath?: string
  readonly options?: Options
}

export interface Replacement {
  /** A file with one replacement or a list of them. */
  readonly path?: string
  readonly source?: Source
  readonly sourceValue?: string
  readonly targets?: readonly {
    readonly select?: Target
    readonly reject?: readonly Target[]
    readonly fieldPaths?: readonly string[]
    readonly options?: Options
  }[]
}

const defaultPath = 'metadata.name'
/** A replacement that copies a field into itself doubles it. */
const valueMiBMax = 2

const isScalar = (value: unknown): boolean => typeof value !== 'object' || value === null
const textOf = (value: unknown): string => (isScalar(value) ? String(value ?? '') : '')
const fieldOf = (value: unknown, key: string): unknown =>
  !isScalar(value) && Object.hasOwn(value as object, key) ? (value as JsonObject)[key] : undefined
/** The key and value of a step such as `[name=web]`. */
const matcherOf = (part: string): string[] | undefined => /^\[([^=]*)=(.*)\]$/s.exec(part)?.slice(1)
const notScalar = (): CliError => new CliError('delimiter option can only be used with scalar nodes')

/** Copies one field into the fields of the targets. */
export function applyReplacement(resources: readonly Resource[], { source, sourceValue, targets }: Replacement): void {
  if ((!source && sourceValue === undefined) || !targets)
    throw new CliError('replacements must specify a source and at least one target')
  if (source && sourceValue !== undefined) throw new CliError('value and resource selectors are mutually exclusive')
  const value = source ? valueOf(resources, source) : sourceValue
  if (JSON.stringify(value).length > valueMiBMax * 2 ** 20)
    throw new Error(`a replacement's value is larger than ${valueMiBMax} MiB, which is Orrery's limit`)
  for (const { select, reject = [], fieldPaths = [], options = {} } of targets) {
    if (!select) throw new CliError('target must specify resources to select')
    // An entry rejects by its id and by its selectors independently.
    const rejected = reject
      .flatMap(({ labelSelector, annotationSelector, ...id }): Target[] => [id, { labelSelector, annotationSelector }])
      .flatMap((target) => (Object.values(target).some(Boolean) ? selected(resources, target) : []))
    for (const resource of selected(resources, select).filter((each) => !rejected.includes(each)))
      for (const path of fieldPaths.length > 0 ? fieldPaths : [defaultPath])
        resource.object = withField(resource.object, path, value, options)
  }
}

/** Dots inside brackets do not split. */
function partsOf(path: string): string[] {
  const parts: string[] = []
  for (const part of splitPath(path, '.'))
    parts.push(parts.at(-1)?.startsWith('[') && !parts.at(-1)!.endsWith(']') ? `${parts.pop()}.${part}` : part)
  return parts.map((part) => (part.includes('.') && !part.includes('=') ? part.replace(/^\[|\]$/g, '') : part))
}

function valueOf(resources: readonly Resource[], source: Source): unknown {
  const { group, version, kind, name, namespace, fieldPath, options: { delimiter, index = 0 } = {} } = source
  const id = `${kind || '[noKind]'}.${version || '[noVer]'}.${group || '[noGrp]'}/${name || '[noName]'}.${namespace || '[noNs]'}`
  const shown = [id, fieldPath, delimiter && `${delimiter}(${index}), create=false`].filter(Boolean).join(':')
  const [found, second] = resources.filter(
    (resource) =>
      hasGvk(resource.object, source) &&
      identitiesOf(resource).some(
        (each) => (!name || each.name === name) && (!namespace || (each.namespace || 'default') === namespace),
      ),
  )
  if (!found) throw new CliError(`nothing selected by ${shown}`)
  if (second) throw new CliError(`multiple matches for selector ${shown}`)
  const value = partsOf(fieldPath || defaultPath).reduce<unknown>((parent, part) => {
    const [key, wanted] = matcherOf(part) ?? []
    if (!Array.isArray(parent)) return fieldOf(parent, part)
    if (key === undefined) return part === '-' ? parent.at(-1) : parent[Number(part)]
    return parent.find((item) => textOf(key ? fieldOf(item, key) : item) === wanted)
  }, found.object)
  if (value === undefined || value === null || (!isScalar(value) && Object.keys(value).length === 0))
    throw new CliError(`fieldPath \`${fieldPath || defaultPath}\` is missing for replacement source ${id}`)
  if (!delimiter) return value
  if (!isScalar(value)) throw notScalar()
  const piece = textOf(value).split(delimiter)[index]
  if (piece === undefined) throw new CliError(`options.index ${index} is out of bounds for value ${textOf(value)}`)
  return piece
}

function withField(object: JsonObject, path: string, value: unknown, options: Options): JsonObject {
  const { create } = options
  const missing = `unable to find ${create ? 'or create ' : ''}field ${quote(path)} in replacement target`
  // Kustomize rewrites an object's annotations as strings.
  const initial = path.startsWith('metadata.annotations.') ? '' : undefined
  let count = 0
  const step = (node: unknown, [part, ...rest]: readonly string[]): unknown => {
    if (part === undefined) {
      count++
      return replaced(node ?? initial, value, options)
    }
    if (typeof node === 'string' && /^\s*[[{]|:\s/.test(node))
      throw notSimulated('a replacement inside a string of JSON or YAML')
    const [key, wanted = ''] = matcherOf(part) ?? []
    if (key === undefined && !/^(?:\d+|\*)$/.test(part)) {
      const [parent, inner] = [node ?? {}, fieldOf(node, part)]
      return isObject(parent) && (create || inner !== undefined) ? { ...parent, [part]: step(inner, rest) } : node
    }
    const items = (node ?? []) as unknown[]
    if (!Array.isArray(items)) throw new CliError(missing)
    if (part === '*') return items.map((item) => step(item, rest))
    if (key === undefined) {
      const index = Number(part)
      if (index >= items.length + (create ? 1 : 0))
        throw new CliError(`${missing}: index ${index} specified but only ${items.length} elements found`)
      return items.toSpliced(index, 1, step(items[index], rest))
    }
    // Unlike in a source, the value is a regular expression, and is not anchored.
    const pattern = new LinearRegExp(wanted)
    const matches = (item: unknown): boolean => pattern.test(textOf(key ? fieldOf(item, key) : item))
    if (create && !items.some(matches)) return [...items, step(key ? { [key]: plainScalar(wanted) } : wanted, rest)]
    return items.map((item) => (matches(item) ? step(item, rest) : item))
  }
  const changed = step(object, partsOf(path))
  if (count === 0) throw new CliError(missing)
  return changed as JsonObject
}

/** The value of a YAML scalar that has no tag or quotes. */
const plainScalar = (text: string): unknown => (/^[-+.]?\w[\w.+-]*$/.test(text) ? readYaml(text) : text || null)

/** A scalar keeps its type. */
function replaced(old: unknown, value: unknown, { delimiter, index = 0 }: Options): unknown {
  if (!isScalar(old ?? value)) {
    if (delimiter) throw notScalar()
    return value
  }
  const text = delimiter
    ? textOf(old)
        .split(delimiter)
        .toSpliced(Math.max(index, 0), index < 0 ? 0 : 1, textOf(value))
        .join(delimiter)
    : textOf(value)
  if (typeof old === 'string') return text
  const parsed = plainScalar(text)
  if (old !== undefined && typeof parsed !== typeof old)
    throw new CliError(`yaml: cannot decode !!str \`${text}\` as a !!${typeof old === 'number' ? 'int' : 'bool'}`)
  return parsed
}
