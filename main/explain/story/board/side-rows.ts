/** Rows for what is no object of its own: a heartbeat, a load balancer, pods that kept running, and Also. */
import { processOf } from '../../../../preload/contract/process-id.ts'
import type { BoardRow, Texts } from '../../../../preload/contract/storyboard.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import type { Service } from '../../../api/generated/types.ts'
import { brief } from '../../../api/kinds/kind.ts'
import { nameOfKey, namespaceOfKey, objectKey, objectKeyOf } from '../../../api/machinery/component-record.ts'
import { briefOf } from '../../objects/kinds.ts'
import { statesOf, type Change, type Version } from '../storyboard/states.ts'
import { counted } from '../../../text/number.ts'
import { unmarked } from '../../../text/marked-text.ts'
import { objectOf, waitMs, type StoryEvent } from '../acts/event.ts'
import type { BoardInput } from './input.ts'
import type { Past } from './past.ts'

/** It stands under the row of `parent`, or last. */
export interface SideRow {
  readonly parent: ObjectKey | undefined
  readonly row: BoardRow
}

/** More pods are not read one by one. */
const podsMax = 200

export const heartbeatKey = (node: ObjectKey): string => `heartbeat ${node}`
export const balancerKey = (service: ObjectKey): string => `balancer ${service}`

function sideRow(parent: ObjectKey | undefined, key: string, labels: Texts, changes: readonly Change[]): SideRow {
  return { parent, row: { key, labels, isChild: parent !== undefined, states: statesOf(changes) } }
}

/** For each node whose kubelet a fault has silenced. Its Lease shows when the heartbeats return. */
export function heartbeatRows(events: readonly StoryEvent[], past: Past): SideRow[] {
  const notes = events.filter(
    ({ act, about, record }) => act.type === 'noted' && about[0] && processOf(record.process) === 'kubelet',
  )
  // A kubelet that is restarted at once misses no heartbeat.
  const isRestart = ({ about, time }: StoryEvent, index: number): boolean =>
    notes.slice(index).some((each) => !each.failed && each.about[0] === about[0] && each.time < time + waitMs)
  const faults = notes.filter((note, index) => note.failed && !isRestart(note, index))
  return [...new Map(faults.toReversed().map((fault) => [fault.about[0]!, fault]))].map(([node, fault]) => {
    const lease = objectKey('Lease', `kube-node-lease/${nameOfKey(node)}`)
    const renewal = past.versionsOf(lease).find(({ time = 0, object }) => object && time > fault.time + waitMs)
    return sideRow(
      node,
      heartbeatKey(node),
      ['its heartbeat'],
      [
        { time: undefined, status: brief('good', 'arrives') },
        { time: fault.time, status: { tone: 'stale', texts: ['none arrives', 'none'] } },
        ...(renewal ? [{ time: renewal.time, status: brief('good', 'arrives again', 'arrives') }] : []),
      ],
    )
  })
}

function balancerChange({ time, object }: Version): Change {
  const { spec, status } = (object ?? {}) as Service
  const [{ ip = '', hostname = '' } = {}] = status?.loadBalancer?.ingress ?? []
  if (ip || hostname) return { time, status: brief('good', `has the address ${ip || hostname}`, ip || hostname) }
  const isWanted = spec?.type === 'LoadBalancer' && !object?.metadata.deletionTimestamp
  return { time, status: isWanted ? brief('pending', 'no address yet', 'pending') : undefined }
}

/** For the Services that the story creates, changes or asks the cloud about. */
export function balancerRows(events: readonly StoryEvent[], past: Past): SideRow[] {
  const isOwn = ({ act, write }: StoryEvent): boolean =>
    act.type === 'cloud' ? act.call.kind === 'service' : write?.kind === 'Service' || act.type === 'resumed'
  return [...new Set(events.filter(isOwn).flatMap((event) => objectOf(event) ?? []))]
    .filter((key) => key.startsWith('Service/'))
    .map((key) => sideRow(key, balancerKey(key), ['its load balancer'], past.versionsOf(key).map(balancerChange)))
    .filter(({ row }) => row.states.length > 0)
}

/** A row for those of the pods that were Ready at first, if nothing happened to any of them. */
export function keptRunning(parent: ObjectKey | undefined, pods: readonly ObjectKey[], past: Past): SideRow[] {
  const isOwned = ({ object }: Version): boolean =>
    !parent || (object?.metadata.ownerReferences ?? []).some(({ name }) => name === nameOfKey(parent))
  const textOf = ({ object }: Version): string | undefined => object && briefOf(object)?.texts[0]
  const ready = (pods.length > podsMax ? [] : pods)
    .map((pod) => past.versionsOf(pod))
    .filter(
      ([first]) =>
        first?.object && first.time === undefined && isOwned(first) && briefOf(first.object)?.tone === 'good',
    )
  if (ready.length === 0 || ready.some((all) => all.some((each) => textOf(each) !== textOf(all[0]!)))) return []
  const label = `${parent ? 'its' : 'Your'} ${ready.length > 1 ? counted(ready.length, 'pod') : 'pod'}`
  const status = brief('good', 'kept running')
  const { row } = sideRow(parent, `kept ${parent ?? ''}`, [label], [{ time: undefined, status }])
  return [{ parent, row: { ...row, members: ready.map(([first]) => objectKeyOf('Pod', first!.object!)) } }]
}

const changesOwner = ({ act }: StoryEvent): boolean => act.type === 'adopted' || act.type === 'released'

/** A change of owner restarts nothing, which is why one asks for it. */
export const orphanRows = (events: readonly StoryEvent[], past: Past): SideRow[] =>
  [...new Set(events.filter(changesOwner).map(({ write }) => write!.object))]
    .slice(0, 2)
    .flatMap((owner) => keptRunning(owner, past.keysOf('Pod', `${namespaceOfKey(owner)}/${nameOfKey(owner)}-`), past))

/** It has no times, so that it adds no instant to the path's. */
export function alsoRows({ aside, summary }: BoardInput): SideRow[] {
  const status = { tone: 'old', texts: [unmarked(summary), 'other work'] } as const
  const { row } = sideRow(undefined, 'also', ['Also'], [{ time: undefined, status }])
  return aside.length > 0 ? [{ parent: undefined, row: { ...row, isChild: true } }] : []
}

/** Each stands under its parent, unless that is folded with others. */
export function withSideRows(rows: readonly BoardRow[], sides: readonly SideRow[]): BoardRow[] {
  const under = (parent: string | undefined): BoardRow[] =>
    sides.flatMap((side) => (side.parent === parent ? side.row : []))
  return [...rows.flatMap((row) => [row, ...under(row.key)]), ...under(undefined)]
}
