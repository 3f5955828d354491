import type { PersistentVolume } from '../../../../../../main/api/generated/types.ts'
import { isObject } from '../../../../../../main/api/machinery/json-value.ts'
import { facts } from '../../../../parts/section.ts'
import { fromJson, link, words } from '../../../../parts/value.ts'
import { defineOverview } from '../../overview.ts'
import { fieldSections } from '../../sections/generic.ts'

export const overview = defineOverview<PersistentVolume>('PersistentVolume', (volume) => {
  const { capacity, claimRef, nodeAffinity, ...others } = volume.spec ?? {}
  const sources = Object.entries(others).filter(([, value]) => isObject(value))
  return [
    facts('', volume, {
      Phase: 'status.phase',
      Reason: 'status.reason',
      Message: ['status.message', words(volume.status?.message)],
      Capacity: ['spec.capacity', capacity?.['storage']],
      'Access modes': 'spec.accessModes',
      'Volume mode': 'spec.volumeMode',
      'Reclaim policy': 'spec.persistentVolumeReclaimPolicy',
      Claim: [
        'spec.claimRef',
        link('PersistentVolumeClaim', claimRef?.name, claimRef?.namespace, `${claimRef?.namespace}/${claimRef?.name}`),
      ],
      'Storage class': ['spec.storageClassName', link('StorageClass.storage.k8s.io', others.storageClassName)],
      'Mount options': 'spec.mountOptions',
      'Node affinity': ['spec.nodeAffinity', fromJson(nodeAffinity?.required?.nodeSelectorTerms)],
    }),
    ...sources.flatMap(([type, source]) => fieldSections(`Source: ${type}`, source, `spec.${type}`)),
  ]
})
