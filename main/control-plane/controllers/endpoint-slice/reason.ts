import { proseList } from '../../../api/machinery/prose-list.ts'
import { counted, namesOf } from '../../../api/client/loop/wording.ts'
import type { Service, Pod } from '../../../api/generated/types.ts'
import type { EndpointGroup } from '../../../api/kinds/discovery/service-endpoints.ts'
import { objectKeyOf, type OwnDecision } from '../../../api/machinery/component-record.ts'
import { isPodReady } from '../../../api/machinery/pod.ts'
import { formatSelector, selectorFromSet } from '../../../api/machinery/labels.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

type Plan = Readonly<Record<'create' | 'update' | 'remove', readonly unknown[]>>

const podsNamedMax = 20

const selectorText = ({ spec }: Service): string => formatSelector(selectorFromSet(spec?.selector))

export const withoutSelector = (service: Service): OwnDecision => ({
  type: 'keeps',
  object: objectKeyOf('Service', service),
  saw: prose`Service ${code(service.metadata.name)} has no selector`,
  action: prose`leaves the endpoints of Service ${code(service.metadata.name)} for you or another controller to write`,
})

/** Why some or all of the expected pods get no traffic. Undefined if they all do, or are only being created. */
export function waitsForPods(service: Service, pods: readonly Pod[]): OwnDecision | undefined {
  const { name, namespace } = service.metadata
  const object = objectKeyOf('Service', service)
  if (pods.length === 0)
    return {
      type: 'waits',
      object,
      saw: prose`the selector of Service ${code(name)} (${code(selectorText(service))}) matches no pod`,
      action: 'gives the Service no endpoints',
      awaits: [`Pod/${namespace}/*`],
    }
  if (service.spec?.publishNotReadyAddresses) return undefined
  const unready = pods.filter(
    (pod) => pod.status?.phase === 'Running' && !pod.metadata.deletionTimestamp && !isPodReady(pod),
  )
  if (unready.length === 0) return undefined
  return {
    type: 'waits',
    object,
    saw: prose`Service ${code(name)} selects ${namesOf(unready)}, which ${unready.length === 1 ? 'is' : 'are'} not Ready`,
    action: `keeps ${unready.length === 1 ? 'the pod' : 'the pods'} out of the Service’s traffic`,
    awaits: unready.slice(0, podsNamedMax).map((pod) => objectKeyOf('Pod', pod)),
  }
}

export function endpointsReason(service: Service, podCount: number, groups: Iterable<EndpointGroup>): Prose {
  const ready = [...groups].flatMap((group) => group.endpoints).filter(({ conditions }) => conditions?.ready).length
  return prose`Service ${code(service.metadata.name)} selects ${counted(podCount, 'pod')} with ${code(selectorText(service))} and finds ${ready} ready`
}

export function slicesAction(plan: Plan): string {
  const actions = Object.entries({ creates: plan.create, updates: plan.update, deletes: plan.remove })
    .filter(([, slices]) => slices.length > 0)
    .map(([verb, slices]) => `${verb} ${counted(slices.length, 'EndpointSlice')}`)
  return actions.length > 0 ? proseList(actions) : 'leaves the EndpointSlices as they are'
}
