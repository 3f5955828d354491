import { beforeAll, describe, expect, test } from 'vitest'
import { apply, sample } from '../support/admin-shell.ts'
import { app, causesOf, preStop, probe, trafficLab } from '../support/traffic-lab.ts'

const rollOut = (name: string): string =>
  `kubectl set image deployment/${name} '*=nginx:1.28'; kubectl rollout status deployment/${name}; sleep 5`

describe.each([1, 2, 3])('with seed %i', (seed) => {
  let lab: Awaited<ReturnType<typeof trafficLab>>
  beforeAll(async () => void (lab = await trafficLab(seed)), 120_000)

  test('a rollout loses requests without a readiness probe, and none with one', async () => {
    await lab.ok(apply(sample('traffic-demo.yaml')) + 'kubectl rollout status deployment/web; sleep 3')
    const lost = await lab.during('web', rollOut('web'), { rate: 100 })
    expect(causesOf(lost)).toEqual(['not-listening'])
    expect(lost.failures[0]!.text).toMatch(
      /^\d+ refused: sent to web-\S+ soon after its start, while nothing listened on port 80\.$/,
    )
    expect(lost.versions.map(({ name }) => name)).toEqual(['web rev 1 (nginx:1.27)', 'web rev 2 (nginx:1.28)'])
    const patch = `{spec: {template: {spec: {containers: [{name: nginx, image: 'nginx:1.29', ${probe}}]}}}}`
    const fixed = await lab.during(
      'web',
      `kubectl patch deployment web -p "${patch.slice(1, -1)}"; kubectl rollout status deployment/web; sleep 6`,
    )
    expect(fixed.failures).toEqual([])
    expect(fixed.versions).toHaveLength(2)
  })

  test('a rollout loses requests without preStop, and none with it', async () => {
    await lab.ok(
      app('abrupt', 2, `image: nginx:1.27, ${probe}`) + app('calm', 2, `image: nginx:1.27, ${probe}, ${preStop}`),
    )
    const lost = await lab.during('abrupt', rollOut('abrupt'))
    expect(causesOf(lost).filter((cause) => cause !== 'killed-in-flight')).toEqual(['exited'])
    expect(lost.failures[0]!.text).toMatch(
      /sent to abrupt-\S+ after it exited and before kube-proxy on \S+.* removed it\.$/,
    )
    expect(lost.failures[0]!.fix).toContain('Add a preStop hook')
    const fixed = await lab.during('calm', rollOut('calm'))
    expect(fixed.failures).toEqual([])
    expect(fixed.versions).toHaveLength(2)
  })

  test('a drain loses requests without a PodDisruptionBudget, and none with one', async () => {
    const slow = `image: nginx:1.27, ${probe.replace('period', 'initialDelaySeconds: 6, period')}, ${preStop}`
    const drain =
      'kubectl uncordon worker-2; kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data; sleep 8'
    await lab.ok('kubectl delete deployments --all; kubectl cordon worker-2\n' + app('bare', 2, slow))
    expect(causesOf(await lab.during('bare', drain))).toContain('no-endpoints')
    await lab.ok('kubectl uncordon worker-1; kubectl cordon worker-2\n' + app('guarded', 2, slow))
    await lab.ok('kubectl create pdb guarded --selector app=guarded --min-available 1')
    const fixed = await lab.during('guarded', drain)
    expect(fixed.failures).toEqual([])
    expect(fixed.nodes.map(({ name }) => name)).toEqual(['worker-1', 'worker-2'])
    await lab.ok('kubectl uncordon worker-1')
  })

  test('a node failure takes a single replica down, and only a share of spread ones until it is NotReady', async () => {
    const spread =
      'affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: ' +
      '[{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: spread}}}]}}'
    await lab.ok(
      app('single', 1, 'image: nginx', { pod: 'nodeName: worker-1' }) +
        app('spread', 2, 'image: nginx', { pod: spread }),
    )
    const { kernel, load } = lab.cluster
    const runs = [await lab.start('single', { rate: 10 }), await lab.start('spread', { rate: 10 })]
    await kernel.runFor(2_000)
    const failedAt = kernel.now()
    lab.cluster.fault({ type: 'powerOff', machine: 'worker-1' })
    await kernel.runFor(80_000)
    const between = (from: number, to: number) =>
      runs.map(({ id }) => load.results({ id, from: failedAt + from, to: failedAt + to })[0]!.summary)
    const [single, shared] = between(6_000, 36_000)
    expect(single).toMatchObject({ ok: 0, failed: 300 })
    expect(shared!.ok).toBeGreaterThan(50)
    expect(shared!.failures.find(({ cause }) => cause === 'node-down')!.text).toMatch(
      /^\d+ timed out: sent to spread-\S+ on worker-1, which was down\.$/,
    )
    const advice = [single, shared].map((each) => each!.failures.find(({ cause }) => cause === 'node-down')!.fix)
    expect(advice).toEqual([
      expect.stringMatching(/^Spread replicas/),
      expect.stringMatching(/^The replicas are on several nodes/),
    ])
    const [stillDown, recovered] = between(68_000, 78_000)
    expect([stillDown!.ok, causesOf(stillDown!)]).toEqual([0, ['no-endpoints']])
    expect(recovered!.failures).toEqual([])
    expect(Math.abs(recovered!.ok - 100)).toBeLessThanOrEqual(1)
  })
})
