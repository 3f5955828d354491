import { apiVersionOf, type Kind } from '../../main/api/kinds/kind.ts'
import { builtInKinds } from '../../main/api/kinds/registry.ts'
import { decodeTyped } from '../../main/api/machinery/codec/typed.ts'
import { mustSchemaOf, type Definition, type SchemaType } from '../../main/api/machinery/schema.ts'
import { typeName } from '../../main/explain/objects/relations/object-reader.ts'
import type { ApiObject } from '../../main/explain/objects/object.ts'
import { objectOf } from './object-reader.ts'

const listable = builtInKinds.filter(({ verbs }) => verbs.includes('watch'))
/** The built-in kinds that the window can list, in their preferred versions. */
export const served = listable.filter((kind) => listable.find((each) => typeName(each) === typeName(kind)) === kind)

function requiredFields({ fields }: Definition): object {
  const sample = (type: SchemaType): unknown => {
    if (type.is === 'object') return requiredFields(type.target)
    if (type.is === 'list') return [sample(type.items)]
    if (type.is === 'map') return {}
    const samples: Record<string, unknown> = {
      string: 'a',
      bytes: 'YQ==',
      boolean: true,
      Time: '2026-01-01T00:00:00Z',
      MicroTime: '2026-01-01T00:00:00.000000Z',
    }
    return samples[type.scalar] ?? 1
  }
  return Object.fromEntries(
    [...fields.values()]
      .filter(({ required, name }) => required || name === 'spec')
      .map(({ name, type }) => [name, sample(type)]),
  )
}

export function stored(kind: Kind, fields: object): ApiObject {
  const given = { ...objectOf(typeName(kind), 'sample', fields), apiVersion: apiVersionOf(kind), kind: kind.kind }
  return decodeTyped<ApiObject>(given, mustSchemaOf(kind.schema)).object
}

/** An object with only its required fields. */
export const sampleOf = (kind: Kind): ApiObject => stored(kind, requiredFields(mustSchemaOf(kind.schema)))
