import { facts } from '../../../../parts/section.ts'
import { defineOverview } from '../../overview.ts'

export const overview = defineOverview('VolumeSnapshotClass.snapshot.storage.k8s.io', (object) => [
  facts('', object, {
    Driver: 'driver',
    Default: ['', object.metadata.annotations?.['snapshot.storage.kubernetes.io/is-default-class'] === 'true'],
    'Deletion policy': 'deletionPolicy',
    Parameters: 'parameters',
  }),
])
