import { decisiveAttempt, lookupOutcome } from '../../../../preload/contract/network-wording.ts'
import { machineOf } from '../../../../preload/contract/process-id.ts'
import type { Hop } from '../../../../preload/contract/story.ts'
import type { NetworkClient, ServiceConnection } from '../../../../preload/contract/topics/node-network.ts'
import { factsOf, type StoredRecord } from '../../observer/history/record-store.ts'
import type { Selection } from '../../observer/history/selection.ts'
import { observed, type Act, type Observation } from '../acts/event.ts'
import { watchHops } from './watch-hops.ts'

/** Smaller than the gap between two records of traffic. */
const stepGap = 1e-5

/** The process that stands for one end of a connection on the map. */
export const processAt = ({ pod, machine }: NetworkClient): string =>
  machine === 'host' ? 'client@outside' : `${pod ?? 'client'}@${machine}`
const hop = (from: string, to: string, label: string): Hop => ({ from, to, label, kind: 'traffic' })

/** Each node's changes to its Service rules. */
export function readRules(records: readonly StoredRecord<'rule-change'>[], selection: Selection): Observation[] {
  const watched = watchHops(selection, 'EndpointSlice')
  const server = selection.records.find(({ request }) => request)?.process
  // Without a change of endpoints, kube-proxy has just started or a Service has changed.
  const hopsOf = (record: StoredRecord): Hop[] => {
    const hops = watched(record)
    if (hops.length > 0 || server === undefined) return hops
    return [{ from: server, to: record.process, kind: 'watch', label: 'watch Service' }]
  }
  return records.map((record) => {
    const change = factsOf(record)
    const before = change.endpoints - change.added.length + change.removed.length
    return observed(record, {
      actor: 'kube-proxy',
      act: { type: 'rules', change, before },
      subject: machineOf(record.process),
      picture: { component: 'kube-proxy', hops: hopsOf(record) },
    })
  })
}

export function readLookups(records: readonly StoredRecord<'lookup'>[]): Observation[] {
  const firsts = new Map(records.toReversed().map(({ key, order }) => [key, order]))
  return [...new Map(records.map((record) => [record.key, record])).values()].map((record) => {
    const lookup = factsOf(record)
    const attempt = decisiveAttempt(lookup)
    const server = attempt?.server ? `${attempt.server}@${attempt.serverMachine}` : `resolver@${lookup.client.machine}`
    return observed(record, {
      // A tool may go on through its search list while it connects.
      order: firsts.get(record.key)!,
      actor: 'DNS',
      act: { type: 'resolved', lookup, failed: lookupOutcome(lookup).result === 'failed' },
      subject: lookup.name,
      picture: {
        component: 'dns',
        hops: [hop(processAt(lookup.client), server, `${attempt?.type} ${lookup.name}`)],
        facts: [
          ['Name server', attempt?.nameserver ?? ''],
          ['Names tried', lookup.attempts.map(({ name }) => name).join(', ')],
        ],
      },
    })
  })
}

/** A command's connections are told stage by stage. In an object's story, each is one event. */
function stagesOf(connection: ServiceConnection, isCommand: boolean): (readonly [actor: string, act: Act])[] {
  const { rule, destination, policies, obstacle } = connection
  const end = ['network', { type: obstacle ? 'blocked' : isCommand ? 'arrived' : 'connected', connection }] as const
  if (!isCommand) return [end]
  return [
    ...(rule && destination ? [['Service rules', { type: 'picked', connection }] as const] : []),
    ...policies.map((verdict) => ['NetworkPolicy', { type: 'allowed', verdict }] as const),
    end,
  ]
}

export function readConnections(records: readonly StoredRecord<'connection'>[], { subject }: Selection): Observation[] {
  return [...new Map(records.map((record) => [record.key, record])).values()].flatMap((record) => {
    const facts = factsOf(record)
    // The lookup tells how its query fared.
    if (facts.isQuery) return []
    const { client, dialed, destination, obstacle, protocol } = facts
    const isFirst = facts.isFirst && subject.type === 'object' && subject.key === `Pod/${destination?.owner?.pod}`
    const to = destination?.owner ? processAt(destination.owner) : record.process
    return stagesOf({ ...facts, isFirst }, subject.type === 'command').map(([actor, act], index) => {
      // The network plugin enforces policies, and it has no picture.
      const isPolicy = act.type === 'allowed' || (act.type === 'blocked' && obstacle?.type === 'policy')
      return observed(record, {
        order: record.order + index * stepGap,
        actor,
        act,
        subject: destination?.text ?? dialed,
        picture: {
          component: isPolicy ? undefined : 'kube-proxy',
          hops: [hop(processAt(client), act.type === 'picked' ? record.process : to, `${protocol} ${dialed}`)],
          facts: [
            ['Dialed', `${dialed}/${protocol}`],
            ['Sent to', destination?.text ?? ''],
            ['Source', facts.source],
          ],
        },
      })
    })
  })
}
