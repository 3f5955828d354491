import { describe, expect, it } from 'vitest'
import type { Node, NodeSelectorRequirement, Pod, Taint } from '../../../api/generated/types.ts'
import { selectorFromSet } from '../../../api/machinery/labels.ts'
import { podRequests } from '../framework/resources.ts'
import { NodeInfo } from '../framework/node-info.ts'
import { podInfoOf } from '../framework/pod-info.ts'
import type { ClusterEvent, ClusterEventName } from '../framework/cluster-event.ts'
import type { Plugin } from '../framework/plugin.ts'
import { testNode, testPod } from '../testing/objects.ts'
import { passing, tryPlugin } from '../testing/trial.ts'
import { imageLocality, normalizedImageName } from './image-locality.ts'
import { interPodAffinity } from './inter-pod-affinity.ts'
import { nodeAffinity } from './node-affinity.ts'
import { nodePorts } from './node-ports.ts'
import { nodeResourcesBalancedAllocation } from './node-resources-balanced-allocation.ts'
import { nodeResourcesFit } from './node-resources-fit.ts'
import { nodeUnschedulable } from './node-unschedulable.ts'
import { podTopologySpread } from './pod-topology-spread.ts'
import { pickCandidate } from './default-preemption.ts'
import { taintToleration } from './taint-toleration.ts'

/** A pod on a node, with labels. */
const placed = (
  name: string,
  node: string,
  labels: Record<string, string> = {},
  change: (pod: Pod) => void = () => {},
): Pod =>
  testPod(name, {}, (pod) => {
    pod.metadata.labels = labels
    pod.spec!.nodeName = node
    change(pod)
  })
const labelled = (name: string, labels: Record<string, string>): Node =>
  testNode(name, undefined, (node) => Object.assign(node.metadata.labels!, labels))
const zoned = (name: string, zone: string): Node => labelled(name, { zone })

const hint = (
  plugin: Plugin,
  pod: Pod,
  name: ClusterEventName,
  old: Node | Pod | undefined,
  next: Node | Pod | undefined,
): string => {
  const event: ClusterEvent = { name, old, next }
  const interest = plugin.interests?.find(({ events }) => events.includes(name))
  return interest ? (interest.hint?.(podInfoOf(pod), event) ?? 'queue') : 'not interested'
}

