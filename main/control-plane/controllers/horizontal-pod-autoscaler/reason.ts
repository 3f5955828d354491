import type { MetricResult, ScalingDecision } from '../../../../preload/contract/topics/scaling.ts'
import { counted } from '../../../api/client/loop/wording.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

/** The metric that asks for the most replicas. */
export const decidingMetric = (metrics: readonly MetricResult[]): MetricResult | undefined =>
  metrics.filter(({ error }) => !error).toSorted((a, b) => (b.replicas ?? 0) - (a.replicas ?? 0))[0]

/** The figures that decided the replica count. */
export function scalingReason({ current, min, max, metrics, limit }: ScalingDecision): Prose {
  if (current === undefined) return 'the workload’s scale cannot be read'
  if (current > max) return prose`${code('maxReplicas')} is ${max} and the workload has ${counted(current, 'replica')}`
  const highest = decidingMetric(metrics)
  if (!highest && metrics.length > 0) return prose`no value can be read for ${code(metrics[0]?.name)}`
  if (!highest) return prose`${code('minReplicas')} is ${min} and the workload has ${counted(current, 'replica')}`
  const bounds: Readonly<Record<string, Prose>> = {
    TooManyReplicas: prose`, and ${code('maxReplicas')} is ${max}`,
    TooFewReplicas: prose`, and ${code('minReplicas')} is ${min}`,
    ScaleUpLimit: ', but a scaling policy limits each step',
    ScaleDownLimit: ', but a scaling policy limits each step',
  }
  return prose`${code(highest.name)} is at ${highest.value} and the target is ${highest.target}${bounds[limit ?? ''] ?? ''}`
}
