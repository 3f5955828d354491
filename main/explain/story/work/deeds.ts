import type { ComponentName } from '../../../../preload/contract/components.ts'
import type { WriteGroup } from '../../../../preload/contract/dashboards.ts'
import type { HistoryRecord } from '../../../../preload/contract/history.ts'
import { partyName } from '../../../../preload/contract/network-wording.ts'
import { machineOf } from '../../../../preload/contract/process-id.ts'
import type { ComponentDecision } from '../../../../preload/contract/topics/decisions.ts'
import type { RecordKind } from '../../../../preload/contract/topics/records.ts'
import { cloudWords, criWords } from '../../../../preload/contract/work-wording.ts'
import type { WorkItem } from '../../../../preload/contract/work.ts'
import { isSystemNamespace } from '../../../api/machinery/system-namespace.ts'
import { counted, kindCount } from '../../../text/number.ts'
import { unmarked } from '../../../text/marked-text.ts'
import { factsOf, type StoredRecord } from '../../observer/history/record-store.ts'
import { componentOf } from '../read/actors.ts'

/** One thing that a record says its component did. */
export interface Deed extends Pick<WorkItem, 'label' | 'note' | 'write' | 'placement'> {
  /** The words for a group of such deeds. Without them it only empties its slot, as a successful retry does. */
  readonly title: ((group: readonly Deed[]) => string) | undefined
  /** Of a group's deeds with one id, the last counts. By default it is the record's key. */
  readonly id?: string
  /** A later deed with the same slot replaces it, in whichever group. */
  readonly slot?: string
  /** Deeds about one thing are stages of the work on it, and the last is where it ended. By default it is the record. */
  readonly about?: string
  readonly failed?: boolean
  readonly isRoutine?: boolean
}

type Readers = {
  readonly [K in RecordKind]?: (facts: HistoryRecord<K>['facts'], record: StoredRecord) => readonly Deed[]
}

