import type { Release } from '../../api/machinery/releases.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import type { Machine, Process, Program as Component } from '../../kernel/machine.ts'
import type { Scope } from '../../kernel/scope.ts'
import type { NodePodNetwork } from '../../node/network/pod-network.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'

/** What an add-on's `addon.ts` declares. */
export interface Addon {
  /** By the name that `resources/images` gives an executable. Each is created once per node, at its first use. */
  readonly programs?: Readonly<Record<string, (node: AddonNode) => Program>>
  /** Set if clusters start with the add-on. */
  readonly bootstrap?: Bootstrap
  /** What users can enable, by the name that `orrery addon` takes. */
  readonly catalogue?: Readonly<Record<string, CatalogueEntry>>
}

/** The fields of the lab's `ClusterSpec` that add-ons read. */
export interface AddonSpec {
  readonly podCidr: string
  readonly dnsAddress: string
  readonly clusterDomain: string
  readonly omitAddons?: readonly string[]
  readonly kind?: { readonly kubeProxyMode: string }
  readonly machines: readonly { readonly name: string }[]
  readonly cloud?: { readonly nodeGroups?: readonly NodeGroup[] }
}

export interface NodeGroup {
  readonly name: string
  readonly min: number
  readonly max: number
}

export interface Bootstrap {
  /** Set if a cluster works without the add-on: the name by which a spec's `omitAddons` leaves it out. */
  readonly optionalAs?: string
  /** When a preinstalled cluster creates the objects: `early` once its API server is up, `late` once it is ready. */
  readonly stage: 'early' | 'late'
  /** The phase of `kubeadm init` that creates them in a bare lab. Without one, a bare lab does not get them. */
  readonly kubeadmPhase?: 'bootstrap-token' | 'addon/coredns' | 'addon/kube-proxy'
  readonly objects: (cluster: BootstrapCluster) => KubeObject[]
}

export interface BootstrapCluster {
  readonly spec: AddonSpec
  readonly serverUrl: string
  /** The Kubernetes version, such as `v1.36.0`. */
  readonly version: string
  /** The release of the kubeadm that installs the add-on, if it is not that of `version`. */
  readonly kubeadm?: Release
}

export interface CatalogueEntry {
  readonly title: string
  readonly summary: string
  /** In order: a file of `resources/manifests`, which users also find in their workspace, or YAML text. */
  readonly manifests: readonly ({ readonly sample: string } | { readonly yaml: string })[]
  /** Changes an object of the manifests. */
  adjust?(object: KubeObject): KubeObject
  /** Why a lab cannot have it. */
  unavailable?(spec: AddonSpec): string | undefined
  /** Why it cannot be disabled now. */
  inUse?(client: CatalogueClient): Promise<string | undefined>
  /** Removes what its controller wrote into the user's objects. */
  cleanUp?(client: CatalogueClient): Promise<void>
}

export interface CatalogueClient {
  list<T extends KubeObject>(apiVersion: string, kind: string): Promise<T[]>
  /** Sends a merge patch to the status subresource. */
  patchStatus(object: KubeObject, patch: object): Promise<void>
}

export type IdleUsage = readonly [millicores: number, mebibytes: number]
type StartComponent = (process: Process, context: ProcessContext) => Component

/** What an add-on's programs get from the node that runs them. `main/cluster` supplies it. */
export interface AddonNode {
  readonly machine: Machine
  readonly network: NodePodNetwork
  readonly spec: AddonSpec
  /** Runs a component as a process of the machine, on its pod's network, with klog output. */
  podProgram(name: string, start: StartComponent, usage?: IdleUsage): Program
  /** Like `podProgram`, on the machine's network. Only one process can have the name. */
  componentProgram(name: string, start: StartComponent): Program
  setIdleUsage(context: ProcessContext, usage: IdleUsage): void
  /** Saves the node's files before any API client sees what follows, so that a crash cannot keep only the latter. */
  saveFiles(): void
  /** Shows in the window which of a program's settings are not simulated, until the scope closes. */
  warnNotSimulated(scope: Scope, program: string, settings: readonly string[]): void
}
