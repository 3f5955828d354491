import type { Pod } from '../../../../main/api/generated/types.ts'
import { listText } from '../../../dashboards/picture/words.ts'
import { groupBy } from '../../../../main/explain/objects/group-by.ts'
import { containerDefaults, resourcesText, type Range } from './new-pod.ts'
import { isNewerThan, type ResourceOrigin } from './resource-origins.ts'

function fieldsText(origins: readonly ResourceOrigin[]): string {
  const sides = [...groupBy(origins, ({ side }) => [side])].map(([side, all]) => {
    const resources = [...new Set(all.map(({ resource }) => resource))]
    return `${listText(resources)} ${resources.length > 1 ? side : side.slice(0, -1)}`
  })
  return sides.join(', and the ')
}

export function defaultsVerdict(pod: Pod, origins: readonly ResourceOrigin[], ranges: readonly Range[]): string {
  const set = origins.filter(({ from }) => from === 'range' || from === 'former-range')
  const sentences = [...groupBy(set, ({ range }) => [range?.metadata.name ?? ''])].map(([name, all]) => {
    const who = name ? `LimitRange ${name}` : 'A LimitRange that has since changed or gone'
    return `${who} set the ${fieldsText(all)} of ${listText([...new Set(all.map(({ container }) => container))])}.`
  })
  if (sentences.length > 0) return sentences.join(' ')
  const late = ranges.find((range) => isNewerThan(range, pod) && resourcesText(containerDefaults([range]).requests))
  if (late)
    return `No LimitRange set its requests or limits. LimitRange ${late.metadata.name} came later, and applies only to new pods.`
  const other = origins.filter(({ from }) => from === 'other')
  if (other.length > 0) return `Neither its template nor a LimitRange set the ${fieldsText(other)}.`
  if (origins.some(({ from }) => from === 'limit'))
    return 'No LimitRange set its requests or limits. Where it set only a limit, the API server copied that to the request.'
  return origins.length > 0
    ? 'No LimitRange set its requests or limits: they come from its own spec.'
    : 'Its containers have no requests or limits, and no LimitRange gave them any.'
}

/** `ranges` are all those of its namespace, in the order in which they apply. */
export function rangeVerdict(range: Range, ranges: readonly Range[]): string {
  const { requests, limits } = containerDefaults([range])
  const gets = [
    ...(resourcesText(requests) ? [`requests of ${resourcesText(requests)}`] : []),
    ...(resourcesText(limits) ? [`limits of ${resourcesText(limits)}`] : []),
  ]
  if (gets.length === 0) return 'It gives a new container no defaults, and only refuses what is outside its bounds.'
  const overlaps = (other: Range): boolean =>
    other.metadata.name !== range.metadata.name &&
    Object.keys(containerDefaults([other]).requests).some((name) => name in requests)
  const rival = ranges.find(overlaps)
  const ending = rival
    ? `LimitRange ${rival.metadata.name} has such defaults too, and Kubernetes does not define which one wins.`
    : 'Existing pods stay as they are.'
  return `A new container that sets nothing gets ${gets.join(', and ')}. ${ending}`
}
