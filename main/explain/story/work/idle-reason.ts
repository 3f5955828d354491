import type { ComponentName } from '../../../../preload/contract/components.ts'
import type { ServiceConnection } from '../../../../preload/contract/topics/node-network.ts'
import type { Command } from '../../observer/history/command.ts'
import { factsOf, type StoredRecord } from '../../observer/history/record-store.ts'
import { decisionOf } from './deeds.ts'

/** Why a component had no work in a command's records. There is no reason if they hold something that it should act on. */
export function idleReason(
  component: ComponentName,
  command: Command,
  records: readonly StoredRecord[],
): string | undefined {
  const decision = records.flatMap((record) => decisionOf(component, record) ?? []).findLast(({ isMinor }) => !isMinor)
  if (decision && /^(keeps|waits)$/.test(decision.type)) return `It sees that ${decision.saw}.`
  const writes = records.flatMap(({ request }) => request?.writes ?? []).filter(({ kind }) => kind !== 'Event')
  const wrote = (...kinds: string[]): boolean => writes.some(({ kind }) => kinds.includes(kind))
  const podsWere = (type: string): boolean => writes.some(({ kind, effect }) => kind === 'Pod' && effect.type === type)
  if (component === 'api-server') return 'No request reached it.'
  if (component === 'dns') return 'No pod looked up a name, and no Service came or went.'
  if (writes.length === 0 && records.every(({ kind }) => kind === 'request' || kind === 'etcd-write')) {
    if (records.some(({ request }) => request?.rejection))
      return 'The API server refused the request, so no object changed.'
    if (records.length > 0 && !command.wrote) return 'The command only read, so no object changed.'
  }
  switch (component) {
    case 'etcd':
      return writes.length === 0 ? 'No object changed, so there was nothing to store.' : undefined
    case 'scheduler':
      return podsWere('created') ? undefined : 'No pod was created, so none needed a node.'
    case 'controllers':
      return writes.length === 0 ? 'No object changed.' : 'No controller had anything to correct.'
    case 'cloud':
      return 'Only Nodes and Services of type LoadBalancer need anything from the cloud.'
    case 'kube-proxy':
      if (records.some((record) => record.kind === 'connection' && (factsOf(record) as ServiceConnection).obstacle))
        return undefined
      return wrote('Service', 'EndpointSlice')
        ? 'No rule had to change.'
        : 'No Service gained or lost a pod, and no connection went to one.'
    default:
      if (!wrote('Pod')) return 'No pod was created, changed or deleted.'
      return podsWere('unschedulable') && !podsWere('bound') ? 'No pod was assigned to a node.' : undefined
  }
}
