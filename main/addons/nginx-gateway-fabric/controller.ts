import type { RouteTable } from '../../../preload/contract/topics/routing.ts'
import type { Service } from '../../api/generated/types.ts'
import { deploymentKind } from '../../api/kinds/apps/deployment.ts'
import { configMapKind } from '../../api/kinds/core/config/config-map.ts'
import { secretKind } from '../../api/kinds/core/config/secret.ts'
import { serviceAccountKind } from '../../api/kinds/core/config/service-account.ts'
import { serviceKind } from '../../api/kinds/core/service/service.ts'
import type { Kind } from '../../api/kinds/kind.ts'
import type { FlagValues } from '../../api/machinery/flags/values.ts'
import { formatSelector, selectorFromSet } from '../../api/machinery/labels.ts'
import { keyOf, type KubeObject } from '../../api/machinery/object.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import type { AddonNode } from '../shared/addon.ts'
import { unless } from '../shared/gateway/conditions.ts'
import type { GatewayImplementation } from '../shared/gateway/implementation.ts'
import { gatewayKind, type Address, type Conditions, type Gateway, type HttpRoute } from '../shared/gateway/kinds.ts'
import { notSimulated } from '../shared/gateway/problem.ts'
import { missingMetrics } from '../shared/missing-metrics.ts'
import { Provisioner } from '../shared/published/provisioner.ts'
import { listenerPorts, loadBalancerAddresses, ProxyController } from '../shared/published/proxy-controller.ts'
import { onAnyChange } from '../shared/published/sync-loop.ts'
import {
  agentPort,
  joinNames,
  managedLabels,
  proxyObjects,
  sidecar,
  type Installation,
  type ProxySettings,
} from './infrastructure.ts'

const domain = 'gateway.nginx.org'
const ownKind = (kind: string) => ({ group: domain, kind })
const policies = [
  'ClientSettings',
  'Observability',
  'ProxySettings',
  'RateLimit',
  'Snippets',
  'UpstreamSettings',
  'WAF',
].map((name) => ownKind(`${name}Policy`))
const filterKinds = ['AuthenticationFilter', 'SnippetsFilter'].map(ownKind)
const configKind = ownKind('NginxGateway')
const bodyMaxBytes = 1_048_576

const messages = {
  'GatewayClass.Accepted': 'The GatewayClass is accepted',
  'Gateway.Accepted': 'The Gateway is accepted',
  'Gateway.Programmed': 'The Gateway is programmed',
  'Listener.Accepted': 'The Listener is accepted',
  'Listener.Programmed': 'The Listener is programmed',
  'Listener.ResolvedRefs': 'All references are resolved',
  'Route.Accepted': 'The Route is accepted',
  'Route.ResolvedRefs': 'All references are resolved',
}

export function namespaceOf({ env }: ProcessContext): string {
  const namespace = env.get('POD_NAMESPACE')
  if (!namespace) throw new Error('environment variable POD_NAMESPACE not set')
  return namespace
}

const adapted = new WeakMap<RouteTable, RouteTable>()

/** Adds nginx's limit on request bodies, and drops the routes' timeouts, which NGINX Gateway Fabric ignores. */
function forNginx(table: RouteTable): RouteTable {
  if (!adapted.has(table)) {
    const filters = [{ type: 'body-size', maxBytes: bodyMaxBytes }] as const
    const listeners = table.listeners.map((listener) => ({
      ...listener,
      hosts: listener.hosts.map((host) => ({
        ...host,
        filters,
        rules: host.rules.map((rule) => ({ ...rule, timeouts: undefined })),
      })),
    }))
    adapted.set(table, { ...table, listeners })
  }
  return adapted.get(table)!
}

function addressesOf(service: Service | undefined): Address[] {
  const { type, clusterIP } = service?.spec ?? {}
  return type === 'LoadBalancer' || !clusterIP
    ? loadBalancerAddresses(service)
    : [{ type: 'IPAddress', value: clusterIP }]
}

