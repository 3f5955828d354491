/** A Service's state is in its EndpointSlices. */
import type { EndpointSlice } from '../../../api/generated/types.ts'
import { brief, type Brief } from '../../../api/kinds/kind.ts'
import type { ApiObject } from '../../objects/object.ts'

export function endpointsBrief(has: number): Brief {
  if (has === 0) return brief('failed', 'no ready endpoints', 'no endpoints', '0')
  const texts = [`${has} ${has === 1 ? 'endpoint' : 'endpoints'}`, `${has}`]
  return { tone: 'plain', texts, count: { unit: 'endpoints', has, wants: has } }
}

export const readyEndpoints = (slice: ApiObject | undefined): string[] =>
  ((slice as EndpointSlice | undefined)?.endpoints ?? []).flatMap(({ conditions, targetRef, addresses }) =>
    conditions?.ready === false ? [] : (targetRef?.name ?? addresses[0] ?? []),
  )
