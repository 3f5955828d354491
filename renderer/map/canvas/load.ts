import type { TrafficCounts, TrafficPath, TrafficTarget } from '../../../preload/contract/traffic.ts'
import { rateText } from '../../../main/text/number.ts'
import type { Route } from './route.ts'

/** Live traffic in requests per second, summed by destination. */
export interface Load {
  /** By `targetKey`. Includes requests that reached no pod. */
  readonly targets: ReadonlyMap<string, TrafficCounts>
  readonly nodes: ReadonlyMap<string, TrafficCounts>
  /** By `namespace/name`: backends, and the ingress or Gateway pods in front of them. */
  readonly pods: ReadonlyMap<string, TrafficCounts>
  /** By `targetKey` and the backend's `namespace/name`, joined by a space. */
  readonly backends: ReadonlyMap<string, TrafficCounts>
}

export interface LoadLink extends TrafficCounts {
  readonly route: Route
}

export const targetKey = ({ kind, namespace, name }: TrafficTarget): string => `${kind}/${namespace}/${name}`

export function sumLoad(flows: readonly (TrafficPath & { readonly target: TrafficTarget })[]): Load {
  const counts = (): Map<string, TrafficCounts> => new Map()
  const [targets, nodes, pods, backends] = [counts(), counts(), counts(), counts()]
  for (const { target, pod, proxy, ok, failed } of flows) {
    const add = (sums: Map<string, TrafficCounts>, key: string): void =>
      void sums.set(key, { ok: (sums.get(key)?.ok ?? 0) + ok, failed: (sums.get(key)?.failed ?? 0) + failed })
    add(targets, targetKey(target))
    const end = pod ?? proxy
    if (end) add(nodes, end.node)
    if (pod) add(backends, `${targetKey(target)} ${pod.namespace}/${pod.name}`)
    for (const each of [pod, proxy]) if (each) add(pods, `${each.namespace}/${each.name}`)
  }
  return { targets, nodes, pods, backends }
}

export const loadText = ({ ok, failed }: TrafficCounts): string =>
  `${rateText(ok + failed)} requests a second${failed ? `, ${rateText(failed)} failing` : ''}`
