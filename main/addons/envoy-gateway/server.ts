import type { Deployment, Node, Service } from '../../api/generated/types.ts'
import { deploymentKind } from '../../api/kinds/apps/deployment.ts'
import { nodeKind } from '../../api/kinds/core/cluster/node.ts'
import { serviceAccountKind } from '../../api/kinds/core/config/service-account.ts'
import { serviceKind } from '../../api/kinds/core/service/service.ts'
import type { Kind } from '../../api/kinds/kind.ts'
import { extensionsManual, unsimulatedFields } from '../../api/kinds/routing-extensions.ts'
import { hasCondition } from '../../api/machinery/conditions.ts'
import { formatSelector, selectorFromSet } from '../../api/machinery/labels.ts'
import { keyOf, type KubeObject } from '../../api/machinery/object.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { answerOn } from '../../programs/servers/placeholder.ts'
import type { AddonNode } from '../shared/addon.ts'
import { unless } from '../shared/gateway/conditions.ts'
import type { DataPlaneState } from '../shared/gateway/implementation.ts'
import { gatewayGroup, type Address, type Conditions } from '../shared/gateway/kinds.ts'
import { notSimulated } from '../shared/gateway/problem.ts'
import type { ResolvedGateway } from '../shared/gateway/resolve-gateway.ts'
import { missingMetrics } from '../shared/missing-metrics.ts'
import { Provisioner } from '../shared/published/provisioner.ts'
import {
  listenerPorts,
  loadBalancerAddresses,
  parametersProblem,
  ProxyController,
} from '../shared/published/proxy-controller.ts'
import { onAnyChange } from '../shared/published/sync-loop.ts'
import { failingSettings, parseConfiguration, type EnvoyProxySpec } from './configuration.ts'
import { domainOf, log, namespaceOf, ports } from './environment.ts'
import { containerPortOf, managedLabels, proxyObjects } from './infrastructure.ts'

const ownKind = (kind: string) => ({ group: 'gateway.envoyproxy.io', kind })
const policies = [
  'SecurityPolicy',
  'BackendTrafficPolicy',
  'ClientTrafficPolicy',
  'EnvoyExtensionPolicy',
  'EnvoyPatchPolicy',
].map(ownKind)
const [proxyKind, backendKind] = [ownKind('EnvoyProxy'), ownKind('Backend')]
const webhookPort = 9443
const addressesMax = 16

const messages = {
  'GatewayClass.Accepted': 'Valid GatewayClass',
  'Gateway.Accepted': 'The Gateway has been scheduled by Envoy Gateway',
  'Listener.Accepted': 'Listener has been successfully translated',
  'Listener.Programmed': 'Sending translated listener configuration to the data plane',
  'Listener.ResolvedRefs': 'Listener references have been resolved',
  'Route.Accepted': 'Route is accepted',
  'Route.ResolvedRefs': 'Resolved all the Object references for the Route',
}

function addressesOf(service: Service | undefined, nodes: readonly Node[]): Address[] {
  const ofType = (wanted: string): string[] =>
    nodes
      .flatMap(({ status }) => (hasCondition(status?.conditions, 'Ready') ? (status?.addresses ?? []) : []))
      .filter(({ type }) => type === wanted)
      .map(({ address }) => address)
  const { type, clusterIP } = service?.spec ?? {}
  if (type !== 'NodePort' && type !== 'ClusterIP') return loadBalancerAddresses(service)
  const values =
    type === 'ClusterIP' ? [clusterIP] : ofType('ExternalIP').length > 0 ? ofType('ExternalIP') : ofType('InternalIP')
  return values.slice(0, addressesMax).map((value) => ({ type: 'IPAddress', value }))
}

function stateOf(addresses: readonly Address[], deployment: Deployment | undefined): DataPlaneState {
  if (addresses.length === 0)
    return {
      addresses,
      problem: { reason: 'AddressNotAssigned', message: 'No addresses have been assigned to the Gateway' },
    }
  return deployment?.status?.availableReplicas
    ? { addresses }
    : { addresses, problem: { reason: 'NoResources', message: 'Envoy replicas unavailable' } }
}

async function writeOwnStatuses(controller: ProxyController, gateways: readonly ResolvedGateway[]): Promise<void> {
  await controller.writeStatuses<KubeObject & { status?: Conditions }>(backendKind, ({ status }, writer) => ({
    conditions: writer.write('Backend', status, [unless('Accepted', notSimulated('Backend'))]),
  }))
  type EnvoyProxy = KubeObject & { spec?: object; status?: { ancestors?: readonly Conditions[] } }
  await controller.writeStatuses<EnvoyProxy>(proxyKind, ({ spec, status }, writer) => {
    const problem = parametersProblem('EnvoyProxy', spec)
    const users = gateways.filter((each) => controller.parametersOf(each).includes(spec))
    // Only a refusal is reported, because older releases have no status for this kind.
    if (!problem && !status?.ancestors) return undefined
    const conditions = writer.write('EnvoyProxy', status?.ancestors?.[0], [unless('Accepted', problem)])
    return {
      ancestors: users.slice(0, addressesMax).map(({ gateway: { metadata } }) => ({
        ancestorRef: { group: gatewayGroup, kind: 'Gateway', namespace: metadata.namespace, name: metadata.name },
        conditions,
      })),
    }
  })
}

