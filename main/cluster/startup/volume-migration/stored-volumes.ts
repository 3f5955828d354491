/** Finds a volume's files on the lab's disks, before any kubelet has mounted it. */
import type { PersistentVolume, PersistentVolumeClaim, Volume } from '../../../api/generated/types.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { Machine } from '../../../kernel/machine.ts'
import { podsDirectory } from '../../../node/machine-files.ts'
import { ifReadable } from '../../../node/runtime/files/config-file.ts'
import type { Inode } from '../../../node/runtime/files/inode.ts'
import { diskArray } from '../../../node/runtime/network-disks.ts'
import { runtimeState } from '../../../node/runtime/state.ts'

/** The directories that may hold a volume's files. Undefined if they cannot be found, as on a block device. */
export type Roots = readonly Inode[] | undefined

export class StoredVolumes {
  readonly #machines: readonly Machine[]
  readonly #claims: readonly PersistentVolumeClaim[]
  readonly #volumes: ReadonlyMap<string | undefined, PersistentVolume>

  constructor(machines: readonly Machine[], list: (kind: string) => readonly KubeObject[]) {
    this.#machines = machines
    this.#claims = list('PersistentVolumeClaim') as PersistentVolumeClaim[]
    this.#volumes = new Map(list('PersistentVolume').map((each) => [each.metadata.name, each as PersistentVolume]))
  }

  /** `user` is the pod or workload with this volume. Only a pod has files in a volume that ends with it. */
  ofVolume(volume: Volume, { metadata: { namespace, name, uid } }: KubeObject): Roots {
    if (volume.hostPath) return this.#onNodes(volume.hostPath.path)
    if (volume.emptyDir) return this.#onNodes(`${podsDirectory}/${uid}/volumes/kubernetes.io~empty-dir/${volume.name}`)
    const claim = volume.persistentVolumeClaim?.claimName ?? (volume.ephemeral && `${name}-${volume.name}`)
    return claim ? this.ofClaims(namespace, (each) => each === claim) : []
  }

  ofClaims(namespace: string | undefined, matches: (name: string) => boolean): Roots {
    const roots = this.#claims
      .filter(({ metadata }) => metadata.namespace === namespace && matches(metadata.name))
      .flatMap(({ spec }) => this.#volumes.get(spec?.volumeName) ?? [])
      .map((volume) => this.#ofPersistentVolume(volume))
    return roots.includes(undefined) ? undefined : roots.flatMap((each) => each!)
  }

  #ofPersistentVolume({ spec }: PersistentVolume): Roots {
    const path = (spec?.hostPath ?? spec?.local)?.path
    const disk = spec?.csi && diskArray(this.#machines[0]!.kernel).disks.get(spec.csi.volumeHandle)
    const roots = path === undefined ? disk && [disk.content] : this.#onNodes(path)
    return roots?.every(({ kind }) => kind === 'directory') ? roots : undefined
  }

  #onNodes(path: string): Inode[] {
    return this.#machines.flatMap((machine) => ifReadable(() => runtimeState(machine).files.find(path)) ?? [])
  }
}
