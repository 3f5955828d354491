import { foldedValue, type LabelOf, type TallyRow, type TallyView } from '../../../preload/contract/tally.ts'
import type { requestTally } from '../../../preload/contract/topics/api-server.ts'
import { groupOf, groupsOf, isGap, type Group } from '../now/counts.ts'
import { isHeartbeat } from './requests.ts'

export type RequestLabel = LabelOf<typeof requestTally>
export type RequestRow = TallyRow<RequestLabel>
export type RequestGroup = Group<RequestLabel>

/** The figures of the API server's last minute. Each request is one of the refused, failed, reads, writes or others. */
export interface RequestCounts {
  readonly all: RequestGroup
  /** The user, the kubelets and the controllers are one client each. */
  readonly clients: readonly RequestGroup[]
  readonly refused: RequestGroup
  /** The refused, by gate. */
  readonly gates: readonly RequestGroup[]
  /** Server errors. */
  readonly failed: RequestGroup
  readonly reads: RequestGroup
  readonly writes: RequestGroup
  /** Such as access reviews, dry runs, conflicts, and writes whose client left before the answer. */
  readonly others: RequestGroup
  /** The writes, by `resource.group`. */
  readonly written: readonly RequestGroup[]
  readonly heartbeats: RequestGroup
}

type Outcome = 'refused' | 'failed' | 'reads' | 'writes' | 'others'

const reviewGroups = new Set(['authentication.k8s.io', 'authorization.k8s.io'])

function outcomeOf({ labels }: RequestRow): Outcome {
  const { gate, code, verb, group, resource, subresource, dryRun } = labels
  if (gate === foldedValue) return 'others'
  if (gate !== '') return 'refused'
  if (Number(code) >= 500) return 'failed'
  if (/^(GET|LIST|WATCH|HEAD)$/.test(verb)) return 'reads'
  const isStorable = resource !== '' && subresource !== 'token' && !reviewGroups.has(group) && dryRun === ''
  return isStorable && /^(POST|PUT|PATCH|APPLY|DELETE)/.test(verb) && code.startsWith('2') ? 'writes' : 'others'
}

export const isHeartbeatRow = ({ labels: { resource, subresource, within } }: RequestRow): boolean =>
  isHeartbeat({ resource, subresource, path: within })

/** Both groups of Events serve the same objects. */
export const resourceKey = ({ labels: { resource, group } }: RequestRow): string =>
  group === '' || group === 'events.k8s.io' ? resource : `${resource}.${group}`

/** A program may have the name of a sender, so senders' keys are set apart. */
const clientKey = ({ labels: { sender, client } }: RequestRow): string => (sender === '' ? client : `(${sender})`)

/** Gives nothing for a gap. */
export function requestCounts(view: TallyView<RequestLabel>): RequestCounts | undefined {
  if (isGap(view)) return undefined
  const outcomes = groupsOf(view.rows, outcomeOf)
  const having = (outcome: Outcome): RequestGroup => outcomes.find(({ key }) => key === outcome) ?? groupOf([], outcome)
  const [refused, writes] = [having('refused'), having('writes')]
  return {
    all: groupOf(view.rows),
    clients: groupsOf(view.rows, clientKey),
    refused,
    gates: groupsOf(refused.rows, ({ labels }) => labels.gate),
    failed: having('failed'),
    reads: having('reads'),
    writes,
    others: having('others'),
    written: groupsOf(writes.rows, resourceKey),
    heartbeats: groupOf(writes.rows.filter(isHeartbeatRow)),
  }
}

/** Counts the nodes whose kubelets asked. A kubelet that has yet to join is on none. Lost names leave no count. */
export function kubeletCount({ rows }: RequestGroup): number | undefined {
  const names = [...new Set(rows.map(({ labels }) => labels.client))]
  return names.includes(foldedValue) ? undefined : names.filter((name) => name.startsWith('kubelet ')).length
}

/** Splits the writes to one kind by what they did. */
export const changesOf = ({ rows }: RequestGroup): RequestGroup[] =>
  groupsOf(rows, ({ labels: { verb, subresource } }) => {
    if (subresource === 'status' || subresource === 'binding' || subresource === 'eviction') return subresource
    return verb === 'POST' ? 'creation' : verb.startsWith('DELETE') ? 'deletion' : 'change'
  })
