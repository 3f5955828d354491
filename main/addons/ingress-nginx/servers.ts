import type {
  OmittedRoute,
  RouteRefusal,
  RouteSource,
  ServicePortRef,
} from '../../../preload/contract/topics/routing.ts'
import type { IngressServiceBackend } from '../../api/generated/types.ts'
import { compareBytes } from '../../api/machinery/go-text.ts'
import { keyOf } from '../../api/machinery/object.ts'
import { pathsOf, sourceOf, type LoadedIngress } from './ingresses.ts'
import { notInStore, type Inputs } from './inputs.ts'

/** A Service port. Ingresses that name the same one share it, and so share its canary. */
export interface Upstream {
  readonly name: string
  readonly service: ServicePortRef
  /** The first Ingress that named it. If that is a canary, no location may use it. */
  readonly owner: LoadedIngress
  canary?: { readonly upstream: Upstream; readonly ingress: LoadedIngress }
}

export interface Location {
  readonly path: string
  readonly exact: boolean
  /** The path as the Ingress has it. */
  readonly ingressPath: string
  /** Whether it only takes what no path of an Ingress matches. */
  readonly isDefault: boolean
  /** Absent for the controller's default backend. */
  readonly upstream?: Upstream
  /** Absent for the root of the catch-all server, until an Ingress takes it. */
  readonly ingress?: LoadedIngress
  readonly source?: RouteSource
}

/** One of nginx's server blocks. */
export interface Server {
  /** Empty for the catch-all server. */
  readonly host: string
  locations: Location[]
  refusal?: RouteRefusal
}

const root = { path: '/', ingressPath: '/', exact: false, isDefault: true }

export const rewrites = ({ ingress, path }: Location): boolean => (ingress?.annotations.rewriteTarget ?? path) !== path

/** One such location makes every path of its host a regular expression. */
export const usesRegex = (location: Location): boolean =>
  rewrites(location) || location.ingress?.annotations.useRegex === true

/** Merges Ingresses into servers, as the controller's getBackendServers does. */
export function buildServers(
  ingresses: readonly LoadedIngress[],
  inputs: Inputs,
): { servers: Server[]; upstreams: Upstream[]; omitted: OmittedRoute[] } {
  const upstreams = new Map<string, Upstream>()
  const upstreamOf = (ingress: LoadedIngress, backend: IngressServiceBackend): Upstream => {
    const namespace = ingress.object.metadata.namespace!
    const port = backend.port?.name ?? backend.port?.number ?? 0
    const name = `${namespace}-${backend.name}-${port}`
    if (!upstreams.has(name))
      upstreams.set(name, {
        name,
        owner: ingress,
        service: servicePort({ namespace, name: backend.name, port }, inputs),
      })
    return upstreams.get(name)!
  }
  for (const ingress of ingresses)
    for (const backend of [ingress.object.spec?.defaultBackend, ...pathsOf(ingress.object).map((each) => each.backend)])
      if (backend?.service) upstreamOf(ingress, backend.service)

  const servers = new Map<string, Server>([['', { host: '', locations: [root] }]])
  const catchAll = servers.get('')!
  const omitted: OmittedRoute[] = []
  for (const ingress of ingresses.filter(({ annotations }) => !annotations.canary)) {
    const { defaultBackend, rules = [] } = ingress.object.spec ?? {}
    const upstream = defaultBackend?.service && upstreamOf(ingress, defaultBackend.service)
    const source = { ...sourceOf(ingress.object), field: upstream && 'spec.defaultBackend' }
    if (upstream && rules.length === 0) {
      const taken = catchAll.locations[0]!.ingress
      // The catch-all server takes no redirect or rewrite from this Ingress.
      const none = { redirect: undefined, rewriteTarget: undefined, appRoot: undefined }
      const annotations = {
        ...ingress.annotations,
        ...none,
        useRegex: false,
        sslRedirect: false,
        forceSslRedirect: false,
      }
      if (taken) omitted.push({ source, reason: `Ingress ${keyOf(taken.object)} is the default backend, and is older` })
      else catchAll.locations[0] = { ...root, isDefault: false, upstream, source, ingress: { ...ingress, annotations } }
    }
    for (const { host = '' } of rules)
      if (!servers.has(host)) servers.set(host, { host, locations: [{ ...root, upstream, ingress, source }] })
  }

  for (const ingress of ingresses) {
    if (ingress.refusesHosts)
      for (const { host = '' } of ingress.object.spec?.rules ?? [])
        if (servers.has(host)) servers.get(host)!.refusal ??= ingress.refusal
    for (const { host, path: given, pathType, backend, field } of pathsOf(ingress.object)) {
      const source = { ...sourceOf(ingress.object), field }
      const upstream = backend.service && upstreamOf(ingress, backend.service)
      const { locations } = servers.get(host) ?? catchAll
      const [path, exact] = [given || '/', pathType === 'Exact']
      const at = locations.findIndex((each) => each.path === path && each.exact === exact)
      const reason = !upstream
        ? 'its backend is not a Service'
        : upstream.owner.annotations.canary
          ? `its backend belongs to the canary ${keyOf(upstream.owner.object)}, which is older`
          : at >= 0 && !locations[at]!.isDefault
            ? `Ingress ${keyOf(locations[at]!.ingress!.object)} defines the same host and path, and is older`
            : undefined
      const location = { path, ingressPath: path, exact, isDefault: false, upstream, ingress, source }
      if (reason === undefined) locations[at < 0 ? locations.length : at] = location
      else if (!ingress.annotations.canary) omitted.push({ source, reason })
    }
  }

  for (const ingress of ingresses.filter(({ annotations }) => annotations.canary)) {
    const fallback = ingress.object.spec?.defaultBackend
    const all = fallback ? [{ host: '', backend: fallback, field: 'spec.defaultBackend', path: '', pathType: '' }] : []
    for (const { host, backend, field, path, pathType } of [...all, ...pathsOf(ingress.object)]) {
      if (!backend.service) continue
      const matches = (each: Location): boolean =>
        pathType === '' || (each.path === (path || '/') && each.exact === (pathType === 'Exact'))
      const reason = addCanary(ingress, upstreamOf(ingress, backend.service), host, servers.get(host), matches, inputs)
      if (reason) omitted.push({ source: { ...sourceOf(ingress.object), field }, reason })
    }
  }

  for (const server of servers.values()) server.locations = expandPrefixes(server.locations.sort(byPath))
  return { servers: [...servers.values()], upstreams: [...upstreams.values()], omitted }
}

