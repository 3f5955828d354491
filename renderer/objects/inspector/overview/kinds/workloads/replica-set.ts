import type { ReplicaSet } from '../../../../../../main/api/generated/types.ts'
import { facts } from '../../../../parts/section.ts'
import { defineOverview } from '../../overview.ts'
import { seconds } from '../../../../parts/sections/amounts.ts'
import { podSpecSections, replicaValue, selectorFact } from '../../sections/pod-spec.ts'

export const overview = defineOverview<ReplicaSet>(['ReplicaSet.apps', 'ReplicationController'], (set, context) => {
  const { spec, status, metadata } = set
  return [
    facts('', set, {
      Replicas: [
        'spec.replicas',
        replicaValue(status?.readyReplicas, spec?.replicas, {
          total: status?.replicas,
          available: status?.availableReplicas,
        }),
      ],
      ...selectorFact(set),
      // A ReplicationController's selector is a plain set of labels.
      ...(set.apiVersion === 'v1' && { Selector: 'spec.selector' }),
      Revision: ['', metadata.annotations?.['deployment.kubernetes.io/revision']],
      'Min ready': ['spec.minReadySeconds', seconds(spec?.minReadySeconds)],
    }),
    ...podSpecSections(set, context),
  ]
})
