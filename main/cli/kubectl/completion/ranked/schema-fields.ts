/** Finds a resource type's fields in the server's OpenAPI schema, and writes them in any notation. */
import { commonestFirst, type Candidate } from '../../../../api/machinery/flags/candidate.ts'
import { nearnessTo } from '../../../../api/machinery/flags/nearness.ts'
import { shortLine, splitAfter } from '../../../common/completion/choices.ts'
import type { ApiResource } from '../../../common/connection/mapper.ts'
import type { CommandContext } from '../../command.ts'
import { fetchSchemas, type Schema, type Schemas } from '../../resources/open-api.ts'
import { orNone } from './objects.ts'
import { sampleOf, subjectOf } from './subject.ts'

export const commonFields =
  `metadata spec status data name namespace labels annotations creationTimestamp lastTimestamp replicas selector
  template containers image phase podIP nodeName type ports containerStatuses restartCount ready conditions command args
  env resources volumes volumeMounts addresses nodeInfo capacity allocatable`.split(/\s+/)

export interface Type {
  readonly resource: ApiResource
  readonly schemas: Schemas
  readonly root: Schema
}

export async function typeNamed(context: CommandContext, name: string): Promise<Type | undefined> {
  const [type] = await orNone(async () => {
    const resource = await context.factory.mapper().byName(name)
    const schemas = await fetchSchemas(context, resource.group, resource.version)
    const root = schemas.ofKind(resource.group, resource.version, resource.kind)
    return root ? [{ resource, schemas, root }] : []
  })
  return type
}

export function schemaAt({ schemas, root }: Type, steps: readonly string[]): Schema | undefined {
  return steps.reduce<Schema | undefined>((schema, step) => schema && schemas.fields(schema)?.[step], root)
}

/** Most descriptions begin by repeating the field's name. */
export function meaningOf(name: string, { description = '' }: Schema): string {
  const [, first = '', rest = ''] =
    /^(\S+) (?:is |are |represents |specifies |(?=(?:indicates|defines|describes|holds|contains|controls) ))(.*)/s.exec(
      description,
    ) ?? []
  const text = first.toLowerCase() === name.toLowerCase() ? rest : description
  return shortLine(text.replace(/^(?:Optional|Required)[:.] /, ''))
}

/** The schema has no mark for it. A description that only calls one of the field's values deprecated does not count. */
const isDeprecated = ({ description = '' }: Schema): boolean =>
  /(?:^|[.\n] *)deprecated\b|\b(?:field|now) is deprecated/i.test(description)

/** What a field holds. `objects` and `values` are lists. */
export type Shape = 'object' | 'objects' | 'map' | 'values' | 'string' | 'value'

function shapeOf(schemas: Schemas, field: Schema): Shape {
  const { items, additionalProperties, type } = schemas.resolve(field)
  if (schemas.fields(field)) return items ? 'objects' : 'object'
  if (additionalProperties) return 'map'
  return items ? 'values' : type === 'string' ? 'string' : 'value'
}

export interface Notation {
  /** Writes a field's or a key's name. */
  readonly quote?: (name: string) => string
  /** What follows the name of a field that the path goes on into. */
  readonly into: Readonly<Partial<Record<Shape, string>>>
  /** What follows the name of any other field. */
  readonly end: string
  /** Whether more of the word may follow the path. */
  readonly isOpen?: boolean
}

interface Field {
  readonly name: string
  readonly schema: Schema
  /** The fields that lead to it, from where the search began. */
  readonly parents: readonly Field[]
}

function fieldsIn(schemas: Schemas, schema: Schema, parents: readonly Field[] = []): Field[] {
  return Object.entries(schemas.fields(schema) ?? {}).map(([name, each]) => ({ name, schema: each, parents }))
}

const ranked = (fields: readonly Field[]): Field[] =>
  commonestFirst(fields, commonFields, ({ name }) => name).sort(
    (a, b) => Number(isDeprecated(a.schema)) - Number(isDeprecated(b.schema)),
  )

const below = (schemas: Schemas, level: readonly Field[]): Field[] =>
  level.flatMap((field) =>
    isDeprecated(field.schema) ? [] : fieldsIn(schemas, field.schema, [...field.parents, field]),
  )

/** The most nested fields to offer, how deep to look for them, and among how many, since a schema may contain itself. */
const [nestedMax, depthMax, searchedMax] = [20, 7, 3_000]

