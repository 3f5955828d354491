import { code, prose, type Prose } from '../../../main/text/marked-text.ts'
import { counted, countText } from '../../../main/text/number.ts'
import { plural } from '../../../main/text/plural.ts'
import { foldedValue } from '../../../preload/contract/tally.ts'
import { declaredKinds } from '../../shared/api/kinds.ts'
import { groupsOf } from '../now/counts.ts'
import { changesOf, isHeartbeatRow, kubeletCount, resourceKey } from './request-counts.ts'
import type { RequestCounts, RequestGroup, RequestRow } from './request-counts.ts'

/** `Pods` for a built-in kind, and otherwise the resource with its group. */
export function kindsName(row: RequestRow): string {
  const { group, resource } = row.labels
  const kind = declaredKinds().find((each) => each.plural === resource && each.group === group)?.kind
  return kind ? plural(kind) : resourceKey(row)
}

const verbs: Readonly<Record<string, string>> = {
  GET: 'read',
  POST: 'create',
  PUT: 'update',
  DELETECOLLECTION: 'delete',
  CONNECT: 'connect to',
}
const verbOf = ({ labels: { verb } }: RequestRow): string => verbs[verb] ?? verb.toLowerCase()

function targetOf(row: RequestRow): string {
  const { resource, subresource, within } = row.labels
  if (resource === '') return within
  return subresource === '' ? kindsName(row) : `${resource}/${subresource}`
}

const placeOf = ({ labels: { resource, within } }: RequestRow): string =>
  resource === '' || within === '' || within === foldedValue ? '' : ` in ${within}`

/** One line of the records behind a count. */
export function describeRequest(row: RequestRow): string {
  const { client, code: status, sender } = row.labels
  const who = client === foldedValue ? 'other clients' : sender === 'user' ? `You, as ${client}` : client
  const ending = status === '0' ? ' (the client left)' : Number(status) >= 400 ? ` (${status})` : ''
  return `${who}: ${verbOf(row)} ${targetOf(row)}${placeOf(row)}${ending}`
}

const clientNames: Readonly<Record<string, string>> = {
  '(user)': 'You',
  '(kubelet)': 'kubelet',
  '(controllers)': 'Controllers',
  'kube-scheduler': 'Scheduler',
  'kube-apiserver': 'API server itself',
  'this window': 'This window',
  [foldedValue]: 'Unnamed clients',
}

/** A ServiceAccount has a namespace. */
export function clientTitle({ key }: RequestGroup): { readonly name: string; readonly namespace?: string } {
  if (Object.hasOwn(clientNames, key)) return { name: clientNames[key]! }
  const [namespace, name] = key.split('/') as [string, string?]
  if (name === undefined) return { name: key }
  // Every namespace has an account of this name.
  return name === 'default' ? { name: key } : { name, namespace }
}

function activityOf(row: RequestRow): string {
  const { resource, verb } = row.labels
  if (isHeartbeatRow(row) && resource === '') return 'checks its health'
  if (resource === 'leases' && /^(GET|PUT|PATCH)$/.test(verb)) return 'renews a Lease'
  if (resource === '') return 'explores the API'
  return `${verbOf(row).replace(/^\w+/, plural)} ${targetOf(row)}`
}

/** Says who a client is, or what it does most. */
export function clientNote(client: RequestGroup): string {
  const nodes = client.key === '(kubelet)' ? kubeletCount(client) : undefined
  if (nodes) return `on ${counted(nodes, 'node')}`
  // The manager itself renews the Lease, and fills the controllers' caches.
  const isController = ({ labels }: RequestRow): boolean =>
    labels.sender === 'controllers' && labels.client !== 'kube-controller-manager'
  const [most] = groupsOf(client.rows, (row) => (isController(row) ? row.labels.client : activityOf(row)))
  const name = most!.key
  if (isController(most!.rows[0]!)) return `busiest: ${name.replace(/-controller$/, '')}`
  if (most!.count === client.count) return name
  return `${most!.count * 2 > client.count ? 'mostly' : 'often'} ${name}`
}

const changeNouns: Readonly<Record<string, readonly [string, string]>> = {
  status: ['new status', 'new statuses'],
  binding: ['placed', 'placed'],
  eviction: ['evicted', 'evicted'],
  creation: ['created', 'created'],
}

export function writtenNote(kind: RequestGroup): string {
  if (kind.key === 'leases.coordination.k8s.io') return 'heartbeats and leader elections'
  return changesOf(kind)
    .slice(0, 2)
    .map(({ key, count }) => counted(count, ...(changeNouns[key] ?? [key, `${key}s`])))
    .join(', ')
}

export function refusalSentence(row: RequestRow): Prose {
  const { client, gate, sender } = row.labels
  const isNamed = client !== foldedValue && !(sender === 'user' && gate === 'Authentication')
  const who = isNamed ? code(client) : 'A client'
  const aim = `${verbOf(row)} ${targetOf(row)}${placeOf(row)}`
  if (gate === 'Authorization') return prose`${who} may not ${aim}.`
  return prose`${who} tried to ${aim}, and ${gate} refused.`
}

/** `period` is such as "in the last minute". */
export function countsSentence({ all, writes, heartbeats, written }: RequestCounts, period: string): string {
  if (all.count === 0) return `It answered no request ${period}.`
  const answered = `It answered ${counted(all.count, 'request')} ${period}.`
  if (writes.count < 2) return answered
  const ofWrites = `of its ${countText(writes.count)} writes`
  if (heartbeats.count === writes.count) return `${answered} All ${ofWrites} were heartbeats.`
  if (heartbeats.count * 2 > writes.count) return `${answered} Most ${ofWrites} were heartbeats.`
  const most = written.find(({ rows }) => !rows.every(isHeartbeatRow))!
  const beats = heartbeats.count > 1 ? `${countText(heartbeats.count)} were heartbeats and ` : ''
  return `${answered} Of its ${countText(writes.count)} writes, ${beats}${countText(most.count)} went to ${kindsName(most.rows[0]!)}.`
}
