/** Offers the fields of a resource type, described by the server's OpenAPI schema. */
import { kindFor } from '../../../../api/kinds/registry.ts'
import { candidate, commonestFirst, type Candidate, type Choices } from '../../../../api/machinery/flags/candidate.ts'
import { after, noChoices, opening, shortLine, splitAfter } from '../../../common/completion/choices.ts'
import type { ApiResource } from '../../../common/connection/mapper.ts'
import type { CommandContext } from '../../command.ts'
import { fetchSchemas, type Schema, type Schemas } from '../../resources/open-api.ts'
import { orNone, typeChoices } from './objects.ts'
import { sampleOf, subjectOf } from './subject.ts'

const commonFields =
  `metadata spec status data name namespace labels annotations creationTimestamp lastTimestamp replicas selector
  template containers image phase podIP nodeName type ports containerStatuses restartCount ready conditions command args
  env resources volumes volumeMounts`.split(/\s+/)

interface Type {
  readonly resource: ApiResource
  readonly schemas: Schemas
  readonly root: Schema
}

async function typeNamed(context: CommandContext, name: string): Promise<Type | undefined> {
  const [type] = await orNone(async () => {
    const resource = await context.factory.mapper().byName(name)
    const schemas = await fetchSchemas(context, resource.group, resource.version)
    const root = schemas.ofKind(resource.group, resource.version, resource.kind)
    return root ? [{ resource, schemas, root }] : []
  })
  return type
}

function schemaAt({ schemas, root }: Type, steps: readonly string[]): Schema | undefined {
  return steps.reduce<Schema | undefined>((schema, step) => schema && schemas.fields(schema)?.[step], root)
}

/** Most descriptions begin by repeating the field's name. */
function meaningOf(name: string, { description = '' }: Schema): string {
  const [, first = '', rest = ''] =
    /^(\S+) (?:is |are |represents |specifies |(?=(?:indicates|defines|describes|holds|contains|controls) ))(.*)/s.exec(
      description,
    ) ?? []
  const text = first.toLowerCase() === name.toLowerCase() ? rest : description
  return shortLine(text.replace(/^(?:Optional|Required)[:.] /, ''))
}

interface Notation {
  /** What follows a list's name: `[*]` in JSONPath. */
  readonly each: string
  /** What follows the last field of a path. */
  readonly end: string
  /** Whether more of the word may follow the path. */
  readonly isOpen?: boolean
}

/** The most fields to offer from deeper levels, and how deep to look for them. */
const [deepMax, depthMax] = [20, 6]

/** The fields below `parent`. If none begins with `part`, also the deeper ones that have it in their name. */
function fieldChoices({ schemas }: Type, parent: Schema, part: string, notation: Notation): Candidate[] {
  const below = (schema: Schema, start: string): { name: string; field: Schema; offered: Candidate }[] =>
    commonestFirst(Object.entries(schemas.fields(schema) ?? {}), commonFields, ([name]) => name).map(
      ([name, field]) => {
        const { items, additionalProperties } = schemas.resolve(field)
        const goesOn = schemas.fields(field) !== undefined || (notation.each !== '' && Boolean(additionalProperties))
        const text = `${start}${name}${goesOn ? `${items ? notation.each : ''}.` : notation.end}`
        const description = meaningOf(name, field) || schemas.typeName(field)
        const partial = goesOn || notation.isOpen
        return { name, field, offered: { text, label: start + name, description, partial, isFieldPath: true } }
      },
    )
  let level = below(parent, '')
  const found = level.map(({ offered }) => offered)
  if (part.length < 3 || level.some(({ name }) => name.startsWith(part))) return found
  const deep: Candidate[] = []
  for (let depth = 0; depth < depthMax && deep.length === 0; depth++) {
    level = level.flatMap(({ field, offered }) => below(field, offered.text))
    for (const { name, offered } of level) if (name.toLowerCase().includes(part.toLowerCase())) deep.push(offered)
  }
  return [...found, ...deep.slice(0, deepMax)]
}

/** Completes `TYPE.FIELD.FIELD`. */
export async function explainChoices(context: CommandContext, word: string): Promise<Choices> {
  const [start, part] = splitAfter(word, '.')
  if (start === '') return { candidates: await typeChoices(context, { separator: '.' }) }
  const [name = '', ...steps] = start.slice(0, -1).split('.')
  const type = await typeNamed(context, name)
  const parent = type && schemaAt(type, steps)
  return parent ? after(start, { candidates: fieldChoices(type, parent, part, { each: '', end: '' }) }) : noChoices
}

