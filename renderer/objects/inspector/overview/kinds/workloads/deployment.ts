import type { Deployment } from '../../../../../../main/api/generated/types.ts'
import { facts } from '../../../../parts/section.ts'
import { defineOverview } from '../../overview.ts'
import { seconds } from '../../../../parts/sections/amounts.ts'
import { podSpecSections, replicaValue, selectorFact } from '../../sections/pod-spec.ts'

export const overview = defineOverview<Deployment>('Deployment.apps', (deployment, context) => {
  const { spec, status, metadata } = deployment
  const counts = {
    total: status?.replicas,
    'up to date': status?.updatedReplicas,
    available: status?.availableReplicas,
  }
  return [
    facts('', deployment, {
      Replicas: ['spec.replicas', replicaValue(status?.readyReplicas, spec?.replicas, counts)],
      ...selectorFact(deployment),
      Paused: 'spec.paused',
    }),
    facts(
      'Rollout',
      spec,
      {
        Revision: ['', metadata.annotations?.['deployment.kubernetes.io/revision']],
        Strategy: 'strategy.type',
        'Max surge': 'strategy.rollingUpdate.maxSurge',
        'Max unavailable': 'strategy.rollingUpdate.maxUnavailable',
        'Min ready': ['minReadySeconds', seconds(spec?.minReadySeconds)],
        'Progress deadline': ['progressDeadlineSeconds', seconds(spec?.progressDeadlineSeconds)],
        'History limit': 'revisionHistoryLimit',
      },
      { field: 'spec' },
    ),
    ...podSpecSections(deployment, context),
  ]
})
