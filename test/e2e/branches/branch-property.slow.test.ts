import { randomBytes } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { standardSpec } from '../../../main/cluster/spec/spec.ts'
import { Random } from '../../../main/kernel/random.ts'
import { currentMoment } from '../../../main/lab/branches/branch.ts'
import { TrailingReplay } from '../../../main/lab/branches/trailing-replay.ts'
import type { RecordingBridge, ReplayPlan } from '../../../main/experiments/replay/recording.ts'
import type { Lab } from '../../../main/lab/lifecycle/lab.ts'
import { advance, kubectl, mirror, output, shell, testBranch, testLab, workspaceFiles } from './branching.ts'

const firstSeed = Number(process.env.FUZZ_SEED ?? 1)
const seeds = Array.from({ length: Number(process.env.FUZZ_RUNS ?? 1) }, (_, index) => firstSeed + index)
const service = { kind: 'Service', namespace: 'default', name: 'web' } as const
const lists = [
  ...['pods', 'nodes', 'configmaps', 'secrets', 'services', 'events'].map((plural) => `/api/v1/${plural}`),
  '/apis/apps/v1/deployments',
  '/apis/coordination.k8s.io/v1/leases',
]

/** A command may fail, as after a fault. It must then fail the same way in the branch. */
const actions: readonly ((lab: Lab, n: number) => unknown)[] = [
  (lab, n) => kubectl(lab, `scale deployment web --replicas=${1 + (n % 4)}`),
  (lab, n) => kubectl(lab, `exec deploy/web --pod-running-timeout=1s --request-timeout=2s -- touch /tmp/${n}`),
  (lab) => kubectl(lab, 'get pods --watch --request-timeout=200ms'),
  (lab, n) => shell(lab, `kubectl set env deployment/web N=${n}`),
  (lab, n) => shell(lab, `kubectl create secret generic s${n} --from-literal=t=$(kubectl create token default)`),
  (lab, n) => shell(lab, `curl -so data/${n} https://example.org/${n}; kubectl create cm d${n} --from-file=data/${n}`),
  (lab, n) => shell(lab, `cd workspace; mkdir -p d; echo ${n} >> d/log; cp d/log ${n}; mv ${n} d/${n % 3}; rm -f d/0`),
  (lab, n) => {
    writeFileSync(join(lab.workspace, 'host.txt'), randomBytes(8).toString('hex'))
    return shell(lab, `kubectl create cm w${n} --from-file=workspace/host.txt; ls -l workspace > data/${n}`)
  },
  (lab, n) => writeFileSync(join(lab.workspace, `unread-${n % 2}`), String(n)),
  (lab, n) => shell(lab, `kubectl get nodes -o json | jq -r '.items[].metadata.uid, now' > data/${n}`),
  (lab, n) => shell(lab, `kubectl run js${n} --image=node --restart=Never -- node -e 'console.log(Math.random())'`),
  (lab, n) => shell(lab, `timeout 1 kubectl proxy --port=0 > data/${n}`),
  (lab, n) => lab.bridge!.call(n % 2 ? 'faults.powerOff' : 'faults.powerOn', { machine: 'worker-1' }),
  (lab, n) => lab.bridge!.call(n % 2 ? 'faults.partition' : 'faults.heal', { a: 'controlplane', b: 'worker-1' }),
  (lab) => lab.bridge!.call('faults.kill', { processId: 'kubelet@controlplane' }).catch(() => 'not running'),
  (lab, n) => lab.bridge!.call('time.setSpeed', { speed: [1, 5, 30][n % 3]! }),
  (lab) => lab.bridge!.call('etcd.range', { prefix: '/registry/pods', limit: 5 }),
  (lab, n) => lab.bridge!.call('traffic.start', { target: service, rate: 1 + (n % 3) }),
  (lab, n) => advance(lab, n % 20_000),
]