function nearestNested(schemas: Schemas, own: readonly Field[], guess: string): Field[] {
  const nearness = nearnessTo(guess)
  // The same types recur all over a schema, and most fields have nothing in common with the guess.
  const fitsBySchema = new Map<Schema, boolean>()
  const found: { field: Field; score: number }[] = []
  let level = own
  for (let depth = 0; depth < depthMax && level.length < searchedMax; depth++) {
    level = below(schemas, level)
    for (const field of level) {
      const { name, schema, parents } = field
      if (fitsBySchema.get(schema) === false) continue
      const named = { name, description: meaningOf(name, schema) }
      const fits = fitsBySchema.get(schema) ?? nearness(named) > 0
      fitsBySchema.set(schema, fits)
      if (fits) found.push({ field, score: nearness({ ...named, parents: parents.map(nameOf) }) })
    }
  }
  return found
    .sort((a, b) => b.score - a.score)
    .slice(0, nestedMax)
    .map(({ field }) => field)
}

const nameOf = ({ name }: Field): string => name

function fieldCandidate(schemas: Schemas, field: Field, { quote = String, into, end, isOpen }: Notation): Candidate {
  const { name, schema, parents } = field
  const path = [...parents, field]
  const meaning = meaningOf(name, schema) || schemas.typeName(schema)
  const isSeldom = isDeprecated(schema)
  return {
    text: path.map((each) => quote(each.name) + (into[shapeOf(schemas, each.schema)] ?? end)).join(''),
    label: path.map(nameOf).join('.'),
    description: isSeldom && !/^deprecated/i.test(meaning) ? `Deprecated. ${meaning}` : meaning,
    partial: isOpen || shapeOf(schemas, schema) in into,
    isFieldPath: true,
    isSeldom,
  }
}

/** Offers the fields of `parent`. If none begins with `part`, it adds the nested fields that are nearest to it. */
export function fieldChoices({ schemas }: Type, parent: Schema, part: string, notation: Notation): Candidate[] {
  const own = ranked(fieldsIn(schemas, parent))
  const offer = (field: Field): Candidate => fieldCandidate(schemas, field, notation)
  if (part === '' || own.some(({ name }) => name === part)) return own.map(offer)
  if (!own.some(({ name }) => name.startsWith(part)))
    return [...own, ...(part.length > 1 ? nearestNested(schemas, own, part) : [])].map(offer)
  // A pod's `spec.image` begins `imagePullSecrets`, but more likely means the image of a container.
  const namesakes = below(schemas, own).filter(({ name }) => name === part)
  const alias = notation.quote?.(part) ?? part
  return [...own.map(offer), ...namesakes.map((field) => ({ ...offer(field), aliases: [alias] }))]
}

/** Cuts a path after its last separator that has fields or keys below it, so that a wrong step is part of the guess. */
export function knownStart(type: Type, path: string, separator: string, stepsOf: (start: string) => string[]): string {
  let [start] = splitAfter(path, separator)
  for (; start !== ''; [start] = splitAfter(start.slice(0, -1), separator)) {
    const schema = schemaAt(type, stepsOf(start))
    if (schema && ['object', 'objects', 'map'].includes(shapeOf(type.schemas, schema))) break
  }
  return start
}

/** The values at a path in the command's objects, through every item of the lists on the way. */
async function valuesAt(context: CommandContext, steps: readonly string[]): Promise<readonly unknown[]> {
  return steps.reduce<readonly unknown[]>(
    (values, step) => values.flatMap((value) => (value as Record<string, unknown> | null)?.[step] ?? []),
    await sampleOf(context, subjectOf(context)),
  )
}

/** Offers what can follow the path `steps`: fields, or the keys that a map has in the command's objects. */
export async function memberChoices(
  context: CommandContext,
  type: Type,
  steps: readonly string[],
  part: string,
  notation: Notation,
): Promise<Candidate[]> {
  const parent = schemaAt(type, steps)
  if (!parent) return []
  if (!type.schemas.resolve(parent).additionalProperties) return fieldChoices(type, parent, part, notation)
  // The values are not shown, since they may be a Secret's.
  const keys = (await valuesAt(context, steps)).flatMap((map) => Object.keys(map as object))
  const { quote = String, end, isOpen } = notation
  return [...new Set(keys)].map((key) => ({ text: quote(key) + end, label: key, partial: isOpen, isFieldPath: true }))
}

/** The values that a field has in the command's objects, and then the others that it may have. They are not masked. */
export async function knownValues(context: CommandContext, type: Type, steps: readonly string[]): Promise<unknown[]> {
  const present = (await valuesAt(context, steps)).filter((value) => typeof value !== 'object')
  return [...new Set([...present, ...allowedValues(type, steps)])]
}

export function allowedValues(type: Type, steps: readonly string[]): readonly (string | boolean)[] {
  const schema = schemaAt(type, steps)
  const target = schema && type.schemas.target(schema)
  return schema?.enum ?? target?.enum ?? (target?.type === 'boolean' ? [true, false] : [])
}
