import type { ComponentName } from '../../../../preload/contract/components.ts'
import { processOf } from '../../../../preload/contract/process-id.ts'
import type { Hop } from '../../../../preload/contract/story.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { choiceReason, preemptionReason } from '../../../api/machinery/decision-reason.ts'
import { nameOfKey } from '../../../api/machinery/component-record.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import type { Span } from '../../../kernel/trace.ts'
import { isSideEffect } from '../../observer/history/reconcile-facts.ts'
import { factsOf, type StoredRecord } from '../../observer/history/record-store.ts'
import type { RequestFacts } from '../../observer/history/request-facts.ts'
import type { Selection } from '../../observer/history/selection.ts'
import { isRemoval, objectsOf, type WriteFacts } from '../../observer/history/write-facts.ts'
import { observed, type Act, type Observation } from '../acts/event.ts'
import { literal, prose, type Prose } from '../../../text/marked-text.ts'
import { actorNamed, componentOf } from './actors.ts'
import { attribute } from './attribute.ts'
import { workRecords, type WorkRecords } from './work-records.ts'

/** For the pictures that draw only some kinds. */
const drawnKinds: Readonly<Partial<Record<ComponentName, readonly string[]>>> = {
  scheduler: ['Pod', 'Event'],
  kubelet: ['Pod', 'Node', 'Event'],
  cloud: ['Service', 'Node', 'Event'],
}

interface Sender {
  readonly actor: string
  /** Its `process@machine`. */
  readonly where: string
}

/** Names the sender by its authenticated user, and takes its process from the work that sent the request. */
function senderOf({ span, work }: RequestFacts, controller: string | undefined, tool: string | undefined): Sender {
  const user = attribute(span, 'user')
  const account = user.slice(user.lastIndexOf(':') + 1)
  // Several controllers share this account.
  const name = account === 'node-controller' ? (controller ?? account) : account
  if (user.startsWith('system:node:')) return { actor: 'kubelet', where: `kubelet@${name}` }
  if (user.startsWith('system:bootstrap:')) return { actor: 'joining kubelet', where: 'kubeadm@' }
  if (tool === 'kubeadm' && !user.startsWith('system:')) return { actor: tool, where: `${tool}@` }
  if (user === 'system:apiserver') return { actor: 'API server', where: span.where }
  // A kubelet signs in as its node, so a kubelet's work here is not the sender's own.
  const isOwnWork = work !== undefined && processOf(work.where) !== 'kubelet'
  return { actor: actorNamed(name), where: isOwnWork ? work.where : `${name}@` }
}

/** The writes of the components' requests. */
export function readWrites(records: readonly StoredRecord[], selection: Selection): Observation[] {
  const { subject } = selection
  const workOf = workRecords(selection)
  const pod = subject.type === 'object' && subject.key.startsWith('Pod/') ? subject.key : undefined
  return records.flatMap((record) => {
    const { request } = record
    if (!request || request.userRoot) return []
    const sender = senderOf(request, workOf.controllerOf(request), record.command?.start?.argv[0])
    const writes = request.writes.filter(({ etcdKey }) => !isSideEffect(request.span, etcdKey))
    return writes.flatMap((write) => {
      const event = observeWrite(record, request, write, sender, workOf)
      const acts = endpointActs(write, pod)
      return acts.length > 0 ? acts.map((act) => ({ ...event, act })) : [event]
    })
  })
}

function observeWrite(
  record: StoredRecord,
  request: RequestFacts,
  write: WriteFacts,
  sender: Sender,
  workOf: WorkRecords,
): Observation {
  const { span, work, calls } = request
  const etcd = calls.find(({ name }) => name === `KV/Txn ${write.etcdKey}`)
  const behind = workOf.recordBehind(record, write)
  const decision = behind?.kind === 'decision' ? (behind as StoredRecord<'decision'>) : undefined
  const component = pictureFor(sender, write)
  // The kubelet's picture finds its pod by the step's objects, and needs no span of the work.
  const workId = component === 'kubelet' ? undefined : (behind?.spanId ?? work?.id)
  return observed(record, {
    order: etcd?.id ?? span.id,
    time: span.end ?? record.time,
    actor: sender.actor,
    act: write.effect,
    subject: nameOfKey(write.object),
    about: objectsOf(write),
    saw: decision ? schedulerReason(decision, write) : write.reason,
    rules: decision && factsOf(decision).rules,
    write,
    picture: {
      component,
      process: component === 'api-server' ? span.where : sender.where,
      spanIds: workId ? [span.id, workId] : [span.id],
      hops: hopsOf(request, write, sender, etcd),
      facts: workFacts(work),
    },
  })
}

/**
 * Chooses the sender's picture if that draws the written kind. Otherwise the API server's picture shows the request, as
 * it does for a sender that has no picture, such as an operator.
 */
function pictureFor({ where }: Sender, { kind }: WriteFacts): ComponentName {
  const component = componentOf(where)
  if (!component) return 'api-server'
  const kinds = drawnKinds[component]
  return !kinds || kinds.includes(kind) ? component : 'api-server'
}

/** Lists the watch event that woke the sender, its request, and the API server's call to etcd. */
function hopsOf({ span, cause }: RequestFacts, write: WriteFacts, sender: Sender, etcd: Span | undefined): Hop[] {
  const server = span.where
  const hops: Hop[] = []
  // A component watches the API server that it writes to. A kubelet reports what happened on its node, which is not a
  // reply to the watch event that began its work.
  if (cause && sender.actor !== 'kubelet')
    hops.push({ from: server, to: sender.where, kind: 'watch', label: `watch ${cause.kind}` })
  const target = /\/(status|binding|scale)$/.exec(span.name)?.[1] ?? write.kind
  hops.push({ from: sender.where, to: server, kind: 'write', label: `${attribute(span, 'verb')} ${target}` })
  const operation = write.effect.type === 'deleted' ? 'delete' : 'put'
  if (etcd) hops.push({ from: server, to: etcd.where, kind: 'storage', label: operation })
  return hops
}

function schedulerReason(record: StoredRecord<'decision'>, { effect }: WriteFacts): Prose | undefined {
  if (isRemoval(effect.type)) return preemptionReason(factsOf(record))
  if (effect.type !== 'bound') return undefined
  const decision = factsOf(record)
  const choice = choiceReason(decision)
  const reasons = new Set(
    decision.feasible === 1 && !decision.rules ? decision.rejected.flatMap((each) => each.reasons) : [],
  )
  if (reasons.size === 0) return choice
  return prose`${choice}. For the other nodes, the filters reported: ${literal(proseList([...reasons]))}`
}

/** In a pod's story, only that pod counts. */
function endpointActs({ endpoints, effect }: WriteFacts, pod: ObjectKey | undefined): Act[] {
  if (!endpoints || effect.type === 'deleted') return []
  return (['removed', 'added'] as const).flatMap((side): Act[] => {
    const pods = endpoints[side].filter((each) => !pod || each === pod)
    return pods.length > 0 ? [{ type: 'endpoints', side, pods }] : []
  })
}

function workFacts(work: Span | undefined): readonly (readonly [string, string])[] {
  if (!work || !('feasible' in work.attributes)) return []
  return [['Feasible nodes', `${attribute(work, 'feasible')} of ${attribute(work, 'evaluated')}`]]
}
