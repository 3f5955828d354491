import { flagTable, type FlagTable } from '../../api/machinery/command-line.ts'
import { commonManagerFlags } from '../../api/machinery/flags/manager-flags.ts'

const lifetimes = {
  'concurrent-disruption-syncs': { since: '1.37' },
  'concurrent-resourceclaim-syncs': { since: '1.36' },
  'concurrent-service-syncs': { until: '1.36' },
} as const

const own = flagTable(
  {
    bool: `allocate-node-cidrs configure-cloud-routes disable-attach-detach-reconcile-sync
    disable-force-detach-on-timeout enable-dynamic-provisioning enable-garbage-collector
    enable-hostpath-provisioner enable-leader-migration use-service-account-credentials`,
    int: `concurrent-cron-job-syncs concurrent-daemonset-syncs concurrent-deployment-syncs
    concurrent-device-taint-eviction-syncs concurrent-disruption-syncs concurrent-endpoint-syncs
    concurrent-ephemeralvolume-syncs concurrent-gc-syncs concurrent-horizontal-pod-autoscaler-syncs
    concurrent-job-syncs concurrent-namespace-syncs concurrent-rc-syncs concurrent-replicaset-syncs
    concurrent-resource-quota-syncs concurrent-resourceclaim-syncs concurrent-service-endpoint-syncs
    concurrent-service-syncs concurrent-serviceaccount-token-syncs concurrent-statefulset-syncs
    concurrent-ttl-after-finished-syncs concurrent-validating-admission-policy-status-syncs
    large-cluster-size-threshold max-endpoints-per-slice mirroring-concurrent-service-endpoint-syncs
    mirroring-max-endpoints-per-subset node-cidr-mask-size node-cidr-mask-size-ipv4 node-cidr-mask-size-ipv6
    pv-recycler-increment-timeout-nfs pv-recycler-minimum-timeout-hostpath pv-recycler-minimum-timeout-nfs
    pv-recycler-timeout-increment-hostpath terminated-pod-gc-threshold`,
    float: `horizontal-pod-autoscaler-tolerance node-eviction-rate secondary-node-eviction-rate
    unhealthy-zone-threshold`,
    duration: `attach-detach-reconcile-sync-period cluster-signing-duration controller-shutdown-timeout
    controller-start-interval endpoint-updates-batch-period endpointslice-updates-batch-period
    horizontal-pod-autoscaler-cpu-initialization-period horizontal-pod-autoscaler-downscale-stabilization
    horizontal-pod-autoscaler-initial-readiness-delay horizontal-pod-autoscaler-sync-period
    legacy-service-account-token-clean-up-period min-resync-period
    mirroring-endpointslice-updates-batch-period namespace-sync-period node-monitor-grace-period
    node-monitor-period node-startup-grace-period pvclaimbinder-sync-period resource-quota-sync-period
    route-reconciliation-period`,
    text: `cidr-allocator-type cloud-config cloud-provider cluster-cidr cluster-name cluster-signing-cert-file
    cluster-signing-key-file cluster-signing-kube-apiserver-client-cert-file
    cluster-signing-kube-apiserver-client-key-file cluster-signing-kubelet-client-cert-file
    cluster-signing-kubelet-client-key-file cluster-signing-kubelet-serving-cert-file
    cluster-signing-kubelet-serving-key-file cluster-signing-legacy-unknown-cert-file
    cluster-signing-legacy-unknown-key-file controllers external-cloud-volume-plugin flex-volume-plugin-dir
    leader-migration-config pv-recycler-pod-template-filepath-hostpath pv-recycler-pod-template-filepath-nfs
    root-ca-file service-account-private-key-file service-cluster-ip-range`,
  },
  lifetimes,
)

/** kube-controller-manager's flags. */
export const managerFlags: FlagTable = new Map([...commonManagerFlags, ...own])
