import { formatYaml } from '../../../../main/api/machinery/codec/yaml-format.ts'
import { apiVersionOf, type Resource } from '../../../../main/explain/objects/resources.ts'
import type { Field, SchemaReader } from '../schema.ts'
import { parseExample, type Example } from './example.ts'

/** A schema can require itself. */
const depthMax = 10
const emptyValues: Readonly<Record<string, unknown>> = { integer: 0, number: 0, boolean: false }
/** The first three are written for every kind, and a controller writes the last. */
const skippedFields = ['apiVersion', 'kind', 'metadata', 'status']

/** Makes a start for a kind that has no example. `fields` is the YAML after the metadata. */
export function skeleton(resource: Resource, fields = ''): Example {
  const { kind } = resource
  const name = `example-${kind.toLowerCase().replaceAll('-', '')}`
  return parseExample(`apiVersion: ${apiVersionOf(resource)}\nkind: ${kind}\nmetadata:\n  name: ${name}\n${fields}`)
}

/** Writes the fields that the kind's schema requires, with empty values or the first allowed one. */
export async function requiredFields(resource: Resource, schemas: Pick<SchemaReader, 'fields'>): Promise<string> {
  // Most schemas do not require `spec`, although an object without one is of no use.
  const isWanted = ({ name, required }: Field, path: readonly string[]): boolean =>
    path.length > 0 ? required : name === 'spec' || (required && !skippedFields.includes(name))

  async function mappingAt(path: readonly string[]): Promise<Record<string, unknown>> {
    const fields = path.length < depthMax ? await schemas.fields(apiVersionOf(resource), resource.kind, path) : []
    const entries = fields
      .filter((field) => isWanted(field, path))
      .map(async (field) => [field.name, await valueFor(field, [...path, field.name])] as const)
    return Object.fromEntries(await Promise.all(entries))
  }

  async function valueFor(field: Field, path: readonly string[]): Promise<unknown> {
    if (field.type.startsWith('[]')) return [await valueFor({ ...field, type: field.type.slice(2) }, path)]
    if (field.type === 'object') return mappingAt(path)
    return emptyValues[field.type] ?? field.values[0] ?? ''
  }

  const fields = await mappingAt([])
  return Object.keys(fields).length > 0 ? formatYaml(fields) : ''
}
