import { defineController, type ControllerDefinition } from '../../../api/client/controller.ts'
import type { Node } from '../../../api/generated/types.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { conditionOf, withCondition } from '../../../api/machinery/conditions.ts'
import { formatDuration, formatTime } from '../../../api/machinery/time.ts'
import type { Route } from '../cloud-api.ts'
import { untracked, type TrackAction } from '../action-log.ts'
import type { Cloud } from '../cloud-client.ts'
import { inRanges } from '../provider/source-ranges.ts'
import { code, prose } from '../../../text/marked-text.ts'

const oneKey = 'routes'
const resyncMs = 300_000
/** Batches node changes, which often arrive together. */
const batchMs = 100

/**
 * Keeps the cloud's route table in sync with the nodes' pod CIDRs, and sets each node's NetworkUnavailable condition.
 * Follows k8s.io/cloud-provider/controllers/route with watch-based reconciliation: node changes trigger it instead of a
 * timer.
 */
export function routeController(
  cloud: Cloud,
  clusterCidr: string,
  track: TrackAction = untracked,
): ControllerDefinition {
  return defineController({
    name: 'route-controller',
    eventSource: 'route_controller',
    noun: 'route table',
    workers: 1,
    actsAsManager: true,
    queue: { maxDelayMs: 60_000 },
    setUp({ because, client, informers, events, process }, queue) {
      const nodes = informers.of(nodeKind)
      const changed = (): void => queue.addAfter(oneKey, batchMs)
      nodes.onChange({
        added: changed,
        deleted: changed,
        updated: (node, old) => {
          if (rangesOf(node).join() !== rangesOf(old).join() || networkState(node) !== networkState(old)) changed()
        },
      })
      return async () => {
        const present = await cloud.routes()
        const { create, remove } = planRoutes(nodes.list(), present, clusterCidr)
        const failed = new Map<string, Error>()
        for (const route of create) {
          const startedAt = process.clock.now()
          try {
            await track(
              {
                kind: 'route',
                key: route.destination,
                node: route.target,
                operation: 'PutRoute',
                reason: prose`The pod range of ${code(route.target)} had no route`,
              },
              cloud.putRoute(route),
              () => ({
                result: prose`the provider routed ${code(route.destination)} to ${code(route.target)}`,
                resource: { name: route.destination, detail: `to ${route.target}` },
              }),
            )
          } catch (error) {
            failed.set(route.target, error as Error)
            const node = nodes.get(undefined, route.target)
            const text = `Could not create route ${node?.metadata.uid ?? ''} ${route.destination} for node ${route.target} after ${formatDuration(Math.round(process.clock.now() - startedAt))}: ${(error as Error).message}`
            process.journal.error(text)
            if (node) events.event(node, 'Warning', 'FailedToCreateRoute', text)
          }
        }
        for (const route of remove)
          await track(
            {
              kind: 'route',
              key: route.destination,
              node: route.target,
              operation: 'DeleteRoute',
              reason: prose`No Node had the pod range ${code(route.destination)} any more`,
            },
            cloud.deleteRoute(route.name),
            () => ({ result: prose`the route to ${code(route.target)} was deleted` }),
          )
        for (const node of nodes.list()) {
          if (rangesOf(node).length > 0) await updateNetworkingCondition(node, !failed.has(node.metadata.name))
        }
        const [first] = failed.values()
        if (first) throw first
        return { requeueAfterMs: resyncMs }
      }

      async function updateNetworkingCondition(node: Node, created: boolean): Promise<void> {
        const condition = created
          ? {
              type: 'NetworkUnavailable',
              status: 'False',
              reason: 'RouteCreated',
              message: 'RouteController created a route',
            }
          : {
              type: 'NetworkUnavailable',
              status: 'True',
              reason: 'NoRouteCreated',
              message: 'RouteController failed to create a route',
            }
        if (networkState(node) === condition.status) return
        because(
          oneKey,
          'Node',
          () => prose`the node’s pod range ${code(rangesOf(node)[0])} has ${created ? 'a' : 'no'} route`,
        )
        const time = formatTime(process.clock.now())
        const conditions = withCondition(node.status?.conditions, condition, time).filter(
          ({ type }) => type === 'NetworkUnavailable',
        )
        await client.patch(
          nodeKind,
          node.metadata.name,
          undefined,
          'strategic',
          { status: { conditions: conditions.map((each) => ({ ...each, lastHeartbeatTime: time })) } },
          { subresource: 'status' },
        )
      }
    },
  })
}

function rangesOf(node: Node): string[] {
  return node.spec?.podCIDRs ?? (node.spec?.podCIDR ? [node.spec.podCIDR] : [])
}

function networkState(node: Node): string | undefined {
  return conditionOf(node.status?.conditions, 'NetworkUnavailable')?.status
}

/** The missing routes, and the stale routes within the cluster CIDR. */
export function planRoutes(
  nodes: readonly Node[],
  present: readonly Route[],
  clusterCidr: string,
): { create: Route[]; remove: Route[] } {
  const wanted = new Map<string, Route>()
  for (const node of nodes) {
    for (const destination of rangesOf(node)) {
      const name = `${node.metadata.name}-${destination.replaceAll(/[./:]+/g, '-')}`
      wanted.set(name, { name, target: node.metadata.name, destination })
    }
  }
  const known = new Map(present.map((route) => [route.name, route]))
  return {
    create: [...wanted.values()].filter((route) => known.get(route.name)?.target !== route.target),
    remove: present.filter(
      (route) => !wanted.has(route.name) && inRanges(route.destination.split('/')[0]!, clusterCidr.split(',')),
    ),
  }
}
