import type { Container, Pod } from '../../../api/generated/types.ts'
import { podQosClass } from '../../../api/kinds/core/pod/pod-qos.ts'
import { quantityValue } from '../../../api/machinery/quantity.ts'
import type { MachineFiles } from '../../machine-files.ts'
import { binaryQuantity } from './node-reservation.ts'
import { isRestartableInit } from '../container/restart-policy.ts'
import type { LivePods } from './device-manager.ts'
import { goMap, readCheckpoint, writeCheckpoint } from './checkpoint.ts'

const path = '/var/lib/kubelet/memory_manager_state'

export interface MemoryManagerOptions {
  readonly files: MachineFiles
  /** `None` or `Static`. */
  readonly policy: string
  readonly memoryBytes: number
  /** The node's reserved memory, including the hard eviction threshold. */
  readonly reservedBytes: number
  /** The configuration's reservedMemory, per NUMA node. */
  readonly reservedMemory: readonly { readonly numaNode?: number; readonly limits?: Readonly<Record<string, string>> }[]
}

interface Block {
  readonly numaAffinity: readonly number[]
  readonly type: 'memory'
  readonly size: number
}

interface Table {
  readonly total: number
  readonly systemReserved: number
  readonly allocatable: number
  readonly reserved: number
  readonly free: number
}

interface Checkpoint {
  readonly policyName: string
  readonly machineState: Readonly<
    Record<
      string,
      {
        readonly numberOfAssignments: number
        readonly memoryMap: Readonly<Record<string, Table>>
        readonly cells: readonly number[]
      }
    >
  >
  readonly entries?: Readonly<Record<string, Readonly<Record<string, readonly Block[]>>>>
  readonly checksum?: number
}

function dumpOf({ policyName, machineState, entries = {} }: Checkpoint): string {
  const table = ({ total, systemReserved, allocatable, reserved, free }: Table): string =>
    `<*>{TotalMemSize:(uint64)${total} SystemReserved:(uint64)${systemReserved} Allocatable:(uint64)${allocatable} Reserved:(uint64)${reserved} Free:(uint64)${free}}`
  const machine = Object.entries(machineState).map(([node, { numberOfAssignments, memoryMap, cells }]) => {
    const tables = goMap(Object.entries(memoryMap).map(([type, of]) => [type, table(of)] as const))
    return [
      node,
      `<*>{NumberOfAssignments:(int)${numberOfAssignments} MemoryMap:(map[v1.ResourceName]*state.MemoryTable)${tables} Cells:([]int)[${cells.join(' ')}]}`,
    ] as const
  })
  const block = ({ numaAffinity, type, size }: Block): string =>
    `{NUMAAffinity:([]int)[${numaAffinity.join(' ')}] Type:(v1.ResourceName)${type} Size:(uint64)${size}}`
  const given = Object.entries(entries).map(
    ([pod, containers]) =>
      [
        pod,
        goMap(Object.entries(containers).map(([name, blocks]) => [name, `[${blocks.map(block).join(' ')}]`] as const)),
      ] as const,
  )
  return `(*state.MemoryManagerCheckpoint){PolicyName:(string)${policyName} MachineState:(state.NUMANodeMap)${goMap(machine)} Entries:(state.ContainerMemoryAssignments)${goMap(given)} Checksum:(checksum.Checksum)0}`
}

/**
 * With the `Static` policy, tracks the memory allocated to Guaranteed pods. Follows pkg/kubelet/cm/memorymanager for
 * one NUMA node and no huge pages.
 */
export class MemoryManager {
  readonly #options: MemoryManagerOptions
  /** Bytes by pod and container. */
  readonly #assigned = new Map<string, Map<string, number>>()

  /** Throws if the policy is unknown or misconfigured. */
  constructor(options: MemoryManagerOptions) {
    const { policy, reservedBytes, reservedMemory } = options
    this.#options = options
    if (policy !== 'None' && policy !== 'Static') throw new Error(`unknown policy: ${JSON.stringify(policy)}`)
    if (policy === 'None') return
    const elsewhere = reservedMemory.find(({ numaNode = 0 }) => numaNode !== 0)
    if (elsewhere)
      throw new Error(
        `the reserved memory configuration references a NUMA node ${elsewhere.numaNode} that does not exist on this machine`,
      )
    const kept = reservedMemory.reduce((sum, { limits }) => sum + quantityValue(limits?.['memory']), 0)
    if (kept !== reservedBytes)
      throw new Error(
        `the total amount "${binaryQuantity(kept)}" of type "memory" is not equal to the value "${binaryQuantity(reservedBytes)}" determined by Node Allocatable feature`,
      )
  }

