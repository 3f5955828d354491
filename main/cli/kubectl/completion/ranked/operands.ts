/** Offers the arguments of each kubectl command. */
import { candidate, type Candidate, type Choices } from '../../../../api/machinery/flags/candidate.ts'
import {
  after,
  anyFile,
  described,
  folders,
  fromCobra,
  maskedValue,
  noChoices,
  opening,
  splitAfter,
} from '../../../common/completion/choices.ts'
import type { CommandContext } from '../../command.ts'
import { completeArgument, podOwners, typesByCommand } from '../candidates.ts'
import { explainChoices } from './fields.ts'
import { labelChoices, nameChoices, typeChoices, typedNameChoices } from './objects.ts'
import {
  containerChoices,
  containersOf,
  imageChoices,
  impliedTypes,
  namedObject,
  subjectOf,
  taintRemovals,
} from './subject.ts'

export type Chooser = (context: CommandContext, word: string) => Promise<Choices>

export const verbs = described({
  get: 'Read one object',
  list: 'Read all objects of a type',
  watch: 'Follow changes',
  create: 'Make an object',
  update: 'Replace an object',
  patch: 'Change part of an object',
  delete: 'Remove one object',
  deletecollection: 'Remove all objects of a type',
})

const workloads = typesByCommand['set image']

/** The commands that take `TYPE NAME`, with their types if they do not take all. cobra completes only some of them. */
const objectCommands: Readonly<Record<string, readonly string[] | undefined>> = {
  ...typesByCommand,
  wait: undefined,
  'set env': workloads,
  'set resources': workloads,
  'set serviceaccount': workloads,
  'set selector': ['services'],
  'set subject': ['rolebindings', 'clusterrolebindings'],
}

/** Completes `CONTAINER=IMAGE`. */
export const containerImages: Chooser = async (context, word) => {
  const [start] = splitAfter(word, '=')
  if (start !== '') return after(start, await imageChoices(context))
  return {
    candidates: (await containerChoices(context)).map(({ text, description }) => opening(`${text}=`, description)),
  }
}

/** Offers to change or remove each of an object's own keys. */
const changes = (entries: readonly (readonly [string, string | undefined])[]): Candidate[] => [
  ...entries.map(([key, value]) =>
    opening(`${key}=`, value === undefined ? 'Change it' : `Now ${maskedValue(key, value).slice(0, 60)}`),
  ),
  ...entries.map(([key]) => candidate(`${key}-`, 'Remove it')),
]

const effects = described({
  NoSchedule: 'Keep new pods away',
  PreferNoSchedule: 'Keep new pods away if possible',
  NoExecute: 'Also evict the pods that run there',
})

/** What follows the object, by command. */
const afterObject: Readonly<Record<string, Chooser>> = {
  async label(context, word) {
    const { candidates } = await labelChoices(context, subjectOf(context).type, word)
    const own = word.includes('=') ? {} : (await namedObject(context))?.metadata.labels
    return { candidates: [...changes(Object.entries(own ?? {})), ...candidates] }
  },
  async annotate(context) {
    const own = Object.entries((await namedObject(context))?.metadata.annotations ?? {})
    // A copy of a manifest, as `kubectl apply` keeps one, may hold a Secret's data.
    return { candidates: changes(own.map(([key, value]) => [key, value.startsWith('{') ? undefined : value])) }
  },
  async taint(context, word) {
    const [start] = splitAfter(word, ':')
    const added = start === '' ? [] : after(start, { candidates: effects }).candidates
    return { candidates: [...(await taintRemovals(context)), ...added] }
  },
  'set image': containerImages,
  'set env': async (context) => ({
    candidates: changes(
      (await containersOf(context)).flatMap(({ env = [] }) => env.map(({ name, value }) => [name, value] as const)),
    ),
  }),
  'set selector': (context, word) => labelChoices(context, 'pods', word),
  'set serviceaccount': async (context) => ({ candidates: await nameChoices(context, 'serviceaccounts') }),
  logs: async (context) => (context.args.length > 1 ? noChoices : { candidates: await containerChoices(context) }),
  'port-forward': async (context, word) => ({
    candidates: fromCobra(
      await completeArgument('port-forward', { ...context, args: context.args.slice(0, 1) }, word),
    ).map(({ text }) => candidate(text, `Local port ${text.replace(':', ' leads to port ')}`)),
  }),
}

/** Commands that take many objects, so that more names follow the first. */
const takingMany = ['get', 'describe', 'delete', 'wait']

export function configuredChoices({ factory, flags }: CommandContext, kind: string): Choices {
  const config = factory.connector.config(flags)
  if (kind === 'user') return { candidates: (config.users ?? []).map(({ name }) => candidate(name)) }
  if (kind === 'cluster')
    return { candidates: (config.clusters ?? []).map(({ name, cluster }) => candidate(name, cluster?.server)) }
  return {
    candidates: (config.contexts ?? []).map(({ name, context }) =>
      candidate(
        name,
        `${name === config['current-context'] ? 'Current. ' : ''}User ${context?.user ?? ''} on ${context?.cluster ?? ''}`,
      ),
    ),
  }
}

/** Returns undefined where the command takes no more arguments, or one that only the user can know. */
export async function operandChoices(
  path: string,
  context: CommandContext,
  word: string,
): Promise<Choices | undefined> {
  const { args, flags } = context
  const isFirst = args.length === 0
  const entry = /^config (?:use|delete|rename|set|get)-(context|cluster|user|credentials)(?:(?<=get-context)s)?$/.exec(
    path,
  )
  if (entry) return isFirst ? configuredChoices(context, entry[1]!.replace('credentials', 'user')) : undefined
  if (path === 'explain') return isFirst ? explainChoices(context, word) : undefined
  if (path === 'kustomize') return isFirst ? folders : undefined
  if (path === 'completion') return { candidates: fromCobra(await completeArgument(path, context, '')) }
  if (path === 'auth can-i') return isFirst ? { candidates: verbs } : args.length > 1 ? undefined : types(context, word)
  if (path === 'cp') {
    if (word.includes(':')) return noChoices
    const pods = args.some((arg) => arg.includes(':')) ? [] : await nameChoices(context, 'pods')
    return { ...anyFile, candidates: pods.map(({ text, description }) => opening(`${text}:`, description)) }
  }

  const implied = impliedTypes[path]
  if (!implied && !(path in objectCommands)) return undefined
  const { type, name } = subjectOf(context)
  const isSelected = ['all', 'selector', 'filename'].some((flag) => flags.has(flag) && flags.changed(flag))
  if (name !== undefined || (isSelected && !isFirst)) {
    if (!takingMany.includes(path) || isSelected) return afterObject[path]?.(context, word)
    if (args[0]!.includes('/')) return typedNameChoices(context, word)
  }
  if (!isFirst) return { candidates: await nameChoices(context, type) }
  if (!implied) return types(context, word, objectCommands[path], takingMany.includes(path))
  if (word.includes('/')) return typedNameChoices(context, word)
  const among = path === 'debug' ? ['nodes'] : implied === 'pods' && path !== 'top pod' ? podOwners : undefined
  const owners = among ? await typeChoices(context, { among, separator: '/' }) : []
  return { candidates: [...(await nameChoices(context, implied)), ...owners] }
}

/** Completes a type, the last type of a comma-separated list, or the name of `TYPE/NAME`. */
export async function types(
  context: CommandContext,
  word: string,
  among?: readonly string[],
  withAll = false,
): Promise<Choices> {
  if (word.includes('/')) return typedNameChoices(context, word)
  return after(splitAfter(word, ',')[0], { candidates: await typeChoices(context, { among, withAll }) })
}
