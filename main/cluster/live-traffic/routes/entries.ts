import type { RouteEntry } from '../../../../preload/contract/routing.ts'
import type { RouteListener, RouteSource } from '../../../../preload/contract/topics/routing.ts'
import { runningProxies, type RunningProxy } from '../../../addons/shared/routing/running-proxies.ts'
import type { Pod, Service, ServicePort } from '../../../api/generated/types.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { serviceKind } from '../../../api/kinds/core/service/service.ts'
import type { ObjectCache } from '../../../api/kinds/object-cache.ts'
import type { Kernel } from '../../../kernel/kernel.ts'

/** One port of a running proxy, and how clients reach it. */
export interface Entry {
  readonly view: RouteEntry
  readonly proxy: RunningProxy
  readonly listeners: readonly RouteListener[]
  readonly service: Service | undefined
  readonly nodePort: number | undefined
  /** The port on the pod's node, with `hostPort` or `hostNetwork`. */
  readonly hostPort: { readonly address: string; readonly port: number } | undefined
}

export const sameObject = (a: RouteSource | undefined, b: RouteSource): boolean =>
  a?.kind === b.kind && a.namespace === b.namespace && a.name === b.name

/** Finds each proxy's pod by its network, and its Services by their selectors. A Ready replica stands for all. */
export function findEntries(kernel: Kernel, objects: ObjectCache): Entry[] {
  const entries = new Map<string, Entry>()
  const located = [...runningProxies(kernel)].flatMap((proxy) => {
    const pod = podOf(proxy, objects)
    return pod ? [{ proxy, pod }] : []
  })
  for (const { proxy, pod } of located.sort((a, b) => Number(isServing(b.pod)) - Number(isServing(a.pod)))) {
    const services = objects.list<Service>(serviceKind, pod.metadata.namespace).filter((each) => selects(each, pod))
    for (const port of new Set(proxy.table.listeners.map((each) => each.port))) {
      const entry = entryOf(proxy, pod, services, port)
      if (!entries.has(entry.view.id)) entries.set(entry.view.id, entry)
    }
  }
  return [...entries.values()]
}

function podOf({ stack, image }: RunningProxy, objects: ObjectCache): Pod | undefined {
  const [namespace, name = ''] = stack.name.split('/')
  if (stack.parent) return objects.get<Pod>(podKind, namespace, name)
  return objects
    .list<Pod>(podKind)
    .find(
      ({ spec, status }) =>
        spec?.hostNetwork &&
        stack.addresses.includes(status?.podIP ?? '') &&
        spec.containers.some((container) => container.image === image),
    )
}

function isServing({ metadata, status }: Pod): boolean {
  const isReady = status?.conditions?.some(({ type, status: value }) => type === 'Ready' && value === 'True')
  return isReady === true && !metadata.deletionTimestamp
}

function selects({ spec }: Service, { metadata }: Pod): boolean {
  const wanted = Object.entries(spec?.selector ?? {})
  return wanted.length > 0 && wanted.every(([key, value]) => metadata.labels?.[key] === value)
}

function entryOf(proxy: RunningProxy, pod: Pod, services: readonly Service[], port: number): Entry {
  const listeners = proxy.table.listeners.filter((each) => each.port === port)
  const { protocol, source } = listeners[0]!
  const declared = (pod.spec?.containers ?? []).flatMap(({ ports = [] }) => ports)
  const own = declared.filter(({ containerPort, protocol: transport }) => containerPort === port && transport !== 'UDP')
  const targets = ({ targetPort, protocol: transport }: ServicePort): boolean =>
    transport !== 'UDP' && (targetPort === port || own.some(({ name }) => name && name === targetPort))
  const [exposed] = services
    .flatMap((service) => (service.spec?.ports ?? []).filter(targets).map((each) => ({ service, ...each })))
    .sort((a, b) => Number(Boolean(b.nodePort)) - Number(Boolean(a.nodePort)))
  const { namespace = '', name } = pod.metadata
  const service = exposed && { namespace, name: exposed.service.metadata.name }
  const clusterIp = exposed?.service.spec?.clusterIP?.replace('None', '')
  const hostPort = pod.spec?.hostNetwork ? port : own[0]?.hostPort
  return {
    view: {
      id: exposed ? `${namespace}/${service!.name}:${exposed.port}` : `${namespace}/pod/${name}:${port}`,
      proxy: proxy.dialect.name,
      protocol,
      port: exposed && clusterIp ? exposed.port : port,
      address: clusterIp || (pod.status?.podIP ?? ''),
      pod: { namespace, name },
      ...(service && { service }),
      ...(source && { gateway: { kind: source.kind, namespace: source.namespace, name: source.name } }),
    },
    proxy,
    listeners,
    service: exposed?.service,
    nodePort: exposed?.nodePort,
    hostPort: hostPort && pod.status?.hostIP ? { address: pod.status.hostIP, port: hostPort } : undefined,
  }
}
