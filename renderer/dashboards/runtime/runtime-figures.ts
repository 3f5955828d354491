import { code, prose, type Prose } from '../../../main/text/marked-text.ts'
import { counted } from '../../../main/text/number.ts'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import type { TallyRow } from '../../../preload/contract/tally.ts'
import type { ChangeLabel, ContainerUse, NodeUse } from '../../../preload/contract/topics/node-work.ts'
import { memoryText } from '../../shared/format/resources.ts'
import { podText } from '../node/story.ts'
import { millicoresText, placeText, resourceNames, type Resource } from '../node/use-figures.ts'
import { groupOf, isFolded, type Group } from '../now/counts.ts'

type Row = TallyRow<ChangeLabel>

export interface Changes {
  readonly starts: Group<ChangeLabel>
  readonly exits: Group<ChangeLabel>
  /** The exits with an error that nothing had asked for. */
  readonly failed: number
}

export interface ContainerFigures extends Changes {
  readonly name: string
  /** Undefined unless it runs. */
  readonly use: ContainerUse | undefined
}

export interface PodFigures {
  /** A pod that came back on another node has a sandbox on each. */
  readonly key: string
  readonly pod: string
  readonly node: string
  readonly containers: readonly ContainerFigures[]
}

export const changesIn = (rows: readonly Row[]): Changes => ({
  starts: groupOf(rows.filter(({ labels }) => labels.change === 'started')),
  exits: groupOf(rows.filter(({ labels }) => labels.change !== 'started')),
  failed: groupOf(rows.filter(({ labels }) => labels.change === 'failed')).count,
})

/** The pods with a container that runs, or that started or exited in the rows' minute. */
export function podFigures(nodes: readonly NodeUse[], rows: readonly Row[]): PodFigures[] {
  const pods = new Map<string, { pod: string; node: string; found: Map<string, { use?: ContainerUse; rows: Row[] }> }>()
  function entryOf(node: string, pod: string, name: string): { use?: ContainerUse; rows: Row[] } {
    const key = `${node} ${pod}`
    const { found } = pods.get(key) ?? pods.set(key, { pod, node, found: new Map() }).get(key)!
    return found.get(name) ?? found.set(name, { rows: [] }).get(name)!
  }
  for (const { name, containers } of nodes) for (const use of containers) entryOf(name, use.pod, use.name).use = use
  for (const row of rows) if (!isFolded(row)) entryOf(row.place, row.labels.pod, row.labels.container).rows.push(row)
  return [...pods].map(([key, { pod, node, found }]) => ({
    key,
    pod,
    node,
    containers: [...found]
      .map(([name, entry]) => ({ name, use: entry.use, ...changesIn(entry.rows) }))
      .sort((a, b) => a.name.localeCompare(b.name)),
  }))
}

export const amountOf = ({ use }: ContainerFigures, resource: Resource): number =>
  (resource === 'cpu' ? use?.cpuMillis : use?.memoryBytes) ?? 0

export const amountText = (amount: number, resource: Resource): string =>
  resource === 'cpu' ? millicoresText(amount) : memoryText(amount)

/** What the pod's hungriest container uses. */
export const peakOf = ({ containers }: PodFigures, resource: Resource): number =>
  Math.max(...containers.map((each) => amountOf(each, resource)))

export const failuresOf = ({ containers }: PodFigures): number =>
  containers.reduce((sum, { failed }) => sum + failed, 0)

export function describeChange(row: Row): string {
  const { change, container, cause } = row.labels
  const deed = change === 'stopped' ? 'stopped on request' : change
  return `${capitalized(deed)}${cause && !isFolded(row) ? ` (${cause})` : ''}: ${placeText(row, container)}`
}

const named = ({ pod }: PodFigures): Prose => podText(...(pod.split('/') as [string, string]))

/** Names the pod whose containers failed most. */
export function failureText(pods: readonly PodFigures[], period: string): Prose | undefined {
  const [worst, ...others] = pods.filter(failuresOf).sort((a, b) => failuresOf(b) - failuresOf(a))
  if (!worst) return undefined
  if (others.length > 0) return `Containers of ${counted(others.length + 1, 'pod')} exited with an error ${period}.`
  return prose`The runtime saw ${counted(failuresOf(worst), 'exit')} with an error in ${named(worst)} ${period}.`
}

/** Names the container that uses most of a resource. */
export function useText(pods: readonly PodFigures[], resource: Resource): Prose {
  const running = pods.flatMap((pod) =>
    pod.containers.filter(({ use }) => use).map((container) => ({ pod, container })),
  )
  if (running.length === 0) return 'No container is running.'
  const most = amountText(Math.max(...running.map(({ container }) => amountOf(container, resource))), resource)
  const [first, ...tied] = running.filter(
    ({ container }) => amountText(amountOf(container, resource), resource) === most,
  )
  const all = `${counted(running.length, 'container')} ${running.length === 1 ? 'is' : 'are'} running`
  if (tied.length > 0) return `${all}, and none uses more than ${most} of ${resourceNames[resource]}.`
  const { pod, container } = first!
  const who = pod.containers.length > 1 ? prose`${code(container.name)} in ${named(pod)}` : named(pod)
  return prose`${all}. The most ${resourceNames[resource]}, ${most}, goes to ${who}.`
}
