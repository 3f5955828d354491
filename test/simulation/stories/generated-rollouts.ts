/** Seeded rollouts, rollbacks and lost nodes, for a Deployment of 1 to 12 replicas that gets traffic. */
import fc from 'fast-check'
import { standardSpec } from '../../../main/cluster/spec/spec.ts'
import { applying } from './lab-story.ts'
import { judgeRollout } from './rollout-claims.ts'
import { judged, perform, type Act } from './runs.ts'
import type { Verdict } from './story-judge.ts'

/** An act, and how long the cluster runs before each reading of the stories. */
interface Turn {
  readonly act: Act
  readonly waitsMs: readonly number[]
}

const rolloutMs = 30_000
const image = (tag: string): Act => [`kubectl set image deployment/web nginx=nginx:${tag}`]
const undo: Act = ['kubectl rollout undo deployment/web']

const settings = fc.record({
  replicas: fc.integer({ min: 1, max: 12 }),
  scaledTo: fc.integer({ min: 1, max: 12 }),
  rate: fc.constantFrom(1, 2, 5),
  isProbed: fc.boolean(),
  strategy: fc.constantFrom(
    {},
    {},
    { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } },
    { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } },
    { rollingUpdate: { maxSurge: '50%', maxUnavailable: '50%' } },
    { type: 'Recreate' },
  ),
  node: fc.constantFrom('worker-1', 'worker-2', 'worker-3'),
  isCutOff: fc.boolean(),
  // The node returns before it is missed, before its pods are evicted, or after that.
  outageMs: fc.constantFrom(20_000, 70_000, 70_000, 200_000, 400_000),
  order: fc.shuffledSubarray([0, 1, 2, 3, 4], { minLength: 5 }),
})

type Settings = typeof settings extends fc.Arbitrary<infer Value> ? Value : never

function application({ replicas, strategy, isProbed }: Settings): Act {
  const labels = { app: 'web' }
  const probe = isProbed && { readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 3, periodSeconds: 2 } }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'nginx', image: 'nginx:1.26', ...probe }] } }
  const metadata = { name: 'web' }
  const spec = { replicas, strategy, selector: { matchLabels: labels }, template }
  return [
    applying(
      { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec },
      { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 80 }] } },
    ),
  ]
}

function roundsOf({ replicas, scaledTo, node, isCutOff, outageMs }: Settings): Turn[][] {
  // One pod at a time takes longest.
  const rolling = (act: Act): Turn => ({ act, waitsMs: [rolloutMs + 6_000 * Math.max(replicas, scaledTo)] })
  const link = { a: 'controlplane', b: node }
  const powerCycle = (offMs: number): Turn[] => [
    { act: { type: 'powerOff', machine: node }, waitsMs: [offMs] },
    { act: { type: 'powerOn', machine: node }, waitsMs: [3_000, 17_000, 25_000] },
  ]
  const partition: Turn[] = [
    { act: { type: 'partition', ...link }, waitsMs: [outageMs] },
    { act: { type: 'heal', ...link }, waitsMs: [3_000, 17_000, 40_000] },
  ]
  return [
    [rolling(image('1.27')), rolling(undo)],
    [{ act: image('1.277'), waitsMs: [rolloutMs] }, rolling(undo)],
    [rolling(['kubectl rollout restart deployment/web'])],
    [{ act: [`kubectl scale deployment web --replicas=${scaledTo}`], waitsMs: [rolloutMs] }],
    // After the second outage, a container has been restarted twice.
    isCutOff ? partition : [...powerCycle(15_000), ...powerCycle(outageMs)],
  ]
}

/** Plays `count` of the five rounds, in the seed's order. */
export function judgeRollouts(seed: number, count = 5): Promise<Verdict> {
  const [chosen] = fc.sample(settings, { seed, numRuns: 1, unbiased: true }) as [Settings]
  const rounds = roundsOf(chosen)
  return judged(standardSpec('test', seed, 3), async ({ cluster, judge, asUser, wait }) => {
    await perform(cluster, asUser, application(chosen))
    await wait(rolloutMs)
    judge.read(0, judgeRollout)
    await cluster.load.start({ target: { kind: 'Service', namespace: 'default', name: 'web' }, rate: chosen.rate })
    await wait(10_000)
    for (const index of chosen.order.slice(0, count)) {
      let previous = Infinity
      for (const { act, waitsMs } of rounds[index]!) {
        const breaksNode = 'type' in act && (act.type === 'partition' || act.type === 'powerOff')
        // An undo or a repair also changes the story of the act before it.
        const since = breaksNode ? cluster.kernel.now() : Math.min(previous, cluster.kernel.now())
        previous = cluster.kernel.now()
        await perform(cluster, asUser, act)
        judge.brokenNodes.clear()
        if (breaksNode) judge.brokenNodes.add(chosen.node)
        for (const ms of waitsMs) {
          await wait(ms)
          judge.read(since, judgeRollout)
        }
      }
      await wait(rolloutMs)
    }
  })
}
