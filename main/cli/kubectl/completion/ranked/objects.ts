/** Offers what the cluster has: resource types, the names of objects, and their labels. */
import { candidate, commonestFirst, type Candidate, type Choices } from '../../../../api/machinery/flags/candidate.ts'
import type { KubeObject } from '../../../../api/machinery/object.ts'
import type { Table } from '../../../../api/machinery/table.ts'
import { after, opening, splitAfter } from '../../../common/completion/choices.ts'
import { groupVersionOf, typeName, type ApiResource } from '../../../common/connection/mapper.ts'
import type { CommandContext } from '../../command.ts'
import { tableAccept } from '../../commands/get-fetch.ts'
import { objectPath } from '../../resources/objects.ts'
import { requestJson } from '../../resources/requests.ts'
import { resourcesOf } from '../candidates.ts'

/** A failure, such as an unknown type or an unreachable cluster, has no place at a prompt. */
export const orNone = <T>(find: () => Promise<readonly T[]>): Promise<readonly T[]> => find().catch(() => [])

/** The types that people ask for most, in order. */
const commonTypes: Readonly<Record<string, string>> = {
  pods: 'Containers that run together on a node',
  'deployments.apps': 'Keep pods running, and roll out changes',
  services: 'One stable address for a set of pods',
  nodes: 'The machines of the cluster',
  namespaces: 'Groups of objects, each with its own names',
  all: 'Pods, Services and workloads',
  configmaps: 'Settings for pods',
  secrets: 'Passwords, tokens and keys',
  events: 'What happened to objects lately',
  'replicasets.apps': 'Keep a number of identical pods running',
  'statefulsets.apps': 'Pods with stable names and storage',
  'daemonsets.apps': 'One pod on each node',
  'jobs.batch': 'Run pods until they finish',
  'cronjobs.batch': 'Start Jobs on a schedule',
  'ingresses.networking.k8s.io': 'Route HTTP from outside to Services',
  persistentvolumeclaims: 'Requests for storage',
  persistentvolumes: 'Pieces of storage that claims bind to',
  'storageclasses.storage.k8s.io': 'Kinds of storage that claims can ask for',
  serviceaccounts: 'Identities for pods',
  'roles.rbac.authorization.k8s.io': 'Permissions in one namespace',
  'rolebindings.rbac.authorization.k8s.io': 'Grant a role in one namespace',
  'clusterroles.rbac.authorization.k8s.io': 'Permissions that any namespace can use',
  'clusterrolebindings.rbac.authorization.k8s.io': 'Grant a role in the whole cluster',
  'networkpolicies.networking.k8s.io': 'Rules for which traffic pods may have',
  'horizontalpodautoscalers.autoscaling': 'Scale a workload with its load',
  'endpointslices.discovery.k8s.io': 'The pod addresses behind a Service',
  resourcequotas: 'Limits on what a namespace may use',
  limitranges: 'Defaults and limits for each container',
  'poddisruptionbudgets.policy': 'Limits on how many pods may be evicted',
  'customresourcedefinitions.apiextensions.k8s.io': 'Add resource types to the API',
}

export interface TypeOptions {
  /** The only types to offer, each by its plural or singular. */
  readonly among?: readonly string[] | undefined
  /** With this after it, a type is singular, and more of the word follows. */
  readonly separator?: string
  /** Offers the category `all` too. */
  readonly withAll?: boolean
}

export async function typeChoices(
  { factory }: CommandContext,
  { among, separator, withAll }: TypeOptions = {},
): Promise<Candidate[]> {
  const served = (await orNone(() => factory.mapper().all())).filter(
    ({ plural, singular, verbs }) =>
      verbs.includes('get') && (!among || among.includes(plural) || among.includes(singular)),
  )
  // A plural belongs to the first group that has it. The same plural of another group is offered with its group.
  const firsts = new Map(served.toReversed().map((resource) => [resource.plural, resource]))
  const entries = [...new Map(served.toReversed().map((resource) => [typeName(resource), resource]))]
    .map(([key, resource]) => ({ key, resource, isFirst: firsts.get(resource.plural) === resource }))
    .filter(({ isFirst }) => isFirst || (!among && separator !== '.'))
    .sort((a, b) => Number(b.isFirst) - Number(a.isFirst) || (a.key < b.key ? -1 : 1))
    .map(({ key, resource, isFirst }) => ({ key, offered: typeCandidate(resource, isFirst, separator) }))
  if (withAll) entries.push({ key: 'all', offered: candidate('all', commonTypes['all']) })
  return commonestFirst(entries, Object.keys(commonTypes), ({ key }) => key).map(({ offered }) => offered)
}