describe('podRequests', () => {
  const container = (cpu: string, restartPolicy?: string) => ({
    name: `c${cpu}`,
    image: 'i',
    resources: { requests: { cpu } },
    ...(restartPolicy && { restartPolicy }),
  })
  it.each<[string, Partial<Pod['spec'] & object>, number]>([
    ['the sum of containers', { containers: [container('1'), container('500m')] }, 1_500],
    [
      'an init container with a larger request',
      { containers: [container('1')], initContainers: [container('2')] },
      2_000,
    ],
    [
      'a sidecar in addition to the containers',
      { containers: [container('1')], initContainers: [container('500m', 'Always')] },
      1_500,
    ],
    [
      'an init container plus the sidecar before it',
      { containers: [container('1')], initContainers: [container('500m', 'Always'), container('2')] },
      2_500,
    ],
    [
      'an init container before the sidecar',
      { containers: [container('1')], initContainers: [container('2'), container('500m', 'Always')] },
      2_000,
    ],
    ['overhead', { containers: [container('1')], overhead: { cpu: '250m' } }, 1_250],
    ['pod-level requests', { containers: [container('1')], resources: { requests: { cpu: '3' } } } as never, 3_000],
  ])('counts %s', (_, spec, milliCpu) => {
    expect(
      podRequests({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p' }, spec: spec as NonNullable<Pod['spec']> })
        .milliCpu,
    ).toBe(milliCpu)
  })

  it('uses defaults for containers without requests with nonZero', () => {
    expect(podRequests(testPod('p'), { nonZero: true })).toMatchObject({ milliCpu: 100, memory: 200 * 1024 * 1024 })
    expect(podRequests(testPod('p', { cpu: '0' }), { nonZero: true })).toMatchObject({
      milliCpu: 0,
      memory: 200 * 1024 * 1024,
    })
  })
})

describe('TaintToleration', () => {
  const tainted = (name: string, ...taints: Taint[]): Node =>
    testNode(name, undefined, (node) => void (node.spec = { taints }))
  it('prefers nodes with fewer PreferNoSchedule taints', () => {
    const soft = (key: string): Taint => ({ key, effect: 'PreferNoSchedule' })
    const trial = tryPlugin(() => taintToleration, testPod('p'), {
      nodes: [tainted('none'), tainted('one', soft('a')), tainted('two', soft('a'), soft('b'))],
    })
    expect(passing(trial)).toEqual(['none', 'one', 'two'])
    expect(trial.scores).toEqual({ none: 100, one: 50, two: 0 })
  })

  it('requeues when the taint is removed or the pod gains a toleration', () => {
    const taint: Taint = { key: 'a', effect: 'NoSchedule' }
    const pod = testPod('p')
    expect(hint(taintToleration, pod, 'NodeTaintChange', tainted('n', taint), tainted('n'))).toBe('queue')
    expect(hint(taintToleration, pod, 'NodeTaintChange', tainted('n'), tainted('n', taint))).toBe('skip')
    expect(hint(taintToleration, pod, 'NodeAdd', undefined, tainted('n', taint))).toBe('skip')
    expect(hint(taintToleration, pod, 'PodTolerationChange', pod, pod)).toBe('queue')
    expect(hint(taintToleration, pod, 'AssignedPodDelete', pod, undefined)).toBe('not interested')
  })
})

describe('NodeUnschedulable', () => {
  it('allows a cordoned node only for pods that tolerate the taint', () => {
    const nodes = [
      testNode('open'),
      testNode('cordoned', undefined, (node) => void (node.spec = { unschedulable: true })),
    ]
    expect(passing(tryPlugin(() => nodeUnschedulable, testPod('p'), { nodes }))).toEqual(['open'])
    const tolerant = testPod(
      'q',
      {},
      (pod) => (pod.spec!.tolerations = [{ key: 'node.kubernetes.io/unschedulable', operator: 'Exists' }]),
    )
    expect(passing(tryPlugin(() => nodeUnschedulable, tolerant, { nodes }))).toEqual(['open', 'cordoned'])
  })
})

describe('NodeAffinity', () => {
  const nodes = [
    labelled('a', { disk: 'ssd', size: '5' }),
    labelled('b', { disk: 'hdd', size: '10' }),
    labelled('c', {}),
  ]
  const requiring = (...matchExpressions: NodeSelectorRequirement[]): Pod =>
    testPod(
      'p',
      {},
      (pod) =>
        (pod.spec!.affinity = {
          nodeAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions }] },
          },
        }),
    )
  it.each<[NodeSelectorRequirement, string[]]>([
    [{ key: 'disk', operator: 'In', values: ['ssd', 'nvme'] }, ['a']],
    [{ key: 'disk', operator: 'NotIn', values: ['ssd'] }, ['b', 'c']],
    [{ key: 'disk', operator: 'Exists' }, ['a', 'b']],
    [{ key: 'disk', operator: 'DoesNotExist' }, ['c']],
    [{ key: 'size', operator: 'Gt', values: ['7'] }, ['b']],
    [{ key: 'size', operator: 'Lt', values: ['7'] }, ['a']],
    [{ key: 'disk', operator: 'Gt', values: ['7'] }, []],
  ])('%j', (requirement, expected) =>
    expect(passing(tryPlugin(() => nodeAffinity(), requiring(requirement), { nodes }))).toEqual(expected),
  )

  it('requires a matching term, and an empty term never matches', () => {
    expect(passing(tryPlugin(() => nodeAffinity(), requiring(), { nodes }))).toEqual([])
  })

  it('adds up the weights of preferred terms that match', () => {
    const prefer = (weight: number, key: string, value: string) => ({
      weight,
      preference: { matchExpressions: [{ key, operator: 'In', values: [value] }] },
    })
    const pod = testPod(
      'p',
      {},
      (copy) =>
        (copy.spec!.affinity = {
          nodeAffinity: {
            preferredDuringSchedulingIgnoredDuringExecution: [
              prefer(60, 'disk', 'ssd'),
              prefer(20, 'size', '5'),
              prefer(40, 'disk', 'hdd'),
            ],
          },
        }),
    )
    const trial = tryPlugin(() => nodeAffinity(), pod, { nodes })
    expect(trial.raw).toEqual({ a: 80, b: 40, c: 0 })
    expect(trial.scores).toEqual({ a: 100, b: 50, c: 0 })
    expect(tryPlugin(() => nodeAffinity(), testPod('q'), { nodes })).toMatchObject({
      preFilter: { code: 'Skip' },
      preScore: { code: 'Skip' },
    })
  })
})

