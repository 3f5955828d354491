import type { PodDisruptionBudget } from '../../../../../../main/api/generated/types.ts'
import { facts } from '../../../../parts/section.ts'
import { progress, words } from '../../../../parts/value.ts'
import { defineOverview } from '../../overview.ts'
import { selectorValue } from '../../sections/selector.ts'
import { roundingText } from '../../../../../../main/api/kinds/policy/disruption-status.ts'

export const overview = defineOverview<PodDisruptionBudget>('PodDisruptionBudget.policy', (budget) => {
  const { currentHealthy = 0, desiredHealthy = 0, expectedPods = 0 } = budget.status ?? {}
  const rounding = roundingText(budget)
  return [
    facts('', budget, {
      'Healthy pods': [
        'status.currentHealthy',
        progress(currentHealthy, expectedPods, `${currentHealthy} of ${expectedPods}, needs ${desiredHealthy}`),
      ],
      'Disruptions allowed': 'status.disruptionsAllowed',
      'Min available':
        rounding && budget.spec?.minAvailable ? ['spec.minAvailable', words(rounding)] : 'spec.minAvailable',
      'Max unavailable':
        rounding && budget.spec?.maxUnavailable ? ['spec.maxUnavailable', words(rounding)] : 'spec.maxUnavailable',
      Selector: ['spec.selector', selectorValue(budget.spec?.selector) ?? words('None, so it covers no pods')],
      'Unhealthy pods': 'spec.unhealthyPodEvictionPolicy',
    }),
  ]
})
