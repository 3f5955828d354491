import { counted } from '../../../api/client/loop/wording.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import {
  defineController,
  type ControllerContext,
  type ControllerDefinition,
  type Outcome,
} from '../../../api/client/controller.ts'
import type { Informer } from '../../../api/client/contract.ts'
import type { WorkQueue } from '../../../api/client/work-queue.ts'
import type { Node, Service } from '../../../api/generated/types.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { serviceKind } from '../../../api/kinds/core/service/service.ts'
import { semanticEqual } from '../../../api/machinery/equality.ts'
import { hasFinalizer, isBeingDeleted, keyOf, splitKey } from '../../../api/machinery/object.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import { untracked, type TrackAction } from '../action-log.ts'
import type { LoadBalancer, LoadBalancerRequest } from '../cloud-api.ts'
import type { Cloud } from '../cloud-client.ts'
import {
  changesOf,
  cleanupFinalizer,
  ingressOf,
  isTarget,
  loadBalancerNameOf,
  requestFor,
  wantsLoadBalancer,
} from './load-balancer-request.ts'

/** Retry backoff. */
const retryMinMs = 5_000
const retryMaxMs = 300_000
/** Batches node changes, which often arrive together. */
const nodeBatchMs = 100

/**
 * Creates a cloud load balancer for each Service of type LoadBalancer, keeps its settings and target nodes in sync, and
 * deletes it before the Service is removed. Follows k8s.io/cloud-provider/controllers/service, including its events.
 */
export function serviceController(cloud: Cloud, track: TrackAction = untracked): ControllerDefinition {
  return defineController({
    name: 'service-controller',
    eventSource: 'service-controller',
    noun: 'service',
    workers: 1,
    actsAsManager: true,
    queue: { baseDelayMs: retryMinMs, maxDelayMs: retryMaxMs },
    setUp: (context, queue) => {
      const controller = new ServiceController(context, queue, cloud, track)
      return (key) => controller.sync(key)
    },
  })
}

class ServiceController {
  readonly #context: ControllerContext
  readonly #queue: WorkQueue
  readonly #cloud: Cloud
  readonly #track: TrackAction
  readonly #services: Informer<Service>
  readonly #nodes: Informer<Node>
  /** The version of each Service for which this process last ensured a load balancer. */
  readonly #applied = new Map<string, Service>()
  /** Keys of Services that need only their target nodes updated. */
  readonly #hosts = new Set<string>()
  /** The UIDs of cleaned-up Services by key, because the cache may still show them unchanged. */
  readonly #cleaned = new Map<string, string>()
  #batching = false

