import type { V2HPAScalingRules } from '../../../api/generated/types.ts'

export interface Recommendation {
  readonly replicas: number
  readonly at: number
}

/** A past rescale. `change` is positive in both directions. */
export interface ScaleEvent {
  readonly change: number
  readonly at: number
}

/** An HPA's state between reconciles. */
export interface History {
  readonly recommendations: readonly Recommendation[]
  readonly ups: readonly ScaleEvent[]
  readonly downs: readonly ScaleEvent[]
}

export interface Limited {
  readonly replicas: number
  readonly reason: string
  readonly message: string
}

const ready: Omit<Limited, 'replicas'> = {
  reason: 'ReadyForNewScale',
  message: 'recommended size matches current size',
}
const inRange: Omit<Limited, 'replicas'> = {
  reason: 'DesiredWithinRange',
  message: 'the desired count is within the acceptable range',
}
const tooMany: Omit<Limited, 'replicas'> = {
  reason: 'TooManyReplicas',
  message: 'the desired replica count is more than the maximum replica count',
}
const tooFew: Omit<Limited, 'replicas'> = {
  reason: 'TooFewReplicas',
  message: 'the desired replica count is less than the minimum replica count',
}
const tooFastUp: Omit<Limited, 'replicas'> = {
  reason: 'ScaleUpLimit',
  message: 'the desired replica count is increasing faster than the maximum scale rate',
}
const tooFastDown: Omit<Limited, 'replicas'> = {
  reason: 'ScaleDownLimit',
  message: 'the desired replica count is decreasing faster than the maximum scale rate',
}
const stabilizedMessage = (than: 'lower' | 'higher'): string =>
  `recent recommendations were ${than} than current one, applying the ${than === 'lower' ? 'lowest' : 'highest'} recent recommendation`

export interface Behavior {
  readonly scaleUp: V2HPAScalingRules
  readonly scaleDown: V2HPAScalingRules
}

/** The stabilization window. `defaultMs` applies where the HPA sets none. */
export function windowMs(behavior: Behavior | undefined, defaultMs: number): number {
  return behavior ? Math.max(upWindowMs(behavior), downWindowMs(behavior, defaultMs)) : defaultMs
}

function upWindowMs({ scaleUp }: Behavior): number {
  return (scaleUp.stabilizationWindowSeconds ?? 0) * 1000
}

function downWindowMs({ scaleDown }: Behavior, defaultMs: number): number {
  return scaleDown.stabilizationWindowSeconds === undefined ? defaultMs : scaleDown.stabilizationWindowSeconds * 1000
}

/** The longest period of the scaling policies. */
export function periodMs(rules: V2HPAScalingRules): number {
  return Math.max(0, ...(rules.policies ?? []).map(({ periodSeconds }) => periodSeconds * 1000))
}

/** Applies the stabilization window to a recommendation, which gives the AbleToScale condition. */
export function stabilize(
  current: number,
  desired: number,
  { recommendations }: History,
  behavior: Behavior | undefined,
  now: number,
  defaultMs: number,
): Limited {
  if (!behavior) {
    const replicas = Math.max(
      desired,
      ...recommendations.filter(({ at }) => at > now - defaultMs).map((each) => each.replicas),
    )
    return replicas === desired
      ? { replicas, ...ready }
      : { replicas, reason: 'ScaleDownStabilized', message: stabilizedMessage('higher') }
  }
  const up = Math.min(
    desired,
    ...recommendations.filter(({ at }) => at > now - upWindowMs(behavior)).map((each) => each.replicas),
  )
  const down = Math.max(
    desired,
    ...recommendations.filter(({ at }) => at > now - downWindowMs(behavior, defaultMs)).map((each) => each.replicas),
  )
  const replicas = Math.min(Math.max(current, up), down)
  if (replicas === desired) return { replicas, ...ready }
  return desired >= current
    ? { replicas, reason: 'ScaleUpStabilized', message: stabilizedMessage('lower') }
    : { replicas, reason: 'ScaleDownStabilized', message: stabilizedMessage('higher') }
}

/** The window that applies to a recommendation, and how long earlier ones will hold the count at `stable`. */
export function stabilizationOf(
  current: number,
  desired: number,
  stable: number,
  { recommendations }: History,
  behavior: Behavior | undefined,
  defaultMs: number,
): { readonly windowMs: number; readonly until: number | undefined } {
  const isUp = desired > current && stable <= desired
  const windowMs = behavior ? (isUp ? upWindowMs(behavior) : downWindowMs(behavior, defaultMs)) : isUp ? 0 : defaultMs
  const holding = recommendations.findLast(({ replicas }) => (isUp ? replicas <= stable : replicas >= stable))
  return { windowMs, until: stable !== desired && holding ? holding.at + windowMs : undefined }
}

/** Applies minReplicas, maxReplicas and the scaling policies, which gives the ScalingLimited condition. */
export function limit(
  current: number,
  desired: number,
  min: number,
  max: number,
  { ups, downs }: History,
  behavior: Behavior | undefined,
  now: number,
): Limited {
  if (!behavior) {
    // Limit the scale-up rate, so that one bad measurement does little harm.
    const rate = Math.max(2 * current, 4)
    if (desired < min) return { replicas: min, ...tooFew }
    if (desired > Math.min(max, rate))
      return max > rate ? { replicas: rate, ...tooFastUp } : { replicas: max, ...tooMany }
    return { replicas: desired, ...inRange }
  }
  if (desired > current) {
    const rate = Math.max(current, upLimit(current, ups, downs, behavior.scaleUp, now))
    if (desired > Math.min(max, rate))
      return max > rate ? { replicas: rate, ...tooFastUp } : { replicas: max, ...tooMany }
  } else if (desired < current) {
    const rate = Math.min(current, downLimit(current, ups, downs, behavior.scaleDown, now))
    if (desired < Math.max(min, rate))
      return min < rate ? { replicas: rate, ...tooFastDown } : { replicas: min, ...tooFew }
  }
  return { replicas: desired, ...inRange }
}

function changedIn(seconds: number, events: readonly ScaleEvent[], now: number): number {
  return events.reduce((sum, { change, at }) => (at > now - seconds * 1000 ? sum + change : sum), 0)
}

function upLimit(
  current: number,
  ups: readonly ScaleEvent[],
  downs: readonly ScaleEvent[],
  rules: V2HPAScalingRules,
  now: number,
): number {
  if (rules.selectPolicy === 'Disabled') return current
  const proposals = (rules.policies ?? []).map(({ type, value, periodSeconds }) => {
    const start = current - changedIn(periodSeconds, ups, now) + changedIn(periodSeconds, downs, now)
    return type === 'Pods' ? start + value : Math.ceil(start * (1 + value / 100))
  })
  return rules.selectPolicy === 'Min' ? Math.min(...proposals) : Math.max(...proposals)
}

function downLimit(
  current: number,
  ups: readonly ScaleEvent[],
  downs: readonly ScaleEvent[],
  rules: V2HPAScalingRules,
  now: number,
): number {
  if (rules.selectPolicy === 'Disabled') return current
  const proposals = (rules.policies ?? []).map(({ type, value, periodSeconds }) => {
    const start = current - changedIn(periodSeconds, ups, now) + changedIn(periodSeconds, downs, now)
    return type === 'Pods' ? start - value : Math.trunc(start * (1 - value / 100))
  })
  // In a scale-down, the smallest change is the highest replica count.
  return rules.selectPolicy === 'Min' ? Math.max(...proposals) : Math.min(...proposals)
}
