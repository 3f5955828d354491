import type { TrafficRequest } from '../../../preload/contract/traffic.ts'
import type { Call, Card } from '../../../main/explain/application/application.ts'
import { lastingLabels } from '../../../main/explain/application/policies-selector.ts'
import type { Snapshot } from '../../../main/explain/diagnosis/snapshot.ts'
import { gatewayGroup } from '../../../main/explain/objects/object.ts'
import { targetOf } from '../../experiments/traffic/actions.ts'

type Draft = Omit<TrafficRequest, 'rate'>

interface RouteSpec {
  readonly parentRefs?: readonly { readonly name: string; readonly namespace?: string }[]
  readonly rules?: readonly { readonly backendRefs?: readonly { readonly name: string }[] }[]
}

/** Live traffic that would take a line. Undefined if it can take none: it needs a Service's TCP port, or a route. */
export function trafficFor(call: Call, from: Card, to: Card, snapshot: Snapshot): Draft | undefined {
  const entry = [from, to].find(({ type }) => type === 'entry')
  if (entry) return throughEntry(call, entry, snapshot)
  const { service, port } = call.ports.find((each) => each.service && each.protocol === 'TCP') ?? {}
  const target = service && snapshot.find(service) ? targetOf(service) : undefined
  if (!target) return undefined
  const pod = from.pods.map(({ name }) => snapshot.get('Pod', name, from.namespace)).find(Boolean)
  const client = pod && { namespace: from.namespace, labels: lastingLabels(pod) }
  return { target, ...(port !== undefined && { port }), ...(client && { client }) }
}

function throughEntry({ from, routes, ports }: Call, entry: Card, snapshot: Snapshot): Draft | undefined {
  const isBehind = from === entry.id
  const path = isBehind ? routes.find((each) => each.startsWith('/')) : undefined
  const ingress = entry.reference && targetOf(entry.reference)
  if (ingress) return { target: ingress, ...(path && { path }) }
  const route = snapshot.listOther(gatewayGroup, 'HTTPRoute')?.find(({ metadata, spec }) => {
    const { parentRefs = [], rules = [] } = (spec ?? {}) as RouteSpec
    const backends = rules.flatMap(({ backendRefs = [] }) => backendRefs)
    return (
      parentRefs.some(
        ({ name, namespace = metadata.namespace }) => name === entry.name && namespace === entry.namespace,
      ) &&
      (!isBehind || backends.some(({ name }) => ports.some(({ service }) => service?.name === name)))
    )
  })
  if (!route) return undefined
  const { namespace = '', name } = route.metadata
  return { target: { kind: 'HTTPRoute', namespace, name }, ...(path && { path }) }
}
