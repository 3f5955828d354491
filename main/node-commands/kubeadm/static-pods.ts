import { kubeadmReleases, type KubeadmRelease } from '../../api/machinery/kubeadm-releases.ts'
import { kubernetesVersion } from '../../api/machinery/kubernetes-version.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { nearestRelease, type Release } from '../../api/machinery/releases.ts'
import { rateLimitArguments } from './rate-limits.ts'
import type { ClusterSettings, NodeSettings } from './environment.ts'

interface ManifestChoices {
  readonly version?: string
  /** The release of the kubeadm that writes the manifests. */
  readonly kubeadm?: Release
  readonly etcdMembers?: readonly string[]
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
  }: ManifestChoices = {},
): Record<string, KubeObject> {
  return {
    'etcd.yaml': etcd(machine, etcdMembers, kubeadmReleases[kubeadm].etcd),
    'kube-apiserver.yaml': apiServer(spec, machine, version),
    'kube-controller-manager.yaml': controllerManager(spec, version, kubeadmReleases[kubeadm]),
    'kube-scheduler.yaml': scheduler(spec, version),
    ...(spec.cloud ? { 'cloud-controller-manager.yaml': cloudControllerManager(spec, version) } : {}),
  }
}

/** Preinstalled control-plane nodes join etcd in the spec's order. */
function earlierMembers(spec: ClusterSettings, machine: NodeSettings): readonly string[] {
  const controlPlanes = spec.machines.filter(({ role }) => role === 'control-plane')
  const position = controlPlanes.findIndex(({ name }) => name === machine.name)
  return controlPlanes.slice(0, Math.max(0, position)).map(({ name, address }) => `${name}=https://${address}:2380`)
}

interface ComponentFacts {
  readonly name: string
  readonly image: string
  readonly command: readonly string[]
  readonly cpu: string
  readonly memory?: string
  /** `ready` is absent for a component without a readiness probe. */
  readonly probe: {
    readonly host: string
    readonly port: number
    readonly live: string
    readonly ready?: string
    readonly start?: string
    readonly scheme: 'HTTP' | 'HTTPS'
  }
  readonly hostPaths: readonly {
    readonly name: string
    readonly path: string
    readonly file?: boolean
    readonly writable?: boolean
  }[]
  readonly annotations?: Readonly<Record<string, string>>
}

/** The hostPath volumes of Debian's CA certificates and the cluster's, sorted by name. */
const authorityPaths: ComponentFacts['hostPaths'] = [
  { name: 'ca-certs', path: '/etc/ssl/certs' },
  { name: 'etc-ca-certificates', path: '/etc/ca-certificates' },
  { name: 'k8s-certs', path: '/etc/kubernetes/pki' },
  { name: 'usr-local-share-ca-certificates', path: '/usr/local/share/ca-certificates' },
  { name: 'usr-share-ca-certificates', path: '/usr/share/ca-certificates' },
]

function staticPod(facts: ComponentFacts): KubeObject {
  const { host, port, live, ready, start = live, scheme } = facts.probe
  const httpGet = (path: string): object => ({ host, path, port: 'probe-port', scheme })
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: facts.name,
      namespace: 'kube-system',
      labels: { component: facts.name, tier: 'control-plane' },
      ...(facts.annotations ? { annotations: { ...facts.annotations } } : {}),
    },
    spec: {
      containers: [
        {
          name: facts.name,
          image: facts.image,
          imagePullPolicy: 'IfNotPresent',
          command: facts.command,
          ports: [{ containerPort: port, name: 'probe-port', protocol: 'TCP' }],
          resources: { requests: { cpu: facts.cpu, ...(facts.memory ? { memory: facts.memory } : {}) } },
          startupProbe: {
            httpGet: httpGet(start),
            failureThreshold: 24,
            initialDelaySeconds: 10,
            periodSeconds: 10,
            timeoutSeconds: 15,
          },
          livenessProbe: {
            httpGet: httpGet(live),
            failureThreshold: 8,
            initialDelaySeconds: 10,
            periodSeconds: 10,
            timeoutSeconds: 15,
          },
          ...(ready === undefined
            ? {}
            : {
                readinessProbe: { httpGet: httpGet(ready), failureThreshold: 3, periodSeconds: 1, timeoutSeconds: 15 },
              }),
          volumeMounts: facts.hostPaths.map(({ name, path, writable }) => ({
            name,
            mountPath: path,
            ...(writable ? {} : { readOnly: true }),
          })),
        },
      ],
      hostNetwork: true,
      priority: 2000001000,
      priorityClassName: 'system-node-critical',
      securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
      volumes: facts.hostPaths
        .map(({ name, path, file }) => ({
          name,
          hostPath: { path, type: file ? 'FileOrCreate' : 'DirectoryOrCreate' },
        }))
        .sort((a, b) => (a.name < b.name ? -1 : 1)),
    },
    status: {},
  } as KubeObject
}

