import type { EndpointSlice, Pod, Service } from '../../api/generated/types.ts'
import { replicaSetKind } from '../../api/kinds/apps/replica-set.ts'
import { podKind } from '../../api/kinds/core/pod/pod.ts'
import { serviceKind } from '../../api/kinds/core/service/service.ts'
import { endpointSliceKind, serviceNameLabel } from '../../api/kinds/discovery/endpoint-slice.ts'
import { endpointGap, listenerGap, type ListenerGap } from '../../explain/diagnosis/judges/connection.ts'
import type { Machine } from '../../kernel/machine.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import type { Network } from '../../kernel/network/network.ts'
import type { Container } from '../../node/runtime/container.ts'
import { runtimeState } from '../../node/runtime/state.ts'
import type { ClusterObjects } from './cluster-objects.ts'

/** The pod that has an address, or last had it. */
export interface Backend {
  readonly namespace: string
  readonly name: string
  readonly node: string
  readonly version: string
  /** The image of the first container. */
  readonly image: string
  readonly uid: string
  readonly hasReadinessProbe: boolean
  readonly hasPreStop: boolean
}

/** Why a pod does not serve a port, at one instant. */
export type PodCondition =
  | { readonly type: 'node-down' | 'stopped' | 'starting' | 'listening' }
  | { readonly type: 'crashed'; readonly exitCode: number; readonly reason: string }
  | ListenerGap

/** A container that has run this long without opening a port is not described as starting. */
const startMaxMs = 120_000

/** Looks up the pods behind addresses. Has no side effects. */
export class Backends {
  readonly #network: Network
  readonly #machines: ReadonlyMap<string, Machine>
  readonly #objects: ClusterObjects
  readonly #known = new WeakMap<Pod, Backend>()

  constructor(network: Network, machines: ReadonlyMap<string, Machine>, objects: ClusterObjects) {
    this.#network = network
    this.#machines = machines
    this.#objects = objects
  }

  /** `service` (`namespace/name`) identifies a pod that uses its node's address. */
  at(address: string, service?: string): Backend | undefined {
    const pod = this.#podAt(address, service)
    if (!pod) return undefined
    let backend = this.#known.get(pod)
    if (!backend) this.#known.set(pod, (backend = this.#describe(pod)))
    return backend
  }

