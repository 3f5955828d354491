import type { ScalingHold, ScalingRule } from '../../../../preload/contract/topics/hold-values.ts'
import type { MetricResult, ScalingDecision } from '../../../../preload/contract/topics/scaling.ts'
import { counted, seconds } from '../../../api/client/loop/wording.ts'
import { objectKeyOf, type OwnDecision } from '../../../api/machinery/component-record.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import { decidingMetric } from './reason.ts'
import type { Reconciliation } from './reconciliation.ts'

/** Why a scale-down came only now. */
export function windowDecision({ autoscaler, decision, change }: Reconciliation): OwnDecision | undefined {
  const { current, stabilized } = decision
  if (change >= 0 || current === undefined || !stabilized?.windowMs) return undefined
  return {
    type: 'acts',
    object: objectKeyOf('HorizontalPodAutoscaler', autoscaler),
    saw: `no reading in the last ${seconds(stabilized.windowMs)} (the stabilization window) called for ${counted(current, 'replica')}`,
    action: 'ends its wait, which protects against a short drop in the load',
  }
}

/** Why a reconcile left the replicas as they were. It names no reading, since that differs on every pass. */
export function restingDecision(reconciliation: Reconciliation): OwnDecision | undefined {
  const { autoscaler, decision, change } = reconciliation
  if (change !== 0) return undefined
  const { current, metrics, recommended } = decision
  const { kind, name } = autoscaler.spec.scaleTargetRef
  const object = objectKeyOf('HorizontalPodAutoscaler', autoscaler)
  const target = objectKeyOf(kind, { metadata: { ...autoscaler.metadata, name } })
  const awaits = [target]
  if (current === undefined)
    return {
      type: 'waits',
      object,
      saw: prose`the scale of ${kind} ${code(name)} cannot be read`,
      action: 'scales nothing',
      awaits,
      isFault: true,
    }
  const action = prose`keeps ${kind} ${code(name)} at ${counted(current, 'replica')}`
  const keeps = (saw: Prose): OwnDecision => ({ type: 'keeps', object, saw, action })
  if (recommended === undefined) {
    const failed = metrics.find(({ error }) => error)
    if (!failed) return current === 0 ? keeps('a target at 0 replicas turns autoscaling off') : undefined
    if (!failed.error?.includes('missing request'))
      return {
        type: 'waits',
        object,
        saw: prose`the metrics API has no value for ${code(failed.name)}`,
        action,
        awaits: ['APIService//*'],
      }
    const saw = prose`the target is a percentage of the request for ${code(failed.name)}, but a container has no request for it`
    return { type: 'waits', object, saw, action, awaits, isFault: true }
  }
  if (decision.desired !== current) return undefined
  const restraint = recommended === current ? dampingOf(decision) : limitOf(reconciliation, recommended > current)
  if (restraint) {
    const { direction, rule } = restraint
    const metric = metricCalling(metrics, direction)
    const subject = metric ? prose`${code(metric.name)} is` : 'the load is'
    return {
      // A window or a policy's period ends by itself.
      type: rule.name === 'stabilization' || rule.name === 'policies' ? 'waits' : 'keeps',
      object,
      saw: prose`${subject} ${direction === 'up' ? 'above' : 'below'} its target, but ${ruleText(rule, current)}`,
      action,
      values: { type: 'scaling-held', workload: target, replicas: current, direction, metric, rule },
    }
  }
  const [first] = metrics
  return keeps(
    prose`${counted(current, 'replica')} ${current === 1 ? 'meets' : 'meet'} the target of ${first?.target} for ${code(first?.name)}`,
  )
}

type Restraint = Pick<ScalingHold, 'direction' | 'rule'>

/** Finds the metric that calls for the change. With pods that are not Ready, the count can go against the ratio. */
function metricCalling(metrics: readonly MetricResult[], direction: 'up' | 'down'): ScalingHold['metric'] {
  const metric = decidingMetric(metrics)
  if (!metric?.calculation || metric.calculation.ratio > 1 !== (direction === 'up')) return undefined
  return { name: metric.name, target: metric.target }
}

/** Finds the rule that kept a recommended change from being made. */
function limitOf({ autoscaler, decision }: Reconciliation, isUp: boolean): Restraint {
  const { current, min, max, stabilized } = decision
  const by = (rule: ScalingRule): Restraint => ({ direction: isUp ? 'up' : 'down', rule })
  if (isUp && current === max) return by({ name: 'maxReplicas' })
  if (!isUp && current === min) return by({ name: 'minReplicas' })
  const rules = autoscaler.spec.behavior?.[isUp ? 'scaleUp' : 'scaleDown']
  if (rules?.selectPolicy === 'Disabled') return by({ name: 'disabled' })
  if (stabilized && stabilized.replicas === current) return by({ name: 'stabilization', windowMs: stabilized.windowMs })
  return by({ name: 'policies' })
}

/** Finds the rule by which a metric that is off its target recommends no change. */
function dampingOf({ metrics, tolerances }: ScalingDecision): Restraint | undefined {
  const calculation = decidingMetric(metrics)?.calculation
  if (!calculation || calculation.outcome === 'multiplied' || calculation.ratio === 1) return undefined
  const { ratio, adjusted } = calculation
  const direction = ratio > 1 ? 'up' : 'down'
  const tolerance = tolerances[direction]
  if (adjusted && Math.abs(ratio - 1) > tolerance) return { direction, rule: { name: 'unmeasured-pods' } }
  return { direction, rule: { name: 'tolerance', tolerance } }
}

function ruleText(rule: ScalingRule, replicas: number): Prose {
  switch (rule.name) {
    case 'maxReplicas':
    case 'minReplicas':
      return prose`${code(rule.name)} is ${replicas}`
    case 'disabled':
      return prose`${code('selectPolicy')} is ${code('Disabled')}`
    case 'policies':
      return 'a scaling policy allows no further change yet'
    case 'unmeasured-pods':
      return 'some pods are not Ready or have no metrics yet'
    case 'stabilization':
      return `the stabilization window of ${seconds(rule.windowMs)} has not passed`
    case 'tolerance':
      return 'the difference is within the tolerance'
  }
}
