import { flagTable, servingFlagLifetimes } from '../command-line.ts'

/** The serving, client, leader election and logging flags of the scheduler and both controller managers. */
export const commonManagerFlags = flagTable(
  {
    bool: `authentication-skip-lookup authentication-tolerate-lookup-failure contention-profiling
    disable-http2-serving help leader-elect log-json-split-stream log-text-split-stream
    permit-address-sharing permit-port-sharing profiling version`,
    int: `http2-max-streams-per-connection kube-api-burst secure-port v`,
    float: `kube-api-qps`,
    duration: `authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
    authorization-webhook-cache-unauthorized-ttl leader-elect-lease-duration leader-elect-renew-deadline
    leader-elect-retry-period log-flush-frequency`,
    ip: `bind-address`,
    text: `allow-metric-labels allow-metric-labels-manifest authentication-kubeconfig
    authorization-always-allow-paths authorization-kubeconfig cert-dir client-ca-file disabled-metrics
    emulated-version feature-gates kube-api-content-type kubeconfig leader-elect-resource-lock
    leader-elect-resource-name leader-elect-resource-namespace log-json-info-buffer-size
    log-text-info-buffer-size logging-format master min-compatibility-version requestheader-allowed-names
    requestheader-client-ca-file requestheader-extra-headers-prefix requestheader-group-headers
    requestheader-uid-headers requestheader-username-headers show-hidden-metrics-for-version tls-cert-file
    tls-cipher-suites tls-curve-preferences tls-min-version tls-private-key-file tls-sni-cert-key vmodule`,
  },
  servingFlagLifetimes,
)
