import type { Node, Pod } from '../../../api/generated/types.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { floatOf, parseQuantity } from '../../../api/machinery/quantity.ts'
import { CliError, usageError } from '../../common/cli-error.ts'
import { refused } from '../../common/unsimulated-flags.ts'
import type { Command, CommandContext } from '../command.ts'
import { TabWriter, type CellMeaning } from '../../common/tab-writer.ts'
import { aggregated } from '../../common/connection/mapper.ts'
import { requestJson } from '../resources/requests.ts'
import { keyOf } from '../../../api/machinery/object.ts'
import { unknownChoice, withMistake, wrongArguments } from '../../common/mistake.ts'
import {
  namespaceType,
  nodeType,
  objectMeaning,
  podType,
  type ObjectName,
  type ObjectType,
} from '../../common/marks/meanings.ts'
import type { Printed } from '../../common/marks/printed.ts'
import { namesOf } from '../printing/cell-meanings.ts'
import { columnMeaning } from '../printing/column-descriptions.ts'

/** `kubectl top` shows usage from the Metrics API (metrics.k8s.io). */
export const topCommand: Command = {
  name: 'top',
  use: 'top [flags] [options]',
  short: 'Show CPU and memory usage',
  long: 'Shows CPU and memory usage.\n\n The figures come from the Metrics API, so the cluster needs metrics-server.',
  subcommands: [
    topOf('node', ['nodes', 'no'], 'Show CPU and memory usage per node', topNodes),
    topOf('pod', ['pods', 'po'], 'Show CPU and memory usage per pod', topPods),
  ],
}

function topOf(
  name: string,
  aliases: readonly string[],
  short: string,
  run: (context: CommandContext, metricsApi: string) => Promise<void>,
): Command {
  return {
    name,
    aliases,
    use: `top ${name} [NAME | -l label] [options]`,
    short,
    flags: [
      { name: 'no-headers', type: 'bool', help: 'Leave out the header row' },
      {
        name: 'selector',
        short: 'l',
        type: 'string',
        help: 'Match by label, as in app=web, tier!=db or env in (dev,qa)',
      },
      ...refused('show-swap'),
      { name: 'sort-by', type: 'string', help: "Sort by 'cpu' or 'memory', largest first" },
      {
        name: 'use-protocol-buffers',
        type: 'bool',
        default: 'true',
        help: 'Request metrics as protobuf',
      },
      ...(name === 'pod'
        ? ([
            {
              name: 'all-namespaces',
              short: 'A',
              type: 'bool',
              help: 'Include all namespaces',
            },
            { name: 'containers', type: 'bool', help: 'Show one row per container' },
            { name: 'field-selector', type: 'string', help: 'Match by field, as in status.phase=Running' },
            { name: 'sum', type: 'bool', help: 'Add a row of totals' },
          ] as const)
        : ([
            {
              name: 'show-capacity',
              type: 'bool',
              help: 'Measure against capacity, not allocatable',
            },
          ] as const)),
    ],
    async run(context) {
      const sortBy = context.flags.text('sort-by')
      if (!['', 'cpu', 'memory'].includes(sortBy))
        throw withMistake(
          new CliError('--sort-by accepts only cpu or memory'),
          unknownChoice('--sort-by', sortBy, ['cpu', 'memory']),
        )
      if (context.args.length > 1)
        throw withMistake(usageError(context.path, `${name} [NAME | -l label]`), wrongArguments)
      if (context.args.length === 1 && context.flags.text('selector'))
        throw new CliError('only one of NAME or --selector can be provided')
      const version = await metricsVersion(context)
      if (!version) throw noMetrics('Metrics API not available')
      await run(context, `/apis/${metricsGroup}/${version}`)
    },
  }
}

/** The preferred version of the metrics API that this kubectl knows and whose backing server is available. */
async function metricsVersion(context: CommandContext): Promise<string | undefined> {
  const { items = [], groups = [] } = await requestJson<Discovered>(context, 'GET', '/apis', {
    accept: `${aggregated},application/json`,
  })
  const group =
    items.find(({ metadata }) => metadata?.name === metricsGroup) ?? groups.find(({ name }) => name === metricsGroup)
  const known = context.factory.has('topKnowsMetricsV1') ? ['v1', 'v1beta1'] : ['v1beta1']
  return group?.versions?.find(({ version, freshness }) => known.includes(version) && freshness !== 'Stale')?.version
}

interface DiscoveredVersion {
  readonly version: string
  readonly freshness?: string
}

interface Discovered {
  readonly items?: readonly {
    readonly metadata?: { readonly name?: string }
    readonly versions?: readonly DiscoveredVersion[]
  }[]
  readonly groups?: readonly { readonly name: string; readonly versions?: readonly DiscoveredVersion[] }[]
}

