/** The objects that run one Gateway's nginx pods, with NGINX Gateway Fabric's names and labels. */
import type {
  ConfigMap,
  Deployment,
  ResourceRequirements,
  Secret,
  Service,
  ServiceSpec,
} from '../../api/generated/types.ts'
import { keyOf, type KubeObject } from '../../api/machinery/object.ts'
import { sha256 } from '../../api/machinery/sha256.ts'
import type { Gateway } from '../shared/gateway/kinds.ts'

/** The simulated part of an NginxProxy's `spec.kubernetes`. */
export interface ProxySettings {
  readonly service?: Pick<
    ServiceSpec,
    'type' | 'externalTrafficPolicy' | 'loadBalancerClass' | 'loadBalancerIP' | 'loadBalancerSourceRanges'
  > & {
    readonly nodePorts?: readonly { readonly port: number; readonly listenerPort: number }[]
  }
  readonly deployment?: {
    readonly replicas?: number
    readonly container?: {
      readonly image?: {
        readonly repository?: string
        readonly tag?: string
        readonly pullPolicy?: 'Always' | 'IfNotPresent' | 'Never'
      }
      readonly resources?: ResourceRequirements
    }
  }
}

export interface Installation {
  /** The Helm release. */
  readonly instance: string
  readonly gatewayClass: string
  /** The controller's own image and its version. */
  readonly image: string
  readonly version: string
  /** The name of the controller's Service. */
  readonly server: string
  readonly agentSecret: string
}

export const agentConfigPath = '/etc/nginx-agent/nginx-agent.conf'
export const agentPort = 8443
/** Where release 1's controller configures the nginx in its pod. The real one writes files to a shared volume. */
export const sidecar = { address: '127.0.0.1', port: 61_000, name: 'sidecar' }
export const readinessPort = 8081
export const metricsPort = 9113
const nameMax = 63

/** Joins two names, and shortens the first if the result would be too long for a Service. */
export function joinNames(name: string, suffix: string): string {
  const full = `${name}-${suffix}`
  if (full.length <= nameMax) return full
  const hash = sha256(new TextEncoder().encode(full)).slice(0, 8)
  return `${name.slice(0, Math.max(0, nameMax - 10 - suffix.length)).replace(/-+$/, '')}-${hash}-${suffix}`
}

export function managedLabels({ instance, gatewayClass }: Installation): Record<string, string> {
  return { 'app.kubernetes.io/instance': instance, 'app.kubernetes.io/managed-by': joinNames(instance, gatewayClass) }
}

const securityContext = {
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'] },
  readOnlyRootFilesystem: true,
  runAsGroup: 1001,
  runAsUser: 101,
  seccompProfile: { type: 'RuntimeDefault' as const },
}

/** `agentTls` is the controller's Secret, which each Gateway's namespace gets a copy of. */
export function proxyObjects(
  installation: Installation,
  gateway: Gateway,
  listenerPorts: readonly number[],
  { deployment = {}, service = {} }: ProxySettings,
  agentTls: Secret | undefined,
): KubeObject[] {
  const name = joinNames(gateway.metadata.name, installation.gatewayClass)
  const selector = {
    ...managedLabels(installation),
    'app.kubernetes.io/name': name,
    ...(gateway.metadata.name.length > nameMax
      ? {}
      : { 'gateway.networking.k8s.io/gateway-name': gateway.metadata.name }),
  }
  const labels = { ...gateway.spec.infrastructure?.labels, ...selector }
  const { annotations } = gateway.spec.infrastructure ?? {}
  const owner = {
    apiVersion: 'gateway.networking.k8s.io/v1',
    kind: 'Gateway',
    name: gateway.metadata.name,
    uid: gateway.metadata.uid!,
    controller: true,
    blockOwnerDeletion: true,
  }
  const metadata = { name, namespace: gateway.metadata.namespace, labels, annotations, ownerReferences: [owner] }
  const secretName = joinNames(name, installation.agentSecret)
  const configName = joinNames(name, 'agent-config')
  const { image = {}, resources } = deployment.container ?? {}
  const {
    repository = 'ghcr.io/nginx/nginx-gateway-fabric/nginx',
    tag = installation.version,
    pullPolicy = 'IfNotPresent',
  } = image
  const {
    type = 'LoadBalancer',
    externalTrafficPolicy = 'Local',
    nodePorts,
    loadBalancerClass,
    loadBalancerIP,
    loadBalancerSourceRanges,
  } = service
  const ports = listenerPorts.toSorted((a, b) => a - b)
  const agentFolder = { name: 'nginx-agent', mountPath: '/etc/nginx-agent' }
  const secret: Secret[] = agentTls
    ? [
        {
          apiVersion: 'v1',
          kind: 'Secret',
          metadata: { ...metadata, name: secretName },
          type: agentTls.type,
          data: agentTls.data,
        },
      ]
    : []
  const config: ConfigMap = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { ...metadata, name: configName },
    data: {
      'nginx-agent.conf': `command:\n  server:\n    host: ${installation.server}\n    port: 443\nlabels:\n  owner-name: ${keyOf(gateway)}\n`,
    },
  }
  const exposure: Service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata,
    spec: {
      type,
      ...(type === 'ClusterIP' ? {} : { externalTrafficPolicy }),
      ...(type === 'LoadBalancer' ? { loadBalancerClass, loadBalancerIP, loadBalancerSourceRanges } : {}),
      selector,
      ports: ports.map((port) => ({
        name: `port-${port}`,
        port,
        protocol: 'TCP',
        targetPort: port,
        nodePort: type === 'ClusterIP' ? undefined : nodePorts?.find(({ listenerPort }) => listenerPort === port)?.port,
      })),
    },
  }
  const workload: Deployment = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata,
    spec: {
      replicas: deployment.replicas,
      selector: { matchLabels: selector },
      template: {
        metadata: {
          labels,
          annotations: { ...annotations, 'prometheus.io/port': String(metricsPort), 'prometheus.io/scrape': 'true' },
        },
        spec: {
          serviceAccountName: name,
          automountServiceAccountToken: true,
          securityContext: {
            fsGroup: 1001,
            runAsNonRoot: true,
            sysctls: [{ name: 'net.ipv4.ip_unprivileged_port_start', value: '0' }],
          },
          initContainers: [
            {
              name: 'init',
              image: installation.image,
              imagePullPolicy: pullPolicy,
              command: [
                '/usr/bin/gateway',
                'initialize',
                '--source',
                '/agent/nginx-agent.conf',
                '--destination',
                agentFolder.mountPath,
              ],
              securityContext,
              volumeMounts: [{ name: 'nginx-agent-config', mountPath: '/agent' }, agentFolder],
            },
          ],
          containers: [
            {
              name: 'nginx',
              image: `${repository}:${tag}`,
              imagePullPolicy: pullPolicy,
              ports: [
                ...ports.map((port) => ({ name: `port-${port}`, containerPort: port })),
                { name: 'metrics', containerPort: metricsPort },
              ],
              readinessProbe: { httpGet: { path: '/readyz', port: readinessPort }, initialDelaySeconds: 3 },
              resources,
              securityContext,
              volumeMounts: [agentFolder, { name: 'nginx-agent-tls', mountPath: '/var/run/secrets/ngf' }],
            },
          ],
          volumes: [
            { name: 'nginx-agent', emptyDir: {} },
            { name: 'nginx-agent-config', configMap: { name: configName } },
            { name: 'nginx-agent-tls', secret: { secretName } },
          ],
        },
      },
    },
  }
  const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata, automountServiceAccountToken: false }
  return [...secret, config, account, exposure, workload]
}
