import type { PersistentVolumeClaim } from '../../../../../../main/api/generated/types.ts'
import { facts } from '../../../../parts/section.ts'
import { link, words } from '../../../../parts/value.ts'
import { defineOverview } from '../../overview.ts'
import { selectorValue } from '../../sections/selector.ts'

export const overview = defineOverview<PersistentVolumeClaim>('PersistentVolumeClaim', (claim) => [
  facts('', claim, {
    Phase: 'status.phase',
    Requested: ['spec.resources.requests', claim.spec?.resources?.requests?.['storage']],
    Capacity: ['status.capacity', claim.status?.capacity?.['storage']],
    'Access modes': 'spec.accessModes',
    'Volume mode': 'spec.volumeMode',
    Volume: ['spec.volumeName', link('PersistentVolume', claim.spec?.volumeName)],
    'Storage class': [
      'spec.storageClassName',
      link('StorageClass.storage.k8s.io', claim.spec?.storageClassName) ?? words('None'),
    ],
    Selector: ['spec.selector', selectorValue(claim.spec?.selector, 'Any volume')],
  }),
])
