import type { DaemonSet } from '../../../../../../main/api/generated/types.ts'
import { facts } from '../../../../parts/section.ts'
import { defineOverview } from '../../overview.ts'
import { seconds } from '../../../../parts/sections/amounts.ts'
import { podSpecSections, replicaValue, selectorFact } from '../../sections/pod-spec.ts'

export const overview = defineOverview<DaemonSet>('DaemonSet.apps', (set, context) => {
  const { spec, status } = set
  const counts = {
    scheduled: status?.currentNumberScheduled,
    'up to date': status?.updatedNumberScheduled,
    available: status?.numberAvailable,
  }
  return [
    facts('', set, {
      Pods: [
        'status.desiredNumberScheduled',
        replicaValue(status?.numberReady, status?.desiredNumberScheduled, counts),
      ],
      Misscheduled: ['status.numberMisscheduled', status?.numberMisscheduled || undefined],
      ...selectorFact(set),
    }),
    facts(
      'Rollout',
      spec,
      {
        Strategy: 'updateStrategy.type',
        'Max surge': 'updateStrategy.rollingUpdate.maxSurge',
        'Max unavailable': 'updateStrategy.rollingUpdate.maxUnavailable',
        'Min ready': ['minReadySeconds', seconds(spec?.minReadySeconds)],
        'History limit': 'revisionHistoryLimit',
      },
      { field: 'spec' },
    ),
    ...podSpecSections(set, context),
  ]
})
