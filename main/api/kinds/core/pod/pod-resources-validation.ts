/** Validation of pod-level resources. */
import type { PodSpec } from '../../../generated/types.ts'
import { fieldForbidden, fieldInvalid } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { podLimits, podRequests } from '../../../machinery/pod-resources.ts'
import { compareQuantities, parseQuantity } from '../../../machinery/quantity.ts'
import type { ResourceList } from '../../../machinery/quantity.ts'
import { claimNameErrors } from './resource-claim-references.ts'
import { isHugePages } from '../resources/resource-names.ts'
import { resourceErrors } from '../resources/resource-validation.ts'

export function podResourcesErrors(spec: PodSpec, claims: ReadonlySet<string>, at: FieldPath): FieldError[] {
  const { resources } = spec
  if (!resources) return []
  if (spec.os?.name === 'windows') return [fieldForbidden(at, 'may not be set for a windows pod')]
  const errors = resources.claims
    ? [fieldForbidden(at.child('claims'), 'claims may not be set for Resources at pod-level')]
    : []
  errors.push(...resourceErrors(resources, at, 'pod'), ...claimNameErrors(resources.claims, claims, at.child('claims')))
  const containers = { apiVersion: 'v1', kind: 'Pod', metadata: { name: '' }, spec }
  const options = { withoutOverhead: true, withoutPodLevel: true }
  errors.push(
    ...sumErrors(podRequests(containers, options), resources.requests, 'requests', at.child('requests'), () => true),
  )
  errors.push(...sumErrors(podLimits(containers, options), resources.limits, 'limits', at.child('limits'), isHugePages))
  for (const [index, container] of (spec.containers ?? []).entries()) {
    for (const [name, limit] of Object.entries(container.resources?.limits ?? {})) {
      const ofPod = resources.limits?.[name]
      if (ofPod !== undefined && isMore(limit, ofPod))
        errors.push(
          fieldInvalid(
            at.child('containers').index(index).key(name).child('limits'),
            limit,
            `must be less than or equal to pod limits of ${ofPod}`,
          ),
        )
    }
  }
  return errors
}

/** Pod-level values must be at least the containers' totals. */
function sumErrors(
  sums: ResourceList,
  ofPod: Readonly<ResourceList> | undefined,
  noun: string,
  at: FieldPath,
  counts: (name: string) => boolean,
): FieldError[] {
  return Object.entries(sums).flatMap(([name, sum]) => {
    const amount = ofPod?.[name]
    return amount !== undefined && counts(name) && isMore(sum, amount)
      ? [fieldInvalid(at.key(name), amount, `must be greater than or equal to aggregate container ${noun} of ${sum}`)]
      : []
  })
}

function isMore(one: string, other: string): boolean {
  const [left, right] = [parseQuantity(one), parseQuantity(other)]
  return left !== undefined && right !== undefined && compareQuantities(left, right) > 0
}
