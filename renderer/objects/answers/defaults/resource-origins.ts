import type { Container, Pod, PodSpec } from '../../../../main/api/generated/types.ts'
import { limitRangerAnnotation } from '../../../../main/api/kinds/core/resources/limit-range-rules.ts'
import { quantitiesEqual } from '../../../../main/api/machinery/equality.ts'
import { containersOf } from '../../../../main/api/machinery/pod.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { typeName, type ObjectReader } from '../../../../main/explain/objects/relations/object-reader.ts'
import { findOwner, ownersOf } from '../../relations/ownership.ts'
import { podOf } from '../../../../main/explain/objects/relations/pod-template.ts'
import { containerDefaults, type Range } from './new-pod.ts'

export type Side = 'requests' | 'limits'

/** Where one request or limit of a container came from. */
export interface ResourceOrigin {
  readonly container: string
  readonly side: Side
  readonly resource: string
  readonly amount: string
  /**
   * `limit`: the API copied it from the container's limit. `former-range`: a LimitRange set it, but none gives this value
   * now. `range-or-spec`: an earlier LimitRange has this default, and a later one overwrote the annotation.
   * `other`: it is not in the template, and no LimitRange accounts for it.
   */
  readonly from: 'spec' | 'limit' | 'range' | 'former-range' | 'range-or-spec' | 'other'
  readonly range?: Range | undefined
}

/** The templates of these change little or never, so they still show what was asked for. */
const stableTypes = ['ReplicaSet.apps', 'Job.batch']

/** What the pod's creator sent, if its controller still has that. */
export function requestedSpec(pod: ApiObject, reader: ObjectReader): PodSpec | undefined {
  const owner = ownersOf(pod, reader).find(({ controller }) => controller)
  const found = owner && stableTypes.includes(typeName(owner.reference)) ? findOwner(owner, reader) : undefined
  return found ? podOf(found)?.spec : undefined
}

/** The annotation says `cpu, memory request for container web; cpu limit for init container setup`. */
function annotatedFields({ metadata }: Pod): Set<string> {
  const notes = (metadata.annotations?.[limitRangerAnnotation] ?? '').replace(/^.*?: /, '')
  return new Set(
    notes.split('; ').flatMap((note) => {
      const [, resources = '', side, container] =
        /^(.+) (request|limit) for (?:init )?container (\S+)$/.exec(note) ?? []
      return side ? resources.split(', ').map((resource) => `${container} ${side}s ${resource}`) : []
    }),
  )
}

/** Whether the LimitRange came after the pod, and so did nothing to it. */
export const isNewerThan = (range: Range, pod: Pod): boolean =>
  (range.metadata.creationTimestamp ?? '') > (pod.metadata.creationTimestamp ?? '')

export function resourceOrigins(pod: Pod, requested: PodSpec | undefined, ranges: readonly Range[]): ResourceOrigin[] {
  const annotated = annotatedFields(pod)
  const earlier = ranges.filter((range) => !isNewerThan(range, pod))
  const defaults = earlier.map((range) => ({ range, amounts: containerDefaults([range]) }))
  const asked = new Map(containersOf({ ...pod, spec: requested }).map((each) => [each.name, each.resources ?? {}]))

  function originOf(
    { name }: Container,
    side: Side,
    resource: string,
    amount: string,
  ): Pick<ResourceOrigin, 'from' | 'range'> {
    const giving = defaults.find(({ amounts }) => quantitiesEqual(amounts[side][resource] ?? '-1', amount))
    const range = giving?.range
    if (annotated.has(`${name} ${side} ${resource}`)) return { from: range ? 'range' : 'former-range', range }
    const own = asked.get(name)
    if (own?.[side]?.[resource] !== undefined) return { from: 'spec' }
    if (side === 'requests' && own?.limits?.[resource] !== undefined) return { from: 'limit' }
    // The annotation lists only what the last LimitRange that set anything did.
    const wasOverwritten = annotated.size > 0 && giving !== undefined && (own !== undefined || !isLast(giving.amounts))
    if (!wasOverwritten) return { from: own ? 'other' : 'spec' }
    return { from: own ? 'range' : 'range-or-spec', range }
  }
  const isLast = (amounts: (typeof defaults)[number]['amounts']): boolean =>
    [...annotated].every((key) => {
      const [, side, resource = ''] = key.split(' ')
      return amounts[side as Side][resource] !== undefined
    })

  return containersOf(pod).flatMap((container) =>
    (['requests', 'limits'] as const).flatMap((side) =>
      Object.entries(container.resources?.[side] ?? {}).map(([resource, amount]) => ({
        container: container.name,
        side,
        resource,
        amount,
        ...originOf(container, side, resource, amount),
      })),
    ),
  )
}
