import { expect, test } from 'vitest'
import type { Node, Pod, PodSpec } from '../../api/generated/types.ts'
import { choiceReason } from '../../api/machinery/decision-reason.ts'
import { nodeResourcesFit } from './plugins/node-resources-fit.ts'
import { testNode, testPod } from './testing/objects.ts'
import { schedulerBench } from './testing/scheduler-bench.ts'
import { tryPlugin } from './testing/trial.ts'

const node = (name: string, labels = {}, change: (node: Node) => unknown = () => {}): Node =>
  testNode(name, undefined, (each) => {
    Object.assign(each.metadata.labels!, labels)
    change(each)
  })
const pod = (name: string, spec: Partial<PodSpec>, requests = {}): Pod =>
  testPod(name, requests, (each) => {
    Object.assign(each.spec!, spec)
    each.metadata.labels = { app: 'web' }
  })
const plain = [node('a'), node('b')]
const zoned = [node('a', { zone: 'east' }), node('b', { zone: 'west' })]
const term = { topologyKey: 'zone', labelSelector: { matchLabels: { app: 'web' } } }
const preferring = <T>(wish: T) => ({ preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 5, ...wish }] })
const spread = { topologySpreadConstraints: [{ ...term, maxSkew: 1, whenUnsatisfiable: 'ScheduleAnyway' }] }
const east = { matchExpressions: [{ key: 'zone', operator: 'In', values: ['east'] }] }
const apart = { affinity: { podAntiAffinity: preferring({ podAffinityTerm: term }) } }

async function reasonFor(objects: readonly (Node | Pod)[], placed: Pod): Promise<string> {
  const bench = schedulerBench()
  await bench.add(...structuredClone(objects))
  await bench.add(placed)
  return choiceReason(bench.decisions()[0]!)
}

test.each<[string, (Node | Pod)[], Pod]>([
  [
    'for having 97% CPU and 97% memory left, where runner-up b had 72% CPU and 85% memory',
    [...plain, pod('x', { nodeName: 'b' }, { cpu: '1', memory: '1Gi' })],
    pod('p', {}),
  ],
  [
    'for having 96% CPU and 96% memory left, where runner-up b had 87% CPU and 87% memory (a container that requests nothing counts as 100m CPU and 200Mi)',
    [
      ...plain,
      pod('x', { nodeName: 'a' }, { cpu: '50m', memory: '50Mi' }),
      ...['t', 'u', 'v', 'w'].map((name) => pod(name, { nodeName: 'b' })),
    ],
    pod('p', {}),
  ],
  [
    'for having a 12% gain in CPU and memory balance from this pod, where runner-up b had a 13% loss',
    [
      ...plain,
      pod('x', { nodeName: 'a' }, { cpu: '0', memory: '4Gi' }),
      pod('y', { nodeName: 'b' }, { cpu: '2', memory: '0' }),
    ],
    pod('p', {}, { cpu: '1', memory: '0' }),
  ],
  [
    'for having no untolerated taints, where runner-up b had the taint old:PreferNoSchedule',
    [node('a'), node('b', {}, ({ spec }) => (spec!.taints = [{ key: 'old', effect: 'PreferNoSchedule' }]))],
    pod('p', {}),
  ],
  [
    'for having nginx:latest already pulled, where runner-up b had that still to pull',
    [node('a', {}, ({ status }) => (status!.images = [{ names: ['nginx:latest'], sizeBytes: 5e8 }])), node('b')],
    pod('p', {}),
  ],
  [
    'for having the preferred zone=east, where runner-up b had no such match',
    zoned,
    pod('p', { affinity: { nodeAffinity: preferring({ preference: east }) } }),
  ],
  [
    'mainly for having no pod with app=web in its zone, where runner-up b had 1',
    [...zoned, pod('x', { nodeName: 'b' })],
    pod('p', spread),
  ],
  ['for having the label zone, where runner-up b had none to spread by', [zoned[0]!, node('b')], pod('p', spread)],
  [
    'for having 1 pod in its zone that this pod’s affinity seeks, where runner-up b had none',
    [...zoned, pod('x', { nodeName: 'a' })],
    pod('p', { affinity: { podAffinity: preferring({ podAffinityTerm: term }) } }),
  ],
  [
    'mainly for having no pod in its zone with an anti-affinity to this pod, where runner-up b had 1',
    [...zoned, pod('x', { nodeName: 'b', ...apart })],
    pod('p', {}),
  ],
])('a node wins %s', async (reason, objects, placed) => {
  expect(await reasonFor(objects, placed)).toBe(`it scored highest ${reason}`)
})

test('a lead of a few points is a near tie', async () => {
  const reason = await reasonFor([...plain, pod('x', { nodeName: 'b' })], pod('p', {}))
  const [, won, lost] = /^it won a near tie with b, by (\d+) points to (\d+)$/.exec(reason)!
  expect(Number(won) - Number(lost)).toBe(2)
})

test('a tie names a few nodes, and counts many', async () => {
  expect(await reasonFor(plain, pod('p', {}))).toMatch(/^it tied with [ab] for the highest score/)
  const many = Array.from({ length: 50 }, (_, index) => node(`n${index}`))
  expect(await reasonFor(many, pod('p', {}))).toMatch(/^it tied with 49 other nodes /)
})

test('a profile that packs nodes says so', () => {
  const existing = [pod('x', { nodeName: 'b' }, { cpu: '1', memory: '1Gi' })]
  const trial = tryPlugin(() => nodeResourcesFit({ scoringStrategy: { type: 'MostAllocated' } }), pod('p', {}), {
    nodes: plain,
    existing,
  })
  expect(trial.contrast('b', 'a')).toMatchObject({
    better: '27% CPU and 14% memory requested',
    note: 'the scoring strategy is MostAllocated',
  })
})