  get isStatic(): boolean {
    return this.#options.policy === 'Static'
  }

  /** Restores allocations from the checkpoint. Throws if it does not match the configuration. */
  start(): void {
    const { files, policy } = this.#options
    let found: Checkpoint | undefined
    try {
      found = readCheckpoint(files, path, dumpOf)
      if (found && found.policyName !== policy)
        throw new Error(
          `[memorymanager] configured policy ${JSON.stringify(policy)} differs from state checkpoint policy ${JSON.stringify(found.policyName)}`,
        )
    } catch (error) {
      throw new Error(
        `could not restore state from checkpoint: ${(error as Error).message}, please drain this node and delete the memory manager checkpoint file ${JSON.stringify(path)} before restarting Kubelet`,
      )
    }
    for (const [pod, containers] of Object.entries(found?.entries ?? {}))
      this.#assigned.set(
        pod,
        new Map(
          Object.entries(containers).map(([name, blocks]) => [name, blocks.reduce((sum, { size }) => sum + size, 0)]),
        ),
      )
    if (found && this.isStatic && JSON.stringify(found.machineState) !== JSON.stringify(this.#machineState()))
      throw new Error('[memorymanager] the expected machine state is different from the real one')
    if (!found) this.#save()
  }

  /** Allocates memory to a new pod's containers, or returns an error message. */
  admit(pod: Pod, live: LivePods): string | undefined {
    const uid = pod.metadata.uid!
    if (!this.isStatic || this.#assigned.has(uid) || podQosClass(pod.spec!) !== 'Guaranteed' || pod.spec?.resources)
      return undefined
    for (const other of [...this.#assigned.keys()]) if (!live.has(other)) this.#assigned.delete(other)
    const own = new Map<string, number>()
    const { initContainers = [], containers } = pod.spec!
    const ordinary = initContainers.filter((each) => !isRestartableInit(each))
    let free = this.#table().free
    for (const container of [...initContainers, ...containers]) {
      let needed = memoryOf(container)
      if (needed === 0) continue
      own.set(container.name, needed)
      // Later containers reuse the memory of regular init containers.
      for (const earlier of ordinary.slice(0, ordinary.includes(container) ? ordinary.indexOf(container) : undefined)) {
        const again = Math.min(needed, own.get(earlier.name) ?? 0)
        if (again === 0) continue
        own.set(earlier.name, own.get(earlier.name)! - again)
        needed -= again
      }
      if (needed > free)
        return '[memorymanager] failed to get the default NUMA affinity, no NUMA nodes with enough memory is available'
      free -= needed
    }
    this.#assigned.set(uid, own)
    this.#save()
    return undefined
  }

  /** Releases the memory of pods that are no longer active. */
  releaseAllBut(live: LivePods): void {
    const gone = [...this.#assigned.keys()].filter((uid) => !live.has(uid))
    for (const uid of gone) this.#assigned.delete(uid)
    if (gone.length > 0) this.#save()
  }

  #table(): Table {
    const { memoryBytes: total, reservedBytes: systemReserved } = this.#options
    let reserved = 0
    for (const containers of this.#assigned.values()) for (const size of containers.values()) reserved += size
    return {
      total,
      systemReserved,
      allocatable: total - systemReserved,
      reserved,
      free: total - systemReserved - reserved,
    }
  }

  #machineState(): Checkpoint['machineState'] {
    if (!this.isStatic) return {}
    const none = { total: 0, systemReserved: 0, allocatable: 0, reserved: 0, free: 0 }
    const assignments = [...this.#assigned.values()].reduce((sum, containers) => sum + containers.size, 0)
    return {
      0: {
        numberOfAssignments: assignments,
        memoryMap: { 'hugepages-1Gi': none, 'hugepages-2Mi': none, memory: this.#table() },
        cells: [0],
      },
    }
  }

  #save(): void {
    const block = (size: number): Block => ({ numaAffinity: [0], type: 'memory', size })
    const entries = Object.fromEntries(
      [...this.#assigned].map(([pod, containers]) => [
        pod,
        Object.fromEntries([...containers].map(([name, size]) => [name, [block(size)]])),
      ]),
    )
    const content: Checkpoint = {
      policyName: this.#options.policy,
      machineState: this.#machineState(),
      ...(this.#assigned.size > 0 ? { entries } : {}),
    }
    writeCheckpoint(this.#options.files, path, content, dumpOf(content))
  }
}

function memoryOf({ resources }: Container): number {
  return quantityValue(resources?.requests?.['memory'] ?? resources?.limits?.['memory'])
}
