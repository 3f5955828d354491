import type { PathMatch, RouteMatch } from '../../../preload/contract/topics/routing.ts'
import type { Informer } from '../../api/client/contract.ts'
import type {
  HTTPIngressPath,
  Ingress,
  IngressBackend,
  IngressClass,
  IngressLoadBalancerIngress,
  Node,
} from '../../api/generated/types.ts'
import { nodeKind } from '../../api/kinds/core/cluster/node.ts'
import { ingressClassKind } from '../../api/kinds/networking/ingress-class.ts'
import { ingressKind } from '../../api/kinds/networking/ingress.ts'
import { traefikAnnotationPrefix, unsimulatedAnnotations } from '../../api/kinds/routing-extensions.ts'
import { objectKey, objectKeyOf, type OwnDecision } from '../../api/machinery/component-record.ts'
import { parseBool } from '../../api/machinery/go-strconv.ts'
import { canonicalJson } from '../../api/machinery/hash.ts'
import { daemonDecided } from '../../node/network/daemon-host.ts'
import {
  classAnnotation,
  foreignIngress,
  ignoresIngress,
  omittedIngress,
  servesIngress,
} from '../shared/ingress-decisions.ts'
import { onAnyChange } from '../shared/published/sync-loop.ts'
import type { UpstreamSource } from '../shared/routing/endpoints.ts'
import { code, prose } from '../../text/marked-text.ts'
import { isBefore31, takesClass, type Provider, type ProviderHost } from './provider.ts'
import { normalized, type DynamicConfiguration } from './routers.ts'
import { hostMatch } from './rule.ts'
import { ProviderResources } from './services.ts'

const provider = 'providers.kubernetesingress'
const controllerName = 'traefik.io/ingress-controller'
const defaultBackendPriority = -(2 ** 31)
const pathTypes = new Map<string, PathMatch['type']>([
  ['Path', 'exact'],
  ['PathPrefix', 'text-prefix'],
  ['PathRegexp', 'regex'],
])

/** The `router.` annotations, by the rest of their names in lower case. */
function routerAnnotations({ metadata }: Ingress): Map<string, string> {
  const prefix = `${traefikAnnotationPrefix}router.`
  const all = Object.entries(metadata.annotations ?? {}).map(([name, value]) => [name.toLowerCase(), value] as const)
  return new Map(
    all.filter(([name]) => name.startsWith(prefix)).map(([name, value]) => [name.slice(prefix.length), value]),
  )
}

/** Traefik's provider for Ingresses. */
export class IngressProvider implements Provider {
  readonly upstreams: UpstreamSource
  readonly #host: ProviderHost
  readonly #resources: ProviderResources
  readonly #ingresses: readonly Informer<Ingress>[]
  readonly #classes: Informer<IngressClass> | undefined
  readonly #nodes: Informer<Node> | undefined
  #isSynced = false
  /** The decisions of the last load, so that only changes are told. */
  #decided = new Set<string>()

