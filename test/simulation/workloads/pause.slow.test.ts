import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { consoleLabel, ConsoleSessions, type ConsoleInput } from '../../../main/cluster/console/console-sessions.ts'
import { replayRun } from '../../../main/experiments/replay/replay.ts'
import { haSpec, standardSpec } from '../../../main/cluster/spec/spec.ts'
import { sendOnce } from '../../../main/cluster-thread/api-service.node.ts'
import { timeCalls } from '../../../main/cluster-thread/time-service.node.ts'
import { runInSequence } from '../../support/sequence.ts'
import { createLab } from '../support/simulated-lab.ts'

runInSequence()

describe.each([
  ['standard', standardSpec('test', 1, 1)],
  ['HA', haSpec('test', 1, 1)],
])('a paused %s lab', (preset, spec) => {
  const lab = createLab({ spec, digest: true })
  const { cluster } = lab
  const { kernel, pacer, timeline } = cluster
  const time = timeCalls(cluster)
  const sessions = new ConsoleSessions(cluster)
  const pods = '/api/v1/namespaces/default/pods'
  let screen = ''

  async function enter(input: ConsoleInput) {
    screen = ''
    cluster.inputs.enter(consoleLabel, input, () =>
      sessions.apply(input, { onOutput: (_, bytes) => (screen += Buffer.from(bytes).toString()), onExit: () => {} }),
    )
    await pacer.step(0)
    return screen
  }
  const type = (text: string) => enter({ type: 'input', id: 1, bytes: btoa(text) })
  const run = (command: string) => type(`${command}\r`)
  const listAt = async (at: number, path: string, table = false) =>
    JSON.parse(await time['time.listAt']({ at, path, table }))
  const listNow = async (path: string) => JSON.parse((await sendOnce(cluster, { method: 'GET', path })).body)

  beforeAll(async () => {
    cluster.boot()
    await kernel.runFor(90_000)
    pacer.resume()
    await time['time.pause'](null)
    await enter({ type: 'open', id: 1, machine: '', tty: true, stdin: true, columns: 400, rows: 30 })
  })
  afterAll(() => pacer.stop())

  test('a write reports that it is waiting, and steps follow it object by object', async () => {
    expect(await run('kubectl create deployment web --image=nginx')).toContain('this write waits')
    expect((await listNow('/apis/apps/v1/namespaces/default/deployments')).items).toEqual([])
    expect(await time['time.stepToChange'](null)).toMatchObject([{ text: 'Deployment default/web created' }])
    expect(screen).toContain('deployment.apps/web created')
    expect(await run('kubectl get deployment web; kubectl get rs')).toMatch(/web +0\/1[^]*No resources found/)
    const steps: string[] = []
    while (!/Running/.test(await run('kubectl get pods')) && steps.length < 30) {
      expect(screen).toMatch(/No resources found|Pending|ContainerCreating/)
      steps.push((await time['time.stepToChange'](null)).map(({ text }) => text).join())
    }
    expect(steps[0]).toMatch(/^ReplicaSet default\/web-\w+ created$/)
    expect(screen).toContain('Running')
  })

  test('reads succeed without advancing the clock or the revision', async () => {
    await cluster.stepDuration(5_000)
    const state = async () => [kernel.now(), (await listNow(pods)).metadata.resourceVersion]
    const before = await state()
    expect(await run('kubectl describe pods')).toContain('Successfully assigned')
    expect(await run('kubectl logs deployment/web')).toContain('worker process')
    expect(await run('kubectl exec deployment/web -- hostname')).toMatch(/web-\w+-\w+/)
    expect(await run('kubectl auth can-i get pods')).toContain('yes')
    expect(await run('kubectl create ns trial --dry-run=server')).toContain('created (server dry run)')
    expect(await run('for i in $(seq 40); do kubectl get ns; done | grep -c default')).toMatch(/40\r\n/)
    expect(await state()).toEqual(before)
  })

  test('Ctrl+C ends a sleep, an endless loop and a waiting write', async () => {
    for (const command of ['sleep 1', 'while sleep 0.01; do :; done', 'kubectl create ns never']) {
      expect(await run(`${command} && echo $((6 * 7))-done`)).not.toContain('42-done')
      await type('\x03')
      expect(await run('echo $((6 * 7))-done')).toContain('42-done')
    }
    await cluster.stepDuration(2_000)
    expect(await run('kubectl get ns never')).toContain('NotFound')
  })

  test('a host write is counted while it waits, and dropped if its client disconnects', async () => {
    const create = (name: string) =>
      cluster.inputs.send(
        {
          method: 'POST',
          path: '/api/v1/namespaces',
          headers: { 'content-type': 'application/json' },
          body: Buffer.from(JSON.stringify({ metadata: { name } })),
        },
        { onHead: () => {}, onData: () => {}, onEnd: () => {} },
      )
    create('kept')
    create('dropped')()
    expect(cluster.timeState().waitingWrites).toBe(1)
    await cluster.stepDuration(1_000)
    expect(cluster.timeState().waitingWrites).toBe(0)
    expect(await run('kubectl get ns')).toContain('kept')
    expect(screen).not.toContain('dropped')
  })

  test('a write straight to etcd waits too', async () => {
    const pki = '/etc/kubernetes/pki/etcd'
    const flags = `--cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key`
    expect(await run(`etcdctl ${flags} put a b`)).not.toContain('OK')
    expect((await listNow(pods)).items).toHaveLength(1)
    await cluster.stepDuration(1_000)
    expect(screen).toContain('OK')
  })

  test('the run replays event for event', async () => {
    const again = createLab({ spec, digest: true })
    again.cluster.boot()
    replayRun(again.cluster, [...kernel.inputs.recorded])
    await again.cluster.kernel.runUntil(kernel.now())
    expect(again.fingerprint()).toEqual(lab.fingerprint())
  })

  test('the timeline keeps deleted objects and machines, and survives the loss of an API server', async () => {
    const at = kernel.now()
    const { items } = await listNow(pods)
    const { machines } = cluster.observer.machinery()
    await cluster.stepDuration(1)
    cluster.fault({ type: 'kill', processId: 'kube-apiserver@controlplane' })
    await cluster.stepDuration(60_000)
    await run('kubectl delete deployment web')
    await cluster.stepDuration(40_000)
    cluster.fault({ type: 'powerOff', machine: 'worker-1' })
    await cluster.stepDuration(1)

    expect((await listAt(kernel.now(), pods)).items).toEqual([])
    expect((await listAt(at, `${pods}?labelSelector=app%3Dweb`)).items).toMatchObject(items)
    expect((await listAt(at, `${pods}?fieldSelector=status.phase%3DPending`)).items).toEqual([])
    expect((await listAt(at, pods, true)).rows[0].cells).toContain('Running')
    const past = await time['time.machineryAt']({ at })
    expect(past.machines.map(({ processes }) => processes.map(({ id }) => id))).toEqual(
      machines.map(({ processes }) => processes.map(({ id }) => id)),
    )
    expect(timeline.machinery.at(kernel.now()).machines.at(-1)).toMatchObject({ poweredOn: false })
    expect(cluster.observer.log.marks.slice(-2)).toMatchObject([
      { type: 'command', text: 'kubectl delete (deployments/web)' },
      { type: 'fault', text: 'Power off worker-1' },
    ])
    await expect(listAt(at, `${pods}/web/log`)).rejects.toThrow('must name a list')
    await expect(listAt(NaN, pods)).rejects.toThrow('a number from')
  })

  test('the timeline covers custom resources and converted kinds', async () => {
    const create = async (path: string, object: object) => {
      const headers = { 'content-type': 'application/json' }
      const response = sendOnce(cluster, { method: 'POST', path, headers, body: JSON.stringify(object) })
      await cluster.stepDuration(6_000)
      expect(await response).toMatchObject({ status: 201 })
    }
    const boxes = '/apis/example.com/v1/boxes'
    await create('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: { name: 'boxes.example.com' },
      spec: {
        group: 'example.com',
        scope: 'Cluster',
        names: { kind: 'Box', plural: 'boxes' },
        versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
      },
    })
    const before = kernel.now()
    await create(boxes, { apiVersion: 'example.com/v1', kind: 'Box', metadata: { name: 'red' } })
    expect((await listAt(before, boxes)).items).toEqual([])
    expect((await listAt(kernel.now(), boxes, true)).rows[0].cells[0]).toBe('red')
    const events = '/apis/events.k8s.io/v1/events'
    expect((await listAt(kernel.now(), events)).items).toMatchObject((await listNow(events)).items)
  })

  if (preset === 'standard')
    test('30 minutes are kept, and a step skips heartbeats', async () => {
      cluster.fault({ type: 'powerOn', machine: 'worker-1' })
      await cluster.stepDuration(28 * 60_000)
      expect(kernel.now() - timeline.from).toBe(30 * 60_000)
      expect((await listAt(timeline.from + 15_000, pods)).items).toHaveLength(1)
      expect(await time['time.stepToChange'](null)).toEqual([])
    })
})