const metricsGroup = 'metrics.k8s.io'
const noMetrics = (message: string): CliError => withMistake(new CliError(message), { reason: 'no-metrics' })

type Amounts = Readonly<Record<string, string>>
interface NodeMetrics extends KubeObject {
  readonly usage?: Amounts
}
interface PodMetrics extends KubeObject {
  readonly containers?: readonly { readonly name: string; readonly usage?: Amounts }[]
}

interface Usage {
  /** Millicores, rounded up. */
  readonly cpu: number
  readonly memoryBytes: number
}

function usageOf(amounts: Amounts | undefined): Usage {
  return { cpu: Math.ceil(amountOf(amounts?.cpu) * 1000), memoryBytes: amountOf(amounts?.memory) }
}

function amountOf(text: string | undefined): number {
  const quantity = text === undefined ? undefined : parseQuantity(text)
  return quantity ? floatOf(quantity) : 0
}

function added(usages: readonly Usage[]): Usage {
  return usages.reduce(
    (sum, { cpu, memoryBytes }) => ({ cpu: sum.cpu + cpu, memoryBytes: sum.memoryBytes + memoryBytes }),
    { cpu: 0, memoryBytes: 0 },
  )
}

const cpuText = ({ cpu }: Usage): string => `${cpu}m`
const memoryText = ({ memoryBytes }: Usage): string => `${Math.floor(memoryBytes / (1024 * 1024))}Mi`

/** Sorts by CPU or memory, largest first, or otherwise by name. */
function sorted<T extends { readonly key: string; readonly usage: Usage }>(items: readonly T[], by: string): T[] {
  const byName = (a: T, b: T): number => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0)
  return [...items].sort((a, b) =>
    by === 'cpu'
      ? b.usage.cpu - a.usage.cpu
      : by === 'memory'
        ? b.usage.memoryBytes - a.usage.memoryBytes
        : byName(a, b),
  )
}

/** Fetches the named object under `path`, or the list that matches the command's selectors. */
async function measured<T extends KubeObject>(
  context: CommandContext,
  path: string,
  selectsFields = true,
): Promise<T[]> {
  const { args, flags } = context
  if (args[0] !== undefined) return [await requestJson<T>(context, 'GET', `${path}/${encodeURIComponent(args[0])}`)]
  const query = new URLSearchParams()
  if (flags.text('selector')) query.set('labelSelector', flags.text('selector'))
  if (selectsFields && flags.has('field-selector') && flags.text('field-selector'))
    query.set('fieldSelector', flags.text('field-selector'))
  return (
    (await requestJson<{ items?: T[] }>(context, 'GET', `${path}${query.size > 0 ? `?${query.toString()}` : ''}`))
      .items ?? []
  )
}

/** Upstream ends every cell with a tab, the last one too. */
function usageTable(
  { flags }: CommandContext,
  type: ObjectType,
  headings: readonly string[],
): { row(cells: readonly string[], object?: ObjectName): void; print(): Printed } {
  const writer = new TabWriter()
  const namespaceOf = namesOf(namespaceType)
  const hasContainers = headings.includes('POD')
  const headingMeaning = (heading: string): CellMeaning =>
    hasContainers && heading === 'NAME'
      ? columnMeaning(type, '', 'The name of the container.')
      : columnMeaning(type, heading, 'The pod that the container is in.')
  if (!flags.bool('no-headers')) writer.row([...headings, ''], () => headings.map(headingMeaning))
  const meaningsOf = ({ namespace = '', name }: ObjectName): CellMeaning[] => [
    ...(headings[0] === 'NAMESPACE' ? [namespaceOf(namespace)] : []),
    objectMeaning(type, { namespace, name }),
  ]
  return {
    row: (cells, object) => writer.row([...cells, ''], object && (() => meaningsOf(object))),
    print: () => writer.print(),
  }
}