/** `Started # pod` becomes `Started 1 pod` or `Started 3 pods`. The word after `#` takes the plural, and `_` joins words. */
const words =
  (pattern: string) =>
  ({ length }: readonly unknown[]): string =>
    pattern.replace(/# ([\w-]+)/, (_, noun: string) => counted(length, noun.replaceAll('_', ' ')))

const lastPart = (key: string): string => key.slice(key.lastIndexOf('/') + 1)
const nameIn = (key: string): string => key.replace(/^default\//, '')
const isSystem = (key = ''): boolean => isSystemNamespace(key.split('/')[0]!)
const onNode = ({ process }: StoredRecord): string => `on ${machineOf(process)}`

/** The system's pods get groups of their own. */
function podDeed(pattern: string, pod: string, others: Partial<Deed>): Deed {
  const title = words(isSystem(pod) ? pattern.replace('# ', '# system_') : pattern)
  return { title, label: isSystem(pod) ? lastPart(pod) : nameIn(pod), id: pod, isRoutine: isSystem(pod), ...others }
}

const effectVerbs = { created: 'create', updated: 'change', terminating: 'delete', deleted: 'delete' } as const

const apiServer: Readers = {
  request({ summary, code, error, key, relay, effect }, record) {
    const { verb, resource, name, isUsers, client } = summary
    const label = `${effect && !resource.includes('/') ? effectVerbs[effect] : verb} ${resource} ${name}`.trim()
    const deed = (pattern: string, others?: Partial<Deed>): Deed[] => [
      { title: words(pattern), label, slot: record.key, note: isUsers ? undefined : `from ${client}`, ...others },
    ]
    const isRead = /^(get|list|watch)$/.test(verb)
    // A command that writes reads only to prepare that, or to wait for it.
    const isRoutine = !isUsers || record.command?.wrote === true
    if (isUsers && resource.startsWith('/') && code < 400)
      return deed('Answered # question about the API', { isRoutine: true })
    if (code === 404 && isRead)
      return deed('Answered # read with “not found”', { isRoutine: isRoutine && !record.command?.failed })
    if (code === 409 && !isUsers) return deed('Sent back # conflicting_write', { isRoutine: true })
    if (code >= 400) {
      const pattern = `${code >= 500 ? 'Could not serve' : 'Refused'} # request ${isUsers ? 'of yours' : 'of components'}`
      return deed(pattern, { failed: true, note: isUsers ? `(${code})` : `from ${client} (${code})` })
    }
    if (relay) return deed('Passed on # request', { note: `to ${relay}`, failed: error !== '' })
    if (code === 0) return deed('Received # request')
    if (isRead) return deed('Answered # read', { isRoutine })
    if (!key) return deed('Accepted # request without storing anything', { isRoutine: !isUsers })
    if (isUsers) return deed('Checked and stored # change of yours')
    if (resource === 'events') return deed('Stored # Event', { isRoutine: true })
    if (resource.endsWith('/status')) return deed('Stored # status_report', { isRoutine: true })
    return deed('Stored # change that components then made')
  },
}

const etcd: Readers = {
  'etcd-write'({ key, changedKeys }) {
    const label = key.replace(/^\/registry\//, '')
    if (changedKeys === 0) return [{ title: words('Logged # write that changed no key'), label, isRoutine: true }]
    return [{ title: words('Saved changes to # key'), label, id: key, about: key }]
  },
}

const scheduler: Readers = {
  decision({ pod, outcome, node }) {
    const slot = pod
    if (outcome === 'unschedulable') return [podDeed('Found no node for # pod', pod, { slot, failed: true })]
    if (outcome === 'error') return [podDeed('Failed to place # pod', pod, { slot, failed: true })]
    return [podDeed('Chose a node for # pod', pod, { slot, note: `→ ${node}`, placement: { pod, node } })]
  },
}

const writeVerbs = { create: 'created', update: 'updated', scale: 'scaled', delete: 'deleted' } as const

function writeDeeds(controller: string, { action, kind, objects, replicas }: WriteGroup): Deed[] {
  return objects.map((id): Deed => {
    const deed = { id, label: lastPart(id), write: { action, object: id } }
    if (action === 'status')
      return {
        ...deed,
        title: words('Updated the status of # object'),
        label: `${kind} ${deed.label}`,
        isRoutine: true,
      }
    const isRoutine = isSystem(id.split('/')[1])
    const title = ({ length }: readonly Deed[]): string =>
      `${controller} ${writeVerbs[action]} ${kindCount(length, isRoutine ? `system ${kind}` : kind)}`
    const note = replicas && objects.length === 1 ? `to ${replicas[1]}` : undefined
    return { ...deed, title, note, isRoutine }
  })
}

const controllers: Readers = {
  reconcile({ controller, key, writes, error }) {
    const title = error ? words(`${controller} failed for # object`) : undefined
    const outcome = { title, label: nameIn(key), id: key, slot: `${controller} ${key}`, failed: true }
    return [...writes.flatMap((group) => writeDeeds(controller, group)), outcome]
  },
}

const cloud: Readers = {
  'cloud-call'({ kind, key, operation, state }, record) {
    const [done, todo, object] = cloudWords(operation)
    const verb = { done, pending: `Asked to ${todo}`, failed: `Failed to ${todo}` }[state]
    const title = words(`${verb} # ${object.replaceAll(' ', '_')}`)
    const label = `for ${kind === 'service' ? 'Service ' : ''}${nameIn(key)}`
    return [{ title, label, id: key, slot: record.key, failed: state === 'failed' }]
  },
}

const relayPath = /\/namespaces\/([^/]+)\/pods\/([^/]+)\/(log|exec|attach|portforward)\b/
const relayWords: Readonly<Record<string, string>> = {
  log: 'Sent the log of # pod',
  exec: 'Passed your command into # pod',
  attach: 'Connected you to # pod',
  portforward: 'Forwarded a port of # pod',
}
const laneVerbs = {
  start: 'Started',
  adopt: 'Took over',
  update: 'Updated',
  restart: 'Restarted containers of',
  kill: 'Stopped containers of',
  stop: 'Stopped',
} as const

const kubelet: Readers = {
  'pod-lane'({ namespace, name, uid, action, actedAt, outcome }, record) {
    const [pod, note, slot] = [`${namespace}/${name}`, onNode(record), `${uid} ${action}`]
    if (outcome === 'held') return []
    // A lane still names an action from before the command. A restart that follows replaces this deed.
    if (action !== 'stop' && actedAt < (record.command?.startedAt ?? 0)) {
      const state = outcome === 'starting' || outcome === 'stuck' ? 'not ready' : outcome
      return [podDeed(`Found # pod ${state}`, pod, { note, slot: `${uid} restart`, failed: outcome === 'stuck' })]
    }
    if (action === 'start' && outcome === 'stuck')
      return [podDeed('Tried to start # pod', pod, { note, slot, failed: true })]
    if (action === 'stop' && outcome === 'completed')
      return [podDeed('Reported # pod as completed', pod, { note, slot })]
    const isUnderWay = action === 'start' ? outcome === 'starting' : action === 'stop' && outcome === 'terminating'
    return [podDeed(`${isUnderWay ? `Began to ${action}` : laneVerbs[action]} # pod`, pod, { note, slot })]
  },
  // Serving a log or a stream changes no lane.
  request({ title, code, relay }) {
    const [, namespace, name, subresource] = relayPath.exec(title) ?? []
    if (!subresource || !relay || code >= 400) return []
    return [podDeed(relayWords[subresource]!, `${namespace}/${name}`, { note: /on \S+$/.exec(relay)?.[0] })]
  },
}

/** Each node pulls its own copy, which is still one image. */
const imageWords =
  (pattern: string) =>
  (group: readonly Deed[]): string => {
    const images = words(pattern)([...new Set(group.map(({ label }) => label))])
    const nodes = new Set(group.map(({ note }) => note))
    return nodes.size > 1 ? `${images} on ${counted(nodes.size, 'node')}` : images
  }

const runtime: Readers = {
  'cri-call'({ pod, calls, exited }, record) {
    const last = calls.at(-1)
    const inPod = pod ? `in pod ${nameIn(pod)}` : onNode(record)
    const isRoutine = isSystem(pod)
    if (exited)
      return [{ title: words('Saw # container exit'), label: exited, note: inPod, id: `${pod} ${exited}`, isRoutine }]
    if (!last) return []
    const { method, container, about, error, pending } = last
    const [done, todo, object] = criWords(method)
    const verb = error ? `Failed to ${todo}` : pending ? `Began to ${todo}` : done
    const isImage = method.endsWith('Image')
    const title = (isImage ? imageWords : words)(`${verb} ${isRoutine ? object.replace('# ', '# system_') : object}`)
    const label = isImage ? lastPart(about) : (container ?? nameIn(pod ?? about))
    const note = container && !isImage ? inPod : onNode(record)
    const id = `${label} ${note}`
    // A container's start stands for its creation.
    const slot = `${method.replace(/^Create/, 'Start')} ${id}`
    return [{ title, label, note, id, slot, failed: Boolean(error), isRoutine }]
  },
}

const ruleVerbs = { added: 'Added', updated: 'Updated', removed: 'Removed' } as const

const kubeProxy: Readers = {
  'rule-change'({ service, type, isSampled }, record) {
    const nodes = `${isSampled ? 'at least ' : ''}# node`
    const title = words(`${ruleVerbs[type]} the rules for Service ${nameIn(service)} on ${nodes}`)
    const label = machineOf(record.process)
    return [{ title, label, id: label, about: `${service} ${label}`, isRoutine: isSystem(service) }]
  },
  connection({ rule, destination, isQuery, dialed }, record) {
    if (!rule) return []
    const service = `Service ${nameIn(rule.name.replace(/:.*/, ''))}`
    if (!destination)
      return [{ title: words(`Its rules for ${service} stopped # connection`), label: `to ${dialed}`, failed: true }]
    const label = `to ${destination.owner ? unmarked(partyName(destination.owner)) : destination.text}`
    if (isQuery)
      return [{ title: words('Its rules forwarded # DNS_lookup'), label, note: onNode(record), isRoutine: true }]
    return [{ title: words(`Its rules for ${service} forwarded # connection`), label }]
  },
}

const dns: Readers = {
  lookup({ name, attempts, client }, record) {
    const answer = attempts.find(({ answers }) => answers.length > 0)?.answers[0]
    const deed = { label: name, slot: record.key }
    if (answer) return [{ ...deed, title: words('Answered # lookup'), note: `→ ${answer}` }]
    const isAnswered = attempts.some(({ server }) => server)
    const title = words(isAnswered ? 'Had no address for # lookup' : 'Did not answer # lookup')
    return [{ ...deed, title, note: `from ${unmarked(partyName(client))}`, failed: true }]
  },
  // CoreDNS records no watch event, but the API server records who got it.
  request({ summary: { resource }, effect, watchers, key }) {
    if (resource !== 'services' || !watchers.some(({ name }) => name === 'coredns')) return []
    if (effect !== 'created' && effect !== 'deleted') return []
    const [namespace, name] = key.split('/').slice(-2)
    const title = words(`${effect === 'created' ? 'Learned' : 'Forgot'} the name of # Service`)
    return [{ title, label: `${name}.${namespace}.svc` }]
  },
}

const readers: Readonly<Record<ComponentName, Readers>> = {
  'api-server': apiServer,
  etcd,
  scheduler,
  controllers,
  cloud,
  kubelet,
  runtime,
  'kube-proxy': kubeProxy,
  dns,
}

/** Lists the kinds of record that can hold a component's work. */
export const workKinds = (component: ComponentName): RecordKind[] => Object.keys(readers[component]) as RecordKind[]

export const isWorkKind = (component: ComponentName, kind: RecordKind): boolean => kind in readers[component]

/** Building a request's facts is slow, so the others read only those that can concern them. */
function mayConcern(component: ComponentName, { request }: StoredRecord): boolean {
  if (!request || component === 'api-server') return true
  return component === 'dns' ? request.writes.some(({ kind }) => kind === 'Service') : request.isRelayed
}

/** Rules out most records without reading their facts. */
export const mayHoldWork = (component: ComponentName, record: StoredRecord): boolean =>
  record.kind === 'component-decision' || (isWorkKind(component, record.kind) && mayConcern(component, record))

/** A rollout has thousands of requests, and its list is made again while it grows. */
const endedRequests = new WeakMap<StoredRecord, readonly Deed[]>()

/** A choice of this component that left no write. */
const decisionOf = (component: ComponentName, record: StoredRecord): ComponentDecision | undefined =>
  record.kind === 'component-decision' && componentOf(record.process) === component
    ? factsOf(record as StoredRecord<'component-decision'>)
    : undefined

export function deedsOf(component: ComponentName, record: StoredRecord): readonly Deed[] {
  if (decisionOf(component, record)?.type === 'elected')
    return [{ title: () => 'Elected a leader', label: machineOf(record.process), id: 'leader' }]
  const read = readers[component][record.kind] as ((facts: unknown, of: StoredRecord) => readonly Deed[]) | undefined
  if (!read || !mayConcern(component, record)) return []
  const isFinal = component === 'api-server' && record.request?.span.end !== undefined && !record.request.userRoot
  const deeds = (isFinal && endedRequests.get(record)) || read(factsOf(record), record)
  if (isFinal) endedRequests.set(record, deeds)
  return deeds
}
