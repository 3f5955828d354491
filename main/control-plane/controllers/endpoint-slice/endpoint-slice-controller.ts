import { defineController, type ControllerContext, type Outcome } from '../../../api/client/controller.ts'
import type { Informer } from '../../../api/client/contract.ts'
import type { WorkQueue } from '../../../api/client/work-queue.ts'
import type { EndpointSlice, Node, Pod, Service } from '../../../api/generated/types.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { serviceKind } from '../../../api/kinds/core/service/service.ts'
import { endpointSliceKind, serviceNameLabel } from '../../../api/kinds/discovery/endpoint-slice.ts'
import { conditionOf } from '../../../api/machinery/conditions.ts'
import { keyOf, objectKey, splitKey } from '../../../api/machinery/object.ts'
import { hasCause, isNotFound } from '../../../api/machinery/status-error.ts'
import { errorMessage } from '../../../kernel/thrown.ts'
import { followPods, podsOf } from '../framework/service-pods.ts'
import { lastChangeAnnotation, TriggerTimes } from '../framework/trigger-time.ts'
import { goneReason } from '../../../api/client/loop/wording.ts'
import {
  addressTypesOf,
  endpointGroups,
  isTopologyAware,
  zoneLabel,
  type AddressType,
} from '../../../api/kinds/discovery/service-endpoints.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { controllerLabelValue, managedByLabel } from './endpoints.ts'
import { planSlices, type SlicePlan } from './plan.ts'
import { SliceMetrics } from './slice-metrics.ts'
import { SliceTracker } from './slice-tracker.ts'
import { cpuShares, isUnbalanced, withoutHints, withTopologyHints, type ByZone } from './topology-hints.ts'
import { endpointsReason, slicesAction, waitsForPods, withoutSelector } from './reason.ts'

const byService = 'service'

/** Publishes the endpoints of every service with a selector in EndpointSlices. Follows pkg/controller/endpointslice. */
export const endpointSliceController = defineController({
  name: 'endpointslice-controller',
  eventSource: 'endpoint-slice-controller',
  noun: 'service',
  queueName: 'endpoint_slice',
  workers: 5,
  retriesMax: 15,
  queue: { baseDelayMs: 1000 },
  setUp: (context, queue) => {
    const controller = new EndpointSliceController(context, queue)
    return (key) => controller.sync(key)
  },
})

class EndpointSliceController {
  readonly #context: ControllerContext
  readonly #services: Informer<Service>
  readonly #pods: Informer<Pod>
  readonly #nodes: Informer<Node>
  readonly #slices: Informer<EndpointSlice>
  readonly #triggerTimes = new TriggerTimes()
  readonly #tracker = new SliceTracker()
  readonly #metrics: SliceMetrics
  /** Endpoints allocated per zone by Topology Aware Routing, keyed by Service and address type. */
  readonly #zoneAllocations = new Map<string, Map<AddressType, ByZone>>()
  #shares: ByZone | undefined