  constructor(context: ControllerContext, queue: WorkQueue, cloud: Cloud, track: TrackAction) {
    this.#track = track
    this.#context = context
    this.#queue = queue
    this.#cloud = cloud
    this.#services = context.informers.of(serviceKind)
    this.#nodes = context.informers.of(nodeKind)
    const { events } = context
    this.#services.onChange({
      added: (service) => {
        if (wantsLoadBalancer(service) || needsCleanup(service)) queue.add(keyOf(service))
      },
      updated: (service, old) => {
        const changes = changesOf(old, service)
        for (const { reason, message } of changes)
          if (reason !== undefined) events.event(service, 'Normal', reason, message!)
        if (changes.length > 0 || needsCleanup(service)) queue.add(keyOf(service))
      },
      deleted: (service) => {
        this.#applied.delete(keyOf(service))
        this.#hosts.delete(keyOf(service))
        this.#cleaned.delete(keyOf(service))
      },
    })
    this.#nodes.onChange({
      added: (node) => isTarget(node) && this.#nodesChanged(),
      updated: (node, old) => isTarget(node) !== isTarget(old) && this.#nodesChanged(),
      deleted: () => this.#nodesChanged(),
    })
  }

  async sync(key: string): Promise<Outcome> {
    const { namespace, name } = splitKey(key)
    const service = this.#services.get(namespace, name)
    if (!service) return undefined
    const onlyHosts =
      this.#hosts.delete(key) && this.#applied.has(key) && changesOf(this.#applied.get(key)!, service).length === 0
    if (onlyHosts && wantsLoadBalancer(service) && !needsCleanup(service)) await this.#updateHosts(key, service)
    else {
      try {
        await this.#sync(key, service)
      } catch (error) {
        this.#context.events.event(
          service,
          'Warning',
          'SyncLoadBalancerFailed',
          `Error syncing load balancer: ${(error as Error).message}`,
        )
        throw error
      }
    }
    return undefined
  }

  async #sync(key: string, service: Service): Promise<void> {
    const { events, client, because } = this.#context
    const { namespace, name } = service.metadata
    if (!wantsLoadBalancer(service) || needsCleanup(service)) {
      if (!hasFinalizer(service, cleanupFinalizer) || this.#cleaned.get(key) === service.metadata.uid) return
      const balancer = loadBalancerNameOf(service)
      if (
        await wrapError('failed to check if load balancer exists before cleanup', this.#cloud.loadBalancer(balancer))
      ) {
        events.event(service, 'Normal', 'DeletingLoadBalancer', 'Deleting load balancer')
        await wrapError(
          'failed to delete load balancer',
          this.#track(
            {
              kind: 'service',
              key,
              operation: 'DeleteLoadBalancer',
              reason: prose`Service ${code(name)} ${isBeingDeleted(service) ? 'was deleted' : 'was no longer of type LoadBalancer'}`,
            },
            this.#cloud.deleteLoadBalancer(balancer),
            () => ({ result: 'its load balancer was deleted' }),
          ),
        )
      }
      this.#applied.delete(key)
      because(key, 'Service', () => 'the Service’s load balancer is gone')
      const { loadBalancer } = service.status ?? {}
      // The patch replaces the whole finalizer list, so it needs a resourceVersion precondition.
      let { resourceVersion } = service.metadata
      if (!isBeingDeleted(service) && (loadBalancer?.ingress?.length ?? 0) > 0) {
        const cleared = await wrapError(
          'failed to update load balancer status',
          client.patch<Service>(
            serviceKind,
            name,
            namespace,
            'merge',
            { metadata: { resourceVersion }, status: { loadBalancer: null } },
            { subresource: 'status' },
          ),
        )
        resourceVersion = cleared.metadata.resourceVersion
      }
      const finalizers = (service.metadata.finalizers ?? []).filter((each) => each !== cleanupFinalizer)
      await wrapError(
        'failed to remove load balancer cleanup finalizer',
        ignoreGone(
          client.patch(serviceKind, name, namespace, 'merge', {
            metadata: { finalizers: finalizers.length > 0 ? finalizers : null, resourceVersion },
          }),
        ),
      )
      this.#cleaned.set(key, service.metadata.uid ?? '')
      events.event(service, 'Normal', 'DeletedLoadBalancer', 'Deleted load balancer')
      return
    }
    this.#cleaned.delete(key)
    events.event(service, 'Normal', 'EnsuringLoadBalancer', 'Ensuring load balancer')
    if (!hasFinalizer(service, cleanupFinalizer)) {
      because(key, 'Service', () => 'a Service must not be removed before its load balancer')
      await wrapError(
        'failed to add load balancer cleanup finalizer',
        client.patch(serviceKind, name, namespace, 'merge', {
          metadata: {
            finalizers: [...(service.metadata.finalizers ?? []), cleanupFinalizer],
            resourceVersion: service.metadata.resourceVersion,
          },
        }),
      )
    }
    const request = await wrapError(
      'failed to ensure load balancer',
      (async () => requestFor(service, this.#nodes.list()))(),
    )
    if (request.targets.length === 0)
      events.event(service, 'Warning', 'UnAvailableLoadBalancer', 'There are no available nodes for LoadBalancer')
    const isUpdate = this.#applied.has(key)
    const { address } = await wrapError(
      'failed to ensure load balancer',
      this.#put(
        service,
        request,
        prose`Service ${code(name)} ${isUpdate ? 'changed' : 'asked for a load balancer'}`,
        isUpdate,
      ),
    )
    const ingress = ingressOf(address)
    because(key, 'Service', () => `the Service’s load balancer is at ${ingress[0]?.ip ?? ingress[0]?.hostname}`)
    if (!semanticEqual(service.status?.loadBalancer?.ingress ?? [], ingress))
      await wrapError(
        'failed to update load balancer status',
        ignoreGone(
          client.patch(
            serviceKind,
            name,
            namespace,
            'merge',
            { status: { loadBalancer: { ingress } } },
            { subresource: 'status' },
          ),
        ),
      )
    this.#applied.set(key, service)
    events.event(service, 'Normal', 'EnsuredLoadBalancer', 'Ensured load balancer')
  }

  async #updateHosts(key: string, service: Service): Promise<void> {
    const { events } = this.#context
    const request = requestFor(service, this.#nodes.list())
    try {
      await this.#put(service, request, prose`The nodes behind Service ${code(service.metadata.name)} changed`, true)
    } catch (error) {
      this.#hosts.add(key)
      events.event(
        service,
        'Warning',
        'UpdateLoadBalancerFailed',
        `Error updating load balancer with new hosts [${request.targets.slice(0, 3).join(' ')}] [node names limited, total number of nodes: ${request.targets.length}], error: ${(error as Error).message}`,
      )
      throw error
    }
    if (request.targets.length === 0)
      events.event(service, 'Warning', 'UnAvailableLoadBalancer', 'There are no available nodes for LoadBalancer')
    else events.event(service, 'Normal', 'UpdatedLoadBalancer', 'Updated load balancer with new hosts')
  }

  #put(service: Service, request: LoadBalancerRequest, reason: Prose, isUpdate: boolean): Promise<LoadBalancer> {
    return this.#track(
      { kind: 'service', key: keyOf(service), operation: 'PutLoadBalancer', reason, isUpdate },
      this.#cloud.putLoadBalancer(loadBalancerNameOf(service), request),
      ({ address }) => ({
        result: prose`the load balancer has the external IP ${code(address)} and ${counted(request.targets.length, 'target node')}${request.sourceRanges.length > 0 ? `, and admits only ${proseList(request.sourceRanges)}` : ''}`,
        resource: { name: address, detail: 'load balancer' },
      }),
    )
  }

  #nodesChanged(): void {
    if (this.#batching) return
    this.#batching = true
    this.#context.process.clock.after(nodeBatchMs, () => {
      this.#batching = false
      for (const key of this.#applied.keys()) {
        this.#hosts.add(key)
        this.#queue.add(key)
      }
    })
  }
}

function needsCleanup(service: Service): boolean {
  return hasFinalizer(service, cleanupFinalizer) && (isBeingDeleted(service) || !wantsLoadBalancer(service))
}

/** Prefixes the error message with `what`. */
async function wrapError<T>(what: string, promise: Promise<T>): Promise<T> {
  try {
    return await promise
  } catch (error) {
    throw new Error(`${what}: ${(error as Error).message}`, { cause: error })
  }
}

async function ignoreGone(promise: Promise<unknown>): Promise<void> {
  await promise.catch((error: unknown) => {
    if (!isNotFound(error)) throw error
  })
}
