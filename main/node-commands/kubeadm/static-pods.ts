import { kubeadmReleases, type KubeadmRelease } from '../../api/machinery/kubeadm-releases.ts'
import { kubernetesVersion } from '../../api/machinery/kubernetes-version.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { nearestRelease, type Release } from '../../api/machinery/releases.ts'
import { componentPod, type ComponentFacts } from './component-pod.ts'
import {
  argumentOf,
  defaultEtcdDataDir,
  mergeFlags,
  withRateLimits,
  type ComponentOverrides,
  type Overrides,
} from './overrides.ts'
import { rateLimitArguments } from './rate-limits.ts'
import type { ClusterSettings, NodeSettings } from './environment.ts'

interface ManifestChoices {
  readonly version?: string
  /** The release of the kubeadm that writes the manifests. */
  readonly kubeadm?: Release
  readonly etcdMembers?: readonly string[]
  readonly overrides?: Overrides | undefined
  /** The node has ca.crt without its key, so the controller manager signs no certificates. */
  readonly hasExternalCa?: boolean
}

/**
 * The static pod manifests that kubeadm writes to /etc/kubernetes/manifests on a control-plane node, by file name. The
 * kubelet runs them without an API server, which bootstraps the control plane.
 */
export function controlPlaneManifests(
  spec: ClusterSettings,
  machine: NodeSettings,
  {
    version = spec.kubernetesVersion ?? kubernetesVersion,
    kubeadm = nearestRelease(version),
    etcdMembers = earlierMembers(spec, machine),
    overrides: given,
    hasExternalCa = false,
  }: ManifestChoices = {},
): Record<string, KubeObject> {
  const release = kubeadmReleases[kubeadm]
  const overrides = withRateLimits(spec, given)
  const pod = (facts: ComponentFacts, own?: ComponentOverrides): KubeObject => componentPod(facts, release, own)
  return {
    'etcd.yaml': pod(etcd(machine, etcdMembers, release.etcd, overrides.etcd?.dataDir), overrides.etcd),
    'kube-apiserver.yaml': pod(apiServer(spec, machine, version, overrides), overrides.apiServer),
    'kube-controller-manager.yaml': pod(
      controllerManager(spec, version, release, hasExternalCa),
      overrides.controllerManager,
    ),
    'kube-scheduler.yaml': pod(scheduler(version), overrides.scheduler),
    ...(spec.cloud ? { 'cloud-controller-manager.yaml': pod(cloudControllerManager(spec, version)) } : {}),
  }
}

/** Preinstalled control-plane nodes join etcd in the spec's order. */
function earlierMembers(spec: ClusterSettings, machine: NodeSettings): readonly string[] {
  const controlPlanes = spec.machines.filter(({ role }) => role === 'control-plane')
  const position = controlPlanes.findIndex(({ name }) => name === machine.name)
  return controlPlanes.slice(0, Math.max(0, position)).map(({ name, address }) => `${name}=https://${address}:2380`)
}

/** The hostPath volumes of Debian's CA certificates and the cluster's, sorted by name. */
const authorityPaths: ComponentFacts['hostPaths'] = [
  { name: 'ca-certs', path: '/etc/ssl/certs' },
  { name: 'etc-ca-certificates', path: '/etc/ca-certificates' },
  { name: 'k8s-certs', path: '/etc/kubernetes/pki' },
  { name: 'usr-local-share-ca-certificates', path: '/usr/local/share/ca-certificates' },
  { name: 'usr-share-ca-certificates', path: '/usr/share/ca-certificates' },
]

