import { facts } from '../../../../parts/section.ts'
import { defineOverview } from '../../overview.ts'

export const overview = defineOverview('VolumeSnapshotContent.snapshot.storage.k8s.io', (object) => [
  facts('', object, {
    'Ready to use': 'status.readyToUse',
    Driver: 'spec.driver',
    'Deletion policy': 'spec.deletionPolicy',
    Source: 'spec.source',
    Handle: 'status.snapshotHandle',
    'Restore bytes': 'status.restoreSize',
    Error: 'status.error.message',
  }),
])