  constructor(context: ControllerContext, queue: WorkQueue) {
    const { informers } = context
    this.#context = context
    this.#services = informers.of(serviceKind)
    this.#pods = informers.of(podKind)
    this.#nodes = informers.of(nodeKind)
    this.#slices = informers.of(endpointSliceKind)
    this.#slices.addIndex(byService, (slice) => {
      const key = serviceKeyOf(slice)
      return key === undefined ? [] : [key]
    })
    this.#metrics = new SliceMetrics(context.metrics, this.#services, () =>
      this.#services.list().map((service) => this.#slices.byIndex(byService, keyOf(service))),
    )
    const touched = (service: Service): void => queue.add(keyOf(service))
    this.#services.onChange({
      added: touched,
      updated: touched,
      deleted: (service) => {
        this.#tracker.forget(keyOf(service))
        this.#zoneAllocations.delete(keyOf(service))
        queue.add(keyOf(service))
      },
    })
    this.#nodes.onChange({
      added: () => this.#weighZones(queue),
      updated: (node, old) => void (zoneFieldsOf(node) === zoneFieldsOf(old) || this.#weighZones(queue)),
      deleted: () => this.#weighZones(queue),
    })
    followPods(this.#services, this.#pods, (key) => queue.add(key))
    const foreign = (slice: EndpointSlice): void => {
      const key = serviceKeyOf(slice)
      if (key !== undefined && this.#tracker.isForeign(key, slice)) queue.add(key)
    }
    this.#slices.onChange({
      added: foreign,
      updated: (slice, old) => {
        const [key, oldKey] = [serviceKeyOf(slice), serviceKeyOf(old)]
        if (key !== oldKey && oldKey !== undefined) queue.add(oldKey)
        foreign(slice)
      },
      deleted: (slice) => {
        const key = serviceKeyOf(slice)
        if (key !== undefined && this.#tracker.deletionSeen(key, slice)) queue.add(key)
      },
    })
  }

  async sync(key: string): Promise<Outcome> {
    const { namespace, name } = splitKey(key)
    const service = this.#services.get(namespace, name)
    if (!service) {
      this.#context.explain(key)?.(goneReason('Service'))
      // The garbage collector deletes the Service's slices.
      this.#triggerTimes.forget(key)
      this.#tracker.forget(key)
      return undefined
    }
    if (service.spec?.type === 'ExternalName')
      return void this.#context.explain(key)?.('The Service has the type ExternalName, so it needs no EndpointSlices.')
    if (Object.keys(service.spec?.selector ?? {}).length === 0)
      return void this.#context.decided(key, withoutSelector(service))
    const present = this.#slices.byIndex(byService, key).filter((slice) => !slice.metadata.deletionTimestamp)
    if (this.#tracker.isStale(key, present)) {
      this.#context.explain(key)?.('The cache does not yet show its own last write, so it tries again later.')
      this.#metrics.synced('stale')
      throw new Error('EndpointSlice informer cache is out of date')
    }
    const pods = podsOf(service, this.#pods)
    const waits = waitsForPods(service, pods)
    if (waits) this.#context.decided(key, waits)
    const trigger = this.#triggerTimes.next(service, pods)
    const types = addressTypesOf(service)
    const failures: string[] = []
    for (const type of types)
      await this.#syncFamily(
        key,
        service,
        type,
        present.filter((slice) => slice.addressType === type),
        pods,
        trigger,
        failures,
      )
    for (const slice of present)
      if (!types.includes(slice.addressType as AddressType)) {
        this.#context.because(
          key,
          'EndpointSlice',
          () => prose`Service ${code(name)} no longer uses ${slice.addressType}`,
        )
        await this.#attempt(failures, () => this.#remove(key, slice))
      }
    this.#metrics.synced(failures.length === 0 ? 'success' : 'error')
    if (failures.length === 0) return undefined
    const text = failures.join(', ')
    this.#context.events.event(
      service,
      'Warning',
      'FailedToUpdateEndpointSlices',
      `Error updating Endpoint Slices for Service ${key}: ${text}`,
    )
    throw new Error(text)
  }

  async #syncFamily(
    key: string,
    service: Service,
    type: AddressType,
    present: readonly EndpointSlice[],
    pods: readonly Pod[],
    trigger: string | undefined,
    failures: string[],
  ): Promise<void> {
    const { client } = this.#context
    const { groups, missing } = endpointGroups(service, pods, type, (node) => this.#nodes.get(undefined, node))
    for (const pod of missing)
      failures.push(`skipping Pod ${pod.metadata.name} for Service ${key}: Node ${pod.spec?.nodeName} Not Found`)
    const plan = this.#hinted(key, service, type, planSlices(service, type, present, groups), present)
    this.#context.because(
      key,
      'EndpointSlice',
      () => endpointsReason(service, pods.length, groups.values()),
      () => slicesAction(plan),
    )
    this.#metrics.planned(service, present, plan)
    const stamped = (slice: EndpointSlice): EndpointSlice => {
      const { [lastChangeAnnotation]: _, ...annotations } = slice.metadata.annotations ?? {}
      return {
        ...slice,
        metadata: {
          ...slice.metadata,
          annotations: trigger ? { ...annotations, [lastChangeAnnotation]: trigger } : annotations,
        },
      }
    }
    if (!service.metadata.deletionTimestamp) {
      for (const slice of plan.create) {
        await this.#attempt(failures, async () => {
          try {
            this.#tracker.written(key, await client.create(endpointSliceKind, stamped(slice)))
            this.#metrics.wrote('create')
          } catch (error) {
            if (!hasCause(error, 'NamespaceTerminating'))
              throw new Error(`failed to create EndpointSlice for Service ${key}: ${errorMessage(error)}`)
          }
        })
      }
    }
    for (const slice of plan.update) {
      await this.#attempt(failures, async () => {
        try {
          this.#tracker.written(key, await client.update(endpointSliceKind, stamped(slice)))
          this.#metrics.wrote('update')
        } catch (error) {
          throw new Error(
            `failed to update ${slice.metadata.name} EndpointSlice for Service ${key}: ${errorMessage(error)}`,
          )
        }
      })
    }
    for (const slice of plan.remove) await this.#attempt(failures, () => this.#remove(key, slice))
  }

  #weighZones(queue: WorkQueue): void {
    this.#shares = cpuShares(this.#nodes.list())
    for (const [key, byType] of this.#zoneAllocations)
      if ([...byType.values()].some((given) => isUnbalanced(given, this.#shares))) queue.add(key)
  }

  #hinted(
    key: string,
    service: Service,
    type: AddressType,
    plan: SlicePlan,
    present: readonly EndpointSlice[],
  ): SlicePlan {
    const recordEvent = (eventType: 'Normal' | 'Warning', reason: string, message: string): void =>
      this.#context.events.event(service, eventType, reason, `${message}, addressType: ${type}`)
    const touched = new Set([...plan.update, ...plan.remove].map(({ metadata }) => metadata.uid))
    const unchanged = present.filter(({ metadata }) => !touched.has(metadata.uid))
    const known = this.#zoneAllocations.get(key)
    if (!isTopologyAware(service)) {
      if (!known) return plan
      this.#zoneAllocations.delete(key)
      recordEvent('Warning', 'TopologyAwareHintsDisabled', 'Topology Aware Hints has been disabled')
      return service.spec?.trafficDistribution ? plan : withoutHints(plan, unchanged)
    }
    const { plan: hinted, given } = withTopologyHints(plan, unchanged, this.#shares)
    if (typeof given === 'string') {
      known?.delete(type)
      if (known?.size === 0) this.#zoneAllocations.delete(key)
      recordEvent('Warning', 'TopologyAwareHintsDisabled', given)
      return hinted
    }
    if (!known) recordEvent('Normal', 'TopologyAwareHintsEnabled', 'Topology Aware Hints has been enabled')
    this.#zoneAllocations.set(key, (known ?? new Map<AddressType, ByZone>()).set(type, given))
    return hinted
  }

  async #remove(key: string, slice: EndpointSlice): Promise<void> {
    try {
      await this.#context.client.delete(endpointSliceKind, slice.metadata.name, slice.metadata.namespace)
    } catch (error) {
      if (!isNotFound(error))
        throw new Error(
          `failed to delete ${slice.metadata.name} EndpointSlice for Service ${key}: ${errorMessage(error)}`,
        )
    }
    this.#tracker.removed(key, slice)
    this.#metrics.wrote('delete')
  }

  async #attempt(failures: string[], act: () => Promise<void>): Promise<void> {
    try {
      await act()
    } catch (error) {
      failures.push(errorMessage(error))
    }
  }
}

/** The key of the slice's Service, if this controller manages the slice. */
function serviceKeyOf(slice: EndpointSlice): string | undefined {
  const name = slice.metadata.labels?.[serviceNameLabel]
  if (!name || slice.metadata.labels?.[managedByLabel] !== controllerLabelValue) return undefined
  return objectKey(slice.metadata.namespace, name)
}

/** The node fields that affect zone allocation. */
function zoneFieldsOf({ metadata, status }: Node): string {
  return [
    metadata.labels?.[zoneLabel],
    status?.allocatable?.['cpu'],
    conditionOf(status?.conditions, 'Ready')?.status,
  ].join()
}