describe('NodePorts', () => {
  const using = (name: string, hostPort: number, more: { hostIP?: string; protocol?: string } = {}): Pod =>
    testPod(name, {}, (pod) => (pod.spec!.containers[0]!.ports = [{ containerPort: 80, hostPort, ...more }]))
  it.each<[string, Pod, Pod, boolean]>([
    ['another port', using('a', 80), using('b', 81), true],
    ['the same port', using('a', 80), using('b', 80), false],
    ['another protocol', using('a', 80), using('b', 80, { protocol: 'UDP' }), true],
    ['another address', using('a', 80, { hostIP: '10.0.0.1' }), using('b', 80, { hostIP: '10.0.0.2' }), true],
    ['the wildcard address against a specific one', using('a', 80, { hostIP: '10.0.0.1' }), using('b', 80), false],
    ['a specific address against the wildcard', using('a', 80), using('b', 80, { hostIP: '10.0.0.1' }), false],
  ])('%s', (_, existing, pod, fits) => {
    const there = { ...existing, spec: { ...existing.spec!, nodeName: 'n' } }
    expect(passing(tryPlugin(() => nodePorts, pod, { nodes: [testNode('n')], existing: [there] }))).toEqual(
      fits ? ['n'] : [],
    )
  })
})

describe('NodeResourcesFit', () => {
  const nodes = [testNode('n', { cpu: '2', memory: '4Gi', 'example.com/gpu': '1', pods: '2' })]
  it.each<[string, Record<string, string>, Pod[], { code: string; reasons: string[] } | undefined]>([
    ['requests that fit', { cpu: '2', memory: '4Gi' }, [], undefined],
    ['no requests', {}, [], undefined],
    [
      "more than the node's allocatable",
      { cpu: '3' },
      [],
      { code: 'UnschedulableAndUnresolvable', reasons: ['Insufficient cpu'] },
    ],
    [
      'more than is free',
      { cpu: '1500m' },
      [testPod('a', { cpu: '1' })],
      { code: 'Unschedulable', reasons: ['Insufficient cpu'] },
    ],
    [
      'several insufficient resources',
      { cpu: '1500m', memory: '3Gi' },
      [testPod('a', { cpu: '1', memory: '2Gi' })],
      { code: 'Unschedulable', reasons: ['Insufficient cpu', 'Insufficient memory'] },
    ],
    [
      'an extended resource that is in use',
      { 'example.com/gpu': '1' },
      [testPod('a', { 'example.com/gpu': '1' })],
      { code: 'Unschedulable', reasons: ['Insufficient example.com/gpu'] },
    ],
    [
      'an extended resource that no node has',
      { 'example.com/fpga': '1' },
      [],
      { code: 'UnschedulableAndUnresolvable', reasons: ['Insufficient example.com/fpga'] },
    ],
    ['one pod too many', {}, [testPod('a'), testPod('b')], { code: 'Unschedulable', reasons: ['Too many pods'] }],
  ])('%s', (_, requests, existing, expected) => {
    const there = existing.map((pod) => ({ ...pod, spec: { ...pod.spec!, nodeName: 'n' } }))
    const status = tryPlugin(() => nodeResourcesFit(), testPod('p', requests), { nodes, existing: there }).statuses['n']
    expect(status && { code: status.code, reasons: [...status.reasons] }).toEqual(expected)
  })

  it('prefers more free resources, or fewer with MostAllocated', () => {
    const two = [testNode('empty', { cpu: '4', memory: '8Gi' }), testNode('half', { cpu: '4', memory: '8Gi' })]
    const existing = [
      {
        ...testPod('a', { cpu: '2', memory: '4Gi' }),
        spec: { ...testPod('a', { cpu: '2', memory: '4Gi' }).spec!, nodeName: 'half' },
      },
    ]
    const pod = testPod('p', { cpu: '1', memory: '2Gi' })
    expect(tryPlugin(() => nodeResourcesFit(), pod, { nodes: two, existing }).raw).toEqual({ empty: 75, half: 25 })
    expect(
      tryPlugin(() => nodeResourcesFit({ scoringStrategy: { type: 'MostAllocated' } }), pod, { nodes: two, existing })
        .raw,
    ).toEqual({ empty: 25, half: 75 })
  })

  it('requeues when resources are freed', () => {
    const fit = nodeResourcesFit()
    const pod = testPod('p', { cpu: '3' })
    const cpu = (amount: string): Node => testNode('n', { cpu: amount })
    expect(hint(fit, pod, 'NodeAdd', undefined, cpu('2'))).toBe('skip')
    expect(hint(fit, pod, 'NodeAdd', undefined, cpu('4'))).toBe('queue')
    expect(hint(fit, pod, 'NodeAllocatableChange', cpu('2'), cpu('4'))).toBe('queue')
    expect(hint(fit, pod, 'NodeAllocatableChange', cpu('5'), cpu('4'))).toBe('skip')
    expect(hint(fit, pod, 'AssignedPodDelete', placed('x', 'n'), undefined)).toBe('queue')
    expect(hint(fit, pod, 'AssignedPodDelete', testPod('x'), undefined)).toBe('skip')
  })
})

