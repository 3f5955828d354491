/** Each countdown ends when its event happens, and goes when its condition is met. SEEDS lists the seeds to try. */
import { describe, expect, test, vi } from 'vitest'
import type { Countdown } from '../../../preload/contract/topics/countdown.ts'
import { timeCalls } from '../../../main/cluster-thread/time-service.node.ts'
import { Random } from '../../../main/kernel/random.ts'
import { until } from '../../support/until.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { checkCountdowns } from '../support/countdown-check.ts'
import { bootedLab } from '../support/simulated-lab.ts'

const seeds = (process.env.SEEDS ?? '1').split(',').map(Number)

const labelsOf = (countdowns: readonly Countdown[]): string[] =>
  [...new Set(countdowns.map(({ label }) => label))].sort()
const sleeper = 'image: busybox, command: [sleep, "9999"]'
const pod = (name: string, container: string, spec = ''): string =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}\nspec: {containers: [{name: main, ${container}}], ${spec}}`
const template = (name: string, container: string, spec = ''): string =>
  `template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: main, ${container}}], ${spec}}}`
const workload = (kind: string, name: string, container: string, spec: string): string =>
  `apiVersion: apps/v1\nkind: ${kind}\nmetadata: {name: ${name}}
spec: {selector: {matchLabels: {app: ${name}}}, ${template(name, container)}, ${spec}}`
const jobSpec = (name: string, command: string, spec = ''): string =>
  `{${template(name, `image: busybox, command: [sh, -c, "${command}"]`, 'restartPolicy: Never')}, ${spec}}`
const job = (name: string, command: string, spec = ''): string =>
  `apiVersion: batch/v1\nkind: Job\nmetadata: {name: ${name}}\nspec: ${jobSpec(name, command, spec)}`
const cronJob = (name: string, command: string, spec: string): string =>
  `apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: ${name}}\nspec: {jobTemplate: {spec: ${jobSpec(name, command)}}, ${spec}}`
const applyAll = (...documents: string[]): string => apply(documents.join('\n---\n'))
const toleration = (key: string, seconds: number): string =>
  `tolerations: [{key: ${key}, operator: Exists, effect: NoExecute, tolerationSeconds: ${seconds}}]`

async function start(seed: number) {
  const lab = await bootedLab({ seed, freeze: false })
  const { cluster } = lab
  const random = new Random(seed)
  await cluster.kernel.runFor(40_000)
  return {
    cluster,
    check: checkCountdowns(cluster),
    ok: adminShell(() => lab).ok,
    seconds: (least: number, most: number): number => least + random.below(most - least + 1),
    wait: (seconds: number) => cluster.kernel.runFor(seconds * 1_000),
    shown: (): string[] =>
      cluster.observer
        .countdowns()
        .map(({ object, label }) => `${object} ${label}`)
        .sort(),
  }
}

describe.each(seeds)('with seed %i', (seed) => {
  test("workloads' countdowns end when their events happen", async () => {
    const { check, ok, seconds, wait, shown } = await start(seed)
    expect(shown()).toEqual([])
    const probe = (): string =>
      `{httpGet: {port: 80}, initialDelaySeconds: ${seconds(5, 25)}, periodSeconds: ${seconds(2, 10)}}`
    await ok(`${applyAll(
      pod('crash', `image: busybox, command: [sh, -c, "sleep ${seconds(1, 9)}; exit 1"]`),
      pod('typo', 'image: nginx:no-such-tag'),
      pod('slow', `image: nginx, readinessProbe: ${probe()}`),
      pod('slower', `image: nginx, startupProbe: ${probe()}`),
      pod('deaf', sleeper, `terminationGracePeriodSeconds: ${seconds(5, 40)}`),
      pod('hooked', `${sleeper}, lifecycle: {preStop: {exec: {command: [sleep, "999"]}}}`),
      pod('brief', 'image: nginx', `activeDeadlineSeconds: ${seconds(20, 60)}`),
      job('flaky', 'exit 1', 'backoffLimit: 3'),
      job('endless', 'sleep 999', `activeDeadlineSeconds: ${seconds(20, 90)}`),
      job('done', 'true', `ttlSecondsAfterFinished: ${seconds(10, 90)}`),
      cronJob('tick', 'true', 'schedule: "* * * * *"'),
      cronJob('long', 'sleep 100', 'schedule: "* * * * *", concurrencyPolicy: Forbid'),
      workload('Deployment', 'careful', 'image: nginx', `replicas: 2, minReadySeconds: ${seconds(5, 30)}`),
      workload('StatefulSet', 'ordered', 'image: nginx', `replicas: 2, minReadySeconds: ${seconds(5, 30)}`),
      workload('Deployment', 'stuck', 'image: nginx:missing', `progressDeadlineSeconds: ${seconds(40, 120)}`),
      workload('Deployment', 'idle', 'image: nginx, resources: {requests: {cpu: 500m}}', 'replicas: 3'),
    )}
      sleep 30; kubectl delete pod deaf hooked --wait=false
      kubectl autoscale deployment idle --min 1 --max 4 --cpu 50%
      kubectl patch cronjob tick -p '{"spec":{"schedule":"*/2 * * * *"}}'`)
    await wait(380)
    const { ended, faults } = check.report()
    expect(faults).toEqual([])
    expect(labelsOf(ended)).toEqual([
      'available',
      'deleted',
      'fails',
      'grace ends',
      'killed',
      'probed',
      'pulls again',
      'restarts',
      'retries',
      'runs',
      'scales down',
      'stopped',
      'times out',
    ])
  })

  test("faults' countdowns end when their events happen", async () => {
    const { cluster, check, ok, seconds, wait, shown } = await start(seed)
    await ok(
      `${applyAll(
        pod('usual', 'image: nginx', 'nodeName: worker-1'),
        pod(
          'hasty',
          'image: nginx',
          `nodeName: worker-2, ${toleration('node.kubernetes.io/unreachable', seconds(10, 90))}`,
        ),
        pod('guest', 'image: nginx', `nodeName: worker-3, ${toleration('repair', seconds(10, 90))}`),
      )} sleep ${seconds(10, 20)}`,
    )
    cluster.fault({ type: 'powerOff', machine: 'worker-1' })
    await wait(0.1)
    expect(shown()).toEqual(['Node//worker-1 NotReady'])
    cluster.fault({ type: 'partition', a: 'worker-2', b: 'controlplane' })
    await wait(70)
    cluster.fault({ type: 'kill', processId: 'kubelet@worker-3' })
    cluster.fault({ type: 'kill', processId: 'kube-scheduler@controlplane' })
    await ok('kubectl taint node worker-3 repair=yes:NoExecute')
    await wait(310)
    const { ended, faults } = check.report()
    expect(faults).toEqual([])
    expect(ended.map(({ object, label }) => `${object} ${label}`)).toEqual(
      expect.arrayContaining([
        'Node//worker-1 NotReady',
        'Node//worker-2 NotReady',
        'Node//worker-3 unit restarts',
        'Lease/kube-system/kube-scheduler expires',
        ...['usual', 'hasty', 'guest'].map((name) => `Pod/default/${name} evicted`),
      ]),
    )
  })

  test('a countdown goes when its condition is met', async () => {
    const { cluster, check, ok, seconds, wait, shown } = await start(seed)
    await ok(
      `${applyAll(
        pod('usual', 'image: nginx', 'nodeName: worker-1'),
        pod('typo', 'image: nginx:no-such-tag', 'nodeName: worker-3'),
        pod(
          'polite',
          `image: busybox, command: [sh, -c, "trap 'sleep 15; exit' TERM; sleep 999 & wait"]`,
          'nodeName: worker-3',
        ),
        job('quick', 'sleep 100', 'activeDeadlineSeconds: 200').replace(
          'restartPolicy',
          'nodeName: worker-3, restartPolicy',
        ),
        job('kept', 'true', 'ttlSecondsAfterFinished: 200'),
        job('dropped', 'true', 'ttlSecondsAfterFinished: 200'),
        cronJob('daily', 'true', 'schedule: "0 0 * * *"'),
        workload('Deployment', 'stuck', 'image: nginx, readinessProbe: {httpGet: {port: 81}}', '').replace(
          'containers',
          'nodeName: worker-3, containers',
        ),
      )} sleep 15`,
    )
    expect(shown()).not.toContain('Deployment/default/stuck times out')
    cluster.fault({ type: 'powerOff', machine: 'worker-1' })
    await wait(seconds(55, 65))
    cluster.fault({ type: 'partition', a: 'worker-2', b: 'controlplane' })
    await ok('kubectl delete pod polite --wait=false; sleep 3')
    const expected = [
      'CronJob/default/daily runs',
      'Deployment/default/stuck times out',
      'Job/default/dropped deleted',
      'Job/default/kept deleted',
      'Job/default/quick fails',
      'Node//worker-2 NotReady',
      'Pod/default/polite killed',
      'Pod/default/usual evicted',
    ]
    expect(shown()).toEqual(expect.arrayContaining(expected))
    cluster.fault({ type: 'powerOn', machine: 'worker-1' })
    cluster.fault({ type: 'heal', a: 'worker-2', b: 'controlplane' })
    await ok(`kubectl set image pod/typo main=nginx; kubectl delete job dropped
      kubectl patch job kept -p '{"spec":{"ttlSecondsAfterFinished":null}}'
      kubectl patch cronjob daily -p '{"spec":{"suspend":true}}'
      kubectl patch deployment stuck --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'`)
    await wait(60)
    expect(shown()).toEqual([])
    await wait(300)
    const { withdrawn, faults } = check.report()
    expect(faults).toEqual([])
    expect(withdrawn.map(({ object, label }) => `${object} ${label}`)).toEqual(expect.arrayContaining(expected))
  })
})