async function topNodes(context: CommandContext, metricsApi: string): Promise<void> {
  const { flags, streams } = context
  const metrics = await measured<NodeMetrics>(context, `${metricsApi}/nodes`)
  if (metrics.length === 0) throw noMetrics('metrics not available yet')
  const nodes = await measured<Node>(context, '/api/v1/nodes')
  const totals = new Map(
    nodes.map((node) => [
      node.metadata.name,
      (flags.bool('show-capacity') ? node.status?.capacity : node.status?.allocatable) as Amounts | undefined,
    ]),
  )
  const writer = usageTable(context, nodeType, ['NAME', 'CPU(cores)', 'CPU(%)', 'MEMORY(bytes)', 'MEMORY(%)'])
  for (const { key, usage } of sorted(
    metrics.map((one) => ({ key: one.metadata.name, usage: usageOf(one.usage) })),
    flags.text('sort-by'),
  )) {
    const total = usageOf(totals.get(key))
    const share = (used: number, of: number): string => (of > 0 ? `${Math.floor((used / of) * 100)}%` : '<unknown>')
    writer.row(
      [
        key,
        cpuText(usage),
        share(usage.cpu, total.cpu),
        memoryText(usage),
        share(usage.memoryBytes, total.memoryBytes),
      ],
      { name: key },
    )
    totals.delete(key)
  }
  for (const name of [...totals.keys()].sort())
    writer.row([name, '<unknown>', '<unknown>', '<unknown>', '<unknown>'], { name })
  streams.out(...writer.print())
}

async function topPods(context: CommandContext, metricsApi: string): Promise<void> {
  const { flags, streams, factory } = context
  const everywhere = flags.bool('all-namespaces')
  const scope = everywhere ? '' : `/namespaces/${encodeURIComponent(factory.namespace())}`
  const metrics = await podMetrics(context, metricsApi, scope)
  if (metrics.length === 0) return noPodMetrics(context, scope)
  const inside = flags.bool('containers')
  const rows = sorted(
    metrics.map((pod) => ({
      key: `${pod.metadata.namespace ?? ''}/${pod.metadata.name}`,
      pod,
      usage: added((pod.containers ?? []).map(({ usage }) => usageOf(usage))),
    })),
    flags.text('sort-by'),
  )
  const writer = usageTable(context, podType, [
    ...(everywhere ? ['NAMESPACE'] : []),
    ...(inside ? ['POD', 'NAME'] : ['NAME']),
    'CPU(cores)',
    'MEMORY(bytes)',
  ])
  for (const { pod, usage } of rows) {
    const place = everywhere ? [pod.metadata.namespace ?? ''] : []
    if (!inside) writer.row([...place, pod.metadata.name, cpuText(usage), memoryText(usage)], pod.metadata)
    else
      for (const one of sorted(
        (pod.containers ?? []).map(({ name, usage: used }) => ({ key: name, usage: usageOf(used) })),
        flags.text('sort-by'),
      ))
        writer.row([...place, pod.metadata.name, one.key, cpuText(one.usage), memoryText(one.usage)], pod.metadata)
  }
  if (flags.bool('sum')) {
    const blanks = new Array<string>((everywhere ? 1 : 0) + (inside ? 2 : 1)).fill('')
    const total = added(rows.map(({ usage }) => usage))
    writer.row([...blanks, '________', '________'])
    writer.row([...blanks, cpuText(total), memoryText(total)])
  }
  streams.out(...writer.print())
}

/** The metrics API selects only by name and namespace, so newer releases apply --field-selector to the pods instead. */
async function podMetrics(context: CommandContext, metricsApi: string, scope: string): Promise<PodMetrics[]> {
  const byPods = context.factory.has('topSelectsByPods') && context.flags.text('field-selector') !== ''
  const metrics = await measured<PodMetrics>(context, `${metricsApi}${scope}/pods`, !byPods)
  if (!byPods) return metrics
  const selected = new Set((await measured<Pod>(context, `/api/v1${scope}/pods`)).map(keyOf))
  return metrics.filter((each) => selected.has(keyOf(each)))
}

/** Explains an empty metrics list: either there are no pods, or their metrics are not available yet. */
async function noPodMetrics(context: CommandContext, scope: string): Promise<void> {
  const pods = await measured<Pod>(context, `/api/v1${scope}/pods`)
  if (pods.length === 0) {
    context.streams.err(
      scope === '' ? 'No resources found\n' : `No resources found in ${context.factory.namespace()} namespace.\n`,
    )
    return
  }
  const now = context.factory.serverTime(context.environment.now())
  for (const { metadata } of pods) {
    const ageMs = now - Date.parse(metadata.creationTimestamp ?? '')
    if (ageMs > settlingMs)
      throw noMetrics(
        `Metrics not available for pod ${metadata.namespace ?? ''}/${metadata.name}, age: ${goDuration(ageMs)}`,
      )
  }
  throw noMetrics('metrics not available yet')
}

/** How long a new pod may go without metrics before that is reported as an error. */
const settlingMs = 120_000

/** Formats a duration as Go does, such as `58m22.5s`. */
function goDuration(ms: number): string {
  const seconds = (ms % 60_000) / 1000
  const minutes = Math.floor(ms / 60_000)
  return `${minutes >= 60 ? `${Math.floor(minutes / 60)}h` : ''}${minutes % 60}m${seconds}s`
}
