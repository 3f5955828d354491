import type { NodeSpec, ServiceSpec, ServiceStatus } from '../../../main/api/generated/types.ts'
import type { CloudAction, CloudPairKind, CloudView } from '../../../preload/contract/topics/cloud.ts'
import { referenceTo, type ApiObject, type ObjectReference } from '../../../main/explain/objects/object.ts'
import { zoneOf } from '../../shared/api/node-zone.ts'

export interface Half {
  readonly name: string
  readonly detail: string
  readonly failed?: boolean
}

/** An object and the cloud resource that belongs to it. Either can be missing. */
export interface Pair {
  readonly key: string
  object?: Half & { readonly reference: ObjectReference }
  resource?: Half
  action?: CloudAction
}

export type Pairs = Readonly<Record<CloudPairKind, readonly Pair[]>>

/**
 * Joins the API's objects, the provider's resources and the manager's calls, oldest first, by their names. Without the
 * provider's view, as in the past, a resource is known only from the answer to its last call.
 */
export function pairsOf(
  nodes: readonly ApiObject[],
  services: readonly ApiObject[],
  cloud: CloudView | undefined,
  actions: readonly CloudAction[],
  focus?: CloudAction,
): Pairs {
  const found = { service: new Map<string, Pair>(), node: new Map<string, Pair>(), route: new Map<string, Pair>() }
  const pair = (kind: CloudPairKind, key: string): Pair =>
    found[kind].get(key) ?? found[kind].set(key, { key }).get(key)!
  for (const service of services) {
    const { type, loadBalancerClass } = service.spec as ServiceSpec
    if (type !== 'LoadBalancer' || loadBalancerClass) continue
    const { namespace, name, deletionTimestamp } = service.metadata
    const address = (service.status as ServiceStatus | undefined)?.loadBalancer?.ingress?.[0]?.ip
    pair('service', `${namespace}/${name}`).object = {
      name,
      detail: deletionTimestamp ? 'terminating' : `IP ${address ?? 'pending'}`,
      reference: referenceTo(service),
    }
  }
  for (const node of nodes) {
    const { name } = node.metadata
    const zone = zoneOf(node)
    const reference = referenceTo(node)
    pair('node', name).object = { name, detail: zone ? `zone ${zone}` : 'no zone', reference }
    for (const range of (node.spec as NodeSpec | undefined)?.podCIDRs ?? [])
      pair('route', range).object = { name: range, detail: `of ${name}`, reference }
  }
  for (const { description, address, healthyTargets, targets } of cloud?.loadBalancers ?? [])
    pair('service', description).resource = {
      name: address,
      detail: healthyTargets.length > 0 ? `${healthyTargets.length}/${targets.length} nodes up` : 'health checks fail',
      failed: healthyTargets.length === 0,
    }
  for (const { name, id, zone, state } of cloud?.instances ?? [])
    pair('node', name).resource = {
      name: id,
      detail: state === 'running' ? `zone ${zone}` : state,
      failed: state === 'stopped',
    }
  for (const { destination, target } of cloud?.routes ?? [])
    pair('route', destination).resource = { name: destination, detail: `to ${target}` }
  for (const action of focus ? [...actions, focus] : actions) {
    // The pair in the caption keeps its place, even if it has been deleted.
    if (action === focus || found[action.kind].has(action.key)) pair(action.kind, action.key).action = action
  }
  if (!cloud)
    for (const { kind, key, state, resource } of actions) {
      const known = found[kind].get(key)
      if (known && state === 'done') known.resource = resource
    }
  return { service: [...found.service.values()], node: [...found.node.values()], route: [...found.route.values()] }
}

export const isUnpaired = ({ object, resource }: Pair): boolean => !object !== !resource

/** Counts the pairs that have both halves, and whose last change did not fail. */
export const pairsInStep = (pairs: readonly Pair[]): number =>
  pairs.filter(({ object, resource, action }) => object && resource && action?.state !== 'failed').length

/** The pairs that fit, in their own order. The one in the caption comes first for a place, then those out of step. */
export function shownPairs(pairs: readonly Pair[], count: number, focus: CloudAction | undefined): Pair[] {
  const rank = (pair: Pair): number =>
    focus && pair.action === focus ? 3 : isUnpaired(pair) || pair.resource?.failed ? 2 : pair.object ? 1 : 0
  const kept = new Set([...pairs].sort((a, b) => rank(b) - rank(a)).slice(0, count))
  return pairs.filter((pair) => kept.has(pair))
}

/** Deals columns to the kinds in turn, until each has all that it needs. Services get two, for their long call names. */
export function shareColumns(pairs: Pairs, total: number): Record<CloudPairKind, number> {
  const columns = { service: 2, node: 1, route: 1 }
  let left = total - 4
  for (let wanted = 2; wanted <= total; wanted++)
    for (const kind of ['service', 'node', 'route'] as const)
      if (left > 0 && columns[kind] < Math.min(wanted, pairs[kind].length)) {
        columns[kind]++
        left--
      }
  return columns
}
