/** Joins the routers of Traefik's providers into one route table. */
import type {
  OmittedRoute,
  RouteCertificate,
  RouteFilter,
  RouteListener,
  RouteRefusal,
  RouteRule,
  RouteTable,
} from '../../../preload/contract/topics/routing.ts'
import { certificatesOf } from '../../api/machinery/x509/certificate.ts'
import { sha256 } from '../../api/machinery/sha256.ts'
import { isWildcard } from '../../programs/network/bind.ts'
import type { EntryPoint, StaticConfiguration } from './static-configuration.ts'

export interface Router {
  /** With its provider: `default-web@kubernetes`. */
  readonly name: string
  readonly priority: number
  /** Empty for the default entry points. */
  readonly entryPoints: readonly string[]
  /** Undefined for a router that takes requests both with and without TLS. */
  readonly tls: boolean | undefined
  readonly rules: readonly RouteRule[]
}

/** What the providers found. */
export class DynamicConfiguration {
  readonly routers: Router[] = []
  readonly certificates: RouteCertificate[] = []
  readonly omitted: OmittedRoute[] = []
  /** Log lines. */
  readonly errors: { readonly message: string; readonly fields: Readonly<Record<string, string>> }[] = []
  /** Features, for notes. */
  readonly notSimulated = new Set<string>()
  /** Applies to every router with TLS. */
  tlsRefusal: RouteRefusal | undefined

  refusal(feature: string): RouteRefusal {
    this.notSimulated.add(feature)
    return { reason: `${feature} is not simulated`, notSimulated: true, status: 500 }
  }

  /** Traefik chooses a certificate by its own names, not by the hosts that an object lists beside it. */
  addCertificate({ secret, certificate, key }: RouteCertificate): void {
    const [leaf] = certificatesOf(certificate)
    const names = [
      ...(leaf?.subject.filter(({ type }) => type === 'CN').map(({ value }) => value) ?? []),
      ...(leaf?.alternativeNames.dnsNames ?? []),
    ]
    this.certificates.push({ secret, certificate, key, hostnames: names.map((name) => name.toLowerCase()) })
  }
}

export const normalized = (name: string): string =>
  name
    .split(/[^a-zA-Z0-9]+/)
    .filter(Boolean)
    .join('-')
export const hashed = (name: string, rule: string): string =>
  `${name}-${sha256(new TextEncoder().encode(rule)).slice(0, 20)}`

const highest = Number.MAX_SAFE_INTEGER

/** Traefik's own pages are custom filters of its dialect. */
export const pageFilter = (
  name: 'ping' | 'metrics' | 'dashboard' | 'other-provider' | 'redirect',
  description: string,
  settings?: unknown,
): RouteFilter => ({ type: 'custom', name, description, settings })

export const dashboardFilter = pageFilter('dashboard', 'says that the dashboard and API are not simulated')

function internalRouters(options: StaticConfiguration): Router[] {
  const router = (
    name: string,
    entryPoint: string,
    priority: number,
    match: RouteRule['match'],
    filter: RouteFilter,
  ): Router => ({
    name: `${name}@internal`,
    priority,
    entryPoints: [entryPoint],
    tls: false,
    rules: [
      { source: { kind: 'Router', namespace: '', name: `${name}@internal` }, match, filters: [filter], backends: [] },
    ],
  })
  const prefix = (value: string): RouteRule['match'] => ({ path: { type: 'text-prefix', value } })
  const [ping, metrics] = [options.servedOn('ping'), options.servedOn('metrics.prometheus')]
  const [other] = options.otherProviders
  return [
    ...(ping ? [router('ping', ping, highest, prefix('/ping'), pageFilter('ping', 'answers the health check'))] : []),
    ...(metrics
      ? [
          router(
            'prometheus',
            metrics,
            highest,
            prefix('/metrics'),
            pageFilter('metrics', 'answers with an empty page'),
          ),
        ]
      : []),
    ...(options.isOn('api.insecure') ? [router('dashboard', 'traefik', highest - 1, {}, dashboardFilter)] : []),
    ...options.entryPoints.flatMap(({ name }) => {
      const redirection = `entrypoints.${name}.http.redirections.entrypoint`
      const to = options.text(`${redirection}.to`)
      if (!to) return []
      const port = to.startsWith(':') ? Number(to.slice(1)) : options.entryPoints.find((each) => each.name === to)?.port
      const isPermanent =
        options.text(`${redirection}.permanent`) === undefined || options.isOn(`${redirection}.permanent`)
      const settings = { scheme: options.text(`${redirection}.scheme`) ?? 'https', port, isPermanent }
      return port
        ? router(
            `${name}-to-${normalized(to)}`,
            name,
            highest - 1,
            {},
            pageFilter('redirect', `redirects to ${to}`, settings),
          )
        : []
    }),
    ...(other
      ? options.entryPoints.map(({ name }) =>
          router(
            'unsimulated',
            name,
            -highest,
            {},
            pageFilter('other-provider', `says that ${other} is not simulated`, other),
          ),
        )
      : []),
  ]
}

