import type { TrafficCounts } from '../../../preload/contract/traffic.ts'
import { nameKey } from '../../../main/explain/objects/object.ts'
import { clamp } from './geometry.ts'
import type { MapLayout } from './layout.ts'
import type { Load } from './load.ts'
import type { PodCell } from './pod-layout.ts'
import { polyline, type Point, type Route } from './route.ts'
import type { MapService } from './use-map-services.ts'

/** From a Service to one of its pods, or to several that are drawn as one. */
export interface ServiceLine {
  readonly key: string
  readonly service: string
  readonly route: Route
  readonly ready: boolean
  readonly load: TrafficCounts | undefined
}

/** With more Services, the lines could not be told apart. */
const linedMax = 4
const cornerWidth = 15

/**
 * Pooled nodes share one line. Any other line runs beside the pods that it passes. Among many Services, only the
 * `focused` one and those with traffic have lines.
 */
export function serviceLines(
  { services: places, pool }: MapLayout,
  services: readonly MapService[],
  cellsByNode: ReadonlyMap<string, readonly PodCell[]>,
  load: Load | undefined,
  focused?: string,
): ServiceLine[] {
  const top = places[0]?.y ?? 0
  return services.flatMap(({ key: service, endpoints = [] }, row): ServiceLine[] => {
    const from = places[row]
    if (!from || (services.length > linedMax && service !== focused && !load?.targets.has(service))) return []
    const shift = row % linedMax
    /** The way from the Service to where its line rises at `x`. */
    const towards = (x: number): Point[] => {
      const isUnderOther = from.y > top && places[0]!.y === places[1]?.y
      const [left, right] = [from.x + cornerWidth, from.x + from.width - cornerWidth]
      // At a round corner, the line begins behind the Service.
      if (!isUnderOther && x > from.x && x < from.x + from.width)
        return [{ x, y: x > left && x < right ? from.y : from.y + from.height / 2 }]
      const start = isUnderOther
        ? { x: from.x - 4, y: from.y + from.height / 2 }
        : { x: clamp(x, left, right), y: from.y }
      const y = top - 3 - shift * 3
      return [...(isUnderOther ? [{ ...start, x: from.x }] : []), start, { x: start.x, y }, { x, y }]
    }
    if (pool) {
      const x = from.x + 40 + shift * 14
      const route = polyline(...towards(x), { x, y: pool.y + pool.height })
      const ready = endpoints.some((each) => each.ready)
      return endpoints.length > 0 || load?.targets.has(service)
        ? [{ key: service, service, route, ready, load: load?.targets.get(service) }]
        : []
    }
    const isReady = new Map(endpoints.map(({ pod, ready }) => [pod, ready]))
    return [...cellsByNode.values()].flatMap((cells) =>
      cells.flatMap(({ pods, rect }): ServiceLine | [] => {
        const keys = pods.map(nameKey)
        const loads = keys.flatMap((key) => load?.backends.get(`${service} ${key}`) ?? [])
        if (loads.length === 0 && !keys.some((key) => isReady.has(key))) return []
        const isLowest = !cells.some((other) => other.rect.x === rect.x && other.rect.y > rect.y)
        const [x, y] = isLowest
          ? [rect.x + Math.min(rect.width / 2, 60) + shift * 12, rect.y + rect.height]
          : [rect.x - 4 - (row % 3) * 3, rect.y + rect.height / 2]
        const sum = (name: keyof TrafficCounts): number => loads.reduce((total, each) => total + each[name], 0)
        return {
          key: `${service} ${keys[0]}`,
          service,
          route: polyline(...towards(x), { x, y }, ...(isLowest ? [] : [{ x: rect.x, y }])),
          ready: keys.some((key) => isReady.get(key) ?? loads.length > 0),
          load: loads.length > 0 ? { ok: sum('ok'), failed: sum('failed') } : undefined,
        }
      }),
    )
  })
}