/** `members` are the existing etcd members, each as `NAME=PEER_URL`. */
function etcd(machine: NodeSettings, members: readonly string[], tag: string): KubeObject {
  const client = `https://${machine.address}:2379`
  const peer = `https://${machine.address}:2380`
  return staticPod({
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
      '--data-dir=/var/lib/etcd',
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
      { name: 'etcd-data', path: '/var/lib/etcd', writable: true },
      { name: 'etcd-certs', path: '/etc/kubernetes/pki/etcd', writable: true },
    ],
  })
}

function apiServer(spec: ClusterSettings, machine: NodeSettings, version: string): KubeObject {
  return staticPod({
    name: 'kube-apiserver',
    image: `registry.k8s.io/kube-apiserver:${version}`,
    cpu: '250m',
    annotations: { 'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint': `${machine.address}:6443` },
    command: [
      'kube-apiserver',
      `--advertise-address=${machine.address}`,
      '--allow-privileged=true',
      '--authorization-mode=Node,RBAC',
      '--client-ca-file=/etc/kubernetes/pki/ca.crt',
      '--enable-admission-plugins=NodeRestriction',
      '--enable-bootstrap-token-auth=true',
      '--etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt',
      '--etcd-certfile=/etc/kubernetes/pki/apiserver-etcd-client.crt',
      '--etcd-keyfile=/etc/kubernetes/pki/apiserver-etcd-client.key',
      '--etcd-servers=https://127.0.0.1:2379',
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
  })
}

const asFlags = (extraArgs: readonly { name: string; value: string }[]): string[] =>
  extraArgs.map(({ name, value }) => `--${name}=${value}`)

const flexVolumePath = {
  name: 'flexvolume-dir',
  path: '/usr/libexec/kubernetes/kubelet-plugins/volume/exec',
  writable: true,
}

function controllerManager(spec: ClusterSettings, version: string, kubeadm: KubeadmRelease): KubeObject {
  return staticPod({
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
      '--cluster-signing-cert-file=/etc/kubernetes/pki/ca.crt',
      '--cluster-signing-key-file=/etc/kubernetes/pki/ca.key',
      '--controllers=*,bootstrapsigner,tokencleaner',
      ...asFlags(rateLimitArguments(spec, 'kube-controller-manager')),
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
  })
}

function scheduler(spec: ClusterSettings, version: string): KubeObject {
  return staticPod({
    name: 'kube-scheduler',
    image: `registry.k8s.io/kube-scheduler:${version}`,
    cpu: '100m',
    command: [
      'kube-scheduler',
      '--authentication-kubeconfig=/etc/kubernetes/scheduler.conf',
      '--authorization-kubeconfig=/etc/kubernetes/scheduler.conf',
      '--bind-address=127.0.0.1',
      ...asFlags(rateLimitArguments(spec, 'kube-scheduler')),
      '--kubeconfig=/etc/kubernetes/scheduler.conf',
      '--leader-elect=true',
    ],
    probe: { host: '127.0.0.1', port: 10259, live: '/livez', ready: '/readyz', scheme: 'HTTPS' },
    hostPaths: [{ name: 'kubeconfig', path: '/etc/kubernetes/scheduler.conf', file: true }],
  })
}

function cloudControllerManager(spec: ClusterSettings, version: string): KubeObject {
  return staticPod({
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
      ...asFlags(rateLimitArguments(spec, 'cloud-controller-manager')),
      '--kubeconfig=/etc/kubernetes/cloud-controller-manager.conf',
      '--leader-elect=true',
    ],
    probe: { host: '127.0.0.1', port: 10258, live: '/healthz', ready: '/healthz', scheme: 'HTTPS' },
    hostPaths: [{ name: 'kubeconfig', path: '/etc/kubernetes/cloud-controller-manager.conf', file: true }],
  })
}
