import { expect, test } from 'vitest'
import type { MetricResult, ScalingDecision } from '../../../../preload/contract/topics/scaling.ts'
import { arithmeticOf, decisionText } from './decision-text.ts'

const cpu = (replicas: number, ratio: number, outcome: 'multiplied' | 'tolerated'): MetricResult => ({
  name: 'cpu',
  value: `${ratio * 50}%`,
  target: '50%',
  replicas,
  calculation: { ratio, pods: 4, outcome },
})
const idle = cpu(1, 0.2, 'multiplied')
const unread: MetricResult = { name: 'queue', value: '', target: '5', error: 'no such metric' }

test.each<[string, Partial<ScalingDecision>]>([
  [
    'It stays at 4 replicas: cpu is within the tolerance of its target.',
    { metrics: [cpu(4, 1.04, 'tolerated')], recommended: 4, desired: 4 },
  ],
  [
    'It stays at 4 replicas: cpu calls for 1, but the stabilization window holds 4 until 00:04:00.',
    { metrics: [idle], recommended: 1, stabilized: { replicas: 4, windowMs: 300_000, until: 240_000 }, desired: 4 },
  ],
  [
    'It scaled from 4 to 8 replicas: cpu calls for 12, but the scale-up rate is limited.',
    { metrics: [cpu(12, 3, 'multiplied')], recommended: 12, limit: 'ScaleUpLimit', desired: 8 },
  ],
  ['It scaled from 4 to 2 replicas: maxReplicas is 2.', { max: 2, desired: 2 }],
  ['It stays at 0 replicas: autoscaling is off while the target is scaled to zero.', { current: 0, desired: 0 }],
  ['It cannot scale while the metric queue cannot be read.', { metrics: [unread] }],
  ['It does not scale down while the metric queue cannot be read.', { metrics: [idle, unread] }],
])('%s', (text, decision) => {
  expect(
    decisionText({
      time: 0,
      min: 1,
      max: 20,
      tolerances: { up: 0.1, down: 0.1 },
      metrics: [],
      current: 4,
      ...decision,
    }),
  ).toBe(text)
})

test('writes out the arithmetic', () => {
  expect(arithmeticOf(idle)).toEqual(['10% ÷ 50% = 0.2', '0.2 × 4 pods = 0.8, rounded up to 1'])
})
