/** The requests and limits that were in force over time. */
import type { Amounts, UsageBounds } from '../../../preload/contract/topics/usage.ts'
import type { Node, Pod } from '../../api/generated/types.ts'
import { isSidecar } from '../../api/machinery/pod.ts'
import { bytesOf, cpuMillis, type ResourceList } from '../../api/machinery/quantity.ts'
import type { SeenVersion } from '../story/storyboard/life/source.ts'

const resources = ['cpu', 'memory'] as const

/** What an object adds to the bounds. `unlimited` counts the containers without a limit, which leave the sum without one. */
type Share = Record<'request' | 'limit' | 'unlimited', Record<keyof Amounts, number>>

const emptyShare = (): Share => ({
  request: { cpu: 0, memory: 0 },
  limit: { cpu: 0, memory: 0 },
  unlimited: { cpu: 0, memory: 0 },
})
const parseAmount = (list: ResourceList | undefined, resource: keyof Amounts): number =>
  resource === 'cpu' ? cpuMillis(list?.['cpu']) * 1e6 : bytesOf(list?.['memory'])

function measurePod({ spec, status }: Pod, only: string | undefined): Share {
  const share = emptyShare()
  const statuses = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])]
  // A resize is in force once the kubelet reports it.
  const all = [...(spec?.containers ?? []), ...(spec?.initContainers?.filter(isSidecar) ?? [])]
    .filter(({ name }) => only === undefined || name === only)
    .map((container) => statuses.find(({ name }) => name === container.name)?.resources ?? container.resources)
  const podLevel = only === undefined ? spec?.resources : undefined
  for (const resource of resources) {
    for (const each of podLevel?.requests?.[resource] ? [podLevel] : all)
      share.request[resource] += parseAmount(each?.requests, resource)
    for (const each of podLevel?.limits?.[resource] ? [podLevel] : all) {
      const limit = parseAmount(each?.limits, resource)
      share.limit[resource] += limit
      if (limit === 0) share.unlimited[resource]++
    }
  }
  return share
}

/** Adds up the versions of pods. With a `node`, the limit is what that node can allocate. */
export function sumBounds(
  pods: readonly (readonly SeenVersion[])[],
  container: string | undefined,
  node?: readonly SeenVersion[],
): UsageBounds[] {
  const changes: { time: number; before: Share; after: Share }[] = []
  function follow<T>(versions: readonly SeenVersion[], measure: (object: T) => Share): void {
    let before = emptyShare()
    for (const { time, object } of versions) {
      const after = object ? measure(object as T) : emptyShare()
      changes.push({ time, before, after })
      before = after
    }
  }
  for (const versions of pods)
    follow<Pod>(versions, (pod) =>
      node ? { ...emptyShare(), request: measurePod(pod, undefined).request } : measurePod(pod, container),
    )
  follow<Node>(node ?? [], ({ status }) => ({
    ...emptyShare(),
    limit: { cpu: parseAmount(status?.allocatable, 'cpu'), memory: parseAmount(status?.allocatable, 'memory') },
  }))

  const total = emptyShare()
  const bounds: UsageBounds[] = []
  let last = JSON.stringify([total.request, total.limit])
  for (const { time, before, after } of changes.sort((a, b) => a.time - b.time)) {
    for (const part of ['request', 'limit', 'unlimited'] as const)
      for (const resource of resources) total[part][resource] += after[part][resource] - before[part][resource]
    const limit = { ...total.limit }
    for (const resource of resources) if (total.unlimited[resource] > 0) limit[resource] = 0
    const next = JSON.stringify([total.request, limit])
    if (next === last) continue
    last = next
    if (bounds.at(-1)?.time === time) bounds.pop()
    bounds.push({ time, request: { ...total.request }, limit })
  }
  return bounds
}
