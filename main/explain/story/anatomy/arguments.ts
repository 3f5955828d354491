import type { CommandPart } from '../../../../preload/contract/anatomy.ts'
import { apiVersionOf, type Kind } from '../../../api/kinds/kind.ts'
import { builtInKinds } from '../../../api/kinds/registry.ts'
import type { Reading } from '../../../api/machinery/flags/reading.ts'
import { plainCause } from '../../observer/history/request-facts.ts'
import { rejectedRequests, type UserRequest } from '../read/user-requests.ts'
import { placeholdersOf } from './placeholders.ts'
import { infoOf } from './requests.ts'

/** What became of a command. Only one that failed has a part marked as wrong. */
export interface Outcome {
  readonly failed: boolean
  readonly sent: readonly UserRequest[]
  /** Some of its requests are no longer known. */
  readonly partial: boolean
}

/** The placeholders that usage lines share, and that do not explain themselves. */
const meanings: Readonly<Record<string, string>> = {
  POD: 'The pod’s name',
  NODE: 'The node’s name',
  VERB: 'The API verb, such as get or create',
  'KEY=VAL': 'A key and its value; KEY- removes the key',
  'KEY=VAL:TAINT_EFFECT': 'A taint; a trailing - removes it',
  'CONTAINER_NAME=CONTAINER_IMAGE': 'A container’s name, and its new image',
  'LOCAL_PORT:REMOTE_PORT': 'The port to listen on here, and the port to forward to',
  CHART: 'A chart’s folder, archive or repository name',
  RELEASE: 'The release’s name',
  RELEASE_NAME: 'The release’s name',
}

/** The label and help of each argument before `--`. */
export function argumentParts({ root, command, args }: Reading, outcome: Outcome): CommandPart[] {
  const words = args.map(({ text }) => text)
  const placeholders = placeholdersOf(command.use ?? '', words)
  const nameHelp = root.name === 'helm' && command.name !== 'add' && command.name !== 'create' ? meanings.RELEASE : ''
  return words.map((word, index) => {
    const label = placeholders[index]
    if (label === undefined) return { words: [word], role: 'unread', label: '', help: 'Not in the usage line' }
    const part = { words: [word], role: 'argument', label } as const
    const [type = '', name = ''] = word.split('/')
    if (label === 'TYPE') return { ...part, help: typeHelp(word, outcome), problem: typeProblem(word, outcome) }
    if (label === 'TYPE/NAME') {
      const problem = typeProblem(type, outcome) ?? nameProblem(name, outcome)
      return { ...part, help: `${typeHelp(type, outcome)}, and the object’s name`, problem }
    }
    const isObject = root.name === 'kubectl' && ['NAME', 'POD', 'NODE'].includes(label)
    const help = label === 'NAME' ? nameHelp || (isObject ? 'The object’s name' : '') : (meanings[label] ?? '')
    return { ...part, help, problem: isObject ? nameProblem(word, outcome) : undefined }
  })
}

export function builtInKind(type: string): Kind | undefined {
  const [name = '', ...qualifiers] = type.toLowerCase().split('.')
  const qualifier = qualifiers.join('.')
  return builtInKinds.find(
    ({ plural, singular, shortNames, group, version }) =>
      [plural, singular, ...shortNames].includes(name) &&
      (group.startsWith(qualifier) || qualifier === `${version}.${group}`),
  )
}

const isCategory = (type: string): boolean => builtInKinds.some(({ categories }) => categories.includes(type))

function typeHelp(types: string, { sent }: Outcome): string {
  if (isCategory(types)) return 'A category of several resources'
  const kinds = types.split(',').map(builtInKind)
  const named = kinds.flatMap((kind) => (kind ? `${kind.plural} in ${apiVersionOf(kind)}` : []))
  if (named.length === kinds.length) return `The resource${named.length > 1 ? 's' : ''} ${named.join(', ')}`
  const asked = sent.map(infoOf).filter(({ resource }) => resource !== '')
  const custom = new Set(asked.map((info) => `${info.resource} in ${apiVersionOf(info)}`))
  return kinds.length === 1 && custom.size === 1 ? `The resource ${[...custom].join('')}` : 'The resource type'
}

function typeProblem(type: string, { failed, sent, partial }: Outcome): string | undefined {
  if (!failed || partial) return undefined
  const kind = builtInKind(type)
  const lacking = rejectedRequests(sent).find(
    (each) => each.request.rejection?.type === 'missing-subresource' && infoOf(each).resource === kind?.plural,
  )
  if (lacking) return causeOf(lacking)
  // A field path, as `kubectl explain` takes it, follows the type.
  const isKnown = (each: string): boolean => isCategory(each) || builtInKind(each.split('.')[0] ?? '') !== undefined
  if (type.split(',').every(isKnown) || sent.some((each) => infoOf(each).resource !== '')) return undefined
  return 'not a built-in resource type'
}

function nameProblem(name: string, { failed, sent }: Outcome): string | undefined {
  if (!failed) return undefined
  const rejected = rejectedRequests(sent).find((each) => {
    const type = each.request.rejection?.type
    if (type === 'exists') return each.request.rejection?.name === name
    return (type === 'missing-object' || type === 'missing-namespace') && infoOf(each).name === name
  })
  return causeOf(rejected)
}

export function namespaceProblem(namespace: string | undefined, { failed, sent }: Outcome): string | undefined {
  if (!failed) return undefined
  const rejected = rejectedRequests(sent).find(
    (each) => each.request.rejection?.type === 'missing-namespace' && infoOf(each).namespace === namespace,
  )
  return causeOf(rejected)
}

const causeOf = (sent: UserRequest | undefined): string | undefined =>
  sent?.request.rejection && plainCause(sent.request.rejection)