/** A backend's port may also be a targetPort of the Service. */
function servicePort(wanted: ServicePortRef, inputs: Inputs): ServicePortRef {
  const key = `${wanted.namespace}/${wanted.name}`
  const service = inputs.service(key)
  if (!service) inputs.report.warning(`Error obtaining Endpoints for Service "${key}": ${notInStore(key)}`)
  const found = service?.spec?.ports?.find(({ port, targetPort, name }) =>
    [port, targetPort, name].includes(wanted.port),
  )
  return found && found.name !== wanted.port ? { ...wanted, port: found.port } : wanted
}

/** Returns the reason if the canary gets no requests. */
function addCanary(
  ingress: LoadedIngress,
  upstream: Upstream,
  host: string,
  server: Server | undefined,
  matches: (location: Location) => boolean,
  { report }: Inputs,
): string | undefined {
  if (!server) {
    report.error(`cannot merge alternative backend ${upstream.name} into hostname ${host} that does not exist`)
    return `it is a canary, and no main Ingress has the host ${host}`
  }
  let reason: string | undefined = 'it is a canary, and no main Ingress has its host, path and path type'
  let merged = false
  for (const location of server.locations) {
    const main = location.upstream
    if (main === upstream) {
      report.warning(
        `alternative upstream ${upstream.name} in Ingress ${keyOf(ingress.object)} is primary upstream in Other Ingress for location ${host || '_'}${location.path}!`,
      )
      return merged ? reason : 'it is a canary whose backend a main Ingress of its host also has'
    }
    if (!main || main.owner.annotations.canary || !matches(location)) continue
    merged = true
    const first = (main.canary ??= { upstream, ingress })
    reason = first.upstream === upstream ? undefined : `only the oldest canary, ${keyOf(first.ingress.object)}, is used`
  }
  if (!merged) report.warning(`unable to find real backend for alternative backend ${upstream.name}. Deleting.`)
  return reason
}

const byPath = (one: Location, other: Location): number =>
  other.path.length - one.path.length || compareBytes(other.path, one.path)

/** nginx's prefixes compare characters, so a Prefix path becomes `/path/` and `= /path`. */
function expandPrefixes(locations: readonly Location[]): Location[] {
  return locations.flatMap((location) => {
    const { path, exact } = location
    if (path === '/' || exact || usesRegex(location)) return [location]
    const below = { ...location, path: path.endsWith('/') ? path : `${path}/` }
    return locations.some((each) => each.exact && each.path === path) ? [below] : [below, { ...location, exact: true }]
  })
}
