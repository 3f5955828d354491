import type { MetricResult, ScalingDecision } from '../../../../preload/contract/topics/scaling.ts'
import { counted } from '../../../../main/text/number.ts'
import { ageText, clockText } from '../../../../main/text/time.ts'

export interface ScalingStep {
  readonly title: string
  readonly replicas: number | undefined
  readonly note: string
}

export const ratioText = (ratio: number): string => String(Number(ratio.toFixed(3)))

/** The replica count after each step of a decision. */
export function stepsOf({
  current,
  recommended,
  stabilized,
  desired,
  min,
  max,
  limit,
  metrics,
}: ScalingDecision): ScalingStep[] {
  return [
    { title: 'Before', replicas: current, note: 'replicas' },
    { title: 'Metrics', replicas: recommended, note: metrics.length > 1 ? 'the highest' : 'proposal' },
    {
      title: 'Window',
      replicas: stabilized?.replicas,
      note: stabilized?.windowMs ? ageText(stabilized.windowMs) : stabilized ? 'none' : 'skipped',
    },
    { title: 'Limits', replicas: desired, note: limit?.endsWith('Limit') ? 'rate limit' : `${min} to ${max}` },
  ]
}

export function decisionText(decision: ScalingDecision): string {
  const { current, desired, metrics, error } = decision
  if (current === undefined || desired === undefined) {
    const failed = decision.recommended === undefined ? metrics.find((each) => each.error) : undefined
    if (!failed) return `It cannot scale: ${error}.`
    return `It ${metrics.every((each) => each.error) ? 'cannot scale' : 'does not scale down'} while the metric ${failed.name} cannot be read.`
  }
  const outcome =
    desired === current
      ? `It stays at ${counted(current, 'replica')}`
      : `It scaled from ${current} to ${counted(desired, 'replica')}`
  return `${outcome}: ${reasonOf(decision, current)}.`
}

function reasonOf(
  { recommended, stabilized, limit = '', min, max, metrics }: ScalingDecision,
  current: number,
): string {
  if (recommended === undefined)
    return current === 0
      ? 'autoscaling is off while the target is scaled to zero'
      : current > max
        ? `maxReplicas is ${max}`
        : `minReplicas is ${min}`
  const { name, calculation } = metrics.find(({ replicas }) => replicas === recommended)!
  const limits: Readonly<Record<string, string>> = {
    TooManyReplicas: `maxReplicas is ${max}`,
    TooFewReplicas: `minReplicas is ${min}`,
    ScaleUpLimit: 'the scale-up rate is limited',
    ScaleDownLimit: 'the scale-down rate is limited',
  }
  const obstacles = [
    stabilized?.until && `the stabilization window holds ${stabilized.replicas} until ${clockText(stabilized.until)}`,
    limits[limit],
  ].filter(Boolean)
  if (obstacles.length > 0) return `${name} calls for ${recommended}, but ${obstacles.join(', and ')}`
  if (calculation?.outcome === 'multiplied') return `${name} calls for ${recommended}`
  return calculation?.adjusted
    ? `pods that are unready or have no metrics offset the change in ${name}`
    : `${name} is within the tolerance of its target`
}

/** The autoscaler's own figures for one metric, written out. */
export function arithmeticOf({ value, target, replicas, calculation }: MetricResult): string[] {
  if (!calculation) return []
  const { ratio, adjusted, pods, outcome } = calculation
  const used = adjusted?.ratio ?? ratio
  const assumed =
    adjusted &&
    `${counted(adjusted.unready + adjusted.missing, 'pod')} without usable metrics, taken as ${ratio > 1 ? 'idle' : 'busy'}: ${ratioText(used)}`
  const product = ratioText(used * pods)
  const results = {
    multiplied: `${ratioText(used)} × ${counted(pods, 'pod')} = ${product}${product === String(replicas) ? '' : `, rounded up to ${replicas}`}`,
    tolerated: `Within the tolerance, so it keeps ${replicas}`,
    reversed: `That reverses the direction, so it keeps ${replicas}`,
  }
  return [`${value} ÷ ${target} = ${ratioText(ratio)}`, ...(assumed ? [assumed] : []), results[outcome]]
}
