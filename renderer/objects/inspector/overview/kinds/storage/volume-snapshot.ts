import { facts } from '../../../../parts/section.ts'
import { defineOverview } from '../../overview.ts'

export const overview = defineOverview('VolumeSnapshot.snapshot.storage.k8s.io', (object) => [
  facts('', object, {
    'Ready to use': 'status.readyToUse',
    Source: 'spec.source',
    'Restore size': 'status.restoreSize',
    Taken: 'status.creationTime',
    Error: 'status.error.message',
  }),
])