/** The field names of a JSONPath, without its indexes and filters. */
const stepsOf = (path: string): string[] =>
  path
    .replace(/\[[^\]]*\]|\[\?\(@|[$@]/g, '')
    .split('.')
    .filter(Boolean)

/** The values at a path in some objects, through every item of the lists on the way. */
const valuesAt = (objects: readonly unknown[], steps: readonly string[]): readonly unknown[] =>
  steps.reduce((values, step) => values.flatMap((value) => (value as Record<string, unknown>)[step] ?? []), objects)

/** Completes the JSONPath `path` that ends `word`. It is relative to `outer`, and starts at a list if `isList`. */
async function pathChoices(
  context: CommandContext,
  word: string,
  { path, outer = [], isList = false }: { path: string; outer?: readonly string[]; isList?: boolean },
  notation: Notation,
): Promise<Choices> {
  const [parents, part] = splitAfter(path, '.')
  const start = word.slice(0, word.length - part.length) + (path === '' ? '.' : '')
  const steps = [...outer, ...stepsOf(parents)]
  if (isList && steps.shift() !== 'items') {
    const items = { ...opening('items[*].', 'Each object of the list'), isFieldPath: true }
    return stepsOf(parents).length > 0 ? noChoices : after(start, { candidates: [items] })
  }
  const subject = subjectOf(context)
  const type = await typeNamed(context, subject.type)
  const parent = type && schemaAt(type, steps)
  if (!parent) return noChoices
  if (!type.schemas.resolve(parent).additionalProperties)
    return after(start, { candidates: fieldChoices(type, parent, part, notation) })
  // The schema does not know a map's keys. Their values are not shown, since they may be a Secret's.
  const keys = valuesAt(await sampleOf(context, subject), steps).flatMap((map) => Object.keys(map as object))
  const candidates = [...new Set(keys)].map((key) => ({
    text: key.replaceAll('.', '\\.') + notation.end,
    label: key,
    partial: notation.isOpen,
    isFieldPath: true,
  }))
  return after(start, { candidates })
}

/** Completes a template such as `jsonpath={range .items[*]}{.metadata.na`. */
export function jsonPathChoices(context: CommandContext, typed: string, isList: boolean): Promise<Choices> {
  const word = typed.includes('{') ? typed : `${splitAfter(typed, '=')[0]}{`
  const [before, action] = splitAfter(word, '{')
  if (/[}"]$/.test(action)) return Promise.resolve(noChoices)
  const ranges: string[][] = []
  for (const [, range] of before.matchAll(/\{\s*(?:range ([^}]*)|end\s*)\}/g))
    if (range === undefined) ranges.pop()
    else ranges.push(stepsOf(range.trim()))
  const isInFilter = /\[\?[^\]]*$/.test(action)
  // More follows a path inside a loop, and `kubectl wait` compares the field with a value.
  const isOpen = isInFilter || ranges.length > 0 || action.startsWith('range ') || context.path === 'kubectl wait'
  const place = { path: action.replace(/^range /, ''), outer: ranges.flat(), isList }
  return pathChoices(context, word, place, { each: '[*]', end: isInFilter ? '' : '}', isOpen })
}

/** Completes `custom-columns=HEADING:PATH,HEADING:PATH`. */
export async function columnChoices(context: CommandContext, word: string): Promise<Choices> {
  const [, start = '', heading, path = ''] = /^(.*?=(?:.*,)?)([^:]*:)?(.*)$/s.exec(word)!
  if (heading !== undefined) return pathChoices(context, word, { path }, { each: '[*]', end: '', isOpen: true })
  return after(start, { candidates: [opening('NAME:.metadata.name', 'A heading, a colon, and the path of a field')] })
}

export function sortChoices(context: CommandContext, word: string): Promise<Choices> {
  const end = word.startsWith('{') ? '}' : ''
  // A sort key is one value, so it is read from a list's first item.
  return pathChoices(context, word, { path: word.slice(end.length) }, { each: '[0]', end })
}

/** Completes the last `FIELD=VALUE` of a field selector. The API server supports only a few fields of each kind. */
export async function fieldSelectorChoices(context: CommandContext, word: string): Promise<Choices> {
  const [earlier, term] = splitAfter(word, ',')
  const [start] = splitAfter(term, '=')
  const subject = subjectOf(context)
  const type = await typeNamed(context, subject.type)
  if (!type) return noChoices
  const { group, kind, namespaced } = type.resource
  const own =
    type.root['x-kubernetes-selectable-fields']?.map(({ fieldPath }) => fieldPath) ??
    Object.keys(kindFor(group, kind)?.selectableFields ?? {})
  const lastStep = (path: string): string => splitAfter(path, '.')[1]
  const paths = [
    ...commonestFirst(own, commonFields, lastStep),
    'metadata.name',
    ...(namespaced ? ['metadata.namespace'] : []),
  ]
  if (start !== '') {
    const path = start.replace(/!?=+$/, '')
    // Any other field may be a Secret's data.
    if (!paths.includes(path)) return noChoices
    const steps = stepsOf(path)
    const values = schemaAt(type, steps)?.enum ?? valuesAt(await sampleOf(context, subject), steps)
    const scalars = values.filter((value) => typeof value !== 'object')
    return after(earlier + start, { candidates: scalars.map((value) => candidate(String(value))) })
  }
  const candidates = paths.map((path) => ({
    ...opening(`${path}=`, meaningOf(lastStep(path), schemaAt(type, stepsOf(path)) ?? {})),
    aliases: [lastStep(path)],
  }))
  return after(earlier, { candidates })
}