describe('NodeResourcesBalancedAllocation', () => {
  it('prefers balanced utilization, and skips pods without requests', () => {
    const nodes = [testNode('even', { cpu: '4', memory: '8Gi' }), testNode('odd', { cpu: '4', memory: '32Gi' })]
    expect(
      tryPlugin(() => nodeResourcesBalancedAllocation(), testPod('p', { cpu: '2', memory: '4Gi' }), { nodes }).raw,
    ).toEqual({ even: 75, odd: 65 })
    expect(tryPlugin(() => nodeResourcesBalancedAllocation(), testPod('p'), { nodes }).preScore).toMatchObject({
      code: 'Skip',
    })
  })
})

describe('ImageLocality', () => {
  it('prefers nodes that have the image, less so when few nodes have it', () => {
    const mebibyte = 1024 * 1024
    const having = (name: string, ...names: string[]): Node =>
      testNode(name, undefined, (node) => (node.status!.images = [{ names, sizeBytes: 523 * mebibyte }]))
    const trial = tryPlugin(imageLocality, testPod('p'), {
      nodes: [having('a', 'nginx:latest'), having('b', 'other:1')],
    })
    expect(trial.raw).toEqual({ a: Math.trunc((100 * (261.5 - 23)) / 977), b: 0 })
  })

  it.each([
    ['nginx', 'nginx:latest'],
    ['nginx:1.27', 'nginx:1.27'],
    ['registry:5000/nginx', 'registry:5000/nginx:latest'],
    ['registry:5000/nginx:2', 'registry:5000/nginx:2'],
  ])('normalizes %s to %s', (name, expected) => expect(normalizedImageName(name)).toBe(expected))
})

describe('PodTopologySpread', () => {
  const nodes = [zoned('a1', 'a'), zoned('a2', 'a'), zoned('b1', 'b')]
  const spreading = (whenUnsatisfiable: string, more: object = {}): Pod =>
    testPod('p', {}, (pod) => {
      pod.metadata.labels = { app: 'web' }
      pod.spec!.topologySpreadConstraints = [
        { maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable, labelSelector: { matchLabels: { app: 'web' } }, ...more },
      ]
    })
  const web = (name: string, node: string): Pod => placed(name, node, { app: 'web' })

  it.each<[string, Pod[], object, string[]]>([
    ['all zones empty', [], {}, ['a1', 'a2', 'b1']],
    ['one zone has more pods', [web('x', 'a1')], {}, ['b1']],
    ['non-matching pods do not count', [placed('x', 'a1', { app: 'db' })], {}, ['a1', 'a2', 'b1']],
    [
      'terminating pods do not count',
      [{ ...web('x', 'a1'), metadata: { ...web('x', 'a1').metadata, deletionTimestamp: 'now' } }],
      {},
      ['a1', 'a2', 'b1'],
    ],
    ['a larger maxSkew', [web('x', 'a1')], { maxSkew: 2 }, ['a1', 'a2', 'b1']],
    ['fewer domains than minDomains', [web('x', 'a1'), web('y', 'b1')], { minDomains: 3 }, []],
    ['fewer domains than minDomains, all empty', [], { minDomains: 3 }, ['a1', 'a2', 'b1']],
  ])('DoNotSchedule: %s', (_, existing, more, expected) => {
    expect(
      passing(tryPlugin(() => podTopologySpread(), spreading('DoNotSchedule', more), { nodes, existing })),
    ).toEqual(expected)
  })

  it('gives different reasons for a missing label and for skew', () => {
    const trial = tryPlugin(() => podTopologySpread(), spreading('DoNotSchedule'), {
      nodes: [...nodes, testNode('nowhere')],
      existing: [web('x', 'a1')],
    })
    expect(trial.statuses['a1']).toMatchObject({
      code: 'Unschedulable',
      reasons: ["node(s) didn't match pod topology spread constraints"],
    })
    expect(trial.statuses['nowhere']).toMatchObject({
      code: 'UnschedulableAndUnresolvable',
      reasons: ["node(s) didn't match pod topology spread constraints (missing required label)"],
    })
  })

  it('ScheduleAnyway scores', () => {
    const trial = tryPlugin(() => podTopologySpread(), spreading('ScheduleAnyway'), {
      nodes,
      existing: [web('x', 'a1'), web('y', 'a2'), web('z', 'b1')],
    })
    expect(trial.preFilter).toMatchObject({ code: 'Skip' })
    expect(trial.scores['a1']).toBe(trial.scores['a2'])
    expect(trial.scores['b1']).toBeGreaterThan(trial.scores['a1']!)
  })

  it('spreads a workload over nodes by default', () => {
    const pod = testPod('p', {}, (copy) => (copy.metadata.labels = { app: 'web' }))
    const options = {
      nodes,
      existing: [web('x', 'a1'), web('y', 'a1'), web('z', 'b1')],
      spreadingSelector: selectorFromSet({ app: 'web' }),
    }
    const { scores } = tryPlugin(() => podTopologySpread(), pod, options)
    expect(scores['a2']).toBe(100)
    expect(scores['b1']).toBeGreaterThan(scores['a1']!)
    expect(tryPlugin(() => podTopologySpread(), pod, { nodes }).preScore).toMatchObject({ code: 'Skip' })
  })
})

