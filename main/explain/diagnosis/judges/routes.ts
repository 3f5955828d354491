/** Which Ingresses and routes does a proxy serve, and which of them are for a host? */
import type { Proxied } from '../../../../preload/contract/evidence.ts'
import type { RouteState } from '../../../../preload/contract/routing.ts'
import { groupBy } from '../../objects/group-by.ts'
import { perObject } from '../../objects/memo.ts'
import { gatewayGroup, type ApiObject } from '../../objects/object.ts'
import { backendsOf } from '../../objects/relations/routes.ts'
import type { Snapshot, Stored } from '../snapshot.ts'

export function routeNamed(route: Proxied['route'], snapshot: Snapshot): ApiObject | undefined {
  const group = route?.kind === 'Ingress' ? 'networking.k8s.io' : gatewayGroup
  return (route && snapshot.find({ ...route, group })) ?? undefined
}

/** An entry's ID is `namespace/service:port` or `namespace/pod/name:port`. */
const byEntry = perObject((routes: readonly RouteState[]) =>
  groupBy(routes, ({ example }) => (example.entry ? [example.entry.replace(/:\d+$/, '')] : [])),
)

/** Empty unless the pod is an Ingress or Gateway proxy. */
export function routesOf(proxy: Stored<'Pod'>, snapshot: Snapshot): ApiObject[] {
  return [...byEntry(snapshot.sources.routes())].flatMap(([entry, routes]) => {
    const [namespace, name = '', pod] = entry.split('/')
    if (namespace !== proxy.metadata.namespace) return []
    const service = pod ? undefined : snapshot.get('Service', name, namespace)
    const isOwn = service ? snapshot.podsOf(service).includes(proxy) : pod === proxy.metadata.name
    return isOwn ? routes.flatMap(({ source }) => routeNamed(source, snapshot) ?? []) : []
  })
}

export function servicesOf(routes: readonly ApiObject[], snapshot: Snapshot): Stored<'Service'>[] {
  const backends = routes.flatMap((route) => backendsOf(route))
  return [
    ...new Set(backends.flatMap(({ service = '', namespace }) => snapshot.get('Service', service, namespace) ?? [])),
  ]
}

export const allRoutes = (snapshot: Snapshot): ApiObject[] => [
  ...snapshot.list('Ingress'),
  ...(snapshot.listOther(gatewayGroup, 'HTTPRoute') ?? []),
]

export const hostsOf = perObject((route: ApiObject): string[] => {
  const { hostnames = [], rules = [] } = (route.spec ?? {}) as { hostnames?: string[]; rules?: { host?: string }[] }
  return [...hostnames, ...rules.flatMap(({ host }) => host ?? [])]
})

/** Those that name the host, or else those for any host. They need not be served. */
export function routesFor(host: string, snapshot: Snapshot): ApiObject[] {
  const matches = (each: string): boolean => each === host || (each.startsWith('*.') && host.endsWith(each.slice(1)))
  const all = allRoutes(snapshot)
  const named = all.filter((route) => hostsOf(route).some(matches))
  return named.length > 0 ? named : all.filter((route) => hostsOf(route).length === 0)
}
