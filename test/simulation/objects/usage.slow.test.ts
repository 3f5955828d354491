import { beforeAll, expect, test } from 'vitest'
import type { NodeMetrics, PodMetrics } from '../../../main/api/generated/types.ts'
import { bytesOf, mustParseQuantity } from '../../../main/api/machinery/quantity.ts'
import { timeCalls } from '../../../main/cluster-thread/time-service.node.ts'
import { digestObjects } from '../../../main/experiments/replay/content-digest.ts'
import type { UsageChart, UsageQuery } from '../../../preload/contract/topics/usage.ts'
import { apply } from '../support/admin-shell.ts'
import { createLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'

const pods = `apiVersion: v1
kind: Pod
metadata: { name: busy }
spec:
  nodeName: worker-1
  containers:
  - { name: main, image: polinux/stress, command: [stress, --cpu, '1'], resources: { requests: { cpu: 50m }, limits: { cpu: 100m, memory: 64Mi } } }
  - { name: idle, image: busybox, command: [sleep, infinity] }`
const mebibyte = 2 ** 20
const pod = { group: '', kind: 'Pod', namespace: 'default', name: 'busy' }
const subjects = {
  pod,
  container: { ...pod, container: 'main' },
  workload: { group: 'apps', kind: 'Deployment', namespace: 'default', name: 'web', selector: 'app=web' },
  node: { group: '', kind: 'Node', namespace: '', name: 'worker-1' },
}
const paths = {
  pod: 'namespaces/default/pods/busy',
  container: 'namespaces/default/pods/busy',
  workload: 'namespaces/default/pods?labelSelector=app%3Dweb',
  node: 'nodes/worker-1',
}
type Subject = keyof typeof subjects
type Metrics = Partial<NodeMetrics & PodMetrics>

async function perform(keepsHistory: boolean) {
  const lab = createLab({ workers: 1, freeze: false, keepsHistory })
  const { cluster } = lab
  const { kernel } = cluster
  const draw = (query: UsageQuery) => timeCalls(cluster)['time.usageChart'](query) as UsageChart
  const reported: Record<Subject, object[]> = { pod: [], container: [], workload: [], node: [] }
  const times: Record<string, number> = {}
  digestObjects(kernel)
  cluster.boot()
  await kernel.settle(cluster.ready)

  /** Runs a script, and then asks the metrics API every five seconds, so that it sees each round. */
  async function step(name: string, script: string, seconds: number): Promise<void> {
    times[name] = kernel.now()
    const { err, code } = await runOnMachine(lab, `set -e\n${script}`, 'controlplane')
    expect(code, err).toBe(0)
    for (let passed = 0; passed < seconds; passed += 5) {
      for (const subject of Object.keys(subjects) as Subject[]) {
        const { body } = await lab.settle(lab.client.raw('GET', `/apis/metrics.k8s.io/v1beta1/${paths[subject]}`))
        const parts = ((body as { items?: Metrics[] }).items ?? [body as Metrics])
          .flatMap((each) => each.containers ?? [{ name: '', usage: each.usage }])
          .flatMap(({ name: container, usage }) =>
            subject !== 'container' || container === 'main' ? (usage ?? []) : [],
          )
        const cpu = parts.reduce((sum, usage) => sum + Number(mustParseQuantity(usage['cpu']!).nano), 0)
        const memory = parts.reduce((sum, usage) => sum + bytesOf(usage['memory']), 0)
        reported[subject].push({ time: kernel.now(), cpu, memory })
        if (keepsHistory) draw(subjects[subject])
      }
      await kernel.runFor(5_000)
    }
  }
  const resize = '{"spec":{"containers":[{"name":"main","resources":{"limits":{"cpu":"2"}}}]}}'
  const eviction = '{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"busy"}}'
  const scaleServer = 'kubectl -n kube-system scale deployment metrics-server --replicas'
  await step('start', `${apply(pods)}kubectl create deployment web --image=nginx`, 100)
  await step(
    'scale',
    `kubectl scale deployment web --replicas=3; kubectl patch pod busy --subresource=resize -p '${resize}'`,
    60,
  )
  await step('kill', 'kubectl exec busy -c main -- stress --vm 1 --vm-bytes 150M --vm-hang 0 || true', 45)
  await step('outage', `${scaleServer}=0`, 45)
  await step('back', `${scaleServer}=1`, 80)
  await step(
    'evict',
    `echo '${eviction}' | kubectl create --raw /api/v1/namespaces/default/pods/busy/eviction -f -`,
    50,
  )
  return { lab, draw, reported, times, digest: kernel.digest.value, executed: kernel.executed }
}

let run: Awaited<ReturnType<typeof perform>>
beforeAll(async () => void (run = await perform(true)), 120_000)

test.for(Object.keys(subjects) as Subject[])('each sample of a %s is what the metrics API reported next', (subject) => {
  const { samples } = run.draw(subjects[subject])
  const answers = run.reported[subject] as { time: number; cpu: number; memory: number }[]
  const compared = samples.filter(({ time }) => time < answers.at(-1)!.time)
  expect(compared.length).toBeGreaterThan(10)
  for (const { time, cpu, memory } of compared)
    expect(answers.find((each) => each.time > time)).toMatchObject({ cpu, memory })
})

test('sampling and drawing change no digest', { timeout: 120_000 }, async () => {
  const { digest, executed } = await perform(false)
  expect({ digest, executed }).toEqual({ digest: run.digest, executed: run.executed })
})

test('a limit is drawn as it was at each time, and throttling ends when it is raised', () => {
  const { bounds, samples } = run.draw(subjects.container)
  expect(bounds.map(({ request, limit }) => [request.cpu / 1e6, limit.cpu / 1e6, limit.memory / mebibyte])).toEqual([
    [50, 100, 64],
    [50, 2_000, 64],
    [0, 0, 0],
  ])
  expect(bounds[1]!.time - run.times['scale']!).toBeLessThan(15_000)
  expect(samples.findLast(({ time }) => time < run.times['scale']!)!.throttled).toBeGreaterThan(0.9)
  expect(samples.at(-1)!.throttled).toBe(0)
  // The other container has no limit, so the pod has none.
  expect(run.draw(pod).bounds[0]).toMatchObject({ request: { cpu: 50e6 }, limit: { cpu: 0, memory: 0 } })
})

test('a kill, an eviction and a scaling are marked when they happened', () => {
  const near = (name: string): unknown => expect.closeTo(run.times[name]!, -4)
  const podMarks = [
    { kind: 'killed', time: near('kill') },
    { kind: 'evicted', time: near('evict') },
  ]
  expect(run.draw(pod).marks).toMatchObject(podMarks)
  expect(run.draw(subjects.node).marks).toEqual(expect.arrayContaining([...run.draw(pod).marks]))
  expect(run.draw({ ...pod, container: 'idle' }).marks).toMatchObject(podMarks.slice(1))
  expect(run.draw(subjects.workload).marks).toMatchObject([{ kind: 'scaled', time: near('scale') }])
})

test('an outage of metrics-server is a gap, and the past ends at its instant', () => {
  const { samples } = run.draw(subjects.workload)
  expect(samples.filter(({ followsGap }) => followsGap)).toEqual([
    samples[0],
    samples.find(({ time }) => time > run.times['back']!),
  ])
  expect(run.draw({ ...pod, at: run.times['back'] }).state).toBe('silent')
  expect(run.draw(pod).state).toBe('gone')
  const at = run.times['scale']! - 1
  expect(run.draw({ ...subjects.workload, at })).toMatchObject({
    state: 'measured',
    marks: [],
    samples: samples.filter(({ time }) => time <= at),
  })
})
