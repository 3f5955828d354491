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
import { workRecords } from './work-records.ts'

/** For the pictures that draw only some kinds. */
const drawnKinds: Readonly<Partial<Record<ComponentName, readonly string[]>>> = {
  scheduler: ['Pod', 'Event'],
  kubelet: ['Pod', 'Node', 'Event'],
  cloud: ['Service', 'Node', 'Event'],
}

/** Names the sender by its authenticated user, and takes its process from the work that sent the request. */
function senderOf(
  { span, work }: RequestFacts,
  controller: string | undefined,
  tool: string | undefined,
): { actor: string; where: string } {
  const user = attribute(span, 'user')
  const account = user.slice(user.lastIndexOf(':') + 1)
  // Several controllers share this account.
  const name = account === 'node-controller' ? (controller ?? account) : account
  if (user.startsWith('system:node:')) return { actor: 'kubelet', where: `kubelet@${name}` }
  if (user.startsWith('system:bootstrap:')) return { actor: 'joining kubelet', where: 'kubeadm@' }
  if (tool === 'kubeadm' && !user.startsWith('system:')) return { actor: tool, where: `${tool}@` }
  if (user === 'system:apiserver') return { actor: 'API server', where: span.where }
  return { actor: actorNamed(name), where: work && processOf(work.where) !== 'kubelet' ? work.where : `${name}@` }
}

/** The writes of the components' requests. */
export function readWrites(records: readonly StoredRecord[], selection: Selection): Observation[] {
  const { subject } = selection
  const workOf = workRecords(selection)
  const pod = subject.type === 'object' && subject.key.startsWith('Pod/') ? subject.key : undefined
  return records.flatMap((record) => {
    const { request } = record
    if (!request || request.userRoot) return []
    const { span, work, cause, calls } = request
    const { actor, where } = senderOf(request, workOf.controllerOf(request), record.command?.start?.argv[0])
    const sender = componentOf(where)
    const subresource = /\/(status|binding|scale)$/.exec(span.name)?.[1]
    return request.writes.flatMap((write): Observation[] => {
      if (isSideEffect(span, write.etcdKey)) return []
      // An operator has no picture of its own, but its request has. So has a write that its sender's picture lacks.
      const component = sender && (drawnKinds[sender]?.includes(write.kind) ?? true) ? sender : 'api-server'
      const etcd = calls.find(({ name }) => name === `KV/Txn ${write.etcdKey}`)
      const label = `${attribute(span, 'verb')} ${subresource ?? write.kind}`
      const hops: Hop[] = [{ from: where, to: span.where, kind: 'write', label }]
      // A component watches the API server that it writes to.
      if (cause && actor !== 'kubelet')
        hops.unshift({ from: span.where, to: where, kind: 'watch', label: `watch ${cause.kind}` })
      const stores = write.effect.type === 'deleted' ? 'delete' : 'put'
      if (etcd) hops.push({ from: span.where, to: etcd.where, kind: 'storage', label: stores })
      const behind = workOf.recordBehind(record, write)
      const workId = behind?.spanId ?? work?.id
      const event = observed(record, {
        order: etcd?.id ?? span.id,
        time: span.end ?? record.time,
        actor,
        act: write.effect,
        subject: nameOfKey(write.object),
        about: objectsOf(write),
        saw: behind?.kind === 'decision' ? schedulerReason(behind as StoredRecord<'decision'>, write) : write.reason,
        rules: behind?.kind === 'decision' ? factsOf(behind as StoredRecord<'decision'>).rules : undefined,
        write,
        picture: {
          component,
          process: component === 'api-server' ? span.where : where,
          spanIds: workId && component !== 'kubelet' ? [span.id, workId] : [span.id],
          hops,
          facts: workFacts(work),
        },
      })
      const acts = endpointActs(write, pod)
      return acts.length > 0 ? acts.map((act) => ({ ...event, act })) : [event]
    })
  })
}

function schedulerReason(record: StoredRecord<'decision'>, { effect }: WriteFacts): Prose | undefined {
  if (effect.type === 'bound') {
    const decision = factsOf(record)
    const reasons = new Set(
      decision.feasible === 1 && !decision.rules ? decision.rejected.flatMap((each) => each.reasons) : [],
    )
    return prose`${choiceReason(decision)}${reasons.size > 0 ? prose`. For the other nodes, the filters reported: ${literal(proseList([...reasons]))}` : ''}`
  }
  return isRemoval(effect.type) ? preemptionReason(factsOf(record)) : undefined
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
