import { runtimeIdentities, type RuntimeIdentityName } from '../../node/runtime/identity.ts'
import type { ClusterSettings } from './environment.ts'
import { configuredRateLimit } from './rate-limits.ts'

export const kubeletConfigPath = '/var/lib/kubelet/config.yaml'
export const instanceConfigPath = '/var/lib/kubelet/instance-config.yaml'
export const kubeletFlagsPath = '/var/lib/kubelet/kubeadm-flags.env'

const runtimeEndpoint = (runtime: RuntimeIdentityName): string =>
  `unix://${runtimeIdentities[runtime].socketPath.replace(/^\/run/, '/var/run')}`

/** The content of instance-config.yaml, from which kubeadm takes the node's CRI socket whenever it writes config.yaml. */
export const instanceConfiguration = (runtime: RuntimeIdentityName): string =>
  `containerRuntimeEndpoint: "${runtimeEndpoint(runtime)}"\n`

/** The content of kubeadm-flags.env. */
export const kubeletEnvironment = (flags: readonly string[]): string =>
  `KUBELET_KUBEADM_ARGS=${JSON.stringify(flags.join(' '))}\n`

/** The configuration that kubeadm gives every kubelet of the cluster. */
export function kubeletConfiguration(
  spec: ClusterSettings,
  runtime: RuntimeIdentityName = spec.machines[0]!.containerRuntime,
): object {
  const rateLimit = configuredRateLimit(spec, 'kubelet')
  return {
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    authentication: {
      anonymous: { enabled: false },
      webhook: { cacheTTL: '0s', enabled: true },
      x509: { clientCAFile: '/etc/kubernetes/pki/ca.crt' },
    },
    authorization: { mode: 'Webhook', webhook: { cacheAuthorizedTTL: '0s', cacheUnauthorizedTTL: '0s' } },
    cgroupDriver: 'systemd',
    clusterDNS: [spec.dnsAddress],
    clusterDomain: spec.clusterDomain,
    containerRuntimeEndpoint: runtimeEndpoint(runtime),
    cpuManagerReconcilePeriod: '0s',
    crashLoopBackOff: {},
    evictionPressureTransitionPeriod: '0s',
    fileCheckFrequency: '0s',
    healthzBindAddress: '127.0.0.1',
    healthzPort: 10248,
    httpCheckFrequency: '0s',
    imageMaximumGCAge: '0s',
    imageMinimumGCAge: '0s',
    kind: 'KubeletConfiguration',
    ...(rateLimit && { kubeAPIBurst: rateLimit.burst, kubeAPIQPS: rateLimit.qps }),
    logging: {
      flushFrequency: 0,
      options: { json: { infoBufferSize: '0' }, text: { infoBufferSize: '0' } },
      verbosity: 0,
    },
    memorySwap: {},
    nodeStatusReportFrequency: '0s',
    nodeStatusUpdateFrequency: '0s',
    rotateCertificates: true,
    runtimeRequestTimeout: '0s',
    shutdownGracePeriod: '0s',
    shutdownGracePeriodCriticalPods: '0s',
    staticPodPath: '/etc/kubernetes/manifests',
    streamingConnectionIdleTimeout: '0s',
    syncFrequency: '0s',
    volumeStatsAggPeriod: '0s',
  }
}
