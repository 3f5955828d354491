import type { Node } from '../../../main/api/generated/types.ts'
import { bytesOf, cpuMillis, type ResourceList } from '../../../main/api/machinery/quantity.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { code, prose, type Prose } from '../../../main/text/marked-text.ts'
import { counted, countText } from '../../../main/text/number.ts'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import type { TallyRow, TallyView } from '../../../preload/contract/tally.ts'
import type { KubeletLabel, NodeUse, Use } from '../../../preload/contract/topics/node-work.ts'
import { groupOf, isGap, type Group } from '../now/counts.ts'
import { percentOf, placeText, resourceNames, resources, type Resource } from '../node/use-figures.ts'
import { allocatedBy } from './resources.ts'

export const actions = ['pull', 'restart', 'probe'] as const
export type Action = (typeof actions)[number]

export interface ActionCount extends Group<KubeletLabel> {
  readonly failed: number
}
export type Work = Readonly<Record<Action, ActionCount>>

export function workOf(rows: readonly TallyRow<KubeletLabel>[]): Work {
  const countOf = (action: Action): ActionCount => {
    const group = groupOf(rows.filter(({ labels }) => labels.action === action))
    return { ...group, failed: groupOf(group.rows.filter(({ labels }) => labels.result === 'failed')).count }
  }
  return { pull: countOf('pull'), restart: countOf('restart'), probe: countOf('probe') }
}

/** Undefined if the node's kubelet did not run. */
export const nodeWork = (view: TallyView<KubeletLabel>, node: string): Work | undefined =>
  isGap(view, node) ? undefined : workOf(view.rows.filter(({ place }) => place === node))

export const podWork = (view: TallyView<KubeletLabel>, pod: string): Work =>
  workOf(view.rows.filter(({ labels }) => labels.pod === pod))

export const troubleIn = ({ pull, restart, probe }: Work): number => pull.failed + restart.count + probe.failed

/** `12 probes` or `3 of 12 probes failed`. Under a heading, it needs no noun. */
export function actionText({ count, failed }: ActionCount, noun?: string): string {
  const all = noun ? counted(count, noun) : countText(count)
  if (failed === 0) return all
  return failed === count ? `${all} failed` : `${countText(failed)} of ${all} failed`
}

export function describeWork(row: TallyRow<KubeletLabel>): string {
  const { action, type, result, subject } = row.labels
  const outcome = result === 'failed' ? 'failed' : action === 'probe' ? 'passed' : ''
  const deed = capitalized([action !== 'pull' && type, action, outcome].filter(Boolean).join(' '))
  return `${deed}: ${placeText(row, subject)}`
}

export type Amounts = Readonly<Record<Resource, number>>

/** What the API says of a node's room. */
export interface Room {
  readonly name: string
  readonly allocatable: Amounts
  readonly requested: Amounts
}

export interface Load extends Room {
  /** Undefined if it is not measured. */
  readonly used: Amounts | undefined
}

const amountsIn = (list: ResourceList = {}): Amounts => ({
  cpu: cpuMillis(list['cpu']),
  memory: bytesOf(list['memory']),
})

export const roomOf = (node: ApiObject, pods: readonly ApiObject[]): Room => ({
  name: node.metadata.name,
  allocatable: amountsIn((node as Partial<Node>).status?.allocatable),
  requested: amountsIn(allocatedBy(pods).requests),
})

export const loadOf = (room: Room, use: Use | undefined): Load => ({
  ...room,
  used: use && { cpu: use.cpuMillis, memory: use.memoryBytes },
})

export interface Fullness {
  readonly node: string
  readonly resource: Resource
  readonly percent: number
}

/** A node is as full as its scarcer resource. */
export function fullnessOf(load: Load, measure: 'used' | 'requested'): Fullness | undefined {
  const amounts = load[measure]
  if (!amounts) return undefined
  return resources
    .map((resource) => ({
      node: load.name,
      resource,
      percent: percentOf(amounts[resource], load.allocatable[resource]),
    }))
    .reduce((a, b) => (b.percent > a.percent ? b : a))
}

/** All nodes that share the highest percentage. */
export function fullest(loads: readonly Load[], measure: 'used' | 'requested'): Fullness[] {
  const all = loads.flatMap((load) => fullnessOf(load, measure) ?? [])
  const percent = Math.max(...all.map((each) => each.percent))
  return all.filter((each) => each.percent === percent)
}

function leadersText([first, ...others]: readonly Fullness[]): Prose {
  const { node, resource, percent } = first!
  const names = resources.filter((name) => name === resource || others.some((each) => each.resource === name))
  const share = `${percent}% of ${others.length > 0 ? 'their' : 'its'} ${names.map((name) => resourceNames[name]).join(' or ')}`
  return prose`${others.length > 0 ? counted(others.length + 1, 'node') : code(node)}, at ${share}`
}

export function fullestText(loads: readonly Load[], is: string): Prose {
  const [used, requested] = [fullest(loads, 'used'), fullest(loads, 'requested')]
  if (requested.length === 0) return `No kubelet ${is === 'is' ? 'has' : 'had'} registered a node.`
  if (used.length === 0) return prose`Fullest by requests: ${leadersText(requested)}.`
  return prose`Fullest by use: ${leadersText(used)}. By requests: ${leadersText(requested)}.`
}

export interface PodUse extends Use {
  readonly key: string
}

/** The node's pods, with the most CPU first. */
export function podUses({ containers }: NodeUse): PodUse[] {
  const pods = new Map<string, PodUse>()
  for (const { pod: key, cpuMillis, memoryBytes } of containers) {
    const sum = pods.get(key) ?? { cpuMillis: 0, memoryBytes: 0 }
    pods.set(key, { key, cpuMillis: sum.cpuMillis + cpuMillis, memoryBytes: sum.memoryBytes + memoryBytes })
  }
  return [...pods.values()].sort((a, b) => b.cpuMillis - a.cpuMillis || b.memoryBytes - a.memoryBytes)
}
