import type { EndpointSlice, Service } from '../../../../api/generated/types.ts'
import { serviceKind } from '../../../../api/kinds/core/service/service.ts'
import type { Coverage } from '../../input/coverage.ts'
import type { Stage } from './stage.ts'

const sliceKind = { group: 'discovery.k8s.io', kind: 'EndpointSlice' }

/** An endpoint on a failed node does not count, although it is listed until the node is marked NotReady. */
export function hasReadyEndpoint({ objects, cluster }: Stage, { backend }: Coverage): boolean {
  const { namespace, service, port } = backend!
  const live = objects
    .get<Service>(serviceKind, namespace, service)
    ?.spec?.ports?.find((each) => each.port === port.port && each.protocol === (port.protocol || 'TCP'))
  if (!live) return false
  // The slices follow a renamed port a moment later.
  const names = [live.name ?? '', port.name ?? '']
  return objects.list<EndpointSlice>(sliceKind, namespace).some(
    ({ metadata, ports, endpoints }) =>
      metadata.labels?.['kubernetes.io/service-name'] === service &&
      ports?.some(({ name }) => names.includes(name ?? '')) &&
      endpoints?.some(
        // With publishNotReadyAddresses, `ready` is always true.
        ({ conditions, nodeName = '' }) =>
          conditions?.serving && !conditions.terminating && cluster.nodes.get(nodeName)?.machine.poweredOn,
      ),
  )
}

export interface Downtime {
  readonly durationMs: number
  /** The last moment at which it still had an endpoint. */
  readonly sinceMs: number
}

/** Measures each target's time without a ready endpoint, until the returned function is called. */
export function watchEndpoints(stage: Stage, targets: readonly Coverage[]): () => ReadonlyMap<Coverage, Downtime> {
  const downtimes = new Map<Coverage, Downtime>()
  let isWatching = targets.length > 0
  const poll = async (): Promise<void> => {
    while (isWatching) {
      const beforeMs = stage.elapsedMs
      await stage.sleep()
      for (const target of targets.filter((each) => !hasReadyEndpoint(stage, each))) {
        const { durationMs = 0, sinceMs = beforeMs } = downtimes.get(target) ?? {}
        downtimes.set(target, { durationMs: durationMs + stage.elapsedMs - beforeMs, sinceMs })
      }
    }
  }
  void poll()
  return () => {
    isWatching = false
    return new Map(downtimes)
  }
}
