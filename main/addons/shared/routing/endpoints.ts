import type { RouteBackend, RouteTable, ServicePortRef } from '../../../../preload/contract/topics/routing.ts'
import type { Informer, Informers } from '../../../api/client/contract.ts'
import type { Endpoints, EndpointSlice, Service } from '../../../api/generated/types.ts'
import { endpointsKind } from '../../../api/kinds/core/service/endpoints.ts'
import { serviceKind } from '../../../api/kinds/core/service/service.ts'
import { endpointSliceKind, serviceNameLabel } from '../../../api/kinds/discovery/endpoint-slice.ts'
import { objectKey } from '../../../api/machinery/object.ts'
import type { Clock } from '../../../kernel/clock.ts'
import type { Endpoint } from '../../../kernel/network/connection.ts'

/** Where a Service port leads. Plain JSON. */
export interface Upstream {
  /** The ready ones. */
  readonly endpoints: readonly (Endpoint & { readonly pod?: string })[]
  readonly clusterIp?: Endpoint
  /** `address` is a DNS name. */
  readonly externalName?: Endpoint
}

/** Returns undefined if the Service or its port does not exist. With `preview`, it must keep no state. */
export type UpstreamSource = (service: ServicePortRef, preview?: boolean) => Upstream | undefined

export const upstreamKey = ({ namespace, name, port }: ServicePortRef): string => `${namespace}/${name}:${port}`

const sliceIndex = 'routing-service'

/** Resolves Service ports from informers. Create it before they start, and only one for a set of informers. */
export class ServiceEndpoints {
  readonly #services: Informer<Service>
  readonly #slices: Informer<EndpointSlice> | undefined
  readonly #legacy: Informer<Endpoints> | undefined
  readonly #known = new Map<string, Upstream>()
  #timer: { cancel(): void } | undefined

  /**
   * With `sync`, changes to endpoints in use take effect at the next multiple of its interval, as in ingress-nginx. With
   * `legacy`, it reads Endpoints, because the roles of older controllers do not allow EndpointSlices.
   */
  constructor(
    informers: Informers,
    sync?: { readonly clock: Clock; readonly intervalMs: number },
    watched?: { readonly namespace?: string },
    legacy = false,
  ) {
    this.#services = informers.of(serviceKind, watched)
    this.#slices = legacy ? undefined : informers.of(endpointSliceKind, watched)
    this.#legacy = legacy ? informers.of(endpointsKind, watched) : undefined
    this.#slices?.addIndex(sliceIndex, ({ metadata }: EndpointSlice) => [
      objectKey(metadata.namespace, metadata.labels?.[serviceNameLabel] ?? ''),
    ])
    const changed = (): void => {
      if (!sync) return this.#known.clear()
      if (this.#known.size === 0) return
      const { clock, intervalMs } = sync
      this.#timer ??= clock.after(intervalMs - (clock.now() % intervalMs), () => {
        this.#timer = undefined
        this.#known.clear()
      })
    }
    this.onChange(changed)
  }

  /** For changes to Services and their endpoints. */
  onChange(changed: () => void): void {
    for (const informer of [this.#services, this.#slices, this.#legacy])
      informer?.onChange({ added: changed, updated: changed, deleted: changed })
  }

  readonly resolve: UpstreamSource = (ref, preview) => {
    const key = upstreamKey(ref)
    const known = this.#known.get(key)
    if (known) return known
    const found = this.current(ref)
    if (found?.endpoints.length && !preview) this.#known.set(key, found)
    return found
  }

  /** The upstreams of a table by `upstreamKey`, for a controller that sends them to a proxy in another pod. */
  snapshot(table: RouteTable): Record<string, Upstream> {
    const upstreams: Record<string, Upstream> = {}
    for (const { service } of backendsOf(table)) {
      const found = this.resolve(service)
      if (found) upstreams[upstreamKey(service)] = found
    }
    return upstreams
  }

  /** What the informers have now, which `resolve` may not return until the next sync. */
  current({ namespace, name, port: wanted }: ServicePortRef): Upstream | undefined {
    const spec = this.#services.get(namespace, name)?.spec
    const port = spec?.ports?.find((each) => (typeof wanted === 'number' ? each.port : each.name) === wanted)
    if (spec?.type === 'ExternalName') {
      const number = [port?.targetPort, port?.port, wanted].find((each) => typeof each === 'number')
      return number ? { endpoints: [], externalName: { address: spec.externalName ?? '', port: number } } : undefined
    }
    if (!spec || !port) return undefined
    const endpoints = new Map<string, Upstream['endpoints'][number]>()
    for (const slice of this.#slices?.byIndex(sliceIndex, objectKey(namespace, name)) ?? []) {
      const number = slice.ports?.find((each) => (each.name ?? '') === (port.name ?? ''))?.port
      if (number === undefined || slice.addressType !== (spec.ipFamilies?.[0] ?? 'IPv4')) continue
      for (const { addresses, conditions, targetRef } of slice.endpoints ?? [])
        if (conditions?.ready !== false)
          endpoints.set(`${addresses[0]} ${number}`, { address: addresses[0]!, port: number, pod: targetRef?.name })
    }
    for (const { ports, addresses = [] } of this.#legacy?.get(namespace, name)?.subsets ?? []) {
      const number = ports?.find((each) => (each.name ?? '') === (port.name ?? ''))?.port
      if (number === undefined) continue
      for (const { ip, targetRef } of addresses)
        endpoints.set(`${ip} ${number}`, { address: ip, port: number, pod: targetRef?.name })
    }
    const { clusterIP = 'None' } = spec
    return {
      endpoints: [...endpoints.values()],
      clusterIp: clusterIP === 'None' ? undefined : { address: clusterIP, port: port.port },
    }
  }
}

/** Every backend of a table, with mirrors and fallbacks. */
function backendsOf({ listeners }: RouteTable): RouteBackend[] {
  const within = ({ filters = [] }: Pick<RouteBackend, 'filters'>): RouteBackend[] =>
    filters.flatMap((filter) => (filter.type === 'mirror' ? expand(filter.backend) : []))
  const expand = (backend: RouteBackend): RouteBackend[] => [
    backend,
    ...within(backend),
    ...(backend.fallback ? expand(backend.fallback) : []),
  ]
  return listeners
    .flatMap(({ hosts }) => hosts)
    .flatMap((host) => [
      ...within(host),
      ...host.rules.flatMap((rule) => [...within(rule), ...rule.backends.flatMap(expand)]),
    ])
}
