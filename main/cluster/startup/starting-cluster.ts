import type { Kernel } from '../../kernel/kernel.ts'
import type { ClusterOptions } from '../spec/cluster-options.ts'
import type { ClusterNode } from '../nodes/cluster-node.ts'
import type { InitProgress } from './bootstrap.ts'

/** What the start-up steps read of a cluster. */
export interface StartingCluster {
  readonly kernel: Kernel
  readonly options: ClusterOptions
  readonly nodes: ReadonlyMap<string, ClusterNode>
  readonly initProgress: InitProgress
}
