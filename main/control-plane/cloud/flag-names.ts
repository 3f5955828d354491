import { flagGroup, flagTable, type FlagTable } from '../../api/machinery/command-line.ts'
import { commonManagerFlags } from '../../api/machinery/flags/manager-flags.ts'

const own = flagTable({
  bool: `allocate-node-cidrs allow-untagged-cloud configure-cloud-routes enable-leader-migration
    use-service-account-credentials`,
  int: 'concurrent-node-syncs concurrent-service-syncs webhook-secure-port',
  duration: `controller-start-interval min-resync-period node-monitor-period node-status-update-frequency
    node-sync-period route-reconciliation-period`,
  ip: 'webhook-bind-address',
  text: `cidr-allocator-type cloud-config cloud-provider cluster-cidr cluster-name controllers
    external-cloud-volume-plugin leader-migration-config webhook-cert-dir webhook-tls-cert-file
    webhook-tls-private-key-file webhooks`,
})

const addedIn136 = flagTable({
  bool: 'webhook-disable-http2-serving',
  int: 'concurrent-node-status-updates',
  text: 'webhook-tls-cipher-suites webhook-tls-curve-preferences webhook-tls-min-version webhook-tls-sni-cert-key',
})

/** The flags that k8s.io/cloud-provider gives every cloud-controller-manager. */
export const cloudManagerFlags: FlagTable = new Map([
  ...commonManagerFlags,
  ...own,
  ...flagGroup(addedIn136, { since: '1.36' }),
])