  /** Whether a Service (`namespace/name`) without endpoints only waits for its pods to be Ready. */
  awaitsPods(service: string): boolean {
    const [namespace, name = ''] = service.split('/')
    const found = this.#objects.get<Service>(serviceKind, namespace, name)
    // A proxy can be behind a pod that has just become ready.
    return !!found && (endpointGap(found, this.#objects.list<Pod>(podKind, namespace)) ?? 'not-ready') === 'not-ready'
  }

  /** Whether a Service (`namespace/name`) has an endpoint on another node. */
  isSpread(service: string, node: string): boolean {
    return this.#endpointsOf(service).some(({ nodeName = node }) => nodeName !== node)
  }

  isDown(node: string): boolean {
    return !this.#machines.get(node)?.poweredOn
  }

  condition(backend: Backend, { address, port }: Endpoint): PodCondition {
    const machine = this.#machines.get(backend.node)
    if (!machine?.poweredOn) return { type: 'node-down' }
    const state = runtimeState(machine)
    const sandbox = [...state.sandboxes.values()].findLast(
      ({ config, ips }) => config.uid === backend.uid && (config.hostNetwork || ips.includes(address)),
    )
    if (!sandbox) return { type: 'stopped' }
    const newest = new Map<string, Container>()
    for (const container of state.containers.values())
      if (container.sandboxId === sandbox.id) newest.set(container.config.name, container)
    const pod = this.#objects.get<Pod>(podKind, backend.namespace, backend.name)
    const isLeaving = pod?.metadata.uid !== backend.uid || pod.metadata.deletionTimestamp !== undefined
    if (sandbox.state === 'ready' && sandbox.stack?.listenerOn({ address, port }, 'tcp')) return { type: 'listening' }

    // The containers that declare the port, or else all app containers.
    const specs = pod?.spec?.containers ?? []
    const declaring = specs.filter(({ ports }) => ports?.some(({ containerPort }) => containerPort === port))
    const servers = (declaring.length > 0 ? declaring : specs).map(({ name }) => newest.get(name))
    const ended = servers.find((container) => container?.state === 'exited' || container?.stopping)
    if (isLeaving && (ended || specs.length === 0)) return { type: 'stopped' }
    // The ports of a sidecar say nothing about the server's.
    const own = [port, ...servers.flatMap(portsOf)]
    const sockets = (sandbox.stack?.listening() ?? []).filter((socket) => own.includes(socket.port))
    const gap = listenerGap(sockets, { protocol: 'tcp', address, port }) ?? { type: 'no-ports' }
    if (gap.type === 'other-address') return gap
    if (ended?.state === 'exited') return { type: 'crashed', exitCode: ended.exitCode, reason: ended.reason }
    if (ended || sandbox.state !== 'ready') return { type: 'stopped' }
    const now = this.#network.kernel.now()
    const isStarting = (container: Container | undefined): boolean =>
      container?.state !== 'running' || (portsOf(container).length === 0 && now - container.startedAt < startMaxMs)
    return servers.some(isStarting) ? { type: 'starting' } : gap
  }

  #podAt(address: string, service: string | undefined): Pod | undefined {
    const stack = this.#network.stackAt(address)
    if (stack && !stack.parent) return service === undefined ? undefined : this.#hostNetworkPod(address, service)
    const [namespace, name] = stack?.name.split('/') ?? []
    return (name && this.#objects.get<Pod>(podKind, namespace, name)) || this.#objects.formerPodAt(address)
  }

  #endpointsOf(service: string): NonNullable<EndpointSlice['endpoints']> {
    const [namespace, name] = service.split('/')
    return this.#objects
      .list<EndpointSlice>(endpointSliceKind, namespace)
      .filter(({ metadata }) => metadata.labels?.[serviceNameLabel] === name)
      .flatMap(({ endpoints }) => endpoints ?? [])
  }

  #hostNetworkPod(address: string, service: string): Pod | undefined {
    const reference = this.#endpointsOf(service).find(({ addresses }) => addresses.includes(address))?.targetRef
    return reference?.name ? this.#objects.get<Pod>(podKind, service.split('/')[0], reference.name) : undefined
  }

  #describe(pod: Pod): Backend {
    const { namespace = '', name, uid = '' } = pod.metadata
    const containers = pod.spec?.containers ?? []
    const image = containers[0]?.image ?? ''
    return {
      namespace,
      name,
      uid,
      node: pod.spec?.nodeName ?? '',
      version: `${this.#revisionOf(pod)} (${image})`,
      image,
      hasReadinessProbe: containers.some(({ readinessProbe }) => readinessProbe),
      hasPreStop: containers.some(({ lifecycle }) => lifecycle?.preStop),
    }
  }

  #revisionOf({ metadata: { namespace, name, labels, ownerReferences } }: Pod): string {
    const owner = ownerReferences?.find(({ controller }) => controller)
    if (!owner) return name
    const replicaSet =
      owner.kind === 'ReplicaSet' ? this.#objects.get(replicaSetKind, namespace, owner.name) : undefined
    const deployment = replicaSet?.metadata.ownerReferences?.find(({ controller }) => controller)
    const revision = replicaSet?.metadata.annotations?.['deployment.kubernetes.io/revision']
    if (deployment && revision) return `${deployment.name} rev ${revision}`
    const hash = labels?.['controller-revision-hash']?.split('-').at(-1)
    return hash ? `${owner.name} ${hash}` : owner.name
  }
}

function portsOf(container: Container | undefined): number[] {
  return [...(container?.processes?.living() ?? [])].flatMap(({ boundPorts }) => boundPorts ?? [])
}
