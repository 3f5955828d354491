import { expect } from 'vitest'
import { sendOnce } from '../../../main/cluster-thread/api-service.node.ts'
import { debuggerService } from '../../../main/cluster-thread/debugger-service.node.ts'
import type { ClusterSpec } from '../../../main/cluster/spec/spec.ts'
import { RandomSource } from '../../../main/kernel/random.ts'
import { replayRun } from '../../../main/experiments/replay/replay.ts'
import { adminShell } from '../support/admin-shell.ts'
import { createLab, epoch } from '../support/simulated-lab.ts'

const workloads = ['Deployment', 'StatefulSet', 'DaemonSet']
const pathOf = (kind: string) => `/apis/apps/v1/namespaces/default/${kind.toLowerCase()}s/web`

/** A paused lab that is driven as the window drives it, so that all of its inputs are recorded. */
async function pausedLab(spec: ClusterSpec) {
  const lab = createLab({ spec, freeze: false, digest: true })
  const { cluster } = lab
  cluster.boot()
  await cluster.kernel.runFor(30_000)
  cluster.pacer.startPaused()
  const put = (path: string, object: object) =>
    void sendOnce(cluster, {
      method: 'PATCH',
      path: `${path}?fieldManager=test`,
      headers: { 'content-type': 'application/apply-patch+yaml' },
      body: JSON.stringify({ metadata: { name: 'web' }, ...object }),
    })
  return {
    ...lab,
    calls: debuggerService(cluster).calls,
    put,
    get: async (path: string) => JSON.parse((await sendOnce(cluster, { method: 'GET', path })).body),
    deploy(kind: string, replicas: number, version = 0) {
      const containers = [{ name: 'web', image: 'nginx', env: [{ name: 'VERSION', value: `${version}` }] }]
      const template = { metadata: { labels: { kind } }, spec: { containers } }
      put(pathOf(kind), {
        apiVersion: 'apps/v1',
        kind,
        spec: { ...(kind !== 'DaemonSet' && { replicas }), selector: { matchLabels: { kind } }, template },
      })
    },
    /** The replay has no breakpoints, previews or window, so this also shows that those change nothing. */
    async expectExactReplay() {
      await cluster.stepDuration(1)
      cluster.pacer.stop()
      const again = createLab({ spec, freeze: false, digest: true })
      again.cluster.boot()
      replayRun(again.cluster, JSON.parse(JSON.stringify(cluster.kernel.inputs.recorded)))
      await again.cluster.kernel.runUntil(cluster.kernel.now())
      expect(again.fingerprint()).toEqual(lab.fingerprint())
    },
  }
}

/** After random holds, steps and delays and their release, every workload converges, and the run replays exactly. */
export async function checkRandomRun(spec: ClusterSpec, turns = 120): Promise<void> {
  const lab = await pausedLab(spec)
  const { cluster, calls } = lab
  const random = new RandomSource(spec.seed).stream('test')
  const pick = <T>(list: readonly T[]): T => list[random.below(list.length)]!
  const targets = cluster.debugger.targets
    .ids()
    .filter((id) => /^(scheduler|kube.*\/worker|deployment|\w+set-|job|endpointslice-c|garbage|node-life)/.test(id))
  for (const kind of workloads) lab.deploy(kind, 2)
  lab.put('/api/v1/namespaces/default/services/web', {
    apiVersion: 'v1',
    kind: 'Service',
    spec: { selector: { kind: 'Deployment' }, ports: [{ port: 80 }] },
  })
  lab.put('/apis/batch/v1/namespaces/default/jobs/web', {
    apiVersion: 'batch/v1',
    kind: 'Job',
    spec: {
      completions: 4,
      template: {
        spec: { restartPolicy: 'Never', containers: [{ name: 'work', image: 'busybox', command: ['sleep', '5'] }] },
      },
    },
  })
  const step = async () => {
    const waiting = cluster.debugger.state().holds.filter(({ length }) => length > 0)
    if (waiting.length === 0) return
    const { target, items } = pick(waiting)
    if (target.id === 'scheduler')
      expect((await calls['debugger.previewPlacement'](items[0]!.object!)).pod).toBe(items[0]!.key)
    await calls['debugger.step']({ target: target.id })
  }
  const actions: (() => unknown)[] = [
    step,
    step,
    () => calls['debugger.hold']({ target: pick(targets) }),
    () => calls['debugger.release']({ target: pick(targets) }),
    () => calls['debugger.delayWatch']({ target: pick(targets), delayMs: pick([0, 50, 3_000, 60_000]) }),
    () => lab.deploy(pick(workloads), 1 + random.below(4), random.below(3)),
  ]
  await calls['debugger.hold']({ target: 'scheduler' })
  for (let turn = 0; turn < turns; turn++) {
    await pick(actions)()
    await cluster.stepDuration(pick([0, 1, 30, 2_000]))
  }
  expect(cluster.debugger.steps.length).toBeGreaterThan(turns / 12)
  await calls['debugger.releaseAll'](null)
  await cluster.stepDuration(120_000)
  await lab.expectExactReplay()

  const { ok } = adminShell(() => lab)
  const read = async (what: string) => JSON.parse(await ok(`kubectl get ${what} -o json`))
  for (const kind of workloads) {
    await ok(`kubectl rollout status ${kind}/web --timeout=1s`)
    const { spec: wanted, status } = await read(`${kind}/web`)
    expect((await ok(`kubectl get pods -l kind=${kind} -o name`)).split('\n')).toHaveLength(
      wanted.replicas ?? status.desiredNumberScheduled,
    )
  }
  expect((await read('job/web')).status.succeeded).toBe(4)
  const { replicas } = (await read('deployment/web')).spec
  for (const { machine } of cluster.nodes.values())
    expect(
      machine
        .process('kube-proxy')!
        .view('rules')!
        .services.find(({ name }) => name.startsWith('default/web'))!.endpoints,
    ).toHaveLength(replicas)
}

