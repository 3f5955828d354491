import type { StorageClass } from '../../../../../../main/api/generated/types.ts'
import { facts } from '../../../../parts/section.ts'
import { defineOverview } from '../../overview.ts'

export const overview = defineOverview<StorageClass>('StorageClass.storage.k8s.io', (object) => [
  facts('', object, {
    Provisioner: 'provisioner',
    Default: ['', object.metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true'],
    'Reclaim policy': 'reclaimPolicy',
    'Binding mode': 'volumeBindingMode',
    'Allows expansion': ['allowVolumeExpansion', object.allowVolumeExpansion ?? false],
    Parameters: 'parameters',
    'Mount options': 'mountOptions',
    Topologies: 'allowedTopologies',
  }),
])