describe('InterPodAffinity', () => {
  const nodes = [zoned('a1', 'a'), zoned('a2', 'a'), zoned('b1', 'b')]
  const term = (app: string, topologyKey = 'zone', more: object = {}) => ({
    labelSelector: { matchLabels: { app } },
    topologyKey,
    ...more,
  })
  const wanting = (affinity: NonNullable<Pod['spec']>['affinity'] & object, labels: Record<string, string> = {}): Pod =>
    testPod('p', {}, (pod) => {
      pod.metadata.labels = labels
      pod.spec!.affinity = affinity
    })
  const near = (...terms: ReturnType<typeof term>[]) => ({
    podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms },
  })
  const far = (...terms: ReturnType<typeof term>[]) => ({
    podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms },
  })
  const run = (pod: Pod, existing: Pod[], namespaces = {}) =>
    tryPlugin(interPodAffinity, pod, { nodes, existing, namespaces })

  it.each<[string, Pod, Pod[], string[]]>([
    ['affinity to a pod in the zone', wanting(near(term('db'))), [placed('x', 'a1', { app: 'db' })], ['a1', 'a2']],
    [
      'affinity to a pod on the node',
      wanting(near(term('db', 'kubernetes.io/hostname'))),
      [placed('x', 'a1', { app: 'db' })],
      ['a1'],
    ],
    ['affinity that matches no pod', wanting(near(term('db'))), [], []],
    ['the first pod with affinity to itself', wanting(near(term('web')), { app: 'web' }), [], ['a1', 'a2', 'b1']],
    [
      'two affinity terms that no single pod matches',
      wanting(near(term('db'), term('cache'))),
      [placed('x', 'a1', { app: 'db' }), placed('y', 'a1', { app: 'cache' })],
      [],
    ],
    ['anti-affinity to a zone', wanting(far(term('db'))), [placed('x', 'a1', { app: 'db' })], ['b1']],
    [
      "an existing pod's anti-affinity",
      testPod('p', {}, (pod) => (pod.metadata.labels = { app: 'web' })),
      [placed('x', 'b1', {}, (pod) => (pod.spec!.affinity = far(term('web'))))],
      ['a1', 'a2'],
    ],
    [
      'pods of other namespaces do not count',
      wanting(far(term('db'))),
      [
        {
          ...placed('x', 'a1', { app: 'db' }),
          metadata: { name: 'x', uid: 'x', namespace: 'other', labels: { app: 'db' } },
        },
      ],
      ['a1', 'a2', 'b1'],
    ],
  ])('%s', (_, pod, existing, expected) => expect(passing(run(pod, existing))).toEqual(expected))

  it('counts pods of namespaces that are selected', () => {
    const other = {
      ...placed('x', 'a1', { app: 'db' }),
      metadata: { name: 'x', uid: 'x', namespace: 'other', labels: { app: 'db' } },
    }
    const pod = wanting(far(term('db', 'zone', { namespaceSelector: { matchLabels: { team: 'one' } } })))
    expect(passing(run(pod, [other], { other: { team: 'one' } }))).toEqual(['b1'])
    expect(passing(run(pod, [other], { other: { team: 'two' } }))).toEqual(['a1', 'a2', 'b1'])
  })

  it('gives a distinct reason for each kind of rejection', () => {
    const antiAffinityPod = placed(
      'k',
      'a2',
      {},
      (pod) => (pod.spec!.affinity = far(term('web', 'kubernetes.io/hostname'))),
    )
    const trial = run(wanting(far(term('db', 'kubernetes.io/hostname')), { app: 'web' }), [
      placed('x', 'a1', { app: 'db' }),
      antiAffinityPod,
    ])
    expect(trial.statuses['a1']).toMatchObject({
      code: 'Unschedulable',
      reasons: ["node(s) didn't match pod anti-affinity rules"],
    })
    expect(trial.statuses['a2']).toMatchObject({
      code: 'Unschedulable',
      reasons: ["node(s) didn't satisfy existing pods anti-affinity rules"],
    })
    expect(run(wanting(near(term('db'))), []).statuses['a1']).toMatchObject({
      code: 'UnschedulableAndUnresolvable',
      reasons: ["node(s) didn't match pod affinity rules"],
    })
  })

  it('scores the preferences of incoming and existing pods', () => {
    const pod = wanting(
      {
        podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 10, podAffinityTerm: term('db') }] },
      },
      { app: 'web' },
    )
    const affinityPod = placed(
      'y',
      'b1',
      {},
      (copy) =>
        (copy.spec!.affinity = {
          podAffinity: {
            preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 4, podAffinityTerm: term('web') }],
          },
        }),
    )
    const trial = run(pod, [placed('x', 'a1', { app: 'db' }), affinityPod])
    expect(trial.raw).toEqual({ a1: 10, a2: 10, b1: 4 })
    expect(trial.scores).toEqual({ a1: 100, a2: 100, b1: 0 })
    expect(run(testPod('q'), []).preScore).toMatchObject({ code: 'Skip' })
  })
})