/** `members` are the existing etcd members, each as `NAME=PEER_URL`. */
function etcd(
  machine: NodeSettings,
  members: readonly string[],
  tag: string,
  dataDir = defaultEtcdDataDir,
): ComponentFacts {
  const client = `https://${machine.address}:2379`
  const peer = `https://${machine.address}:2380`
  return {
    name: 'etcd',
    image: `registry.k8s.io/etcd:${tag}`,
    cpu: '100m',
    memory: '100Mi',
    annotations: { 'kubeadm.kubernetes.io/etcd.advertise-client-urls': client },
    command: [
      'etcd',
      `--advertise-client-urls=${client}`,
      '--cert-file=/etc/kubernetes/pki/etcd/server.crt',
      '--client-cert-auth=true',
      `--data-dir=${dataDir}`,
      '--feature-gates=InitialCorruptCheck=true',
      `--initial-advertise-peer-urls=${peer}`,
      `--initial-cluster=${[...members, `${machine.name}=${peer}`].join()}`,
      ...(members.length > 0 ? ['--initial-cluster-state=existing'] : []),
      '--key-file=/etc/kubernetes/pki/etcd/server.key',
      `--listen-client-urls=https://127.0.0.1:2379,${client}`,
      '--listen-metrics-urls=http://127.0.0.1:2381',
      `--listen-peer-urls=${peer}`,
      `--name=${machine.name}`,
      '--peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt',
      '--peer-client-cert-auth=true',
      '--peer-key-file=/etc/kubernetes/pki/etcd/peer.key',
      '--peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt',
      '--snapshot-count=10000',
      '--trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt',
      '--watch-progress-notify-interval=5s',
    ],
    probe: { host: '127.0.0.1', port: 2381, live: '/livez', ready: '/readyz', start: '/readyz', scheme: 'HTTP' },
    hostPaths: [
      { name: 'etcd-data', path: dataDir, writable: true },
      { name: 'etcd-certs', path: '/etc/kubernetes/pki/etcd', writable: true },
    ],
  }
}

function apiServer(
  spec: ClusterSettings,
  machine: NodeSettings,
  version: string,
  overrides: Overrides,
): ComponentFacts {
  return {
    name: 'kube-apiserver',
    image: `registry.k8s.io/kube-apiserver:${version}`,
    cpu: '250m',
    annotations: { 'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint': `${machine.address}:6443` },
    command: [
      'kube-apiserver',
      `--advertise-address=${machine.address}`,
      '--allow-privileged=true',
      ...(argumentOf(overrides.apiServer, 'authorization-config') === undefined
        ? ['--authorization-mode=Node,RBAC']
        : []),
      '--client-ca-file=/etc/kubernetes/pki/ca.crt',
      '--enable-admission-plugins=NodeRestriction',
      '--enable-bootstrap-token-auth=true',
      '--etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt',
      '--etcd-certfile=/etc/kubernetes/pki/apiserver-etcd-client.crt',
      '--etcd-keyfile=/etc/kubernetes/pki/apiserver-etcd-client.key',
      `--etcd-servers=${argumentOf(overrides.etcd, 'advertise-client-urls') ?? 'https://127.0.0.1:2379'}`,
      '--kubelet-client-certificate=/etc/kubernetes/pki/apiserver-kubelet-client.crt',
      '--kubelet-client-key=/etc/kubernetes/pki/apiserver-kubelet-client.key',
      '--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname',
      '--proxy-client-cert-file=/etc/kubernetes/pki/front-proxy-client.crt',
      '--proxy-client-key-file=/etc/kubernetes/pki/front-proxy-client.key',
      '--requestheader-allowed-names=front-proxy-client',
      '--requestheader-client-ca-file=/etc/kubernetes/pki/front-proxy-ca.crt',
      '--requestheader-extra-headers-prefix=X-Remote-Extra-',
      '--requestheader-group-headers=X-Remote-Group',
      '--requestheader-username-headers=X-Remote-User',
      '--secure-port=6443',
      '--service-account-issuer=https://kubernetes.default.svc.cluster.local',
      '--service-account-key-file=/etc/kubernetes/pki/sa.pub',
      '--service-account-signing-key-file=/etc/kubernetes/pki/sa.key',
      `--service-cluster-ip-range=${spec.serviceCidr}`,
      '--tls-cert-file=/etc/kubernetes/pki/apiserver.crt',
      '--tls-private-key-file=/etc/kubernetes/pki/apiserver.key',
    ],
    probe: { host: machine.address, port: 6443, live: '/livez', ready: '/readyz', scheme: 'HTTPS' },
    hostPaths: authorityPaths,
  }
}

const flexVolumePath = {
  name: 'flexvolume-dir',
  path: '/usr/libexec/kubernetes/kubelet-plugins/volume/exec',
  writable: true,
}

