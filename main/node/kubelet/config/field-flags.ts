import { parseBool } from '../../../api/machinery/go-strconv.ts'
import { pathFields } from './config-file.ts'
import { resolved } from './files.ts'
import { rateLimitFields } from './rate-limits.ts'

/** Flags that override a configuration field, and the format of each flag's value. */
const fieldFlags: Readonly<
  Record<string, readonly [field: string, kind: '<' | '=' | 'number' | 'text' | 'bool' | 'list']>
> = {
  address: ['address', 'text'],
  port: ['port', 'number'],
  'enable-server': ['enableServer', 'bool'],
  'healthz-bind-address': ['healthzBindAddress', 'text'],
  'healthz-port': ['healthzPort', 'number'],
  'allowed-unsafe-sysctls': ['allowedUnsafeSysctls', 'list'],
  'cgroup-driver': ['cgroupDriver', 'text'],
  'cluster-dns': ['clusterDNS', 'list'],
  'cluster-domain': ['clusterDomain', 'text'],
  'container-runtime-endpoint': ['containerRuntimeEndpoint', 'text'],
  'runtime-request-timeout': ['runtimeRequestTimeout', 'text'],
  'pod-cidr': ['podCIDR', 'text'],
  'pod-manifest-path': ['staticPodPath', 'text'],
  'provider-id': ['providerID', 'text'],
  'register-node': ['registerNode', 'bool'],
  'rotate-certificates': ['rotateCertificates', 'bool'],
  'rotate-server-certificates': ['serverTLSBootstrap', 'bool'],
  'eviction-hard': ['evictionHard', '<'],
  'eviction-soft': ['evictionSoft', '<'],
  'eviction-soft-grace-period': ['evictionSoftGracePeriod', '='],
  'eviction-minimum-reclaim': ['evictionMinimumReclaim', '='],
  'eviction-pressure-transition-period': ['evictionPressureTransitionPeriod', 'text'],
  'eviction-max-pod-grace-period': ['evictionMaxPodGracePeriod', 'number'],
  'kube-reserved': ['kubeReserved', '='],
  'system-reserved': ['systemReserved', '='],
  'reserved-cpus': ['reservedSystemCPUs', 'text'],
  'cpu-manager-policy': ['cpuManagerPolicy', 'text'],
  'memory-manager-policy': ['memoryManagerPolicy', 'text'],
  'topology-manager-policy': ['topologyManagerPolicy', 'text'],
  'topology-manager-scope': ['topologyManagerScope', 'text'],
  'tls-cert-file': ['tlsCertFile', 'text'],
  'tls-private-key-file': ['tlsPrivateKeyFile', 'text'],
  'resolv-conf': ['resolvConf', 'text'],
  'fail-swap-on': ['failSwapOn', 'bool'],
  'seccomp-default': ['seccompDefault', 'bool'],
  'pods-per-core': ['podsPerCore', 'number'],
  'pod-max-pids': ['podPidsLimit', 'number'],
  'read-only-port': ['readOnlyPort', 'number'],
  'max-pods': ['maxPods', 'number'],
  'image-gc-high-threshold': ['imageGCHighThresholdPercent', 'number'],
  'image-gc-low-threshold': ['imageGCLowThresholdPercent', 'number'],
  ...Object.fromEntries(Object.entries(rateLimitFields).map(([flag, field]) => [flag, [field, 'number'] as const])),
}

/** Applies flags on top of the configuration. Returns the error for an invalid flag. */
export function overlayFlags(
  config: Record<string, unknown>,
  values: ReadonlyMap<string, string>,
  cwd: string,
): string | undefined {
  for (const [flag, [field, kind]] of Object.entries(fieldFlags)) {
    const text = values.get(flag)
    if (text === undefined) continue
    const invalid = (why: string): string => `invalid argument ${JSON.stringify(text)} for "--${flag}" flag: ${why}`
    if (kind === 'bool') config[field] = parseBool(text)
    else if (kind === 'number') config[field] = Number(text)
    else if (kind === 'text') config[field] = pathFields.some((each) => each === field) ? resolved(cwd, text) : text
    else if (kind === 'list') config[field] = text.split(',').filter((entry) => entry !== '')
    else {
      const pairs = text.split(',').filter((pair) => pair !== '')
      if (pairs.some((pair) => !pair.includes(kind))) return invalid(`malformed pair, expect string${kind}string`)
      config[field] = Object.fromEntries(
        pairs.map((pair) => [pair.slice(0, pair.indexOf(kind)).trim(), pair.slice(pair.indexOf(kind) + 1).trim()]),
      )
    }
  }
  return undefined
}
