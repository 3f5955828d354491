import type { Pod } from '../../../../api/generated/types.ts'
import type { Machine, RunningProcess } from '../../../../kernel/machine.ts'
import type { Network } from '../../../../kernel/network/network.ts'
import type { Systemd } from '../../../../node/systemd/systemd.ts'
import type { LogLine } from '../../../../kernel/journal.ts'
import type { Contacts } from '../../recording/contacts.ts'
import type { ObjectCache } from '../../../../api/kinds/object-cache.ts'
import type { LabEvidence, ObjectWrite } from '../../../../../preload/contract/evidence.ts'
import type { TimelineMark } from '../../../../../preload/contract/time.ts'
import type { ComponentRun } from '../../recording/component-runs.ts'

export interface ObservedNode {
  readonly machine: Machine
  readonly spec: {
    readonly name: string
    readonly address: string
    readonly role: string
    readonly jumpBox?: boolean | undefined
  }
  readonly systemd: Systemd
  /** Whether the lab has yet to join it to the cluster. */
  readonly joins: boolean
  readonly manifests: {
    /** Set where the user chooses it. */
    readonly folder?: string
    readonly directory: { names(): string[] }
    readonly changedAt: number
    podOf(name: string): Pod | undefined
    textOf(name: string): string | undefined
    /** Undefined if the manifest is valid or missing. */
    errorOf(name: string): Error | undefined
  }
}

/** The parts of a cluster from which its components' health is read. */
export interface ObservedCluster {
  readonly network: Network
  readonly nodes: ReadonlyMap<string, ObservedNode>
  readonly cloud: Machine | undefined
  readonly isBare: boolean
  /** Its machines started empty, so no path or name of kubeadm can be assumed. */
  readonly isByHand: boolean
  readonly contacts: Pick<Contacts, 'get'>
  hasOutsideUser(): boolean
  readonly clusterDomain: string
  readonly objects: ObjectCache
  /** True until the lab is ready, or its start has stalled. */
  isStarting(): boolean
  /** When the user last injected or ended a fault, such as a partition; 0 for never. */
  lastFaultAt(): number
  /** The faults that the user injected or ended, oldest first. */
  faults(): readonly TimelineMark[]
  /** When an object in kube-system last changed, if the timeline still has that. */
  lastChangeAt(kind: string, name: string): number | undefined
  /** The URL of the control plane that kubeadm gives to nodes. */
  readonly apiUrl: string
  /** False if the lab ran before its records began. */
  readonly isNew: boolean
  readonly recordsSince: number
  evidence(): LabEvidence
  writes(): readonly ObjectWrite[]
  /** The runs of a process that got to work, oldest first. */
  goodRuns(processId: string, running: RunningProcess | undefined): ComponentRun[]
  /** The end of the process's last run that got to work. */
  lastExit(processId: string): { readonly time: number; readonly log: readonly LogLine[] } | undefined
}

export const systemNamespace = 'kube-system'
export const manifestsFolder = '/etc/kubernetes/manifests'
export const folderOf = ({ manifests }: ObservedNode): string => manifests.folder ?? manifestsFolder

export const bootedAt = (node: ObservedNode): number => node.systemd.boots.at(-1) ?? node.machine.kernel.now()

/** 0 for a missing timestamp. */
export const timeOf = (timestamp: string | null | undefined): number => Date.parse(timestamp ?? '') || 0
