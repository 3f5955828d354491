import { defineController, type ControllerDefinition } from '../../../api/client/controller.ts'
import type { CSIStorageCapacity, PersistentVolume } from '../../../api/generated/types.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { persistentVolumeKind } from '../../../api/kinds/core/volume/persistent-volume.ts'
import { csiNodeKind } from '../../../api/kinds/storage/csi-node.ts'
import { csiStorageCapacityKind } from '../../../api/kinds/storage/csi-storage-capacity.ts'
import { storageClassKind } from '../../../api/kinds/storage/storage-class.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { callCsi } from '../../../api/contracts/csi.ts'
import { code, prose } from '../../../text/marked-text.ts'
import type { CsiProvisionerOptions } from './csi-provisioner-controller.ts'
import { accessibility, binaryQuantity } from './volume-request.ts'

const pollMs = 60_000
const driverLabel = 'csi.storage.k8s.io/drivername'
const managerLabel = 'csi.storage.k8s.io/managed-by'

/**
 * Publishes a CSIStorageCapacity for each of a driver's StorageClasses and topology segments, as the
 * external-provisioner does with --enable-capacity. Refreshes when a volume comes or goes, and every minute.
 */
export function csiCapacityController(
  { driver, service }: CsiProvisionerOptions,
  namespace: string,
): ControllerDefinition {
  return defineController({
    name: `csi-capacity-${driver}`,
    noun: 'storageclass',
    workers: 1,
    setUp({ informers, client, because }, queue) {
      const classes = informers.of(storageClassKind)
      const nodes = informers.of(nodeKind)
      const csiNodes = informers.of(csiNodeKind)
      const capacities = informers.of(csiStorageCapacityKind, { namespace })
      const seen = ({ metadata }: { readonly metadata: { readonly name: string } }): void => queue.add(metadata.name)
      classes.onChange({ added: seen, updated: seen, deleted: seen })
      const refresh = ({ spec }: PersistentVolume): void => {
        // A driver's classes share its storage.
        for (const each of spec?.csi?.driver === driver ? classes.list() : [])
          if (each.provisioner === driver) seen(each)
      }
      informers.of(persistentVolumeKind).onChange({ added: refresh, deleted: refresh })
      const labels = { [driverLabel]: driver, [managerLabel]: 'external-provisioner' }
      return async (name) => {
        const storageClass = classes.get(undefined, name)
        const own = capacities
          .list(namespace)
          .filter((each) => each.metadata.labels?.[driverLabel] === driver && each.storageClassName === name)
        const served = storageClass?.provisioner === driver
        const places = served ? accessibility(driver, nodes.list(), csiNodes.list(), undefined)!.requisite : []
        const segments = served && places.length === 0 ? [{}] : places
        for (const place of segments) {
          const nodeTopology = Object.keys(place).length > 0 ? { matchLabels: { ...place } } : {}
          const { availableCapacity, maximumVolumeSize } = await callCsi(service, 'GetCapacity', {
            parameters: storageClass!.parameters ?? {},
            accessibleTopology: place,
          })
          const facts = {
            capacity: binaryQuantity(availableCapacity),
            ...(maximumVolumeSize === undefined ? {} : { maximumVolumeSize: binaryQuantity(maximumVolumeSize) }),
          }
          because(
            name,
            'CSIStorageCapacity',
            () => prose`the driver has ${facts.capacity} free for class ${code(name)}`,
          )
          const existing = own.find((each) => jsonEqual(each.nodeTopology ?? {}, nodeTopology))
          if (!existing)
            await client.create<CSIStorageCapacity>(csiStorageCapacityKind, {
              apiVersion: 'storage.k8s.io/v1',
              kind: 'CSIStorageCapacity',
              metadata: { generateName: 'csisc-', namespace, labels } as unknown as CSIStorageCapacity['metadata'],
              storageClassName: name,
              nodeTopology,
              ...facts,
            })
          else if (existing.capacity !== facts.capacity)
            await client.update(csiStorageCapacityKind, { ...existing, ...facts })
        }
        because(name, 'CSIStorageCapacity', () => prose`the driver no longer offers class ${code(name)} there`)
        for (const each of own)
          if (
            !segments.some((place) =>
              jsonEqual(each.nodeTopology ?? {}, Object.keys(place).length > 0 ? { matchLabels: place } : {}),
            )
          )
            await client.delete(csiStorageCapacityKind, each.metadata.name, namespace)
        return served ? { requeueAfterMs: pollMs } : undefined
      }
    },
  })
}