/** The lab must be paused. */
async function stateOf(lab: Lab): Promise<unknown> {
  const settled = async <T>(answer: Promise<T>): Promise<T> => {
    await answer
    await lab.bridge!.call('time.step', { durationMs: 0 })
    return answer
  }
  const objects: unknown[] = []
  for (const path of lists)
    objects.push(JSON.parse((await settled(lab.bridge!.call('api.request', { method: 'GET', path }))).body))
  const node = await settled(output(lab, 'date +%s.%N; ps aux; crictl ps -a; ls -l data; sha256sum data/*', false))
  const traffic = await settled(lab.bridge!.call('traffic.results', {}))
  return { objects, node, traffic, workspace: workspaceFiles(lab) }
}

async function futureOf(lab: Lab, n: number): Promise<unknown> {
  const headers = { 'content-type': 'application/merge-patch+json' }
  const body = JSON.stringify({ spec: { template: { metadata: { labels: { future: `f${n}` } } } } })
  const path = '/apis/apps/v1/namespaces/default/deployments/web'
  const patched = lab.bridge!.call('api.request', { method: 'PATCH', path, headers, body })
  await lab.bridge!.call('time.step', { durationMs: 15_000 })
  expect(await patched).toMatchObject({ status: 200 })
  return stateOf(lab)
}

async function planToPresent(lab: Lab): Promise<ReplayPlan> {
  const time = (await currentMoment(lab)).time - 0.001
  return (await (lab.bridge as unknown as RecordingBridge).call('recording.plan', { time })) as ReplayPlan
}

test.each(seeds)('a random run equals its branches, seed %i', async (seed) => {
  const random = new Random(seed)
  const downloads = await mirror(() => randomBytes(2_000))
  let lab = await testLab({ spec: standardSpec('lab', seed, 1), ephemeral: seed % 2 === 0, downloads })
  await output(lab, 'mkdir data; touch data/first; kubectl create deployment web --image=nginx --replicas=2')
  await output(lab, 'kubectl expose deployment web --port=80')
  if (!lab.options.ephemeral) {
    await lab.stop()
    await lab.start()
  }
  // The second round branches from the first one's branch.
  for (let round = 0; round < 2; round++) {
    const from = (await currentMoment(lab)).time
    lab.bridge!.listen(
      'observe.machinery',
      null,
      () => {},
      () => {},
    )
    const shuffled = actions.map((act) => ({ act, n: random.below(1e6) })).sort((a, b) => a.n - b.n)
    const trail = new TrailingReplay(lab, {}, { plan: await planToPresent(lab), memoryMiB: 0 })
    onTestFinished(() => trail.discard())
    for (const { act, n } of round === 0 ? shuffled : shuffled.slice(-6)) {
      await act(lab, n)
      trail.advance(await planToPresent(lab))
    }
    // A client that is still connected would be disconnected in the branch only.
    await output(lab, 'sleep 2')
    await lab.bridge!.call('time.pause', null)
    const moment = await currentMoment(lab)
    const expected = [await stateOf(lab), await futureOf(lab, round)]
    writeFileSync(join(lab.workspace, 'host.txt'), 'later')

    const whole = await testBranch(lab, moment, { paused: true })
    expect([await stateOf(whole), await futureOf(whole, round)]).toEqual(expected)
    await whole.dispose()
    const branch = await testBranch(lab, moment, { paused: true, trails: { take: () => trail } })
    expect(branch).toBe(trail.lab)
    expect(branch.origin?.moment).toEqual(moment)
    expect([await stateOf(branch), await futureOf(branch, round)]).toEqual(expected)
    expect(workspaceFiles(lab)['host.txt']).toBe('later')

    if (round === 0) {
      const at = from + random.float() * (moment.time - from)
      const early = await testBranch(lab, { time: at }, { paused: true })
      const pastOf = ({ bridge }: Lab): Promise<unknown[]> =>
        Promise.all(lists.map((path) => bridge!.call('time.listAt', { at, path, table: false })))
      expect(await pastOf(early)).toEqual(await pastOf(lab))
      await early.dispose()
    }
    await lab.stop()
    lab = branch
    await lab.bridge!.call('time.resume', null)
  }
})
