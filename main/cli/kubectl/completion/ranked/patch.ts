/** Offers fields and values inside the JSON of `kubectl patch -p`. */
import type { Candidate, Choices } from '../../../../api/machinery/flags/candidate.ts'
import { after, described, noChoices, opening } from '../../../common/completion/choices.ts'
import type { CommandContext } from '../../command.ts'
import { allowedValues, knownStart, memberChoices, typeNamed, type Notation, type Type } from './schema-fields.ts'
import { subjectOf } from './subject.ts'

/** Where unfinished JSON ends. */
interface JsonPlace {
  /** The objects and lists that are open, the outermost first. An object has the key whose value is being written. */
  readonly open: readonly { readonly closer: '}' | ']'; key?: string | undefined }[]
  /** The unfinished key or value at the end, with its opening quote. */
  readonly part: string
  readonly expects: 'key' | 'colon' | 'value' | 'comma'
}

function placeIn(json: string): JsonPlace {
  const open: JsonPlace['open'][number][] = []
  let expects: JsonPlace['expects'] = 'value'
  for (const { 0: token, 1: closingQuote, index } of json.matchAll(/"(?:[^"\\]|\\.?)*(")?|[{}[\]:,]|[^\s{}[\]:,"]+/g)) {
    const inner = open.at(-1)
    if (token === '{' || token === '[') {
      open.push({ closer: token === '{' ? '}' : ']' })
      expects = token === '{' ? 'key' : 'value'
    } else if (token === '}' || token === ']') {
      open.pop()
      expects = 'comma'
    } else if (token === ':') expects = 'value'
    else if (token === ',') {
      if (inner) inner.key = undefined
      expects = inner?.closer === '}' ? 'key' : 'value'
    } else if (index + token.length === json.length && !closingQuote && !/^(?:\d+|true|false|null)$/.test(token))
      return { open, part: token, expects }
    else if (expects === 'key' && inner) {
      inner.key = token.replaceAll('"', '')
      expects = 'colon'
    } else expects = 'comma'
  }
  return { open, part: '', expects }
}

const json: Notation = {
  quote: (name) => `"${name}`,
  into: { object: '":{', objects: '":[{', map: '":{', values: '":[', string: '":"' },
  end: '":',
  isOpen: true,
}

const pointer: Notation = {
  quote: (name) => name.replaceAll('~', '~0').replaceAll('/', '~1'),
  into: { object: '/', objects: '/0/', map: '/' },
  end: '"',
  isOpen: true,
}

const operations = described({
  replace: 'Change a value that exists',
  add: 'Add a field, or an item of a list',
  remove: 'Remove a field, or an item of a list',
  copy: 'Copy a value from another path',
  move: 'Move a value from another path',
  test: 'Fail unless the path has this value',
})

const operationKeys: readonly Candidate[] = [
  { ...opening('"op":"', 'What to do'), label: 'op' },
  { ...opening('"path":"/', 'The field to do it to'), label: 'path' },
  { ...opening('"value":', 'The new value'), label: 'value' },
  { ...opening('"from":"/', 'The field to copy or move'), label: 'from' },
]

const valueCandidate = (value: string | boolean, description?: string): Candidate => ({
  ...opening(JSON.stringify(value), description),
  label: String(value),
})

/** Completes an operation of a JSON patch. */
async function operationChoices(context: CommandContext, type: Type, place: JsonPlace): Promise<readonly Candidate[]> {
  const { open, part, expects } = place
  if (open.length === 1) return [opening('{"op":"', 'An operation')]
  if (open.length > 2) return []
  if (expects === 'key') return operationKeys
  const key = open[1]?.key
  if (key === 'op') return operations.map(({ text, description }) => valueCandidate(text, description))
  if (key !== 'path' && key !== 'from') return []
  const stepsOf = (path: string): string[] => path.split('/').filter((step) => !/^(?:\d*|-)$/.test(step))
  const path = part.replace(/^"?\/?/, '')
  const start = knownStart(type, path, '/', stepsOf)
  const candidates = await memberChoices(context, type, stepsOf(start), path.slice(start.length), pointer)
  return after(`"/${start}`, { candidates }).candidates
}

async function partChoices(context: CommandContext, place: JsonPlace): Promise<readonly Candidate[]> {
  const { open, part, expects } = place
  if (open.length === 0 || expects === 'colon') return []
  if (expects === 'comma') {
    const closers = open.map(({ closer }) => closer).reverse()
    return [...described({ [closers.join('')]: 'End the patch' }), opening(',', 'Add more here')]
  }
  const type = await typeNamed(context, subjectOf(context).type)
  if (!type) return []
  if (open[0]?.closer === ']') return operationChoices(context, type, place)
  const steps = open.flatMap(({ key }) => key ?? [])
  if (expects === 'key') return memberChoices(context, type, steps, part.replace('"', ''), json)
  return allowedValues(type, steps).map((value) => valueCandidate(value))
}

export async function patchChoices(context: CommandContext, typed: string): Promise<Choices> {
  const text = typed || (context.flags.text('type') === 'json' ? '[' : '{')
  // A patch may also be YAML.
  if (!/^\s*[{[]/.test(text)) return noChoices
  const place = placeIn(text)
  const candidates = (await partChoices(context, place)).map((each) => {
    // A name may be begun without its opening quote.
    const spellings = [each.text, ...(each.aliases ?? [])]
    return { ...each, aliases: spellings.flatMap((one) => [one, one.replace(/^"/, '')]), isFieldPath: true }
  })
  return after(text.slice(0, text.length - place.part.length), { candidates })
}
