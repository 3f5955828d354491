import { formatYaml } from '../../api/machinery/codec/yaml-format.ts'
import type { ConfigMap } from '../../api/generated/types.ts'
import { defaultEtcdDataDir, withRateLimits, type Overrides } from './overrides.ts'
import type { ClusterSettings } from './environment.ts'
import { kubeletConfiguration } from './kubelet-config.ts'

interface Choices {
  readonly version: string
  readonly certSans: readonly string[]
  readonly overrides?: Overrides
}

const systemNamespace = 'kube-system'

/**
 * The ConfigMaps that kubeadm creates for joins and upgrades: kubeadm-config, kubelet-config, and the public
 * cluster-info with the endpoint and CA. The API server's bootstrap policy has their roles. `server` is the URL of the
 * control-plane endpoint, and `caCertificate` is PEM.
 */
export function kubeadmConfigMaps(
  spec: ClusterSettings,
  server: string,
  caCertificate: string,
  choices: Choices,
): ConfigMap[] {
  return [
    configMap(systemNamespace, 'kubeadm-config', {
      ClusterConfiguration: formatYaml(clusterConfiguration(spec, server, choices)),
    }),
    configMap(systemNamespace, 'kubelet-config', {
      kubelet: formatYaml({ ...kubeletConfiguration(spec), containerRuntimeEndpoint: '' }),
    }),
    configMap('kube-public', 'cluster-info', { kubeconfig: formatYaml(clusterInfo(server, caCertificate)) }),
  ]
}

function configMap(namespace: string, name: string, data: Readonly<Record<string, string>>): ConfigMap {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace }, data: { ...data } }
}

/** A kubeconfig without a user. A joining node supplies its own token. */
function clusterInfo(server: string, caCertificate: string): object {
  return {
    apiVersion: 'v1',
    clusters: [{ cluster: { 'certificate-authority-data': btoa(caCertificate), server }, name: '' }],
    contexts: null,
    'current-context': '',
    kind: 'Config',
    users: null,
  }
}

export function clusterConfiguration(
  spec: ClusterSettings,
  server: string,
  { version, certSans, overrides }: Choices,
): object {
  const { apiServer, controllerManager, scheduler, etcd } = withRateLimits(spec, overrides)
  return {
    apiServer: { ...(certSans.length > 0 && { certSANs: certSans }), ...apiServer },
    apiVersion: 'kubeadm.k8s.io/v1beta4',
    caCertificateValidityPeriod: '87600h0m0s',
    certificateValidityPeriod: '8760h0m0s',
    certificatesDir: '/etc/kubernetes/pki',
    clusterName: spec.name,
    ...(spec.loadBalancerAddress === undefined ? {} : { controlPlaneEndpoint: server.slice('https://'.length) }),
    controllerManager,
    dns: {},
    encryptionAlgorithm: 'ECDSA-P256',
    etcd: { local: { dataDir: defaultEtcdDataDir, ...etcd } },
    imageRepository: 'registry.k8s.io',
    kind: 'ClusterConfiguration',
    kubernetesVersion: version,
    networking: {
      dnsDomain: spec.clusterDomain,
      ...(spec.podCidr ? { podSubnet: spec.podCidr } : {}),
      serviceSubnet: spec.serviceCidr,
    },
    proxy: {},
    scheduler,
  }
}
