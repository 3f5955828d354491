import type { TrafficCounts, TrafficPath, TrafficTarget } from '../../../preload/contract/traffic.ts'
import { rateText } from '../../shared/format/number.ts'
import type { MapLayout } from './layout.ts'
import { polyline, type Route } from './route.ts'

/** Live traffic in requests per second, summed by destination. */
export interface Load {
  /** Keyed by kind and name (`Service web`). Includes requests that reached no pod. */
  readonly targets: ReadonlyMap<string, TrafficCounts>
  readonly nodes: ReadonlyMap<string, TrafficCounts>
  /** By `namespace/name`: backends, and the ingress or Gateway pods in front of them. */
  readonly pods: ReadonlyMap<string, TrafficCounts>
}

export interface LoadLink extends TrafficCounts {
  readonly route: Route
}

export function sumLoad(flows: readonly (TrafficPath & { readonly target: TrafficTarget })[]): Load {
  const counts = (): Map<string, TrafficCounts> => new Map()
  const [targets, nodes, pods] = [counts(), counts(), counts()]
  for (const { target, pod, proxy, ok, failed } of flows) {
    const add = (sums: Map<string, TrafficCounts>, key: string): void =>
      void sums.set(key, { ok: (sums.get(key)?.ok ?? 0) + ok, failed: (sums.get(key)?.failed ?? 0) + failed })
    add(targets, `${target.kind} ${target.name}`)
    const end = pod ?? proxy
    if (end) add(nodes, end.node)
    for (const each of [pod, proxy]) if (each) add(pods, `${each.namespace}/${each.name}`)
  }
  return { targets, nodes, pods }
}

/** A line from the clients to each node that gets requests. Pooled workers share one. */
export function loadLinks({ machines, pool, clients }: MapLayout, { nodes }: Load): LoadLink[] {
  if (!clients) return []
  const links: LoadLink[] = []
  const pooled = { ok: 0, failed: 0 }
  for (const { name, rect, controlPlane } of machines) {
    const counts = nodes.get(name)
    if (!counts) continue
    if (pool && !controlPlane) {
      pooled.ok += counts.ok
      pooled.failed += counts.failed
      continue
    }
    // The line to a control-plane node is routed around the workers.
    const around = controlPlane && machines.some((box) => !box.controlPlane)
    const x = around ? 4 : rect.x + rect.width / 2 + 16
    const y = rect.y + rect.height
    const end = around ? [x, rect.x].map((each) => ({ x: each, y: y - 12 })) : [{ x, y }]
    links.push({ ...counts, route: polyline(clients, { x, y: clients.y }, ...end) })
  }
  if (pool && pooled.ok + pooled.failed > 0)
    links.push({ ...pooled, route: polyline(clients, { x: clients.x, y: pool.y + pool.height }) })
  return links
}

export const loadText = ({ ok, failed }: TrafficCounts): string =>
  `${rateText(ok + failed)} requests a second${failed ? `, ${rateText(failed)} failing` : ''}`