/** `envoy-gateway server`: runs an Envoy Deployment for each Gateway, and configures it. */
export function server(node: AddonNode, context: ProcessContext, configPath: string): Promise<number> {
  const text = configPath ? context.files.readText(context.path(configPath)) : 'kind: EnvoyGateway'
  const { configuration, notSimulated: settings } = parseConfiguration(text)
  settings.push(...unsimulatedFields('EnvoyProxy', configuration.envoyProxy).map(({ path }) => `envoyProxy.${path}`))
  const failing = settings.find((each) => failingSettings.test(each))
  const refusal = failing
    ? notSimulated(`Envoy Gateway's setting ${failing}`)
    : parametersProblem('EnvoyProxy', configuration.envoyProxy)
  for (const setting of settings)
    context.notSimulated(
      `Envoy Gateway's setting ${setting}`,
      refusal ? 'no listener is accepted' : 'it has no effect',
      { manual: extensionsManual },
    )
  node.warnNotSimulated(context.scope, 'envoy-gateway', settings)
  node.setIdleUsage(context, [3, 60])

  const namespace = namespaceOf(context)
  const { leaderElection, shutdownManager, proxyTopologyInjector } = configuration.provider?.kubernetes ?? {}
  const installation = {
    namespace,
    xdsServer: `envoy-gateway.${namespace}.svc.${domainOf(context)}.`,
    shutdownManagerImage: shutdownManager?.image ?? context.image,
  }
  const controller = new ProxyController(context, {
    name: 'envoy-gateway',
    config: { port: ports.xds },
    healthPort: 8081,
    lease: leaderElection?.disable ? undefined : { namespace, name: '5b9825d2.gateway.envoyproxy.io' },
    parameters: proxyKind,
  })
  const provisioner = new Provisioner(controller.client, controller.informers, {
    kinds: [serviceAccountKind, deploymentKind, serviceKind] as unknown as Kind[],
    namespace,
    labelSelector: formatSelector(selectorFromSet(managedLabels)),
    fieldManager: 'envoy-gateway',
    revertsChanges: false,
  })
  const nodes = controller.informers.of(nodeKind)
  const isReady = ({ status }: Node): boolean => hasCondition(status?.conditions, 'Ready')
  onAnyChange(provisioner.informers, controller.enqueue)
  nodes.onChange({
    deleted: controller.enqueue,
    updated: (now, old) => isReady(now) !== isReady(old) && controller.enqueue(),
  })
  context.serveHttp(ports.metrics, missingMetrics(context, 'Envoy Gateway'))
  // The injector only tells a proxy its zone, for policies that are not simulated. It allows every binding.
  if (!proxyTopologyInjector?.disabled) answerOn(context, webhookPort)
  log(context, 'INFO', 'provider', 'started', { runner: 'provider' })

  const deployments = new Map<string, Deployment | undefined>()
  return controller.run({
    controllerName: configuration.gateway?.controllerName ?? 'gateway.envoyproxy.io/gatewayclass-controller',
    policies,
    watches: [backendKind],
    messages,
    listenerProblem: () => refusal,
    async provision(gateways, tableOf) {
      const served = gateways.filter(({ isServed }) => isServed)
      controller.publish(
        new Map(served.map((each) => [keyOf(each.gateway), tableOf([each], ({ port }) => containerPortOf(port))])),
      )
      const objects = served.map((each) => {
        const [ofClass, own] = controller.parametersOf<EnvoyProxySpec>(each)
        const proxySettings = (own ?? ofClass ?? configuration.envoyProxy)?.provider?.kubernetes ?? {}
        return proxyObjects(installation, each.gateway, each.gatewayClass, listenerPorts(each), proxySettings)
      })
      await controller.provision(provisioner, objects.flat())
      await writeOwnStatuses(controller, gateways)
      deployments.clear()
      return new Map(
        objects.map(([, { metadata }, service], at) => {
          const uid = served[at]!.gateway.metadata.uid!
          deployments.set(uid, provisioner.get(deploymentKind, namespace, metadata.name))
          const addresses = addressesOf(provisioner.get(serviceKind, namespace, service.metadata.name), nodes.list())
          return [uid, stateOf(addresses, deployments.get(uid))]
        }),
      )
    },
    adjustStatus({ metadata }, status) {
      const { availableReplicas, replicas } = deployments.get(metadata.uid!)?.status ?? {}
      if (!availableReplicas) return status
      const message = `Address assigned to the Gateway, ${availableReplicas}/${replicas} envoy replicas available`
      const conditions = (status as Conditions).conditions?.map((each) =>
        each.type === 'Programmed' && each.status === 'True' ? { ...each, message } : each,
      )
      return { ...status, conditions }
    },
  })
}
