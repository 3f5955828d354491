/** Offers the fields of a resource type in `explain`, JSONPaths and field selectors. */
import { kindFor } from '../../../../api/kinds/registry.ts'
import { candidate, commonestFirst, type Choices } from '../../../../api/machinery/flags/candidate.ts'
import { after, noChoices, opening, splitAfter } from '../../../common/completion/choices.ts'
import type { CommandContext } from '../../command.ts'
import { typeChoices } from './objects.ts'
import {
  allowedValues,
  commonFields,
  fieldChoices,
  knownStart,
  knownValues,
  meaningOf,
  memberChoices,
  schemaAt,
  typeNamed,
  type Notation,
  type Type,
} from './schema-fields.ts'
import { subjectOf } from './subject.ts'

/** The field names of a JSONPath, without its indexes and filters. */
const stepsOf = (path: string): string[] =>
  path
    .replace(/\[[^\]]*\]|\[\?\(@|[$@]/g, '')
    .split(/(?<!\\)\./)
    .filter(Boolean)
    .map((step) => step.replaceAll('\\.', '.'))

/** Completes `TYPE.FIELD.FIELD`. */
export async function explainChoices(context: CommandContext, word: string): Promise<Choices> {
  const [, name, path = ''] = /^([^.]*)\.(.*)$/s.exec(word) ?? []
  const type = name === undefined ? undefined : await typeNamed(context, name)
  if (!type) return { candidates: await typeChoices(context, { separator: '.' }) }
  const start = knownStart(type, path, '.', stepsOf)
  const parent = schemaAt(type, stepsOf(start)) ?? type.root
  const notation = { into: { object: '.', objects: '.' }, end: '' }
  return after(`${name}.${start}`, { candidates: fieldChoices(type, parent, path.slice(start.length), notation) })
}

const publicField =
  /(?:name|namespace|type|status|reason|kind|phase|effect|image|ip|address|port|protocol|path|count|replicas|(?:taints|tolerations)\.key)$/i

/** Checks that a field only names or classifies. Any other, such as a variable's value, may hold a secret. */
const isPublic = (type: Type, steps: readonly string[]): boolean =>
  steps.at(-2) === 'labels' || (schemaAt(type, steps) !== undefined && publicField.test(steps.join('.')))

interface PathPlace {
  /** The JSONPath that ends the word. */
  readonly path: string
  /** The steps of the loops around it. */
  readonly outer?: readonly string[]
  /** It starts at a list of objects. */
  readonly isList?: boolean
  /** What follows a list's name. */
  readonly each?: string
  readonly end?: string
  readonly isOpen?: boolean
}

async function pathChoices(context: CommandContext, word: string, place: PathPlace): Promise<Choices> {
  const { path, outer = [], isList = false, each = '[*]', end = '', isOpen = false } = place
  const before = word.slice(0, word.length - path.length)
  if (isList && outer.length === 0 && !/^\$?\.?items(?:\[.*)?\./.test(path)) {
    const rest = path.replace(/^\$?\.?/, '')
    if ('items'.startsWith(rest) || rest.startsWith('items')) {
      const items = { ...opening('items[*].', 'Each object of the list'), isFieldPath: true }
      return after(before + (path.slice(0, path.length - rest.length) || '.'), { candidates: [items] })
    }
    // The path is written as if for one object.
    const meant = `.items[*].${rest}`
    return pathChoices(context, before + meant, { ...place, path: meant })
  }
  const type = await typeNamed(context, subjectOf(context).type)
  if (!type) return noChoices
  const stepsTo = (start: string): string[] => [...outer, ...stepsOf(start)].slice(isList ? 1 : 0)

  const [, compared, operator = '', quote] = /^(.*\[\?\(@[^\]\s=!]*)(\s*[=!]=\s*)(['"])?[^\]]*$/s.exec(path) ?? []
  if (compared !== undefined) {
    const steps = stepsTo(compared)
    const values = isPublic(type, steps) ? await knownValues(context, type, steps) : allowedValues(type, steps)
    const candidates = values.map((value) => {
      const mark = typeof value === 'string' ? (quote ?? '"') : ''
      return { text: `${mark}${String(value)}${mark})].`, label: String(value), partial: true, isFieldPath: true }
    })
    return after(before + compared + operator, { candidates })
  }

  const start = knownStart(type, path, '.', stepsTo)
  const notation: Notation = {
    quote: (name) => name.replaceAll('.', '\\.'),
    into: { object: '.', objects: `${each}.`, map: '.' },
    ...(/\[\?[^\]]*$/.test(start) ? { end: '==', isOpen: true } : { end, isOpen }),
  }
  const candidates = await memberChoices(context, type, stepsTo(start), path.slice(start.length), notation)
  return after(before + (path === '' ? '.' : start), { candidates })
}

/** Completes a template such as `jsonpath={range .items[*]}{.metadata.na`. */
export function jsonPathChoices(context: CommandContext, typed: string, isList: boolean): Promise<Choices> {
  const word = typed.includes('{') ? typed : typed.replace('=', '={')
  const [before, action] = splitAfter(word, '{')
  if (/\}|^\s*["']/.test(action)) return Promise.resolve(noChoices)
  const ranges: string[][] = []
  for (const [, range] of before.matchAll(/\{\s*(?:range ([^}]*)|end\s*)\}/g))
    if (range === undefined) ranges.pop()
    else ranges.push(stepsOf(range.trim()))
  // More follows a path inside a loop, and `kubectl wait` compares the field with a value.
  const isOpen = ranges.length > 0 || action.startsWith('range ') || context.path === 'kubectl wait'
  const path = action.replace(/^\s*(?:range )?/, '')
  return pathChoices(context, word, { path, outer: ranges.flat(), isList, end: '}', isOpen })
}

/** Completes `custom-columns=HEADING:PATH,HEADING:PATH`. */
export async function columnChoices(context: CommandContext, word: string): Promise<Choices> {
  const [, start = '', heading, path = ''] = /^(.*?=(?:.*,)?)([^:]*:)?(.*)$/s.exec(word)!
  if (heading !== undefined) return pathChoices(context, word, { path, isOpen: true })
  return after(start, { candidates: [opening('NAME:.metadata.name', 'A heading, a colon, and the path of a field')] })
}

export function sortChoices(context: CommandContext, word: string): Promise<Choices> {
  const end = word.startsWith('{') ? '}' : ''
  // A sort key is one value, so it is read from a list's first item.
  return pathChoices(context, word, { path: word.slice(end.length), each: '[0]', end })
}

/** Completes the last `FIELD=VALUE` of a field selector. The API server supports only a few fields of each kind. */
export async function fieldSelectorChoices(context: CommandContext, word: string): Promise<Choices> {
  const [earlier, term] = splitAfter(word, ',')
  const [start] = splitAfter(term, '=')
  const type = await typeNamed(context, subjectOf(context).type)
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
  const field = start.replace(/!?=+$/, '')
  // Any other field may be a Secret's data.
  if (paths.includes(field)) {
    const values = await knownValues(context, type, stepsOf(field))
    return after(earlier + start, { candidates: values.map((value) => candidate(String(value))) })
  }
  const candidates = paths.map((path) => ({
    ...opening(`${path}=`, meaningOf(lastStep(path), schemaAt(type, stepsOf(path)) ?? {})),
    aliases: [lastStep(path)],
  }))
  return after(earlier, { candidates })
}
