import type { StatefulSet } from '../../../../../../main/api/generated/types.ts'
import { facts, table } from '../../../../parts/section.ts'
import { link } from '../../../../parts/value.ts'
import { defineOverview } from '../../overview.ts'
import { seconds } from '../../../../parts/sections/amounts.ts'
import { podSpecSections, replicaValue, selectorFact } from '../../sections/pod-spec.ts'

export const overview = defineOverview<StatefulSet>('StatefulSet.apps', (set, context) => {
  const { spec, status, metadata } = set
  const counts = {
    total: status?.replicas,
    'up to date': status?.updatedReplicas,
    available: status?.availableReplicas,
  }
  return [
    facts('', set, {
      Replicas: ['spec.replicas', replicaValue(status?.readyReplicas, spec?.replicas, counts)],
      ...selectorFact(set),
      Service: ['spec.serviceName', link('Service', spec?.serviceName, metadata.namespace)],
    }),
    facts('Rollout', set, {
      Strategy: 'spec.updateStrategy.type',
      Partition: 'spec.updateStrategy.rollingUpdate.partition',
      'Pod management': 'spec.podManagementPolicy',
      'First ordinal': 'spec.ordinals.start',
      'Current revision': 'status.currentRevision',
      'Update revision': 'status.updateRevision',
      'Min ready': ['spec.minReadySeconds', seconds(spec?.minReadySeconds)],
      'History limit': 'spec.revisionHistoryLimit',
      'Claim retention': 'spec.persistentVolumeClaimRetentionPolicy',
    }),
    table(
      'Volume claim templates',
      spec?.volumeClaimTemplates,
      {
        Name: 'metadata.name',
        Size: ['spec.resources.requests', (claim) => claim.spec?.resources?.requests?.['storage']],
        'Access modes': 'spec.accessModes',
        Class: ['spec.storageClassName', (claim) => link('StorageClass.storage.k8s.io', claim.spec?.storageClassName)],
      },
      { field: 'spec.volumeClaimTemplates' },
    ),
    ...podSpecSections(set, context),
  ]
})
