import { defaultRateLimits, rateLimitFlags } from '../../api/client/rate-limit.ts'
import { readFlags, type CommandLine, type FlagFiles } from '../../api/machinery/command-line.ts'
import { certificateAuthority } from './certificate-signing-request/authority.ts'
import { managerFlags } from './flag-names.ts'
import { defaultAutoscalerSettings } from './horizontal-pod-autoscaler/settings.ts'
import type { KubeControllerManagerOptions } from './kube-controller-manager.ts'
import { parseCidr } from '../../api/machinery/ip.ts'

/**
 * Applies a command line (without argv[0]) on top of `given`. A controller that needs a key is disabled
 * if its flag is missing. Throws upstream's error messages.
 */
export function managerSettings(
  given: KubeControllerManagerOptions,
  argv: readonly string[],
  files: FlagFiles,
): KubeControllerManagerOptions {
  const line = readFlags('kube-controller-manager', managerFlags, argv)
  for (const name of ['kubeconfig', 'authentication-kubeconfig', 'authorization-kubeconfig']) {
    const path = line.text(name)
    if (path !== undefined && !files.exists(path)) throw new Error(`stat ${path}: no such file or directory`)
  }
  const { rootCertificate: _root, signToken: _sign, certificateAuthority: _authority, ...others } = given
  return {
    ...others,
    ...tokenSigner(given, line, files),
    ...rootCertificate(given, line, files),
    ...authority(line, files),
    signingDurationMs: line.durationMs('cluster-signing-duration', given.signingDurationMs ?? 365 * 86_400_000),
    clusterCidr: clusterCidrOf(line),
    serviceCidrs: line.list('service-cluster-ip-range'),
    usesServiceAccounts: line.flag('use-service-account-credentials', false),
    nodeCidrMaskSize:
      line.number('node-cidr-mask-size-ipv4', line.number('node-cidr-mask-size', 0)) || given.nodeCidrMaskSize,
    allocateNodeCidrs: line.flag('allocate-node-cidrs', false),
    nodeMonitorGracePeriodMs: line.durationMs('node-monitor-grace-period', 50_000),
    nodeStartupGracePeriodMs: line.durationMs('node-startup-grace-period', 60_000),
    terminatedPodsMax: line.number('terminated-pod-gc-threshold', 12_500),
    controllers: line.list('controllers') ?? ['*'],
    leaderElect: line.flag('leader-elect', true),
    port: line.number('secure-port', 10_257),
    autoscaler: {
      syncMs: line.durationMs('horizontal-pod-autoscaler-sync-period', defaultAutoscalerSettings.syncMs),
      downscaleStabilizationMs: line.durationMs(
        'horizontal-pod-autoscaler-downscale-stabilization',
        defaultAutoscalerSettings.downscaleStabilizationMs,
      ),
      tolerance: line.number('horizontal-pod-autoscaler-tolerance', defaultAutoscalerSettings.tolerance),
      cpuInitializationMs: line.durationMs(
        'horizontal-pod-autoscaler-cpu-initialization-period',
        defaultAutoscalerSettings.cpuInitializationMs,
      ),
      initialReadinessMs: line.durationMs(
        'horizontal-pod-autoscaler-initial-readiness-delay',
        defaultAutoscalerSettings.initialReadinessMs,
      ),
    },
    workers: workersOf(line),
    rateLimit: rateLimitFlags((name) => line.text(name), defaultRateLimits['kube-controller-manager']),
  }
}

function clusterCidrOf(line: CommandLine): string {
  const cidrs = line.text('cluster-cidr')?.trim() ?? ''
  const invalid = cidrs.split(',').find((cidr) => !parseCidr(cidr))
  if (invalid !== undefined && line.flag('allocate-node-cidrs', false))
    throw new Error(`failed to parse cidr value:"${invalid}" with error:invalid CIDR address: ${invalid}`)
  return cidrs
}

/** The NAME in each controller's --concurrent-NAME-syncs flag. */
const concurrencyFlags: Readonly<Record<string, string>> = {
  'cronjob-controller': 'cron-job',
  'daemonset-controller': 'daemonset',
  'deployment-controller': 'deployment',
  'device-taint-eviction-controller': 'device-taint-eviction',
  'disruption-controller': 'disruption',
  'endpoints-controller': 'endpoint',
  'ephemeral-volume-controller': 'ephemeralvolume',
  'garbage-collector-controller': 'gc',
  'horizontal-pod-autoscaler-controller': 'horizontal-pod-autoscaler',
  'job-controller': 'job',
  'namespace-controller': 'namespace',
  'replicationcontroller-controller': 'rc',
  'replicaset-controller': 'replicaset',
  'resourcequota-controller': 'resource-quota',
  'resourceclaim-controller': 'resourceclaim',
  'endpointslice-controller': 'service-endpoint',
  'serviceaccount-token-controller': 'serviceaccount-token',
  'statefulset-controller': 'statefulset',
  'ttl-after-finished-controller': 'ttl-after-finished',
  'validatingadmissionpolicy-status-controller': 'validating-admission-policy-status',
}

function workersOf(line: CommandLine): Readonly<Record<string, number>> {
  return Object.fromEntries(
    Object.entries(concurrencyFlags).flatMap(([controller, what]) => {
      const name = `concurrent-${what}-syncs`
      return line.has(name) ? [[controller, line.number(name, 1)]] : []
    }),
  )
}

function tokenSigner(
  { signToken }: KubeControllerManagerOptions,
  line: CommandLine,
  files: FlagFiles,
): Pick<KubeControllerManagerOptions, 'signToken'> {
  const path = line.text('service-account-private-key-file')
  if (path === undefined || signToken === undefined) return {}
  if (!files.exists(path))
    throw new Error(`error reading key for service account token controller: open ${path}: no such file or directory`)
  return { signToken }
}

function rootCertificate(
  given: KubeControllerManagerOptions,
  line: CommandLine,
  files: FlagFiles,
): Pick<KubeControllerManagerOptions, 'rootCertificate'> {
  const path = line.text('root-ca-file')
  if (path === undefined) return { rootCertificate: given.rootCertificate }
  if (!files.exists(path))
    throw new Error(`error parsing root-ca-file at ${path}: open ${path}: no such file or directory`)
  return { rootCertificate: files.readText(path) }
}

function authority(line: CommandLine, files: FlagFiles): Pick<KubeControllerManagerOptions, 'certificateAuthority'> {
  const [certificate, key] = [line.text('cluster-signing-cert-file'), line.text('cluster-signing-key-file')]
  if (!certificate || !key) return {}
  for (const [what, path] of [
    ['cert', certificate],
    ['key', key],
  ] as const) {
    if (!files.exists(path))
      throw new Error(
        `failed to init kubernetes.io/kubelet-serving certificate controller: error reading CA ${what} file ${JSON.stringify(path)}: open ${path}: no such file or directory`,
      )
  }
  return {
    certificateAuthority: certificateAuthority({ certificate: files.readText(certificate), key: files.readText(key) }),
  }
}
