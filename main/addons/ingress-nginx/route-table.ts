import type {
  OmittedRoute,
  PathMatch,
  RouteCertificate,
  RouteListener,
  RouteRefusal,
  RouteRule,
  RouteTable,
  VirtualHost,
} from '../../../preload/contract/topics/routing.ts'
import { matchesHostname } from '../../api/machinery/x509/trust.ts'
import { hostMatches, patternOf } from '../shared/routing/matching.ts'
import { defaultCertificate, hostCertificates, leafOf } from './certificates.ts'
import { redirectTo } from './custom-filters.ts'
import { sourceOf, type LoadedIngress } from './ingresses.ts'
import type { Inputs } from './inputs.ts'
import { locationRule, type Scheme } from './location-rule.ts'
import { labelRule } from './logs.ts'
import { buildServers, usesRegex, type Location, type Server, type Upstream } from './servers.ts'
import { failedReload } from './settings.ts'

/** What nginx.tmpl renders, as a route table. */
export function buildRouteTable(
  ingresses: readonly LoadedIngress[],
  skipped: readonly OmittedRoute[],
  inputs: Inputs,
): { table: RouteTable; upstreams: Upstream[] } {
  const { servers, upstreams, omitted } = buildServers(ingresses, inputs)
  const secured = hostCertificates(ingresses, inputs)
  const fallback = defaultCertificate(inputs)
  const aliases = wwwAliases(servers, inputs)
  const certificates: RouteCertificate[] = [...secured].flatMap(([host, { ingress, own }]) => {
    const alias = aliases.get(host)
    const coversAlias = own && alias !== undefined && matchesHostname(leafOf(own), alias, true)
    if (alias !== undefined && !coversAlias)
      inputs.report.warning(
        `the server ${alias} has SSL configured but the SSL certificate does not contains a CN for ${host}. Redirects will not work for HTTPS to HTTPS`,
      )
    // Without a key, the entry selects the fake certificate, and not that of a wildcard host.
    const chosen = own ?? fallback ?? { secret: '', certificate: '', key: '', source: sourceOf(ingress) }
    return [{ ...chosen, hostnames: coversAlias ? [host, alias] : [host] }]
  })
  const listener = (scheme: Scheme): RouteListener => ({
    name: scheme,
    port: scheme === 'http' ? inputs.flags.httpPort : inputs.flags.httpsPort,
    protocol: scheme === 'http' ? 'HTTP' : 'HTTPS',
    certificates: scheme === 'http' ? undefined : fallback ? [...certificates, fallback] : certificates,
    wildcards: 'label',
    fallThrough: false,
    hosts: servers.flatMap((server) => {
      const hasTls = [...secured.keys()].some((each) => hostMatches(each, server.host, 'label'))
      const own = { hostname: server.host, rules: serverRules(server, scheme, hasTls, inputs) }
      const alias = aliases.get(server.host)
      return alias === undefined ? [own] : [own, wwwHost(alias, server, inputs)]
    }),
  })
  return { table: { listeners: [listener('http'), listener('https')], omitted: [...skipped, ...omitted] }, upstreams }
}

function serverRules(server: Server, scheme: Scheme, hasTls: boolean, inputs: Inputs): RouteRule[] {
  const { host, locations } = server
  const isRegex = locations.some(usesRegex)
  const refusal = server.refusal ?? globalRefusal(inputs) ?? (isRegex ? regexRefusal(locations, inputs) : undefined)
  const label = { server: host || '_', upstream: '-', logsAccess: true, isLocation: false }
  const rules: RouteRule[] = []
  const rooted = locations.find(({ ingress }) => ingress?.annotations.appRoot)
  if (rooted && !refusal) {
    const path = rooted.ingress!.annotations.appRoot!
    const filters = [redirectTo(302, `$scheme://$http_host${path}`, `redirects to the app-root ${path}`)]
    rules.push(
      labelRule(
        { source: rooted.source!, match: { path: { type: 'exact', value: '/' } }, filters, backends: [] },
        label,
      ),
    )
  }
  const add = (location: Location, path: PathMatch, addsSlash = false): void => {
    const rule = locationRule(location, path, { server: label.server, scheme, hasTls, refusal, addsSlash }, inputs)
    if (rule) rules.push(rule)
  }
  if (isRegex) {
    for (const each of locations) add(each, { type: 'regex', value: each.path, anchor: 'start', ignoreCase: true })
    return rules
  }
  // `/path/` and `= /path` of one Prefix path are shown as the one rule that the user wrote.
  const isPair = ({ source, ingressPath }: Location): boolean =>
    !ingressPath.endsWith('/') && locations.filter((each) => each.source === source).length === 2
  for (const each of locations) if (each.exact && !isPair(each)) add(each, { type: 'exact', value: each.path })
  for (const each of locations.filter(({ path }) => path.length > 1 && path.endsWith('/'))) {
    const bare = each.path.slice(0, -1)
    if (!locations.some(({ path }) => path === bare)) add(each, { type: 'exact', value: bare }, true)
  }
  for (const each of locations.filter(({ exact }) => !exact).sort((one, other) => other.path.length - one.path.length))
    if (each.path === '/' || isPair(each)) add(each, { type: 'prefix', value: each.ingressPath })
    else add(each, { type: 'text-prefix', value: each.path })
  // The catch-all server has a location for health checks, which is longer than the root.
  const last = rules.at(-1)
  if (host === '' && last?.match.path?.type === 'prefix' && last.match.path.value === '/') {
    const match = { path: { type: 'text-prefix', value: inputs.flags.healthPath } } as const
    const health: RouteRule = {
      source: last.source,
      match,
      filters: [{ type: 'respond', status: 200, body: '' }],
      backends: [],
    }
    rules.splice(-1, 0, labelRule(health, { ...label, logsAccess: false }))
  }
  return rules
}

function globalRefusal({ flags, settings }: Inputs): RouteRefusal | undefined {
  const failing = flags.notes.find(({ fails }) => fails)
  return failing ? { reason: `${failing.feature} is not simulated`, notSimulated: true } : settings.refusal
}

function regexRefusal(locations: readonly Location[], { report }: Inputs): RouteRefusal | undefined {
  const invalid = locations.find(({ path }) => !patternOf({}, path, 'start'))
  return invalid && failedReload(`the path ${invalid.path} is not a valid regular expression`, report)
}

/** For each host with from-to-www-redirect, the name that redirects to it. */
function wwwAliases(servers: readonly Server[], { report }: Inputs): Map<string, string> {
  const aliases = new Map<string, string>()
  for (const server of servers.filter((each) => each.host && wwwLocation(each))) {
    const to = server.host
    const from = to.startsWith('www.') ? to.slice(4) : `www.${to}`
    if (!servers.some(({ host }) => host === from)) aliases.set(to, from)
    else
      report.warning(
        `Already exists an Ingress with "${from}" hostname. Skipping creation of redirection from "${from}" to "${to}".`,
      )
  }
  return aliases
}

const wwwLocation = ({ locations }: Server): Location | undefined =>
  locations.find(({ ingress, isDefault }) => !isDefault && ingress?.annotations.fromToWww)

function wwwHost(hostname: string, server: Server, { settings }: Inputs): VirtualHost {
  const to = `$pass_access_scheme://${server.host}:$pass_server_port$trimmed_request_uri`
  const filters = [redirectTo(settings['http-redirect-code'], to, `redirects to ${server.host}`)]
  const rule = { source: wwwLocation(server)!.source!, match: {}, filters, backends: [] }
  return {
    hostname,
    rules: [labelRule(rule, { server: hostname, upstream: '-', logsAccess: true, isLocation: false })],
  }
}
