import { defineController } from '../../../api/client/controller.ts'
import type {
  CoreEndpointPort,
  EndpointAddress,
  Endpoints,
  EndpointSubset,
  Pod,
  Service,
  ServicePort,
} from '../../../api/generated/types.ts'
import { endpointsKind } from '../../../api/kinds/core/service/endpoints.ts'
import { repackSubsets } from '../../../api/kinds/core/service/endpoints-subsets.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { serviceKind } from '../../../api/kinds/core/service/service.ts'
import { semanticEqual } from '../../../api/machinery/equality.ts'
import { keyOf, splitKey } from '../../../api/machinery/object.ts'
import { isPodReady, targetPortOf } from '../../../api/machinery/pod.ts'
import { hasCause, isAlreadyExists, isForbidden, isNotFound } from '../../../api/machinery/status-error.ts'
import { belongsInEndpoints, hasHostnameIn, isHeadless } from '../../../api/kinds/discovery/service-endpoints.ts'
import { errorMessage } from '../../../kernel/thrown.ts'
import { followPods, podsOf } from '../framework/service-pods.ts'
import { lastChangeAnnotation, TriggerTimes } from '../framework/trigger-time.ts'
import { counted } from '../../../api/client/loop/wording.ts'
import { code, prose } from '../../../text/marked-text.ts'

const headlessLabel = 'service.kubernetes.io/headless'
const managedByLabel = 'endpoints.kubernetes.io/managed-by'
const manager = 'endpoint-controller'
/** Marks Endpoints used for leader election, which this controller must not touch. */
const leaderAnnotation = 'control-plane.alpha.kubernetes.io/leader'
const overCapacityAnnotation = 'endpoints.kubernetes.io/over-capacity'
const capacity = 1000

/** Maintains an Endpoints object for every Service with a selector. Follows pkg/controller/endpoint. */
export const endpointsController = defineController({
  name: 'endpoints-controller',
  eventSource: 'endpoint-controller',
  noun: 'service',
  queueName: 'endpoint',
  workers: 5,
  retriesMax: 15,
  setUp({ because, client, informers, events }, queue) {
    const services = informers.of(serviceKind)
    const pods = informers.of(podKind)
    const endpoints = informers.of(endpointsKind)
    const triggerTimes = new TriggerTimes()
    const touched = (object: { metadata: { name: string; namespace?: string } }): void => queue.add(keyOf(object))
    services.onChange({ added: touched, updated: touched, deleted: touched })
    followPods(services, pods, (key) => queue.add(key))
    endpoints.onChange({
      // Clean up Endpoints whose Service was deleted while the controller was down, or just before they were created.
      added: (object) => {
        const { namespace, name, annotations, labels } = object.metadata
        const isOurs = labels?.[managedByLabel] === manager || !endpoints.synced
        if (isOurs && annotations?.[leaderAnnotation] === undefined && !services.get(namespace, name)) touched(object)
      },
      deleted: touched,
    })

    return async (key) => {
      const { namespace, name } = splitKey(key)
      const service = services.get(namespace, name)
      if (!service) {
        triggerTimes.forget(key)
        because(key, 'Endpoints', () => prose`Service ${code(name)} no longer exists`)
        await client.delete(endpointsKind, name, namespace).catch((error: unknown) => {
          if (!isNotFound(error)) throw error
        })
        return undefined
      }
      if (
        service.spec?.type === 'ExternalName' ||
        !service.spec?.selector ||
        Object.keys(service.spec.selector).length === 0
      )
        return undefined
      const present = endpoints.get(namespace, name)
      const selected = podsOf(service, pods)
      const wanted = planEndpoints(service, selected, present, triggerTimes.next(service, selected))
      if (wanted === present) return undefined
      because(
        key,
        'Endpoints',
        () =>
          prose`Service ${code(name)} selects ${counted(selected.length, 'pod')} and finds ${selected.filter((pod) => isPodReady(pod) && !pod.metadata.deletionTimestamp).length} ready`,
      )
      try {
        if (present) await client.update(endpointsKind, wanted)
        else await client.create(endpointsKind, wanted)
      } catch (error) {
        if (!present && isForbidden(error) && hasCause(error, 'NamespaceTerminating')) return undefined
        // The cache has yet to see this controller's own write.
        if (isAlreadyExists(error)) return { requeueAfterMs: 100 }
        events.event(
          wanted,
          'Warning',
          present ? 'FailedToUpdateEndpoint' : 'FailedToCreateEndpoint',
          `Failed to ${present ? 'update endpoint' : 'create endpoint for service'} ${namespace}/${name}: ${errorMessage(error)}`,
        )
        throw error
      }
      return undefined
    }
  },
})