function typeCandidate(resource: ApiResource, isFirst: boolean, separator = ''): Candidate {
  const { plural, singular, shortNames, kind } = resource
  const name = isFirst ? (separator && singular) || plural : typeName(resource)
  const short = isFirst ? shortNames : []
  return {
    text: name + separator,
    label: [name + separator, ...short].join(', '),
    description: commonTypes[typeName(resource)] ?? `${kind}, in ${groupVersionOf(resource)}`,
    partial: separator !== '',
    aliases: isFirst ? [...short, singular, plural] : [],
  }
}

interface Row {
  readonly metadata: KubeObject['metadata']
  readonly description: string
}

/** Lists objects as `kubectl get` does, so that the server sends only their metadata and their columns. */
async function rowsOf(context: CommandContext, types: string): Promise<readonly Row[]> {
  const { flags, factory } = context
  const isEverywhere = flags.has('all-namespaces') && flags.bool('all-namespaces')
  return orNone(async () => {
    let rows: Row[] = []
    for (const resource of await resourcesOf(context, types)) {
      const path = objectPath(resource, isEverywhere ? undefined : factory.namespace())
      const list = await requestJson<Partial<Table> & { items?: KubeObject[] }>(context, 'GET', path, {
        accept: tableAccept,
      })
      const describe = describer(list.columnDefinitions ?? [])
      rows = rows.concat(
        list.rows?.map(({ cells, object }) => ({
          metadata: (object as KubeObject).metadata,
          description: describe(cells),
        })) ?? (list.items ?? []).map(({ metadata }) => ({ metadata, description: '' })),
      )
    }
    return rows
  })
}

/** Says how an object stands by its Status and Ready columns, or else by its first two. */
function describer(columns: NonNullable<Table['columnDefinitions']>): (cells: readonly unknown[]) => string {
  const shown = columns
    .map(({ name, priority }, at) => ({ name: name.toLowerCase(), priority, at }))
    .filter(({ name, priority }) => priority === 0 && name !== 'name')
  const states = ['status', 'ready'].flatMap((name) => shown.filter((column) => column.name === name))
  const chosen = states.length > 0 ? states : shown.slice(0, 2)
  const phrase = (name: string, cell: string): string =>
    name === 'status' || name === 'type'
      ? cell
      : name === 'ready' && /^\d/.test(cell)
        ? `${cell} ready`
        : `${name} ${cell}`
  return (cells) =>
    chosen
      .map(({ name, at }) => [name, String(cells[at] ?? '')] as const)
      .filter(([, cell]) => cell !== '' && cell !== '<none>')
      .map(([name, cell]) => phrase(name, cell))
      .join(', ')
}

/** The names that are not yet on the command line. */
export async function nameChoices(context: CommandContext, types: string): Promise<Candidate[]> {
  return (await rowsOf(context, types))
    .filter(({ metadata }) => !context.args.slice(1).includes(metadata.name))
    .map(({ metadata, description }) => candidate(metadata.name, description))
}

/** Completes `TYPE/NAME`. */
export async function typedNameChoices(
  context: CommandContext,
  word: string,
  among?: readonly string[],
): Promise<Choices> {
  const [start] = splitAfter(word, '/')
  if (start === '') return { candidates: await typeChoices(context, { among, separator: '/' }) }
  const { candidates } = after(start, { candidates: await nameChoices(context, start.slice(0, -1)) })
  return { candidates: candidates.filter(({ text }) => !context.args.includes(text)) }
}

/** Completes the last `KEY=VALUE` of a list with the labels that objects of some types have, the most used first. */
export async function labelChoices(context: CommandContext, types: string, word: string): Promise<Choices> {
  const [earlier, term] = splitAfter(word, ',')
  const [start] = splitAfter(term, '=')
  const counts = new Map<string, Map<string, number>>()
  for (const { metadata } of await rowsOf(context, types))
    for (const [key, value] of Object.entries(metadata.labels ?? {})) {
      const values = counts.get(key) ?? new Map<string, number>()
      counts.set(key, values.set(value, (values.get(value) ?? 0) + 1))
    }
  const total = (values: Map<string, number>): number => [...values.values()].reduce((sum, count) => sum + count, 0)
  const candidates =
    start === ''
      ? [...counts]
          .sort(([, a], [, b]) => total(b) - total(a))
          .map(([key, values]) => opening(`${key}=`, firstFew([...values.keys()])))
      : [...(counts.get(start.replace(/!?=+$/, '')) ?? [])]
          .sort(([, a], [, b]) => b - a)
          .map(([value, count]) => candidate(value, count === 1 ? '1 object has it' : `${count} objects have it`))
  return after(earlier + start, { candidates })
}

const firstFew = (values: readonly string[]): string =>
  values.slice(0, 3).join(', ') + (values.length > 3 ? ` and ${values.length - 3} more` : '')
