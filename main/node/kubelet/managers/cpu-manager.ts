import type { Container, Pod } from '../../../api/generated/types.ts'
import { podQosClass } from '../../../api/kinds/core/pod/pod-qos.ts'
import { cpuMillis } from '../../../api/machinery/quantity.ts'
import type { MachineFiles } from '../../machine-files.ts'
import { isRestartableInit } from '../container/restart-policy.ts'
import { goMap, readCheckpoint, writeCheckpoint } from './checkpoint.ts'
import type { LivePods } from './device-manager.ts'
import { formatCpuSet, parseCpuSet } from '../../cpu-set.ts'

const path = '/var/lib/kubelet/cpu_manager_state'

export interface CpuManagerOptions {
  readonly files: MachineFiles
  /** `none` or `static`. */
  readonly policy: string
  /** The node's CPU count. Each CPU is a full core. */
  readonly cpus: number
  /** The sum of systemReserved and kubeReserved. */
  readonly reservedMillis: number
  /** reservedSystemCPUs. Defaults to the lowest-numbered CPUs. */
  readonly reservedCpus?: ReadonlySet<number>
}

interface Checkpoint {
  readonly policyName: string
  readonly defaultCpuSet: string
  readonly entries?: Readonly<Record<string, Readonly<Record<string, string>>>>
  readonly checksum?: number
}

const dumpOf = ({ policyName, defaultCpuSet, entries = {} }: Checkpoint): string =>
  `(*state.CPUManagerCheckpoint){PolicyName:(string)${policyName} DefaultCPUSet:(string)${defaultCpuSet} Entries:(map[string]map[string]string)${goMap(Object.entries(entries).map(([pod, of]) => [pod, goMap(Object.entries(of))] as const))} Checksum:(checksum.Checksum)0}`

/**
 * With the `static` policy, assigns exclusive CPUs to containers of Guaranteed pods that request whole CPUs. Other
 * containers share the rest. Follows pkg/kubelet/cm/cpumanager. Policy options are not modelled, because nodes have no
 * SMT and one NUMA node.
 */
export class CpuManager {
  readonly #options: CpuManagerOptions
  readonly #reserved: ReadonlySet<number>
  #shared: ReadonlySet<number> = new Set()
  /** By pod UID, then container name. */
  readonly #assigned = new Map<string, Map<string, ReadonlySet<number>>>()

  /** Throws if the policy is unknown or misconfigured. */
  constructor(options: CpuManagerOptions) {
    const { policy, reservedMillis, cpus, reservedCpus } = options
    this.#options = options
    if (policy !== 'none' && policy !== 'static') throw new Error(`unknown policy: "${policy}"`)
    if (policy === 'static' && reservedMillis === 0)
      throw new Error(
        '[cpumanager] the static policy requires systemreserved.cpu + kubereserved.cpu to be greater than zero',
      )
    this.#reserved =
      reservedCpus ??
      new Set(Array.from({ length: Math.min(cpus, Math.ceil(reservedMillis / 1_000)) }, (_, cpu) => cpu))
  }

  get isStatic(): boolean {
    return this.#options.policy === 'static'
  }

  /** Restores assignments from the checkpoint. Throws if it does not match the configuration. */
  start(): void {
    const { files, policy } = this.#options
    let found: Checkpoint | undefined
    try {
      found = readCheckpoint(files, path, dumpOf)
      if (found && found.policyName !== policy)
        throw new Error(
          `configured policy ${JSON.stringify(policy)} differs from state checkpoint policy ${JSON.stringify(found.policyName)}`,
        )
    } catch (error) {
      throw new Error(
        `could not restore state from checkpoint: ${(error as Error).message}, please drain this node and delete the CPU manager checkpoint file ${JSON.stringify(path)} before restarting Kubelet`,
      )
    }
    if (this.isStatic) this.#restore(found)
    if (!found || this.isStatic) this.#save()
  }