describe('pickCandidate', () => {
  const victim = (name: string, priority: number, startTime: string) =>
    podInfoOf(
      testPod(name, {}, (pod) => {
        pod.spec!.priority = priority
        pod.status = { startTime }
      }),
    )
  const early = '2026-01-01T00:00:00Z'
  const late = '2026-01-02T00:00:00Z'
  it.each([
    [
      'the lowest highest victim priority',
      [
        { node: 'a', victims: [victim('1', 9, early)] },
        { node: 'b', victims: [victim('2', 5, early), victim('3', 5, early)] },
      ],
      'b',
    ],
    [
      'the lowest sum of priorities',
      [
        { node: 'a', victims: [victim('1', 5, early), victim('2', 4, early)] },
        { node: 'b', victims: [victim('3', 5, early), victim('4', 1, early)] },
      ],
      'b',
    ],
    [
      'the fewest victims',
      [
        { node: 'a', victims: [victim('1', 5, early), victim('2', -2147483648, early)] },
        { node: 'b', victims: [victim('3', 5, early)] },
      ],
      'b',
    ],
    [
      'the victims that started last',
      [
        { node: 'a', victims: [victim('1', 5, early)] },
        { node: 'b', victims: [victim('2', 5, late)] },
      ],
      'b',
    ],
  ])('picks the node with %s', (_, candidates, expected) =>
    expect(pickCandidate(candidates.map((candidate) => ({ ...candidate, violations: 0 }))).node).toBe(expected),
  )
})

describe('NodeInfo', () => {
  it('is unchanged after a pod is added and removed', () => {
    const node = new NodeInfo(testNode('n'))
    const pod = podInfoOf(
      testPod(
        'p',
        { cpu: '1', memory: '1Gi', 'example.com/gpu': '1' },
        (copy) => (copy.spec!.containers[0]!.ports = [{ containerPort: 1, hostPort: 80 }]),
      ),
    )
    node.addPod(pod)
    expect([node.requested.milliCpu, node.portTaken({ ip: '0.0.0.0', protocol: 'TCP', port: 80 })]).toEqual([
      1_000,
      true,
    ])
    node.removePod(pod.uid)
    expect([
      node.requested.milliCpu,
      node.requested.scalars?.get('example.com/gpu'),
      node.portTaken({ ip: '0.0.0.0', protocol: 'TCP', port: 80 }),
    ]).toEqual([0, 0, false])
  })
})
