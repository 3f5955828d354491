import type { PodDisruptionBudget } from '../../../../../../main/api/generated/types.ts'
import { facts } from '../../../../parts/section.ts'
import { progress, words } from '../../../../parts/value.ts'
import { defineOverview } from '../../overview.ts'
import { selectorValue } from '../../sections/selector.ts'

export const overview = defineOverview<PodDisruptionBudget>('PodDisruptionBudget.policy', (budget) => {
  const { currentHealthy = 0, desiredHealthy = 0, expectedPods = 0 } = budget.status ?? {}
  return [
    facts('', budget, {
      'Healthy pods': [
        'status.currentHealthy',
        progress(currentHealthy, expectedPods, `${currentHealthy} of ${expectedPods}, needs ${desiredHealthy}`),
      ],
      'Disruptions allowed': 'status.disruptionsAllowed',
      'Min available': 'spec.minAvailable',
      'Max unavailable': 'spec.maxUnavailable',
      Selector: ['spec.selector', selectorValue(budget.spec?.selector) ?? words('None, so it covers no pods')],
      'Unhealthy pods': 'spec.unhealthyPodEvictionPolicy',
    }),
  ]
})
