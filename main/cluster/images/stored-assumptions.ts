import { podKind } from '../../api/kinds/core/pod/pod.ts'
import { assumptionKinds, type PodAssumption } from '../../api/machinery/assumption.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import type { Disk } from '../../kernel/disk.ts'

interface Pods {
  get(kind: typeof podKind, namespace: string, name: string): KubeObject | undefined
}

const path = 'assumptions.json'
const recordsMax = 500

export const containerKey = ({ podUid, container }: Pick<PodAssumption, 'podUid' | 'container'>): string =>
  `${podUid}/${container}`

const isRecord = ({ kind, object, podUid, field, image, detail }: PodAssumption): boolean =>
  Object.hasOwn(assumptionKinds, kind) &&
  [object.namespace, object.name, podUid, field, image, detail].every((text) => typeof text === 'string')

/** A completed pod does not run again when its lab reopens, so its assumptions are kept on a disk. */
export class StoredAssumptions {
  readonly #disk: Disk
  readonly #pods: () => Pods
  records: readonly PodAssumption[] = []

  constructor(disk: Disk, pods: () => Pods) {
    this.#disk = disk
    this.#pods = pods
    const bytes = disk.read(path)
    try {
      if (bytes) this.records = (JSON.parse(new TextDecoder().decode(bytes)) as PodAssumption[]).filter(isRecord)
    } catch {
      disk.quarantine(path, 'it is not a list of assumptions')
    }
  }

  /** Replaces the records of one container. When the list is full, those of deleted pods go first. */
  add(records: readonly PodAssumption[]): void {
    const exists = ({ object, podUid }: PodAssumption): boolean =>
      this.#pods().get(podKind, object.namespace, object.name)?.metadata.uid === podUid
    const all = [...this.records.filter((each) => containerKey(each) !== containerKey(records[0]!)), ...records]
    this.records = all.length > recordsMax ? all.filter(exists).slice(-recordsMax) : all
    try {
      this.#disk.write(path, new TextEncoder().encode(JSON.stringify(this.records)))
    } catch {
      // A full disk must not fail the container. The next exit tries again.
    }
  }
}
