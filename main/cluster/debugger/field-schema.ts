import { schemaOf, type SchemaType } from '../../api/machinery/schema.ts'

/** Why no object of a built-in kind has a field path. Undefined if one can, or the kind is not built in. */
export function unknownField(definition: string, path: readonly string[]): string | undefined {
  const target = schemaOf(definition)
  return target && unknownIn({ is: 'object', definition, target }, path)
}

function unknownIn(type: SchemaType, path: readonly string[]): string | undefined {
  const [key, ...rest] = path
  if (key === undefined) return undefined
  if (type.is === 'scalar') return /^(JSON|Raw|Fields)/.test(type.scalar) ? undefined : `"${key}" follows a plain value`
  if (type.is === 'map') return unknownIn(type.values, rest)
  if (type.is === 'list') {
    const fields = type.items.is === 'object' ? type.items.target.fields : undefined
    const isIndex = /^(\d+|\*)$/.test(key) || (fields?.has('type') && !fields.has(key))
    return unknownIn(type.items, isIndex ? rest : path)
  }
  if (key === '*') return undefined
  const field = type.target.fields.get(key)
  return field ? unknownIn(field.type, rest) : `in place of "${key}", use ${[...type.target.fields.keys()].join(', ')}`
}