function controllerManager(
  spec: ClusterSettings,
  version: string,
  kubeadm: KubeadmRelease,
  hasExternalCa: boolean,
): ComponentFacts {
  return {
    name: 'kube-controller-manager',
    image: `registry.k8s.io/kube-controller-manager:${version}`,
    cpu: '200m',
    command: [
      'kube-controller-manager',
      ...(spec.podCidr ? ['--allocate-node-cidrs=true'] : []),
      '--authentication-kubeconfig=/etc/kubernetes/controller-manager.conf',
      '--authorization-kubeconfig=/etc/kubernetes/controller-manager.conf',
      '--bind-address=127.0.0.1',
      '--client-ca-file=/etc/kubernetes/pki/ca.crt',
      ...(spec.cloud ? ['--cloud-provider=external'] : []),
      ...(spec.podCidr ? [`--cluster-cidr=${spec.podCidr}`] : []),
      `--cluster-name=${spec.name}`,
      `--cluster-signing-cert-file=${hasExternalCa ? '' : '/etc/kubernetes/pki/ca.crt'}`,
      `--cluster-signing-key-file=${hasExternalCa ? '' : '/etc/kubernetes/pki/ca.key'}`,
      '--controllers=*,bootstrapsigner,tokencleaner',
      '--kubeconfig=/etc/kubernetes/controller-manager.conf',
      '--leader-elect=true',
      '--requestheader-client-ca-file=/etc/kubernetes/pki/front-proxy-ca.crt',
      '--root-ca-file=/etc/kubernetes/pki/ca.crt',
      '--service-account-private-key-file=/etc/kubernetes/pki/sa.key',
      `--service-cluster-ip-range=${spec.serviceCidr}`,
      '--use-service-account-credentials=true',
    ],
    probe: { host: '127.0.0.1', port: 10257, live: '/healthz', scheme: 'HTTPS' },
    hostPaths: [
      ...authorityPaths.slice(0, 2),
      ...(kubeadm.mountsFlexVolumes ? [flexVolumePath] : []),
      authorityPaths[2]!,
      { name: 'kubeconfig', path: '/etc/kubernetes/controller-manager.conf', file: true },
      ...authorityPaths.slice(3),
    ],
  }
}

function scheduler(version: string): ComponentFacts {
  return {
    name: 'kube-scheduler',
    image: `registry.k8s.io/kube-scheduler:${version}`,
    cpu: '100m',
    command: [
      'kube-scheduler',
      '--authentication-kubeconfig=/etc/kubernetes/scheduler.conf',
      '--authorization-kubeconfig=/etc/kubernetes/scheduler.conf',
      '--bind-address=127.0.0.1',
      '--kubeconfig=/etc/kubernetes/scheduler.conf',
      '--leader-elect=true',
    ],
    probe: { host: '127.0.0.1', port: 10259, live: '/livez', ready: '/readyz', scheme: 'HTTPS' },
    hostPaths: [{ name: 'kubeconfig', path: '/etc/kubernetes/scheduler.conf', file: true }],
  }
}

function cloudControllerManager(spec: ClusterSettings, version: string): ComponentFacts {
  return {
    name: 'cloud-controller-manager',
    image: `registry.k8s.io/cloud-controller-manager:${version}`,
    cpu: '100m',
    command: [
      'cloud-controller-manager',
      '--authentication-kubeconfig=/etc/kubernetes/cloud-controller-manager.conf',
      '--bind-address=127.0.0.1',
      '--cloud-provider=orrery',
      `--cluster-cidr=${spec.podCidr}`,
      `--cluster-name=${spec.name}`,
      '--configure-cloud-routes=true',
      ...mergeFlags([], rateLimitArguments(spec, 'cloud-controller-manager'), false),
      '--kubeconfig=/etc/kubernetes/cloud-controller-manager.conf',
      '--leader-elect=true',
    ],
    probe: { host: '127.0.0.1', port: 10258, live: '/healthz', ready: '/healthz', scheme: 'HTTPS' },
    hostPaths: [{ name: 'kubeconfig', path: '/etc/kubernetes/cloud-controller-manager.conf', file: true }],
  }
}
