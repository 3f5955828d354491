import { afterEach, beforeEach, expect, test } from 'vitest'
import { shutdownGraceMs } from '../../../main/cluster/shutdown.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { StoredLab } from '../support/stored-lab.ts'

const stored = new StoredLab()
const { ok, eventually } = adminShell(() => stored.lab)
beforeEach(() => stored.create({ workers: 0 }))
afterEach(() => stored.remove())

/** A pod whose /data is the node's /srv/NAME. */
const podSpec = (name: string, container: object, spec: object = {}): object => ({
  containers: [{ name, image: 'busybox', volumeMounts: [{ name: 'data', mountPath: '/data' }], ...container }],
  volumes: [{ name: 'data', hostPath: { path: `/srv/${name}`, type: 'DirectoryOrCreate' } }],
  tolerations: [{ operator: 'Exists' }],
  ...spec,
})
const pod = (name: string, container: object, spec?: object): string =>
  apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: podSpec(name, container, spec) }))
const onTerm = (handler: string): object => ({
  command: ['sh', '-c', `trap '${handler}' TERM; while true; do sleep 1; done`],
})
const ready = 'kubectl wait --for=condition=Ready pod --all --timeout=120s'

async function reopen(): Promise<void> {
  await stored.reopen()
  await ok(`sleep 30; ${ready}`)
}

test('containers get their stop signal and the grace period', async () => {
  await ok(
    pod('slow', onTerm('sleep 20; echo saved > /data/state; echo bye; exit 0')) +
      pod('late', onTerm('sleep 40; echo saved > /data/state; exit 0')) +
      ready,
  )
  const { kernel } = stored.lab.cluster
  const before = kernel.now()
  await reopen()
  expect(kernel.now() - before).toBeCloseTo(shutdownGraceMs, -2)
  expect(await ok('cd /srv; grep -r . .')).toBe('./slow/state:saved')
  expect(await ok('cat /var/log/pods/default_slow_*/slow/0.log')).toContain('bye')
})

test('no pod records the exit that the shutdown causes', async () => {
  const never = { restartPolicy: 'Never' }
  const job = (name: string, spec: object): string => {
    const template = { spec: podSpec(name, onTerm('exit 0'), spec) }
    return apply(JSON.stringify({ apiVersion: 'batch/v1', kind: 'Job', metadata: { name }, spec: { template } }))
  }
  const create =
    pod('always', onTerm('exit 1')) +
    pod('never', onTerm('exit 0'), never) +
    job('job-never', never) +
    job('job-on-failure', { restartPolicy: 'OnFailure' }) +
    `sleep 5; ${ready}`
  const status = '{.spec.containers[0].name} {.status.phase} {..restartCount} {..terminated.reason} {..exitCode}'
  const read = `sleep 60; kubectl get pods -o jsonpath='{range .items[*]}${status}{"\\n"}{end}' | sort`
  await ok(create)
  await stored.reopen({ withoutSignals: true })
  const withoutSignals = await ok(read)
  await ok(`kubectl delete jobs,pods --all --grace-period=2; sleep 10\n${create}`)
  await stored.reopen()
  expect(await ok(read)).toBe(withoutSignals)
  expect(withoutSignals).toContain('job-on-failure Running 1')
  expect(await ok(`kubectl get jobs -o jsonpath='{..succeeded}'`)).toBe('')
})

test('a container that has no handler does not delay the shutdown', async () => {
  await ok(`${pod('deaf', { command: ['sleep', 'infinity'] })}${ready}`)
  const { cluster } = stored.lab
  const before = cluster.kernel.now()
  expect(await cluster.shutDown()).toBe(true)
  expect(cluster.kernel.now() - before).toBeLessThan(shutdownGraceMs / 3)
})

test('Redis saves behind a script, when frozen, under docker, and without a kubelet or a runtime', async () => {
  const redis = { image: 'redis:7-alpine' }
  await ok(
    pod('script', { ...redis, command: ['sh', '-c', 'redis-server; echo ended'] }) +
      pod('frozen', { ...redis, args: ['--port', '6380'] }) +
      `${ready}
      mkdir /srv/docker; docker run -d --name store -v /srv/docker:/data redis:7-alpine; sleep 2
      kubectl exec script -- redis-cli set colour teal
      kubectl exec frozen -- redis-cli -p 6380 set colour plum
      docker exec store redis-cli set colour sand
      pkill -STOP -f '^redis-server.*6380'
      systemctl stop kubelet containerd`,
  )
  await reopen()
  expect(await ok('kubectl exec script -- redis-cli get colour')).toBe('teal')
  expect(await ok('kubectl exec frozen -- redis-cli -p 6380 get colour')).toBe('plum')
  expect(await ok('cat /srv/docker/dump.rdb')).toContain('sand')
})

test('a power cut gives no signal, and the shutdown that follows skips that node', async () => {
  await ok(`${pod('app', onTerm('touch /data/stopped; exit 0'))}${ready}`)
  stored.lab.cluster.fault({ type: 'powerOff', machine: 'controlplane' })
  await stored.lab.cluster.kernel.runFor(1_000)
  await reopen()
  expect(await ok('ls /srv/app')).toBe('')
})

test.each(['running', 'paused'])('a lab that is %s at a slow speed, with a hold, shuts down at once', async (state) => {
  await ok(`${pod('app', onTerm('sleep 5; touch /data/stopped; exit 0'))}${ready}`)
  const { pacer, kernel, debugger: debug } = stored.lab.cluster
  debug.apply({ type: 'hold', target: 'scheduler' })
  debug.addBreakpoint({ kind: 'Lease' })
  pacer.setSpeed(0.01)
  // A backlog, so that the shutdown finds the kernel in mid-run.
  if (state === 'running') pacer.resume(kernel.now() + 60_000)
  else pacer.startPaused()
  expect(kernel.isRunning).toBe(state === 'running')
  await reopen()
  expect(await ok('ls /srv/app')).toBe('stopped')
})

test('a kernel that stays held ends the shutdown at the limit in real time', async () => {
  const { cluster } = stored.lab
  let release!: () => void
  cluster.kernel.hold(new Promise<void>((resolve) => (release = resolve)))
  expect(await cluster.shutDown(10)).toBe(false)
  release()
  await cluster.kernel.halt()
})

test('a killed component exits with 137', async () => {
  stored.lab.cluster.fault({ type: 'kill', processId: 'kube-scheduler@controlplane' })
  const exitCode = `kubectl -n kube-system get pod kube-scheduler-controlplane -o jsonpath='{..terminated.exitCode}'`
  await eventually(`${exitCode} | grep .`)
  expect(await ok(exitCode)).toBe('137')
})