  #restore(found: Checkpoint | undefined): void {
    const all = new Set(Array.from({ length: this.#options.cpus }, (_, cpu) => cpu))
    this.#shared = parseCpuSet(found?.defaultCpuSet ?? '')
    if (this.#shared.size === 0) {
      this.#shared = all
      return
    }
    for (const [pod, containers] of Object.entries(found?.entries ?? {}))
      this.#assigned.set(pod, new Map(Object.entries(containers).map(([name, text]) => [name, parseCpuSet(text)])))
    const missing = [...this.#reserved].some((cpu) => !this.#shared.has(cpu))
    if (missing)
      throw new Error(
        `not all reserved cpus: "${formatCpuSet(this.#reserved)}" are present in defaultCpuSet: "${formatCpuSet(this.#shared)}"`,
      )
    const known = formatCpuSet(new Set([...this.#shared, ...this.#taken()]))
    if (known !== formatCpuSet(all))
      throw new Error(
        `current set of available CPUs "${formatCpuSet(all)}" doesn't match with CPUs in state "${known}"`,
      )
  }

  *#taken(): Generator<number> {
    for (const containers of this.#assigned.values()) for (const cpus of containers.values()) yield* cpus
  }

  /** Assigns CPUs to a new pod's containers, or returns an error message. */
  admit(pod: Pod, live: LivePods): string | undefined {
    if (!this.isStatic) return undefined
    const uid = pod.metadata.uid!
    for (const other of [...this.#assigned.keys()]) if (!live.has(other) && other !== uid) this.#release(other)
    const wanted = exclusive(pod)
    if (wanted.length === 0 || this.#assigned.has(uid)) return undefined
    const own = new Map<string, ReadonlySet<number>>()
    // Later containers can reuse the CPUs of regular init containers.
    const reusable = new Set<number>()
    for (const { container, count, isInit } of wanted) {
      const free = [...this.#shared].filter((cpu) => !this.#reserved.has(cpu)).sort((a, b) => a - b)
      const cpus = new Set([...reusable].slice(0, count))
      const missing = count - cpus.size
      if (missing > free.length) {
        this.#assigned.set(uid, own)
        this.#release(uid)
        return `not enough cpus available to satisfy request: requested=${missing}, available=${free.length}`
      }
      for (const cpu of free.slice(0, missing)) cpus.add(cpu)
      this.#shared = new Set([...this.#shared].filter((cpu) => !cpus.has(cpu)))
      own.set(container.name, cpus)
      for (const cpu of cpus) {
        if (isInit) reusable.add(cpu)
        else reusable.delete(cpu)
      }
    }
    this.#assigned.set(uid, own)
    this.#save()
    return undefined
  }

  /** A container's cpuset (`0-3,6`), or undefined if it is unrestricted. */
  cpusOf(podUid: string, container: string): string | undefined {
    return this.isStatic ? formatCpuSet(this.#assigned.get(podUid)?.get(container) ?? this.#shared) : undefined
  }

  /** Releases the CPUs of pods that are no longer active. */
  releaseAllBut(live: LivePods): void {
    const gone = [...this.#assigned.keys()].filter((uid) => !live.has(uid))
    for (const uid of gone) this.#release(uid)
    if (gone.length > 0) this.#save()
  }

  #release(uid: string): void {
    this.#shared = new Set([
      ...this.#shared,
      ...[...(this.#assigned.get(uid)?.values() ?? [])].flatMap((cpus) => [...cpus]),
    ])
    this.#assigned.delete(uid)
  }

  #save(): void {
    const entries = Object.fromEntries(
      [...this.#assigned].map(([pod, containers]) => [
        pod,
        Object.fromEntries([...containers].map(([name, cpus]) => [name, formatCpuSet(cpus)])),
      ]),
    )
    const content: Checkpoint = {
      policyName: this.#options.policy,
      defaultCpuSet: formatCpuSet(this.#shared),
      ...(this.#assigned.size > 0 ? { entries } : {}),
    }
    writeCheckpoint(this.#options.files, path, content, dumpOf(content))
  }
}

/** The containers that get exclusive CPUs. */
function exclusive(pod: Pod): { readonly container: Container; readonly count: number; readonly isInit: boolean }[] {
  if (podQosClass(pod.spec!) !== 'Guaranteed' || pod.spec?.resources) return []
  const { initContainers = [], containers } = pod.spec!
  return [...initContainers, ...containers].flatMap((container) => {
    const millis = cpuMillis(container.resources?.requests?.['cpu'] ?? container.resources?.limits?.['cpu'])
    return millis > 0 && millis % 1_000 === 0
      ? [
          {
            container,
            count: millis / 1_000,
            isInit: initContainers.includes(container) && !isRestartableInit(container),
          },
        ]
      : []
  })
}
