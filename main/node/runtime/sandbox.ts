import type { NetworkStack } from '../../kernel/network/stack.ts'
import type { ContainerResources, PodSandboxConfig, PodSandboxStatus, SandboxState } from '../cri.ts'
import type { PidTable } from './processes/pid-table.ts'
import type { PodMemory } from './processes/pod-memory.ts'
import type { Tmpfs } from './files/tmpfs.ts'

/** A pod sandbox: a network namespace. This object stands in for the pause process. */
export class Sandbox {
  readonly id: string
  readonly config: PodSandboxConfig
  readonly createdAt: number
  state: SandboxState = 'notready'
  stack: NetworkStack | undefined
  /** Set with shareProcessNamespace. */
  pids: PidTable | undefined
  ips: readonly string[] = []
  /** The current limits of the pod's cgroup. */
  resources: ContainerResources | undefined
  memory: PodMemory | undefined
  /** /dev/shm, which the pod's containers share. Created on first access. */
  shm: Tmpfs | undefined

  constructor(id: string, config: PodSandboxConfig, createdAt: number) {
    this.id = id
    this.config = config
    this.resources = config.resources
    this.createdAt = createdAt
  }

  status(): PodSandboxStatus {
    return {
      id: this.id,
      config: this.resources === this.config.resources ? this.config : { ...this.config, resources: this.resources },
      state: this.state,
      createdAt: this.createdAt,
      ips: this.ips,
    }
  }
}
