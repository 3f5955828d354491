import type { ApiClient } from '../../../api/client/contract.ts'
import type { CSINode, Node } from '../../../api/generated/types.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { csiNodeKind } from '../../../api/kinds/storage/csi-node.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { CsiNodeDriver } from './csi-plugins.ts'

const retryMs = 2_000
const nodeIdsKey = 'csi.volume.kubernetes.io/nodeid'
/** In-tree volume plugins that are migrated to CSI. */
const migratedPlugins = ['aws-ebs', 'azure-disk', 'azure-file', 'cinder', 'gce-pd', 'portworx-volume', 'vsphere-volume']
  .map((name) => `kubernetes.io/${name}`)
  .join(',')

/**
 * Maintains the CSINode object, which lists the node's registered drivers, and the drivers' annotation and labels on
 * the Node.
 */
export class CsiNodeObject {
  readonly #process: Process
  readonly #client: ApiClient
  readonly #nodeName: string
  readonly #drivers: () => readonly CsiNodeDriver[]
  readonly #node: () => Node | undefined
  #busy = false
  #again = false

  constructor(
    process: Process,
    client: ApiClient,
    nodeName: string,
    drivers: () => readonly CsiNodeDriver[],
    node: () => Node | undefined,
  ) {
    this.#process = process
    this.#client = client
    this.#nodeName = nodeName
    this.#drivers = drivers
    this.#node = node
  }

  /** Updates the objects now, or after the write in flight. */
  write(): void {
    if (this.#busy) {
      this.#again = true
      return
    }
    this.#busy = true
    void this.#writeOnce().then(
      () => this.#done(),
      (error: unknown) => {
        this.#process.journal.error('Error updating CSINode', { err: error })
        this.#process.clock.after(retryMs, () => this.write())
        this.#done()
      },
    )
  }

  #done(): void {
    this.#busy = false
    if (!this.#again) return
    this.#again = false
    this.write()
  }

  async #writeOnce(): Promise<void> {
    const registered = this.#drivers()
    await this.#updateNode(registered)
    const drivers = registered.map(({ name, nodeId, topology, volumesMax }) => ({
      name,
      nodeID: nodeId,
      topologyKeys: Object.keys(topology).sort(),
      ...(volumesMax > 0 ? { allocatable: { count: volumesMax } } : {}),
    }))
    const existing = await this.#client.get(csiNodeKind, this.#nodeName).catch((error: unknown) => {
      if (isNotFound(error)) return undefined
      throw error
    })
    if (existing) {
      if (!jsonEqual(existing.spec.drivers, drivers))
        await this.#client.update(csiNodeKind, { ...existing, spec: { ...existing.spec, drivers } })
      return
    }
    const node = this.#node()
    const owner = node?.metadata.uid
      ? { ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: this.#nodeName, uid: node.metadata.uid }] }
      : {}
    const object: CSINode = {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'CSINode',
      metadata: {
        name: this.#nodeName,
        annotations: { 'storage.alpha.kubernetes.io/migrated-plugins': migratedPlugins },
        ...owner,
      },
      spec: { drivers },
    }
    await this.#client.create(csiNodeKind, object)
  }

  /** Writes the drivers' node IDs to an annotation of the Node, and their topology to its labels. */
  async #updateNode(drivers: readonly CsiNodeDriver[]): Promise<void> {
    const node = this.#node()
    const ids =
      drivers.length > 0
        ? JSON.stringify(Object.fromEntries(drivers.map(({ name, nodeId }) => [name, nodeId])))
        : undefined
    const labels = Object.assign({}, ...drivers.map(({ topology }) => topology)) as Record<string, string>
    if (
      node?.metadata.annotations?.[nodeIdsKey] === ids &&
      Object.entries(labels).every(([key, value]) => node?.metadata.labels?.[key] === value)
    )
      return
    await this.#client.patch(nodeKind, this.#nodeName, undefined, 'merge', {
      metadata: { annotations: { [nodeIdsKey]: ids ?? null }, labels },
    })
  }
}
