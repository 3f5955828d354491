import type { KubeObject } from '../../api/machinery/object.ts'
import type { Release } from '../../api/machinery/releases.ts'
import type { Machine } from '../../kernel/machine.ts'
import type { MachineFileSystem } from '../../node/runtime/files/machine-file-system.ts'
import type { RuntimeIdentityName } from '../../node/runtime/identity.ts'
import type { Systemd } from '../../node/systemd/systemd.ts'
import type { RateLimitsSpec } from './rate-limits.ts'

/** The fields of the lab's `MachineSpec` that kubeadm reads. */
export interface NodeSettings {
  readonly name: string
  readonly role: 'control-plane' | 'worker'
  readonly address: string
  readonly cpuMillis: number
  readonly memoryBytes: number
  readonly podsMax: number
  readonly containerRuntime: RuntimeIdentityName
}

/** The fields of the lab's `ClusterSpec` that kubeadm reads. */
export interface ClusterSettings {
  readonly name: string
  readonly kubernetesVersion?: string
  readonly podCidr: string
  readonly serviceCidr: string
  readonly dnsAddress: string
  readonly clusterDomain: string
  readonly machines: readonly NodeSettings[]
  readonly loadBalancerAddress?: string
  /** The user installs the cluster. */
  readonly bare?: boolean
  readonly empty?: boolean
  /** Set if the cluster has a cloud provider. */
  readonly cloud?: object
  readonly rateLimits?: RateLimitsSpec
}

/** The phases of `kubeadm init` that create add-ons' objects. */
export type AddonPhase = 'bootstrap-token' | 'addon/coredns' | 'addon/kube-proxy'

/** What kubeadm needs from its node and its lab. `main/cluster` supplies it. */
export interface KubeadmEnvironment {
  readonly spec: ClusterSettings
  readonly machine: NodeSettings
  readonly host: Machine
  readonly systemd: Systemd
  /** The node's file system, including its mounts. */
  readonly files: MachineFileSystem
  /** The lab's key (PEM) for service account tokens. */
  readonly tokenKey: string | undefined
  /** This node's flags for kubeadm-flags.env. */
  readonly kubeletFlags: readonly string[]
  readonly addonObjects: (
    phase: AddonPhase,
    cluster: {
      readonly spec: ClusterSettings
      readonly serverUrl: string
      readonly version: string
      readonly kubeadm: Release
    },
  ) => KubeObject[]
  /** Applies deletions in etcd's data directory to the node's disk. */
  readonly reconcileEtcdFiles: () => void
}
