import type { TrafficCounts } from '../../../preload/contract/traffic.ts'
import { keyOf } from '../../../main/explain/objects/object.ts'
import { referenceOf } from '../../experiments/traffic/actions.ts'
import type { TrafficFlow } from '../../experiments/traffic/flows.ts'
import type { Graph } from './model.ts'

/** Requests per second, by an object's key and by a link's `from>to`. */
export type Load = ReadonlyMap<string, TrafficCounts>

const none: Load = new Map()

export function loadOf({ nodes }: Graph, flows: readonly TrafficFlow[]): Load {
  if (flows.length === 0) return none
  const cardOf = new Map(
    nodes.flatMap(({ id, reference, objects }) =>
      objects.map(({ metadata }) => [keyOf({ ...reference, name: metadata.name }), id] as const),
    ),
  )
  const load = new Map<string, TrafficCounts>()
  for (const { target, route, service, pod, ok, failed } of flows) {
    const hops = new Set([keyOf(referenceOf(route ?? target))])
    if (service) hops.add(`/Service/${service}`)
    if (pod) hops.add(keyOf({ group: '', kind: 'Pod', ...pod }))
    const cards = [...hops].map((key) => cardOf.get(key))
    const links = cards.flatMap((to, index) => (to && cards[index - 1] ? `${cards[index - 1]}>${to}` : []))
    for (const key of [...[...hops].filter((hop) => cardOf.has(hop)), ...links]) {
      const before = load.get(key) ?? { ok: 0, failed: 0 }
      load.set(key, { ok: before.ok + ok, failed: before.failed + failed })
    }
  }
  return load.size > 0 ? load : none
}
