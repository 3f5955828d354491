import type { EtcdWrite } from '../../../../preload/contract/topics/etcd.ts'
import { counted, countText } from '../../../text/number.ts'
import type { WriteFacts } from '../history/write-facts.ts'

/**
 * What a write did to its key, in a few words. `write` is absent if no API request made it. `all` has the writes to
 * the key for which it stands, oldest first.
 */
export function changeText(
  { version, changedKeys, resource }: EtcdWrite,
  write: WriteFacts | undefined,
  all: readonly (WriteFacts | undefined)[],
): string {
  if (changedKeys > 1) return `deleted ${counted(changedKeys, 'key')}`
  if (version <= 1) return version === 0 ? 'deleted' : 'created'
  return endpointsText(all) ?? (write && effectText(write)) ?? (resource.endsWith('/status') ? 'new status' : 'updated')
}

/** An EndpointSlice often gains or loses its pods in one write each. */
function endpointsText(writes: readonly (WriteFacts | undefined)[]): string | undefined {
  const countOf = (side: 'added' | 'removed'): number =>
    new Set(writes.flatMap((write) => write?.endpoints?.[side] ?? [])).size
  const [added, removed] = [countOf('added'), countOf('removed')]
  if (added === 0) return removed === 0 ? undefined : `${counted(removed, 'pod')} removed`
  return `${counted(added, 'pod')} added${removed === 0 ? '' : `, ${countText(removed)} removed`}`
}

function effectText({ effect, sentFields }: WriteFacts): string | undefined {
  switch (effect.type) {
    case 'scaled':
      return `replicas ${effect.from} → ${effect.to}`
    case 'status':
      return effect.ready === undefined ? undefined : `${effect.ready} of ${effect.desired} ready`
    case 'bound':
      return `placed on ${effect.node}`
    case 'terminating':
      return 'marked for deletion'
    case 'phase':
      return effect.phase
    case 'node':
    case 'reached':
      return effect.state
    case 'waiting':
    case 'exited':
      return effect.reason
    case 'updated': {
      const names = new Set(sentFields?.map((path) => path.findLast((key) => typeof key === 'string')))
      return names.size === 1 ? `changed ${[...names][0]}` : undefined
    }
    case 'none':
    case 'warning':
      return undefined
    default:
      return effect.type
  }
}
