/** Random single changes to a valid manifest. */
import { isObject, type JsonObject } from '../../../main/api/machinery/json-value.ts'
import { hasField, mustSchemaOf, type Definition, type Field } from '../../../main/api/machinery/schema.ts'
import type { Random } from '../../../main/kernel/random.ts'
import { kindOf, type Manifest } from './manifests.ts'

/** An object in a manifest, and a field that its type has. */
interface Place {
  readonly parent: JsonObject
  readonly field: Field
}

/** The server sets these, or another server would be needed to compare them. */
const skipped = new Set(['apiVersion', 'kind', 'metadata', 'status', 'workloadRef', 'clusterIP', 'clusterIPs'])

const fieldsOf = ({ fields }: Definition): Field[] =>
  [...fields.values()].filter((field) => hasField('1.35', field) && !skipped.has(field.name))

function placesIn(parent: JsonObject, definition: Definition): Place[] {
  return fieldsOf(definition).flatMap((field) => {
    const type = field.type.is === 'list' ? field.type.items : field.type
    const children = [parent[field.name]].flat().filter(isObject)
    return [{ parent, field }, ...(type.is === 'object' ? children.flatMap((each) => placesIn(each, type.target)) : [])]
  })
}

const scalars: Readonly<Record<string, readonly unknown[]>> = {
  string: ['app', 'app', 'data', 'My App', '/data', '../data', ''],
  boolean: [true, true, false],
  int32: [-1, 0, 1, 5, 70_000],
  int64: [-1, 0, 1, 5, 70_000],
  Quantity: ['1', '1Gi', '0.3Gi', '0.5m', '-1'],
  IntOrString: [0, 1, 'web', '50%'],
}

/** A value of the right type, which may or may not be valid. */
function invent(random: Random, field: Field, type = field.type, depth = 0): unknown {
  if (type.is === 'list') return [invent(random, field, type.items, depth)]
  if (type.is === 'map') return { [random.pick(['cpu', 'app'])]: invent(random, field, type.values, depth) }
  if (type.is === 'scalar') return random.pick(field.enum ? [...field.enum, 'Other'] : (scalars[type.scalar] ?? [null]))
  const fields = fieldsOf(type.target)
  const isSet = ({ required }: Field): boolean =>
    depth < 4 && random.chance(required ? 0.9 : Math.min(0.5, 2 / fields.length))
  return Object.fromEntries(fields.filter(isSet).map((each) => [each.name, invent(random, each, each.type, depth + 1)]))
}

/** Adds, replaces, removes or repeats one field. */
export function withMistake(random: Random, original: Manifest): Manifest {
  const manifest = structuredClone(original)
  const places = placesIn(manifest, mustSchemaOf(kindOf(manifest).schema))
  const present = places.filter(({ parent, field }) => field.name in parent)
  const { parent, field } = random.pick(random.chance(0.5) ? present : places)
  const value = parent[field.name]
  if (value !== undefined && random.chance(0.3)) delete parent[field.name]
  else if (Array.isArray(value) && random.chance(0.5)) value.push(structuredClone(value[0]))
  else parent[field.name] = invent(random, field)
  return manifest
}
