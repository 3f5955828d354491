/** Well-known resource types and plugins that a cluster lacks until they are installed. They are not typos. */
import { ifInstalled } from '../../../kernel/host-advice.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, plain } from './advice.ts'
import type { ClusterState } from './cluster-state.ts'

export interface Project {
  readonly name: string
  /** Its API groups end with this. */
  readonly domain: string
  /** Its kinds, each with its short names after slashes. Those of two letters are left out, as likelier typos. */
  readonly kinds: string
  /** The add-on that installs it. */
  readonly addon?: string
  /** Its controllers run here, if the user installs them. */
  readonly isSimulated?: boolean
}

/** A name that several projects use belongs to the first. */
export const projects: readonly Project[] = [
  {
    name: 'the Gateway API',
    domain: 'gateway.networking.k8s.io',
    kinds: `BackendTLSPolicy/btlspolicy Gateway/gtw GatewayClass GRPCRoute HTTPRoute ListenerSet/lset
      ReferenceGrant/refgrant TCPRoute TLSRoute UDPRoute`,
    addon: 'gateway-api',
  },
  {
    name: 'the snapshot controller',
    domain: 'snapshot.storage.k8s.io',
    kinds: 'VolumeSnapshot VolumeSnapshotClass/vsclass VolumeSnapshotContent/vsc',
    addon: 'volume-snapshots',
  },
  {
    name: 'MetalLB',
    domain: 'metallb.io',
    kinds: 'BFDProfile BGPAdvertisement BGPPeer Community IPAddressPool L2Advertisement',
    addon: 'load-balancer',
  },
  {
    name: 'cert-manager',
    domain: 'cert-manager.io',
    kinds: 'Certificate/cert/certs CertificateRequest Challenge ClusterIssuer/ciss Issuer/iss Order',
    isSimulated: true,
  },
  {
    name: 'Calico',
    domain: 'projectcalico.org',
    kinds: 'FelixConfiguration GlobalNetworkPolicy IPPool',
    isSimulated: true,
  },
  {
    name: 'Traefik',
    domain: 'traefik.io',
    kinds: 'IngressRoute IngressRouteTCP Middleware TraefikService',
    isSimulated: true,
  },
  {
    name: 'Envoy Gateway',
    domain: 'gateway.envoyproxy.io',
    kinds: 'BackendTrafficPolicy ClientTrafficPolicy EnvoyProxy SecurityPolicy',
    isSimulated: true,
  },
  {
    name: 'NGINX Gateway Fabric',
    domain: 'gateway.nginx.org',
    kinds: 'ClientSettingsPolicy NginxGateway NginxProxy',
    isSimulated: true,
  },
  { name: 'Argo', domain: 'argoproj.io', kinds: 'Application ApplicationSet AppProject Workflow' },
  { name: 'Cilium', domain: 'cilium.io', kinds: 'CiliumClusterwideNetworkPolicy/ccnp CiliumNetworkPolicy/cnp' },
  { name: 'External Secrets', domain: 'external-secrets.io', kinds: 'ClusterSecretStore ExternalSecret SecretStore' },
  { name: 'Flux', domain: 'fluxcd.io', kinds: 'GitRepository HelmRelease HelmRepository Kustomization' },
  { name: 'Gatekeeper', domain: 'gatekeeper.sh', kinds: 'ConstraintTemplate' },
  {
    name: 'Istio',
    domain: 'istio.io',
    kinds: 'AuthorizationPolicy DestinationRule PeerAuthentication ServiceEntry VirtualService',
  },
  { name: 'KEDA', domain: 'keda.sh', kinds: 'ScaledJob ScaledObject' },
  { name: 'Knative', domain: 'knative.dev', kinds: '' },
  { name: 'Kyverno', domain: 'kyverno.io', kinds: 'ClusterPolicy/cpol' },
  { name: 'OpenShift', domain: 'openshift.io', kinds: 'BuildConfig DeploymentConfig ImageStream Project Route' },
  {
    name: 'the Prometheus Operator',
    domain: 'monitoring.coreos.com',
    kinds: 'Alertmanager PodMonitor Prometheus PrometheusRule ServiceMonitor',
  },
  { name: 'Sealed Secrets', domain: 'bitnami.com', kinds: 'SealedSecret' },
  { name: 'the Tigera operator', domain: 'tigera.io', kinds: 'Installation TigeraStatus' },
  { name: 'the Vertical Pod Autoscaler', domain: 'autoscaling.k8s.io', kinds: 'VerticalPodAutoscaler/vpa' },
]

