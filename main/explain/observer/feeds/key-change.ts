import type { EtcdWrite } from '../../../../preload/contract/topics/etcd.ts'
import { counted } from '../../../text/number.ts'
import type { WriteFacts } from '../history/write-facts.ts'

/** What a write did to its key, in a few words. `write` is absent if no API request made it. */
export function changeText({ version, changedKeys, resource }: EtcdWrite, write: WriteFacts | undefined): string {
  if (changedKeys > 1) return `deleted ${counted(changedKeys, 'key')}`
  if (version <= 1) return version === 0 ? 'deleted' : 'created'
  return (write && effectText(write)) ?? (resource.endsWith('/status') ? 'new status' : 'updated')
}

function effectText({ effect, endpoints, sentFields }: WriteFacts): string | undefined {
  if (endpoints?.added.length) return `${counted(endpoints.added.length, 'pod')} added`
  if (endpoints?.removed.length) return `${counted(endpoints.removed.length, 'pod')} removed`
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
