import type { PersistentVolume } from '../../api/generated/types.ts'
import type { CatalogueEntry } from '../shared/addon.ts'

export const volumeSnapshotsEntry: CatalogueEntry = {
  title: 'Volume snapshots',
  summary: 'Adds VolumeSnapshot, its controller, and a CSI driver with the StorageClass "disk".',
  manifests: [{ sample: 'volume-snapshots.yaml' }, { sample: 'csi-disk.yaml' }],
  async inUse(client) {
    const volumes = await client.list<PersistentVolume>('v1', 'PersistentVolume')
    const own = volumes.filter(({ spec }) => spec?.csi?.driver === 'disk.csi.orrery')
    const snapshots = await client.list('snapshot.storage.k8s.io/v1', 'VolumeSnapshot')
    if (own.length + snapshots.length === 0) return undefined
    return 'volumes or snapshots still need its driver; first delete all snapshots and claims of class "disk"'
  },
}