const owns = ({ domain }: Project, group: string): boolean => `.${group}`.endsWith(`.${domain}`)

function namesIn({ kinds }: Project): string[] {
  return (kinds.toLowerCase().match(/\S+/g) ?? []).flatMap((entry) => {
    const [kind = '', ...shortNames] = entry.split('/')
    return [kind, `${kind.replace(/(?<![aeiou])y$/, 'ie').replace(/s$/, 'se')}s`, ...shortNames]
  })
}

/** Says where a type comes from, and how to get it. Returns undefined if the cluster has some of the project's types. */
function remedy(cluster: ClusterState, project: Project | undefined): Prose | undefined {
  if (!project || cluster.resources.some(({ group }) => owns(project, group))) return undefined
  const origin = `It comes with ${project.name}`
  if (project.addon) return prose`${origin}. To install it, enable the add-on ${code(project.addon)} in Settings`
  return project.isSimulated
    ? `${origin}, which you can install from its published manifest or chart`
    : `${origin}, which is not installed. Orrery does not simulate its controllers`
}

const removedPolicy = 'It was removed in Kubernetes 1.25. Use Pod Security admission instead'

/** Explains a type as kubectl takes it, such as `certificates` or `issuers.cert-manager.io`, if it is well known. */
export function missingType(cluster: ClusterState, typed: string): Prose | undefined {
  const [name = '', ...parts] = typed.toLowerCase().split('.')
  if (/^(?:psp|podsecuritypolic(?:y|ies))$/.test(name)) return removedPolicy
  const group = parts.join('.')
  return remedy(
    cluster,
    projects.find((project) => (group ? owns(project, group) : namesIn(project).includes(name))),
  )
}

export function missingKind(cluster: ClusterState, apiVersion: string, kind: string): Prose | undefined {
  if (kind === 'PodSecurityPolicy') return removedPolicy
  return remedy(
    cluster,
    projects.find((project) => owns(project, apiVersion.split('/')[0] ?? '')),
  )
}

/** By tool: names of plugins, and the built-in command that comes closest. */
const plugins: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  kubectl: {
    ctx: 'kubectl config use-context',
    ns: 'kubectl config set-context --current --namespace',
    'access-matrix rbac-lookup rbac-tool rolesum who-can': 'kubectl auth can-i --list',
    'node-shell': 'kubectl debug node/NAME',
    'stern tail': 'kubectl logs -f -l SELECTOR',
    'resource-capacity view-allocations': 'kubectl describe nodes',
    'argo cert-manager cnpg convert deprecations df-pv get-all ingress-nginx krew kyverno neat oidc-login': '',
    'score sniff tree view-secret virt': '',
  },
  helm: { 'cm-push dashboard diff mapkubeapis s3 secrets unittest': '' },
}

/** Explains a command that is a well-known plugin. */
export function missingPlugin(tool: string, word: string): Prose | undefined {
  const instead = Object.entries(plugins[tool] ?? {}).find(([names]) => names.split(' ').includes(word))?.[1]
  if (instead === undefined) return undefined
  const problem = prose`${code(word)} is a ${plain(tool)} plugin, which is not installed on this node`
  const remedy = instead
    ? prose`Use ${code(instead)} instead`
    : ifInstalled('Install it on your computer, and run it in a "This computer" tab')
  return remedy ? prose`${problem}. ${remedy}` : problem
}
