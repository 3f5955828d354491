import { flagTable } from '../../../api/machinery/command-line.ts'
import { FlagError, parseFlags } from '../../../api/machinery/flags/parse.ts'
import { existsIn, type Release } from '../../../api/machinery/releases.ts'
import { parseBool } from '../../../api/machinery/go-strconv.ts'
import { rateLimitFields } from './rate-limits.ts'

/** Commonly used flags of kubelet 1.36. */
const kubeletFlags = flagTable({
  bool: `anonymous-auth authentication-token-webhook fail-swap-on protect-kernel-defaults register-node
    rotate-certificates seccomp-default serialize-image-pulls`,
  int: `eviction-max-pod-grace-period image-gc-high-threshold image-gc-low-threshold max-pods pod-max-pids
    pods-per-core read-only-port v
    ${Object.keys(rateLimitFields).join(' ')}`,
  duration: 'eviction-pressure-transition-period',
  text: `address allowed-unsafe-sysctls authorization-mode bootstrap-kubeconfig cert-dir cgroup-driver client-ca-file
    cloud-provider cluster-dns cluster-domain config config-dir container-runtime-endpoint cpu-manager-policy
    eviction-hard eviction-minimum-reclaim eviction-soft eviction-soft-grace-period feature-gates healthz-port
    hostname-override image-service-endpoint kube-reserved kubeconfig memory-manager-policy node-ip node-labels
    node-status-update-frequency pod-cidr pod-infra-container-image pod-manifest-path port provider-id
    register-with-taints reserved-cpus reserved-memory resolv-conf root-dir runtime-cgroups
    system-reserved tls-cert-file tls-private-key-file topology-manager-policy topology-manager-scope vmodule
    volume-plugin-dir`,
})

/** systemd removes these quotes before the kubelet sees them. */
export const unquoted = (word: string): string => word.replace(/^(--[\w-]+=)?(["'])(.*)\2$/, '$1$3')

/** The last value of each flag in the words of the kubelet's unit, or the kubelet's error. */
export function readKubeletFlags(words: readonly string[], release: Release): ReadonlyMap<string, string> | string {
  try {
    const { values, args } = parseFlags(
      [...kubeletFlags.values()].filter((flag) => existsIn(flag, release)),
      words.map(unquoted),
      { underscores: true },
    )
    // `--fail-swap-on false` must not pass as true. Other stray words may be parts of a quoted value.
    const stray = args.find((word) => parseBool(word) !== undefined)
    if (stray !== undefined) return `unknown command ${stray}`
    return new Map(values.typed.map(({ flag, value }) => [flag.name, value]))
  } catch (error) {
    if (!(error instanceof FlagError)) throw error
    return `failed to parse kubelet flag: ${error.message}`
  }
}