/** A Gateway's own settings override its class's, field by field. */
function merged(base: ProxySettings = {}, own: ProxySettings = {}): ProxySettings {
  const [one, other] = [base.deployment?.container, own.deployment?.container]
  const container = { ...one, ...other, image: { ...one?.image, ...other?.image } }
  return {
    service: { ...base.service, ...own.service },
    deployment: { ...base.deployment, ...own.deployment, container },
  }
}

/** Since release 2, each Gateway has its own nginx Deployment. */
function ownProxies(
  controller: ProxyController,
  installation: Installation,
  namespace: string,
): GatewayImplementation['provision'] {
  const provisioner = new Provisioner(controller.client, controller.informers, {
    kinds: [secretKind, configMapKind, serviceAccountKind, serviceKind, deploymentKind] as unknown as Kind[],
    labelSelector: formatSelector(selectorFromSet(managedLabels(installation))),
    revertsChanges: true,
  })
  const secrets = controller.informers.of(secretKind)
  onAnyChange(provisioner.informers, controller.enqueue)
  return async (gateways, tableOf) => {
    const served = gateways.filter(({ isServed }) => isServed)
    controller.publish(new Map(served.map((each) => [keyOf(each.gateway), forNginx(tableOf([each]))])))
    const objects = served.flatMap((each) => {
      const [ofClass, own] = controller.parametersOf<{ readonly kubernetes?: ProxySettings }>(each)
      const ports = listenerPorts(each).map(({ port }) => port)
      return proxyObjects(
        installation,
        each.gateway,
        ports,
        merged(ofClass?.kubernetes, own?.kubernetes),
        secrets.get(namespace, installation.agentSecret),
      )
    })
    await controller.provision(provisioner, objects)
    return new Map(
      served.map(({ gateway: { metadata } }) => {
        const service = provisioner.get(
          serviceKind,
          metadata.namespace!,
          joinNames(metadata.name, installation.gatewayClass),
        )
        return [metadata.uid!, { addresses: addressesOf(service), needsNoAddress: true }]
      }),
    )
  }
}

/** In release 1, nginx runs in the controller's pod, and serves one Gateway: the oldest, or that of `--gateway`. */
function sidecarProxy(
  controller: ProxyController,
  context: ProcessContext,
  flags: FlagValues,
): Pick<GatewayImplementation, 'provision' | 'listenerProblem'> {
  const services = controller.informers.of(serviceKind)
  const all = controller.informers.of(gatewayKind)
  const age = (gateway: Gateway): string => `${gateway.metadata.creationTimestamp} ${keyOf(gateway)}`
  const isChosen = (gateway: Gateway): boolean =>
    flags.text('gateway')
      ? keyOf(gateway) === flags.text('gateway')
      : !all
          .list()
          .some((other) => other.spec.gatewayClassName === gateway.spec.gatewayClassName && age(other) < age(gateway))
  return {
    listenerProblem: (_, gateway) =>
      isChosen(gateway)
        ? undefined
        : { reason: 'GatewayConflict', message: 'The resource is ignored due to a conflicting Gateway resource' },
    provision(gateways, tableOf) {
      const served = gateways.filter(({ isServed }) => isServed)
      controller.publish(new Map([[sidecar.name, forNginx(tableOf(served))]]))
      const service = services.get(namespaceOf(context), flags.text('service'))
      const addresses =
        service?.spec?.type === 'LoadBalancer'
          ? loadBalancerAddresses(service)
          : [{ type: 'IPAddress', value: context.stack.address }]
      return Promise.resolve(
        new Map(served.map(({ gateway }) => [gateway.metadata.uid!, { addresses, needsNoAddress: true }])),
      )
    },
  }
}

async function writeOwnStatuses(controller: ProxyController, controllerName: string, config: string): Promise<void> {
  await controller.writeStatuses<KubeObject & { status?: Conditions }>(configKind, (object, writer) =>
    keyOf(object) === config
      ? {
          conditions: writer.write('NginxGateway', object.status, [
            { type: 'Valid', holds: true, reason: 'Valid', message: 'The NginxGateway is valid' },
          ]),
        }
      : undefined,
  )
  type Filter = KubeObject & { status?: { controllers?: readonly (Conditions & { controllerName: string })[] } }
  for (const kind of filterKinds)
    await controller.writeStatuses<Filter>(kind, ({ status }, writer) => {
      const all = status?.controllers ?? []
      const old = all.find((each) => each.controllerName === controllerName)
      const own = {
        controllerName,
        conditions: writer.write(kind.kind, old, [unless('Accepted', notSimulated(kind.kind))]),
      }
      return { controllers: old ? all.map((each) => (each === old ? own : each)) : [...all, own] }
    })
}