  constructor(host: ProviderHost) {
    const { options, changed } = host
    const informers = host.informers.view()
    const isNamespaced = options.isOn(`${provider}.disableclusterscoperesources`)
    const labelSelector = options.text(`${provider}.labelselector`)
    this.#host = host
    this.#resources = new ProviderResources(informers, host, provider)
    this.upstreams = this.#resources.upstreams
    this.#ingresses = this.#resources.namespaces.map((namespace) =>
      informers.of(ingressKind, { namespace, labelSelector }),
    )
    this.#classes =
      isNamespaced || options.isOn(`${provider}.disableingressclasslookup`) ? undefined : informers.of(ingressClassKind)
    this.#nodes = isNamespaced || isBefore31(host.version) ? undefined : informers.of(nodeKind)
    onAnyChange([...this.#ingresses, ...(this.#classes ? [this.#classes] : [])], changed)
    this.#nodes?.onChange({ added: changed, deleted: changed })
    void informers.whenSynced().then(() => {
      this.#isSynced = true
      changed()
    })
  }

  load(found: DynamicConfiguration): void {
    const own = new Set(this.#own())
    const decided = new Set<string>()
    for (const ingress of this.#all()) {
      if (!own.has(ingress)) found.omitted.push({ ...foreignIngress(ingress), isUnlisted: true })
      const decision = own.has(ingress) ? this.#add(found, ingress) : ignoresIngress(ingress)
      const key = JSON.stringify([ingress.metadata.uid, ingress.metadata.generation, decision])
      if (!this.#decided.has(key)) daemonDecided(this.#host.host, decision)
      decided.add(key)
    }
    this.#decided = decided
  }

  async writeStatuses(): Promise<void> {
    const ingresses = this.#own()
    const addresses = ingresses.length > 0 ? this.#addresses() : undefined
    if (!addresses) return
    for (const ingress of ingresses) {
      if (canonicalJson(ingress.status?.loadBalancer?.ingress ?? []) === canonicalJson(addresses)) continue
      const status = { loadBalancer: { ingress: addresses } }
      await this.#host.client.update(ingressKind, { ...ingress, status }, { subresource: 'status' })
    }
  }

  #all(): Ingress[] {
    return this.#isSynced ? this.#ingresses.flatMap((informer) => informer.list()) : []
  }

  #own(): Ingress[] {
    const option = this.#host.options.text(`${provider}.ingressclass`)
    return this.#all().filter(({ metadata, spec }) => {
      const name = spec?.ingressClassName
      if (name === undefined) return takesClass(option, metadata.annotations?.[classAnnotation])
      return this.#classes?.get(undefined, name)?.spec?.controller === controllerName && (!option || option === name)
    })
  }

  #add(found: DynamicConfiguration, ingress: Ingress): OwnDecision {
    const object = objectKeyOf('Ingress', ingress)
    const { name, namespace = '' } = ingress.metadata
    let decision: OwnDecision | undefined
    this.#addRouters(found, ingress, (error, service) => {
      decision ??= {
        type: 'waits',
        object,
        saw: service
          ? prose`Ingress ${code(name)} sends requests to Service ${code(service)}, which cannot be used (${error})`
          : prose`Ingress ${code(name)} has an error (${error})`,
        action: 'creates no route for the rule',
        awaits: service ? [object, objectKey('Service', `${namespace}/${service}`)] : [object],
        isFault: true,
      }
    })
    return decision ?? servesIngress(ingress, 'its routers')
  }

  #addRouters(found: DynamicConfiguration, ingress: Ingress, dropped: (error: string, service?: string) => void): void {
    const { name, namespace = '' } = ingress.metadata
    const source = { kind: 'Ingress', namespace, name }
    const annotations = routerAnnotations(ingress)
    const report = (message: string, error: string, more = {}): void =>
      void found.errors.push({
        message,
        fields: { error, ingress: name, namespace, providerName: 'kubernetes', ...more },
      })
    const drop = (message: string, error: string, more: Record<string, string> = {}): void => {
      dropped(error, more['serviceName'])
      report(message, error, more)
      found.omitted.push(omittedIngress(ingress, `Traefik logs "${message}": ${error}`))
    }
    const priority = annotations.get('priority') ?? '0'
    const tls = parseBool(annotations.get('tls') ?? 'false')
    if (!/^[-+]?\d+$/.test(priority))
      return drop('Failed to parse annotations', `strconv.ParseInt: parsing "${priority}": invalid syntax`)
    if (tls === undefined)
      return drop(
        'Failed to parse annotations',
        `strconv.ParseBool: parsing "${annotations.get('tls')}": invalid syntax`,
      )
    for (const { secretName } of ingress.spec?.tls ?? []) {
      const error = secretName && this.#resources.addCertificate(found, namespace, secretName)
      if (error) report('Error configuring TLS', error)
    }
    const failing = unsimulatedAnnotations('router', ingress).find(({ failsRoutes }) => failsRoutes)
    const add = (
      key: string,
      field: string,
      { service }: IngressBackend,
      match: RouteMatch,
      rank: number,
      unsimulated?: string,
    ): void => {
      if (!service) return drop('Resource backends are not supported', `${field} names no Service`)
      const port = service.port?.name || (service.port?.number ?? 0)
      const backend = this.#resources.backend(found, { namespace, name: service.name, port }, 1)
      if (typeof backend === 'string')
        return drop('Cannot create service', backend, { serviceName: service.name, servicePort: String(port) })
      const feature = failing ? `the annotation ${failing.path}` : unsimulated
      found.routers.push({
        name: `${key}@kubernetes`,
        priority: rank,
        entryPoints:
          annotations
            .get('entrypoints')
            ?.split(',')
            .map((each) => each.trim()) ?? [],
        tls: tls || [...annotations.keys()].some((each) => each.startsWith('tls.')),
        rules: [
          {
            source: { ...source, field },
            match,
            backends: [backend],
            ...(feature && { refusal: found.refusal(feature) }),
          },
        ],
      })
    }
    const { rules = [], defaultBackend } = ingress.spec ?? {}
    if (defaultBackend && rules.length === 0)
      add('default-router', 'spec.defaultBackend', defaultBackend, {}, defaultBackendPriority)
    for (const [ruleAt, { host, http }] of rules.entries())
      for (const [pathAt, each] of (http?.paths ?? []).entries()) {
        const path = this.#pathOf(each, annotations.get('pathmatcher'))
        if (typeof path === 'string') {
          drop('Skipping path.', path)
          continue
        }
        // Without an annotation, the router with the longest rule comes first.
        const rule = [...(host ? [`Host("${host}")`] : []), ...(path ? [path.rule] : [])].join(' && ')
        const isV2 = this.#host.version[0] === 2 || this.#host.options.text('core.defaultrulesyntax') === 'v2'
        const hasTemplate = isV2 && each.path?.includes('{')
        const template = { type: 'text-prefix', value: each.path?.split('{')[0] ?? '' } as const
        add(
          normalized(`${namespace}-${name}-${host ?? ''}${each.path ?? ''}`),
          `spec.rules[${ruleAt}].http.paths[${pathAt}]`,
          each.backend,
          { ...(host && hostMatch(host)), ...(path && { path: hasTemplate ? template : path.match }) },
          Number(priority) || rule.length,
          hasTemplate ? 'a placeholder in a path of Traefik v2' : undefined,
        )
      }
  }

  /** Unless `strictPrefixMatching` is set, a Prefix path compares characters, so that /a matches /ab. */
  #pathOf(
    { path: value, pathType }: HTTPIngressPath,
    annotation = 'PathPrefix',
  ): { rule: string; match: PathMatch } | string | undefined {
    if (!value) return undefined
    const matcher = pathType === 'Exact' ? 'Path' : pathType === 'Prefix' ? 'PathPrefix' : annotation
    const type = pathTypes.get(matcher)
    if (!type) return `invalid router path matcher "${matcher}": must be one of Path, PathPrefix, PathRegexp`
    if (type !== 'text-prefix' || value === '/' || !this.#host.options.isOn(`${provider}.strictprefixmatching`))
      return { rule: `${matcher}("${value}")`, match: { type, value, ...(type === 'regex' && { anchor: 'none' }) } }
    const trimmed = value.replace(/\/$/, '')
    return { rule: `(Path("${trimmed}") || PathPrefix("${trimmed}/"))`, match: { type: 'prefix', value } }
  }

  /** Undefined if Traefik leaves the status alone. */
  #addresses(): IngressLoadBalancerIngress[] | undefined {
    const option = (name: string): string | undefined => this.#host.options.text(`${provider}.ingressendpoint.${name}`)
    const [published, ip, hostname] = [option('publishedservice'), option('ip'), option('hostname')]
    if (!published) return ip || hostname ? [{ ...(ip && { ip }), ...(hostname && { hostname }) }] : undefined
    const [namespace = '', name = ''] = published.split('/')
    const service = this.#resources.service(namespace, name)
    if (!service) throw new Error(`missing service: ${published}`)
    const { type, ports = [], externalIPs = [], externalName } = service.spec ?? {}
    const withPorts = (addresses: readonly string[], key: 'port' | 'nodePort'): IngressLoadBalancerIngress[] =>
      addresses.map((address) => ({
        ip: address,
        ports: ports.map((each) => ({ port: each[key]!, protocol: each.protocol! })),
      }))
    if (type === 'ExternalName') return [{ hostname: externalName }]
    if (type === 'ClusterIP') return withPorts(externalIPs, 'port')
    if (type === 'LoadBalancer')
      return service.status?.loadBalancer?.ingress?.map(({ ip, hostname }) => (ip ? { ip } : { hostname }))
    const addresses = this.#nodes?.list().flatMap(({ status }) => status?.addresses ?? []) ?? []
    return withPorts(
      addresses.filter((each) => each.type === 'ExternalIP').map(({ address }) => address),
      'nodePort',
    )
  }
}