test('the stream sends only changes, and a skip leaves the clock as it was', async () => {
  const { cluster, ok, wait, shown } = await start(1)
  const { pacer, observer } = cluster
  await ok(apply(cronJob('tick', 'true', 'schedule: "*/2 * * * *"')))
  await wait(1)
  const time = timeCalls(cluster)
  const sent: (readonly Countdown[])[] = []
  const read = vi.spyOn(observer, 'countdowns')
  const stop = observer.listenCountdowns((each) => sent.push(each))
  try {
    await wait(20)
    await until('a second reading', 10_000, () => read.mock.calls.length > 1)
    expect(sent).toHaveLength(1)
    pacer.startPaused()
    const first = sent[0]![0]!.at + 1_000
    expect(await time['time.skipTo']({ at: first })).toMatchObject({ now: first, paused: true })
    await until('the next run', 10_000, () => sent.length === 2)
    const second = sent[1]![0]!.at + 1_000
    pacer.resume()
    const { now, paused, speed } = await time['time.skipTo']({ at: second })
    expect({ paused, speed, hasArrived: now > second - 1_000 }).toEqual({ paused: false, speed: 1, hasArrived: true })
    expect(now).toBeLessThan(second + 30_000)
    await expect(time['time.skipTo']({ at: now + 2 * 86_400_000 })).rejects.toThrow('at most 24 hours')
    await time['time.pause'](null)
    cluster.fault({ type: 'freeze', processId: 'kube-controller-manager@controlplane' })
    await cluster.stepDuration(100)
    expect(shown()).toEqual([])
  } finally {
    stop()
    pacer.stop()
  }
})