/** Says in a route's status that its timeouts are ignored. */
function withIgnoredFields(controllerName: string, object: KubeObject, status: object): object {
  const at = (object as HttpRoute).spec.rules?.findIndex(({ timeouts }) => timeouts) ?? -1
  if (object.kind !== 'HTTPRoute' || at < 0) return status
  const ignored = {
    reason: 'UnsupportedField',
    message: `The following unsupported parameters were ignored: spec.rules[${at}].timeouts`,
  }
  const parents = (status as NonNullable<HttpRoute['status']>).parents?.map((parent) => ({
    ...parent,
    conditions: parent.conditions?.map((each) =>
      parent.controllerName === controllerName && each.reason === 'Accepted' ? { ...each, ...ignored } : each,
    ),
  }))
  return { parents }
}

/** `gateway controller`, or with `hasSidecar` release 1's `gateway static-mode`. */
export function controller(
  node: AddonNode,
  context: ProcessContext,
  flags: FlagValues,
  hasSidecar: boolean,
): Promise<number> {
  const missing = ['gateway-ctlr-name', 'gatewayclass'].filter((name) => !flags.text(name))
  if (missing.length > 0) throw new Error(`required flag(s) ${missing.map((name) => `"${name}"`).join(', ')} not set`)
  const [controllerName, gatewayClass] = [flags.text('gateway-ctlr-name'), flags.text('gatewayclass')]
  if (!controllerName.startsWith(`${domain}/`))
    throw new Error(
      `invalid argument "${controllerName}" for "--gateway-ctlr-name" flag: invalid domain: ${controllerName.split('/')[0]}; domain must be: ${domain}`,
    )
  const namespace = namespaceOf(context)
  const { version } = context.settings as { readonly version: string }
  node.setIdleUsage(context, [2, 40])
  const running = new ProxyController(context, {
    name: 'nginx-gateway',
    config: hasSidecar ? sidecar : { port: agentPort },
    healthPort: flags.bool('health-disable') ? undefined : flags.int('health-port'),
    lease: flags.bool('leader-election-disable')
      ? undefined
      : { namespace, name: flags.text('leader-election-lock-name') },
    parameters: ownKind('NginxProxy'),
  })
  if (!flags.bool('metrics-disable'))
    context.serveHttp(flags.int('metrics-port'), missingMetrics(context, 'NGINX Gateway Fabric'))
  const installation = {
    instance: context.env.get('INSTANCE_NAME') ?? 'nginx-gateway',
    gatewayClass,
    image: context.env.get('IMAGE_NAME') ?? context.image,
    version,
    server: `${flags.text('service')}.${namespace}.svc`,
    agentSecret: flags.text('agent-tls-secret'),
  }
  const proxies = hasSidecar
    ? sidecarProxy(running, context, flags)
    : { provision: ownProxies(running, installation, namespace), listenerProblem: undefined }
  const refusal = flags.changed('watch-namespaces')
    ? notSimulated("NGINX Gateway Fabric's --watch-namespaces")
    : undefined
  running.host.journal.info('Starting the NGINX Gateway Fabric control plane', { version })
  return running.run({
    controllerName,
    policies,
    watches: [configKind, ...filterKinds],
    messages,
    ownsClass: ({ metadata }) => metadata.name === gatewayClass,
    listenerProblem: (listener, gateway) => refusal ?? proxies.listenerProblem?.(listener, gateway),
    async provision(gateways, tableOf) {
      const planes = await proxies.provision(gateways, tableOf)
      await writeOwnStatuses(running, controllerName, `${namespace}/${flags.text('config')}`)
      return planes
    },
    adjustStatus: (object, status) => withIgnoredFields(controllerName, object, status),
  })
}
