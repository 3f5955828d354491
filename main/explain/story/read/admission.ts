import { isSideEffect } from '../../observer/history/reconcile-facts.ts'
import type { StoredRecord } from '../../observer/history/record-store.ts'
import { observed, type Observation } from '../acts/event.ts'
import { attribute } from './attribute.ts'

/** These change every pod or claim in the same way. */
const routinePlugins = new Set([
  'ServiceAccount',
  'DefaultTolerationSeconds',
  'Priority',
  'StorageObjectInUseProtection',
  'TaintNodesByCondition',
  'PodTopologyLabels',
])
/** Replicas are changed alike, so a few show it. */
const mutationsMax = 20

/** What admission did inside requests: its webhook calls, its changes to the object, and its charges to a quota. */
export function readAdmission(records: readonly StoredRecord[]): Observation[] {
  let mutationCount = 0
  return records.flatMap((record) => {
    const { request } = record
    if (!request) return []
    const { span, calls, writes, kept, userRoot } = request
    const common = { actor: 'API server', picture: { component: 'api-server', spanIds: [record.spanId] } } as const
    const reviews = calls
      .filter((call) => 'webhook' in call.attributes)
      .map((call) =>
        observed(record, {
          ...common,
          order: call.id,
          act: { type: 'reviewed', isMutating: call.name.includes('mutating') },
          subject: attribute(call, 'webhook'),
          picture: {
            ...common.picture,
            hops: [{ from: span.where, to: 'webhook@', kind: 'read', label: 'AdmissionReview' }],
          },
        }),
      )
    const charges = writes
      .filter(({ etcdKey }) => !userRoot && isSideEffect(span, etcdKey))
      .map((write) =>
        observed(record, { ...common, act: { type: 'charged' }, subject: write.name, about: [write.object], write }),
      )
    const created = writes.at(-1)?.effect.type === 'created' ? writes.at(-1) : undefined
    const mutations = (created && mutationCount < mutationsMax ? kept.mutations() : []).flatMap(
      ({ plugin, change }) => {
        if (routinePlugins.has(plugin)) return []
        mutationCount++
        // It is told with the write that it changed, so it cannot stand before that.
        const order = (calls.at(-1) ?? span).id + 0.2
        const act = { type: 'mutated', plugin, ...change } as const
        return observed(record, { ...common, order, act, subject: created!.name, about: [created!.object] })
      },
    )
    return [...reviews, ...charges, ...mutations]
  })
}
