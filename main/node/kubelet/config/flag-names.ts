import { flagGroup, flagTable, type FlagTable } from '../../../api/machinery/command-line.ts'

const own = flagTable({
  bool: `exit-on-lock-contention experimental-allocatable-ignore-eviction fail-cgroupv1 help seccomp-default
    version`,
  int: `maximum-dead-containers maximum-dead-containers-per-container v`,
  duration: `housekeeping-interval log-flush-frequency minimum-container-ttl-duration`,
  text: `bootstrap-kubeconfig cert-dir cloud-provider config config-dir experimental-mounter-path
    hostname-override image-credential-provider-bin-dir image-credential-provider-config kubeconfig
    lock-file node-ip node-labels provider-id root-dir runtime-cgroups vmodule`,
})

/** Each overrides a field of the KubeletConfiguration. */
const configuration = flagTable({
  bool: `anonymous-auth authentication-token-webhook cgroups-per-qos contention-profiling cpu-cfs-quota
    enable-controller-attach-detach enable-debugging-handlers enable-server fail-swap-on
    kernel-memcg-notification local-storage-capacity-isolation log-json-split-stream log-text-split-stream
    make-iptables-util-chains protect-kernel-defaults register-node rotate-certificates
    rotate-server-certificates runonce serialize-image-pulls`,
  int: `container-log-max-files event-burst event-qps eviction-max-pod-grace-period healthz-port
    image-gc-high-threshold image-gc-low-threshold kube-api-burst kube-api-qps max-open-files max-pods
    node-status-max-images oom-score-adj pod-max-pids pods-per-core port read-only-port registry-burst
    registry-qps`,
  duration: `authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
    authorization-webhook-cache-unauthorized-ttl cpu-cfs-quota-period cpu-manager-reconcile-period
    eviction-pressure-transition-period file-check-frequency http-check-frequency minimum-image-ttl-duration
    node-status-update-frequency runtime-request-timeout streaming-connection-idle-timeout sync-frequency
    volume-stats-agg-period`,
  text: `address allowed-unsafe-sysctls authorization-mode cgroup-driver cgroup-root client-ca-file cluster-dns
    cluster-domain container-log-max-size container-runtime-endpoint cpu-manager-policy
    cpu-manager-policy-options enforce-node-allocatable eviction-hard eviction-minimum-reclaim eviction-soft
    eviction-soft-grace-period feature-gates hairpin-mode healthz-bind-address image-service-endpoint
    kube-api-content-type kube-reserved kube-reserved-cgroup kubelet-cgroups log-json-info-buffer-size
    log-text-info-buffer-size logging-format manifest-url manifest-url-header memory-manager-policy pod-cidr
    pod-manifest-path qos-reserved register-with-taints reserved-cpus reserved-memory resolv-conf
    system-cgroups system-reserved system-reserved-cgroup tls-cert-file tls-cipher-suites tls-min-version
    tls-private-key-file topology-manager-policy topology-manager-policy-options topology-manager-scope
    volume-plugin-dir`,
})

const cadvisor = flagTable({
  bool: `enable-load-reader log-cadvisor-usage storage-driver-secure`,
  int: `application-metrics-count-limit`,
  duration: `global-housekeeping-interval storage-driver-buffer-duration`,
  text: `boot-id-file container-hints containerd containerd-namespace event-storage-age-limit
    event-storage-event-limit machine-id-file storage-driver-db storage-driver-host storage-driver-password
    storage-driver-table storage-driver-user`,
})

export const kubeletFlags: FlagTable = new Map([
  ...own,
  ...flagGroup(configuration, {
    deprecated:
      "This parameter should be set via the config file specified by the Kubelet's --config flag. See https://kubernetes.io/docs/tasks/administer-cluster/kubelet-config-file/ for more information.",
  }),
  ...flagGroup(cadvisor, { until: '1.36' }),
])
