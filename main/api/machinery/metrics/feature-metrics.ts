import { gatesOf } from '../feature-gates/gates.ts'
import type { Release } from '../releases.ts'
import type { MetricsPage } from './page.ts'

export const featureMetricName = 'kubernetes_feature_enabled'

/** Reports each feature gate of a component's release. As upstream, a GA gate's stage is empty. */
export function featureMetrics(page: MetricsPage, release: Release): void {
  page.family(featureMetricName, 'gauge', 'BETA', '1 for each feature gate that is on, and 0 for the others')
  page.sample(featureMetricName, { name: 'AllAlpha', stage: 'ALPHA' }, 0)
  page.sample(featureMetricName, { name: 'AllBeta', stage: 'BETA' }, 0)
  for (const [name, { stage, isOn }] of gatesOf(release))
    page.sample(featureMetricName, { name, stage: stage === 'GA' ? '' : stage.toUpperCase() }, isOn ? 1 : 0)
}
