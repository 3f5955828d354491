/** Validates an apply configuration against its type, with upstream's messages. */
import { goText } from '../codec/unstructured.ts'
import { goJson, quote } from '../go-text.ts'
import { isObject } from '../json-value.ts'
import { pathText } from './field-set.ts'
import { itemElement } from './merge-type.ts'
import type { AtomicMerge, MergeType } from './merge-type.ts'
import type { Release } from '../releases.ts'
import { hasField } from '../schema.ts'

/** Returns errors such as `.spec.foo: field not declared in schema`, also for fields that `release` lacks. */
export function typeErrors(value: unknown, type: MergeType, release?: Release): string[] {
  const errors: string[] = []
  check(value, type, '', errors, release)
  return errors
}

/** Joins errors like upstream. */
export function typeErrorsText(errors: readonly string[]): string {
  return errors.length === 1 ? (errors[0] as string) : ['errors:', ...errors.map((error) => `  ${error}`)].join('\n')
}

function check(
  value: unknown,
  type: AtomicMerge['inner'] | MergeType,
  path: string,
  errors: string[],
  release: Release | undefined,
): void {
  const fail = (text: string): void => void errors.push(path ? `${path}: ${text}` : text)
  if (value === null || value === undefined) return
  switch (type.how) {
    case 'scalar':
      if (type.accepts === 'string' && typeof value !== 'string') fail(`expected string, got ${scalarText(value)}`)
      else if (type.accepts === 'numeric' && typeof value !== 'number')
        fail(`expected numeric (int or float), got ${goType(value)}`)
      else if (type.accepts === 'boolean' && typeof value !== 'boolean') fail(`expected boolean, got ${goJson(value)}`)
      else if (typeof value === 'object') fail(`expected any scalar, got ${goJson(value)}`)
      return
    case 'deduced':
      return
    case 'atomic':
      check(value, type.inner, path, errors, release)
      return
    case 'list':
      if (!Array.isArray(value)) return fail(`expected list, got &{${goText(value)}}`)
      value.forEach((item, index) => check(item, type.items, `${path}[${index}]`, errors, release))
      return
    case 'struct':
    case 'map':
      if (!isObject(value)) return fail(`expected map, got &{${goText(value)}}`)
      for (const key of Object.keys(value)) {
        const inner = type.how === 'map' ? type.values : type.fieldType(key)
        const field = type.how === 'struct' ? type.definition?.fields.get(key) : undefined
        if (inner && (!field || !release || hasField(release, field)))
          check(value[key], inner, `${path}.${key}`, errors, release)
        else if (type.how === 'struct' && !type.open) {
          // Upstream stops at the first unknown field of a map.
          errors.push(`${path}.${key}: field not declared in schema`)
          return
        }
      }
      return
    default: {
      if (!Array.isArray(value)) return fail(`expected list, got &{${goText(value)}}`)
      const seen = new Set<string>()
      for (const [index, item] of value.entries()) {
        let element: string
        try {
          element = itemElement(type, item)
        } catch (error) {
          fail(`element ${index}: ${(error as Error).message}`)
          return
        }
        const text = pathText([element])
        if (seen.has(element)) fail(`duplicate entries for key ${text}`)
        seen.add(element)
        check(item, type.items, path + text, errors, release)
      }
    }
  }
}

function scalarText(value: unknown): string {
  return typeof value === 'string' ? quote(value) : `&value.valueUnstructured{Value:${goJson(value)}}`
}

function goType(value: unknown): string {
  if (typeof value === 'string') return 'string'
  if (typeof value === 'boolean') return 'bool'
  return Array.isArray(value) ? '[]interface {}' : 'map[string]interface {}'
}
