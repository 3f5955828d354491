import { flagTable } from '../../api/machinery/command-line.ts'

export const proxyFlags = flagTable({
  bool: `bind-address-hard-fail cleanup conntrack-tcp-be-liberal help init-only iptables-localhost-nodeports
    ipvs-strict-arp log-json-split-stream log-text-split-stream masquerade-all profiling version`,
  int: `conntrack-max-per-core conntrack-min healthz-port iptables-masquerade-bit kube-api-burst metrics-port
    oom-score-adj v`,
  float: `kube-api-qps`,
  duration: `config-sync-period conntrack-tcp-timeout-close-wait conntrack-tcp-timeout-established
    conntrack-udp-timeout conntrack-udp-timeout-stream iptables-min-sync-period iptables-sync-period
    ipvs-min-sync-period ipvs-sync-period ipvs-tcp-timeout ipvs-tcpfin-timeout ipvs-udp-timeout
    log-flush-frequency`,
  text: `bind-address boot-id-file cluster-cidr config detect-local-mode feature-gates healthz-bind-address
    hostname-override ipvs-exclude-cidrs ipvs-scheduler kube-api-content-type kubeconfig
    log-json-info-buffer-size log-text-info-buffer-size logging-format machine-id-file master
    metrics-bind-address nodeport-addresses pod-bridge-interface pod-interface-name-prefix proxy-mode
    show-hidden-metrics-for-version vmodule write-config-to`,
})
