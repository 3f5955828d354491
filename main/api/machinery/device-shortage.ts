import type { DeviceShortage } from '../../../preload/contract/object-failure.ts'
import { prose, type Prose } from '../../text/marked-text.ts'
import { proseList } from './prose-list.ts'

/** Says why a pod gets no device, as a clause about a pod in `namespace`, for stories and findings. `mark` formats a name. */
export function shortageText(
  shortage: DeviceShortage,
  namespace: string | undefined,
  mark: (name: string) => Prose = (name) => name,
): Prose {
  if (shortage.reason === 'held') {
    const names = shortage.holders.flatMap((holder) => {
      const prefix = holder.namespace === namespace ? '' : `${holder.namespace}/`
      if (holder.pods.length === 0) return prose`ResourceClaim ${mark(prefix + holder.claim)}`
      return holder.pods.map((pod) => prose`Pod ${mark(prefix + pod)}`)
    })
    return prose`the ${proseList(shortage.classes.map((name) => mark(name)))} devices that it needs are in use by ${proseList([...new Set(names)].sort())}`
  }
  const name = mark(shortage.className)
  return {
    class: prose`no driver offers a ${name} device`,
    selectors: prose`no ${name} device matches the selectors of its claim`,
    count: prose`its claim needs ${shortage.wanted} ${name} devices, but at most ${shortage.matching} can be allocated together`,
    taints: prose`its claim does not tolerate a taint on the ${name} devices`,
  }[shortage.reason]
}
