import { counted, listed } from '../../../api/client/loop/wording.ts'
import type { EndpointGroup } from './endpoints.ts'

type Plan = Readonly<Record<'create' | 'update' | 'remove', readonly unknown[]>>

export function slicesReason(podCount: number, groups: Iterable<EndpointGroup>, plan: Plan): string {
  const endpoints = [...groups].flatMap((group) => group.endpoints)
  const ready = endpoints.filter(({ conditions }) => conditions?.ready).length
  const actions = Object.entries({ creates: plan.create, updates: plan.update, deletes: plan.remove })
    .filter(([, slices]) => slices.length > 0)
    .map(([verb, slices]) => `${verb} ${counted(slices.length, 'EndpointSlice')}`)
  const outcome = actions.length > 0 ? `so it ${listed(actions)}` : 'as its EndpointSlices already say'
  return `The Service selects ${counted(podCount, 'pod')}, ${endpoints.length} with an address and ${ready} ready, ${outcome}.`
}