/** Each breakpoint stops at its write, before anything reacts, and the run is the same without them. */
export async function checkBreakpoints(spec: ClusterSpec, speed: number): Promise<void> {
  const lab = await pausedLab(spec)
  const { cluster, calls } = lab
  const { breakpoints } = cluster.debugger
  const run = async () => {
    cluster.pacer.resume()
    if (!breakpoints.hit) await new Promise((resolve) => cluster.onTimeChange(() => breakpoints.hit && resolve(null)))
    return breakpoints.hit!
  }
  const only = (given: Parameters<typeof cluster.debugger.addBreakpoint>[0]) => {
    for (const { id } of breakpoints.list()) breakpoints.remove(id)
    return calls['debugger.addBreakpoint'](given)
  }
  const pods = async () => (await lab.get('/api/v1/namespaces/default/pods')).items
  cluster.pacer.setSpeed(speed)

  expect(await only({ kind: 'replicasets', on: ['created'] })).toMatchObject({ title: 'any ReplicaSet is created' })
  lab.deploy('Deployment', 1)
  expect(await run()).toMatchObject({ writer: 'Deployment controller', type: 'created' })
  expect((await lab.get('/apis/apps/v1/namespaces/default/replicasets')).items).toHaveLength(1)
  expect(await pods()).toEqual([])

  await only({ writer: 'scheduler' })
  const bound = await run()
  expect(bound.changes[0]).toMatchObject({ path: 'spec.nodeName' })
  expect([...new Set(bound.causes.map(({ actor }) => actor))]).toEqual([
    'this window',
    'Deployment controller',
    'ReplicaSet controller',
    'scheduler',
  ])
  expect(cluster.kernel.now() - bound.time).toBeLessThan(0.5)
  const [pod] = await pods()
  expect(bound.after).toMatchObject({ metadata: { resourceVersion: pod.metadata.resourceVersion } })
  expect([pod.spec.nodeName, pod.status.containerStatuses]).toEqual(['worker-1', undefined])

  await only({ kind: 'Pod', namespace: 'default', field: 'status.phase' })
  await cluster.stepDuration(60_000)
  expect(breakpoints.hit).toMatchObject({ writer: 'kubelet on worker-1', after: { status: { phase: 'Running' } } })
  expect(cluster.kernel.now()).toBeLessThan(epoch + 60_000)

  await only({ kind: 'Pod', on: ['created'] })
  lab.deploy('Deployment', 8)
  const names = new Set<string>()
  while (names.size < 7) {
    const { name } = (await run()).object
    expect((await pods()).map((each: typeof pod) => each.metadata.name)).toContain(name)
    names.add(name)
  }
  expect(breakpoints.list()[0]!.hits).toBe(7)
  await cluster.stepDuration(5_000)
  expect(breakpoints.hit).toBeNull()
  await lab.expectExactReplay()
}