/** The desired Endpoints of a Service. Returns `present` if it is up to date. */
export function planEndpoints(
  service: Service,
  pods: readonly Pod[],
  present: Endpoints | undefined,
  trigger: string | undefined,
): Endpoints {
  const { subsets, truncated } = limited(repackSubsets(pods.flatMap((pod) => subsetsOf(service, pod))))
  const { [headlessLabel]: _, ...copied } = service.metadata.labels ?? {}
  const labels: Record<string, string> = {
    ...copied,
    [managedByLabel]: manager,
    ...(isHeadless(service) ? { [headlessLabel]: '' } : {}),
  }
  const { [overCapacityAnnotation]: wasTruncated, ...kept } = present?.metadata.annotations ?? {}
  if (
    present &&
    semanticEqual(present.subsets, subsets) &&
    semanticEqual(present.metadata.labels, labels) &&
    (wasTruncated !== undefined) === truncated
  )
    return present
  const annotations = {
    ...kept,
    ...(truncated ? { [overCapacityAnnotation]: 'truncated' } : {}),
    ...(trigger ? { [lastChangeAnnotation]: trigger } : {}),
  }
  if (!trigger) delete (annotations as Record<string, string>)[lastChangeAnnotation]
  const metadata = {
    ...(present?.metadata ?? { name: service.metadata.name, namespace: service.metadata.namespace ?? '' }),
    labels,
    annotations,
  }
  return { apiVersion: 'v1', kind: 'Endpoints', metadata, ...(subsets.length > 0 ? { subsets } : {}) }
}

function subsetsOf(service: Service, pod: Pod): EndpointSubset[] {
  const publishNotReady = Boolean(service.spec?.publishNotReadyAddresses)
  if (!belongsInEndpoints(pod, publishNotReady)) return []
  const ip = addressOf(service, pod)
  if (!ip) return []
  const { name, namespace, uid } = pod.metadata
  const address: EndpointAddress = {
    ip,
    ...(hasHostnameIn(pod, service) ? { hostname: pod.spec!.hostname! } : {}),
    ...(pod.spec?.nodeName ? { nodeName: pod.spec.nodeName } : {}),
    targetRef: { kind: 'Pod', namespace: namespace!, name, uid: uid! },
  }
  const under = publishNotReady || isPodReady(pod) ? { addresses: [address] } : { notReadyAddresses: [address] }
  const ports = service.spec?.ports ?? []
  if (ports.length === 0) return isHeadless(service) ? [under] : []
  return ports.flatMap((port) => {
    const number = targetPortOf(pod, port.targetPort ?? port.port, port.protocol ?? 'TCP')
    return number === undefined ? [] : [{ ...under, ports: [portOf(port, number)] }]
  })
}

function portOf(port: ServicePort, number: number): CoreEndpointPort {
  return {
    ...(port.name ? { name: port.name } : {}),
    port: number,
    protocol: port.protocol ?? 'TCP',
    ...(port.appProtocol ? { appProtocol: port.appProtocol } : {}),
  }
}

/** The pod's IP in the Service's primary IP family. */
function addressOf(service: Service, pod: Pod): string | undefined {
  const wantsV6 = service.spec?.ipFamilies?.[0] === 'IPv6'
  const addresses = pod.status?.podIPs?.map((each) => each.ip) ?? (pod.status?.podIP ? [pod.status.podIP] : [])
  return addresses.find((ip) => ip.includes(':') === wantsV6)
}

/** Truncates to 1000 addresses, preferring ready ones, in proportion to each subset's size. */
function limited(subsets: EndpointSubset[]): { subsets: EndpointSubset[]; truncated: boolean } {
  const count = (list: readonly EndpointAddress[] | undefined): number => list?.length ?? 0
  const total = subsets.reduce((sum, subset) => sum + count(subset.addresses) + count(subset.notReadyAddresses), 0)
  if (total <= capacity) return { subsets, truncated: false }
  const totalReady = subsets.reduce((sum, subset) => sum + count(subset.addresses), 0)
  const cutsReady = totalReady > capacity
  const max = cutsReady ? capacity : capacity - totalReady
  const ofAll = cutsReady ? totalReady : total - totalReady
  let remaining = max
  const take = (list: readonly EndpointAddress[] = []): EndpointAddress[] => {
    const taken = list.slice(0, Math.min(remaining, Math.ceil((list.length / ofAll) * max)))
    remaining -= taken.length
    return taken
  }
  const shortened = subsets.map(({ addresses = [], notReadyAddresses, ports }): EndpointSubset => {
    const ready = cutsReady ? take(addresses) : addresses
    const notReady = cutsReady ? [] : take(notReadyAddresses)
    return {
      ...(ready.length > 0 ? { addresses: ready } : {}),
      ...(notReady.length > 0 ? { notReadyAddresses: notReady } : {}),
      ...(ports ? { ports } : {}),
    }
  })
  return { subsets: shortened.filter((subset) => subset.addresses || subset.notReadyAddresses), truncated: true }
}
