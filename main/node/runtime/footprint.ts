import { podsDirectory } from '../machine-files.ts'
import type { ContainerFootprint, MachineFootprint } from '../cri.ts'
import { systemDiskBytes } from '../machine-usage.ts'
import { heldBytes } from './files/held-bytes.ts'
import type { RuntimeState } from './state.ts'

/** Collects a node's current resource usage. */
export function footprintOf(state: RuntimeState): MachineFootprint {
  const containers: ContainerFootprint[] = []
  for (const container of state.containers.values()) {
    if (container.state !== 'running' || !container.processes) continue
    const tmpfsBytes = container.processes.tmpfs.recount()
    containers.push({
      id: container.id,
      podUid: state.sandboxes.get(container.sandboxId)?.config.uid ?? '',
      name: container.config.name,
      memoryBytes: container.processes.memoryBytes + tmpfsBytes,
      tmpfsBytes,
      processes: container.processes.count,
      writtenBytes: container.processes.writtenBytes,
      logBytes: container.log.sizeBytes,
    })
  }
  return new Footprint(state, containers)
}

/** A class, because V8 is slow to create an object literal that has a getter. */
class Footprint implements MachineFootprint {
  readonly containers: readonly ContainerFootprint[]
  readonly imageBytes: number
  readonly fileBytes: number
  readonly memoryFileBytes: number
  readonly #state: RuntimeState
  #volumes: MachineFootprint['volumes'] | undefined

  constructor(state: RuntimeState, containers: readonly ContainerFootprint[]) {
    this.containers = containers
    this.imageBytes = state.images.usedBytes
    this.fileBytes = state.files.writtenBytes
    this.memoryFileBytes = state.files.memoryBytes
    for (const { shm } of state.sandboxes.values()) this.memoryFileBytes += shm?.usedBytes ?? 0
    this.#state = state
  }

  /** Costly, and few readers need it. */
  get volumes(): MachineFootprint['volumes'] {
    return (this.#volumes ??= volumesOf(this.#state))
  }
}

export function diskUsedBytes(state: RuntimeState): number {
  let sum = systemDiskBytes + state.images.usedBytes + state.files.writtenBytes
  for (const { processes, log } of state.containers.values()) sum += (processes?.writtenBytes ?? 0) + log.sizeBytes
  return sum
}

function volumesOf({ files }: RuntimeState): Map<string, Map<string, number>> {
  const volumes = new Map<string, Map<string, number>>()
  if (!files.exists(podsDirectory)) return volumes
  for (const uid of files.list(podsDirectory)) {
    const ofPod = new Map<string, number>()
    const directory = `${podsDirectory}/${uid}/volumes`
    if (files.exists(directory))
      for (const plugin of files.list(directory))
        for (const name of files.list(`${directory}/${plugin}`))
          ofPod.set(name, heldBytes(files.get(`${directory}/${plugin}/${name}`)))
    volumes.set(uid, ofPod)
  }
  return volumes
}
