import type { NetworkStack } from '../kernel/network/stack.ts'

/** The Container Network Interface (CNI): the contract between the runtime and the network plugin. */
export interface PodNetworkRequest {
  readonly sandboxId: string
  readonly namespace: string
  readonly name: string
  readonly uid: string
  /** Host ports that the plugin forwards to the pod. An empty `hostIp` means every node address. */
  readonly portMappings?: readonly {
    readonly protocol: string
    readonly containerPort: number
    readonly hostPort: number
    readonly hostIp: string
  }[]
  /** Set if the configuration file decides the pod's addresses. Otherwise they come from the node's pod CIDR. */
  readonly local?: LocalNetwork | undefined
}

/** A range of the host-local IPAM plugin. */
export interface AddressRange {
  readonly subnet: string
  readonly rangeStart?: string | undefined
  readonly rangeEnd?: string | undefined
  readonly gateway?: string | undefined
}

/** The configuration of the bridge or ptp plugin, with host-local addresses. */
export interface LocalNetwork {
  /** Unset for ptp. */
  readonly bridge: string | undefined
  /** A pod gets one address from each set. */
  readonly rangeSets: readonly (readonly AddressRange[])[]
  /** Whether the node has the gateway address. */
  readonly isGateway: boolean
  /** The destinations that pods route to the gateway. */
  readonly routes: readonly string[]
  readonly ipMasq: boolean
  /** Whether a pod can reach itself through a Service. */
  readonly hairpin: boolean
  readonly forceAddress: boolean
}

export interface PodNetwork {
  readonly stack: NetworkStack
  readonly ips: readonly string[]
}

export interface ContainerNetwork {
  /** False until the node has a pod CIDR: the node is then NetworkUnavailable / NetworkPluginNotReady. */
  readonly ready: boolean
  /** Why the network is not ready, as the runtime reports it. */
  readonly message: string
  readonly podCidrs?: readonly string[]
  /** Whether the lab routes each node's pod CIDR without a network add-on. */
  readonly builtIn?: boolean
  add(request: PodNetworkRequest): Promise<PodNetwork>
  /** Idempotent. */
  remove(sandboxId: string): Promise<void>
}

/** From the package kubernetes-cni. */
export const cniPlugins =
  `bandwidth bridge dhcp dummy firewall host-device host-local ipvlan loopback macvlan portmap ptp sbr
  static tap tuning vlan vrf`.split(/\s+/)