const isInternal = ({ name }: Router): boolean => name.endsWith('@internal')

/** A port has one protocol here. In Traefik, one entry point can serve routers both with and without TLS. */
function usesTls({ name, port, tls }: EntryPoint, routers: readonly Router[]): boolean {
  if (tls) return true
  if (port === 443 || port === 8443) return routers.some((each) => each.tls) || routers.every(isInternal)
  return routers.some((each) => each.tls && each.entryPoints.includes(name)) && routers.every((each) => each.tls)
}

/** `names` gets the router of each rule, for the access log. */
export function routeTable(
  options: StaticConfiguration,
  found: DynamicConfiguration,
  names: WeakMap<RouteRule, string>,
): RouteTable {
  const all = [...internalRouters(options), ...found.routers].sort((a, b) => b.priority - a.priority)
  const isOn = ({ entryPoints }: Router, { name, isDefault }: EntryPoint): boolean =>
    entryPoints.length === 0 ? isDefault : entryPoints.includes(name)
  const served = new Set<Router>()
  const listeners = options.entryPoints
    .filter(({ host }) => isWildcard(host))
    .map((entryPoint): RouteListener => {
      const own = all.filter((router) => isOn(router, entryPoint))
      const tls = usesTls(
        entryPoint,
        own.filter((router) => router.tls !== undefined),
      )
      const { failingOption } = entryPoint
      const refusal = failingOption
        ? found.refusal(`Traefik's option ${failingOption}`)
        : tls
          ? found.tlsRefusal
          : undefined
      const rules = own
        .filter((router) => entryPoint.tls || (router.tls ?? tls) === tls || isInternal(router))
        .flatMap((router) => {
          served.add(router)
          return router.rules.map((rule) => {
            const final = refusal && !isInternal(router) ? { ...rule, refusal: rule.refusal ?? refusal } : rule
            names.set(final, router.name)
            return final
          })
        })
      return {
        name: entryPoint.name,
        port: entryPoint.port,
        protocol: tls ? 'HTTPS' : 'HTTP',
        ...(tls && { certificates: found.certificates }),
        wildcards: 'suffix',
        fallThrough: false,
        hosts: [{ hostname: '', rules }],
      }
    })
  for (const router of found.routers.filter((each) => !served.has(each))) {
    const exists = options.entryPoints.some((entryPoint) => isOn(router, entryPoint))
    if (!exists)
      found.errors.push({ message: 'No valid entryPoint for this router', fields: { routerName: router.name } })
    const reason = exists
      ? found.refusal('an entry point of Traefik with both HTTP and HTTPS routers').reason
      : `Traefik has no entry point ${router.entryPoints.join(', ')}`
    found.omitted.push({ source: router.rules[0]!.source, reason })
  }
  const isService = ({ name }: RouteListener): number => Number(name === 'traefik' || name === 'metrics')
  return { listeners: listeners.sort((a, b) => isService(a) - isService(b)), omitted: found.omitted }
}
