import { rateLimitFlags, type RateLimit } from '../../../api/client/rate-limit.ts'
import { flagTable, readFlags, type CommandLine, servingFlagLifetimes } from '../../../api/machinery/command-line.ts'
import { readSchedulerConfiguration, type SchedulerConfiguration } from './configuration.ts'

/** The settings from the command line and the --config file. */
export interface SchedulerSettings {
  readonly configuration: SchedulerConfiguration
  readonly leaderElect: boolean
  readonly port: number
  readonly rateLimit: RateLimit
  /**
   * `--simulator-annotations`, an Orrery flag: writes each decision to the pod's annotations, with
   * kube-scheduler-simulator's keys.
   */
  readonly annotates: boolean
}

export const schedulerFlags = flagTable(
  {
    bool: `authentication-skip-lookup authentication-tolerate-lookup-failure contention-profiling disable-http2-serving help leader-elect
    log-json-split-stream log-text-split-stream permit-address-sharing permit-port-sharing profiling simulator-annotations
    version`,
    int: `http2-max-streams-per-connection kube-api-burst secure-port v`,
    float: `kube-api-qps`,
    duration: `authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl authorization-webhook-cache-unauthorized-ttl
    leader-elect-lease-duration leader-elect-renew-deadline leader-elect-retry-period log-flush-frequency pod-max-in-unschedulable-pods-duration`,
    text: `allow-metric-labels allow-metric-labels-manifest authentication-kubeconfig authorization-always-allow-paths authorization-kubeconfig
    bind-address cert-dir client-ca-file config disabled-metrics emulated-version feature-gates kube-api-content-type kubeconfig
    leader-elect-resource-lock leader-elect-resource-name leader-elect-resource-namespace log-json-info-buffer-size log-text-info-buffer-size
    logging-format master min-compatibility-version requestheader-allowed-names requestheader-client-ca-file requestheader-extra-headers-prefix
    requestheader-group-headers requestheader-uid-headers requestheader-username-headers show-hidden-metrics-for-version tls-cert-file
    tls-cipher-suites tls-curve-preferences tls-min-version tls-private-key-file tls-sni-cert-key vmodule write-config-to`,
  },
  servingFlagLifetimes,
)

/** Reads flags (without argv[0]) and the `--config` file. Throws upstream's error messages. */
export function schedulerSettings(flags: readonly string[], readText: (path: string) => string): SchedulerSettings {
  const line = readFlags('kube-scheduler', schedulerFlags, flags)
  const path = line.text('config')
  const configuration = readSchedulerConfiguration(
    path === undefined
      ? `apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n`
      : readText(path),
  )
  return {
    configuration,
    leaderElect: line.flag('leader-elect', configuration.leaderElect),
    port: portOf(line),
    // As upstream, --config makes the scheduler ignore --kube-api-qps and --kube-api-burst.
    rateLimit: rateLimitFlags((name) => (path === undefined ? line.text(name) : undefined), configuration.rateLimit),
    annotates: line.flag('simulator-annotations', false),
  }
}

function portOf(line: CommandLine): number {
  const port = line.number('secure-port', 10_259)
  if (port < 0 || port > 65_535)
    throw new Error(`--secure-port ${port} must be between 0 and 65535, inclusive. 0 for turning off secure port`)
  return port
}
