import type { Program as Component, Machine, Process } from '../../../kernel/machine.ts'
import type { Host } from '../../../node-commands/host/host.ts'
import type { LabNode } from '../../../node-commands/local-cluster/environment.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import type { ClusterOptions } from '../../spec/cluster-options.ts'
import { componentProgram } from './component-programs.ts'
import type { ManifestFolder } from './manifest-folder.ts'
import type { MachineSpec } from '../../spec/spec.ts'
import type { History } from '../../lesson-history/history.ts'
import type { Endpoint } from '../../../kernel/network/connection.ts'
import type { Scope } from '../../../kernel/scope.ts'
import type { ApiServer, ApiServerOptions } from '../../../control-plane/apiserver/server.ts'
import type { Egress } from '../../../control-plane/apiserver/outbound/egress.ts'
import type { ObjectMigration } from '../../../control-plane/apiserver/migration/stored-entries.ts'
import type { UidRepairListener } from '../../../control-plane/apiserver/uid-repair/repair.ts'
import type { StoredObjects } from '../../../control-plane/apiserver/storage/stored-objects.ts'
import type { Registries } from '../../../node/runtime/images/registry.ts'
import type { NodePodNetwork } from '../../../node/network/pod-network.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import type { ContainerRuntimeOptions } from '../../../node/runtime/runtime.ts'

/** The cluster-wide endpoints and services that a node needs. */
export interface NodeDependencies {
  /** The version of the oldest API server, which no kubelet may exceed. */
  readonly clusterVersion: () => string
  /** The CA (PEM) that a joining node trusts. */
  readonly clusterAuthority: () => string
  /**
   * The API server of this node's kubelet, scheduler and controller manager. As in kubeadm's kubeconfigs, it is the
   * local one on a control-plane node, and the control-plane endpoint elsewhere.
   */
  readonly server: Endpoint
  readonly controlPlaneEndpoint: Endpoint
  readonly registries: Registries
  /** The cache of decoded objects. They are immutable, so all API servers share it. */
  readonly stored: StoredObjects
  /** The API servers' egress to webhooks outside the simulation. */
  readonly outbound: Egress
  readonly history: History
  readonly debugCommand: () => Promise<Program>
  readonly gradeCommand: () => Promise<Program>
  readonly uidRepair: UidRepairListener | undefined
  readonly migration: ObjectMigration
  /** Resolves an ssh target to its host, or to an error message. */
  readonly resolveSshTarget: (machine: string) => Host | string
  /** Every node, the first control-plane node first. */
  readonly labNodes: () => readonly LabNode[]
  readonly placeholderImageOf: ApiServerOptions['placeholderImageOf']
  readonly onAssumedExit: ContainerRuntimeOptions['onAssumedExit']
  readonly onPlaceholder: ContainerRuntimeOptions['onPlaceholder']
  readonly apiServerStarted: (apiServer: ApiServer, scope: Scope) => void
  /** Routes to other nodes' pod CIDRs. In a cloud, the provider has them instead. */
  readonly podRoutes: () => readonly { readonly destination: string; readonly via: string }[]
}

/** A component's dependencies on its node. */
export interface NodeContext extends NodeDependencies {
  readonly machine: Machine
  readonly spec: MachineSpec
  readonly options: ClusterOptions
  readonly network: NodePodNetwork
  readonly manifests: ManifestFolder
  /** Creates the node's host on first use, which also writes its certificates. */
  readonly host: () => Host
  /** True once, for the first kube-proxy of a pre-joined node. */
  readonly takePreJoined: () => boolean
}

export type ProgramEntry = [name: string, program: ReturnType<typeof componentProgram>]

export function component(
  machine: Machine,
  name: string,
  program: (process: Process, context: ProcessContext) => Component,
): ProgramEntry {
  return [name, componentProgram(machine, name, program)]
}
