import { beforeAll, expect, test } from 'vitest'
import type { Subject } from '../../../preload/contract/history.ts'
import { unmarked } from '../../../main/text/marked-text.ts'
import { laneStory } from '../../../renderer/dashboards/kubelet/lane-story.ts'
import {
  byInterest,
  containerText,
  endpointsOf,
  shutdownOf,
  shutdownStory,
} from '../../../renderer/dashboards/kubelet/shutdown-story.ts'
import { runtimeStory } from '../../../renderer/dashboards/runtime/runtime-story.ts'
import { withheldLane } from '../../../renderer/shared/bridge/withheld/node.ts'
import { naming } from '../../support/facts.ts'
import { codeOf } from '../stories/lab-story.ts'
import { adminShell } from '../support/admin-shell.ts'
import { lastCommand, recordsOf, storyOf } from '../support/history.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
const { ok } = adminShell(() => lab)
const podNamed = (name: string): Subject => ({ type: 'object', key: `Pod/default/${name}` })
const codes = (subject: Subject) => storyOf(lab, subject).steps.map((step) => `${step.actor}: ${codeOf(step)}`)
/** For the test of wording. */
const captions: Record<string, string> = {}
const sleeper = { image: 'busybox', command: ['sleep', '3600'] }
const polite = { image: 'busybox', command: ['sh', '-c', 'trap "exit 0" TERM; sleep 3600 & wait'] }
const preStop = (hook: object) => ({ ...polite, lifecycle: { preStop: hook } })

function create(name: string, container: object, spec: object = {}): string {
  const containers = [{ name: 'main', ...container }]
  const metadata = { name, labels: { name } }
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata,
    spec: { terminationGracePeriodSeconds: 10, containers, ...spec },
  }
  return `echo '${JSON.stringify(pod)}' | kubectl create -f -`
}

function picture(name: string, query = {}, showsCauses = true) {
  const subject = podNamed(name)
  const { facts } = recordsOf(lab, 'pod-lane', { subject, ...query }).focus.at(-1)!
  const lane = showsCauses ? facts : withheldLane(facts)
  const { records, partial } = recordsOf(lab, 'request', { subject })
  const endpoints = endpointsOf(lane, records, partial)
  const shutdown = shutdownOf(lane)
  const story = shutdown ? shutdownStory(lane, shutdown, endpoints) : laneStory(lane, 'worker-1')
  const rows = byInterest(shutdown?.containers ?? []).map((stop) => containerText(stop, shutdown!))
  const caption = [unmarked(story.text), story.cause, ...rows].filter(Boolean).join(' ')
  return { lane, shutdown, endpoints, story, caption }
}

function runtimePicture(query: object) {
  const { facts } = recordsOf(lab, 'cri-call', query).focus.at(-1)!
  const { text, steps } = runtimeStory(facts)
  return { ...facts, call: facts.calls.at(-1), caption: `${unmarked(text)} ${steps.at(-1)}` }
}

const exited = { killed: false, code: 0 }
const killed = { killed: true }

/** The pod, its container, and its hook's outcome, its signal and its exit. */
const deletions = [
  ['polite', polite, undefined, 'SIGTERM', exited],
  ['nginx', { image: 'nginx' }, undefined, 'SIGQUIT', exited],
  ['deaf', sleeper, undefined, 'SIGTERM', killed],
  ['hook', preStop({ sleep: { seconds: 4 } }), 'done', 'SIGTERM', exited],
  ['broken', preStop({ exec: { command: ['false'] } }), 'failed', 'SIGTERM', exited],
  ['slow', { ...preStop({ exec: { command: ['sleep', '60'] } }), ...sleeper }, 'overran', 'SIGTERM', killed],
] as const

beforeAll(async () => {
  lab = await bootedLab({ workers: 1 })
  await ok(`${deletions.map(([name, container]) => create(name, container)).join('\n')}
    ${create('served', preStop({ sleep: { seconds: 3 } }))}
    ${create('forced', sleeper)}
    ${create('sidecar', sleeper, { initContainers: [{ name: 'proxy', restartPolicy: 'Always', ...polite }] })}
    kubectl expose pod served --port 80
    sleep 20`)
  return () => lab.cluster.stop()
})

test.each(deletions)('tells how the deleted pod %s ended', async (name, _, hookOutcome, signal, exit) => {
  await ok(`kubectl delete pod ${name}; sleep 1`)
  const { caption, shutdown, endpoints } = picture(name)
  captions[name] = caption
  expect(shutdown).toMatchObject({ cause: 'deleted', containers: [{ signal: { name: signal }, exit }] })
  expect(shutdown!.containers[0].preStop?.outcome).toBe(hookOutcome)
  expect(caption).toMatch(naming(name, signal, exit.killed ? 'SIGKILL' : 0))
  expect(endpoints).toEqual({ state: 'none' })
})

test('tells a pod’s start and end in order, and gives each step’s picture the pod as it was', async () => {
  await ok('kubectl delete pod served; sleep 1')
  const subject = podNamed('served')
  const { steps } = storyOf(lab, subject)
  const wanted = [
    'kubelet: Pod admitted',
    'container runtime: Pod called StartContainer',
    'kubelet: Pod phase Ready',
    'kubelet: Pod shut down',
    'container runtime: Pod called StopContainer',
    'kubelet: Pod deleted',
  ]
  expect(codes(subject).filter((code) => wanted.includes(code))).toEqual(wanted)
  const stepOf = (code: string) => ({ subject, step: steps.find((step) => codeOf(step) === code)!.focus })
  const pictures = {
    admitted: picture('served', stepOf('Pod admitted')),
    ready: picture('served', stepOf('Pod phase Ready')),
    'shut down': picture('served', stepOf('Pod shut down')),
    started: runtimePicture(stepOf('Pod called StartContainer')),
    stopped: runtimePicture(stepOf('Pod called StopContainer')),
    removed: runtimePicture({ subject: lastCommand(lab) }),
  }
  for (const [name, { caption }] of Object.entries(pictures)) captions[name] = caption
  expect(pictures).toMatchObject({
    admitted: { lane: { action: 'start', outcome: 'starting' } },
    ready: { lane: { action: 'start', outcome: 'ready' } },
    'shut down': { lane: { action: 'stop' }, shutdown: { cleanedAt: expect.any(Number) } },
    started: { call: { method: 'StartContainer' }, sandbox: { ips: [expect.stringMatching(/^10\.244\./)] } },
    stopped: { call: { method: 'StopContainer', container: 'main', stop: { signal: 'SIGTERM', exitCode: 0 } } },
    removed: { call: { method: 'RemovePodSandbox', pod: 'default/served' } },
  })

  const { shutdown, endpoints } = picture('served')
  const [{ preStop: hook, signal }] = shutdown!.containers
  expect(endpoints).toMatchObject({ state: 'withdrawn', slices: [expect.stringMatching(/^served-/)] })
  expect(endpoints.time).toBeLessThan(hook!.until!)
  expect(signal!.at).toBe(hook!.until)
  const during = picture('served', { at: hook!.from + 1_000 })
  captions['in its hook'] = during.caption
  expect(during.shutdown!.containers[0].preStop?.outcome).toBe('running')
  expect(during.shutdown!.containers[0].signal).toBeUndefined()
})

test('signals a sidecar after the container that it serves', async () => {
  await ok('kubectl delete pod sidecar; sleep 1')
  const [main, proxy] = picture('sidecar').shutdown!.containers
  expect(main).toMatchObject({ name: 'main', sidecar: false, exit: { killed: true, code: 137 } })
  expect(proxy).toMatchObject({ name: 'proxy', sidecar: true, exit: { killed: false, code: 0 } })
  expect(proxy.signal!.at - main.signal!.at).toBeCloseTo(10_000, -2)
})

test('shows that a force deletion does not wait, and shortens a running grace period', async () => {
  await ok('kubectl delete pod forced --wait=false; sleep 3; kubectl delete pod forced --force 2>&1; sleep 12')
  const { caption, story, shutdown } = picture('forced')
  captions.forced = caption
  captions['after force'] = story.steps.at(-1)!
  expect(shutdown).toMatchObject({ cause: 'deleted', forced: true, containers: [{ exit: killed }] })
})

test('tells a liveness kill and an eviction, and can hide their causes', async () => {
  const livenessProbe = { exec: { command: ['false'] }, periodSeconds: 5, terminationGracePeriodSeconds: 3 }
  await ok(create('sick', { ...sleeper, livenessProbe }))
  const created = lastCommand(lab)
  const hog = { ...sleeper, command: ['sh', '-c', 'head -c 3000000 /dev/zero > /big; sleep 3600'] }
  await ok(`${create('hog', { ...hog, resources: { limits: { 'ephemeral-storage': '1Mi' } } })}; sleep 45`)
  const [sick, evicted] = [picture('sick'), picture('hog')]
  Object.assign(captions, { sick: sick.caption, evicted: evicted.caption })
  expect(sick.lane).toMatchObject({ action: 'kill', shutdown: { cause: 'liveness', containers: [{ name: 'main' }] } })
  expect(codes(created)).toContain('kubelet: Pod shut down')
  captions['the steps of a liveness kill'] = storyOf(lab, created)
    .steps.map(({ actor, title }) => `${actor}: ${title}`)
    .join('\n')
  expect(evicted.lane).toMatchObject({
    action: 'stop',
    shutdown: { cause: 'kubelet' },
    termination: { reason: 'Evicted', message: expect.stringContaining('ephemeral local storage') },
  })
  for (const name of ['sick', 'hog'])
    expect(JSON.stringify(picture(name, {}, false).story)).not.toMatch(/liveness|evicted|storage/)
  await ok('kubectl delete pod sick hog')
  const { caption, shutdown } = picture('hog')
  captions['deleted after its end'] = caption
  expect(shutdown).toMatchObject({ cause: 'deleted', containers: [] })
})

test('records nothing while a pod only runs', async () => {
  await ok(`${create('calm', { ...sleeper, readinessProbe: { exec: { command: ['true'] } } })}; sleep 20`)
  const count = () => [...lab.cluster.observer.history.store.naming('Pod/default/calm')].length
  const before = count()
  await ok('sleep 200')
  expect(count()).toBe(before)
})

test('names crictl as the caller, and tells the restart that follows', async () => {
  await ok(`ssh worker-1 'crictl stop -t 1 $(crictl ps -q --name main)'; sleep 5`)
  const subject = lastCommand(lab)
  const stop = storyOf(lab, subject).steps.find(({ variant }) => variant === 'StopContainer')!
  const pictures = {
    'stopped by crictl': runtimePicture({ subject, step: stop.focus }),
    'started again': runtimePicture({ subject }),
    restarted: picture('calm'),
  }
  for (const [name, { caption }] of Object.entries(pictures)) captions[name] = caption
  captions['the step of a kill'] = stop.title
  expect(pictures).toMatchObject({
    'stopped by crictl': { call: { method: 'StopContainer', client: 'crictl', stop: killed } },
    'started again': { call: { method: 'StartContainer', pod: 'default/calm', container: 'main' } },
    restarted: { lane: { action: 'restart', lastExit: { container: 'main', code: 137 } } },
  })
})

test('a held kubelet does not take the statuses from before a reboot for its own', async () => {
  const { cluster } = lab
  await ok('orrery-debug hold kubelet/worker-1')
  cluster.fault({ type: 'powerOff', machine: 'worker-1' })
  // The node controller leaves ContainersReady true, as a readiness gate would.
  await ok('kubectl wait --for=condition=Ready=false pod/calm --timeout=300s')
  cluster.fault({ type: 'powerOn', machine: 'worker-1' })
  await ok('kubectl wait --for=condition=Ready node/worker-1 --timeout=300s; sleep 5')
  expect(await ok(`kubectl get pod calm -o jsonpath='{.status.conditions[?(@.type=="ContainersReady")].status}'`)).toBe(
    'True',
  )
  const lanes = cluster.machines.get('worker-1')!.process('kubelet')!.view('lanes')!
  expect(new Set(lanes.map(({ outcome }) => outcome))).toEqual(new Set(['held']))
  expect(JSON.stringify(lanes)).not.toMatch(/readiness gate|running/)
  const { lane, caption } = picture('calm')
  captions.held = caption
  expect(lane.outcome).toBe('held')
})

test.each(deletions)('wording: %s was deleted', (name) => {
  expect(captions[name]).toContain(`The kubelet stopped pod ${name}, because it was deleted.`)
})

test.each([
  ['polite', /got SIGTERM and exited with code 0 after \S+ m?s/],
  ['nginx', /got SIGQUIT and exited with code 0/],
  ['deaf', /got SIGTERM and was killed with SIGKILL 10 s later/],
  ['hook', /ran its preStop hook for 4 s, got SIGTERM and exited with code 0/],
  ['broken', /failed its preStop hook, got SIGTERM and exited/],
  ['slow', /used up the grace period in its preStop hook, got SIGTERM and was killed with SIGKILL 2 s later/],
  ['admitted', /^The kubelet began to start pod served.*“Create sandbox”/],
  ['ready', /^The kubelet started pod served/],
  ['shut down', /^The kubelet stopped pod served/],
  ['started', /^The runtime built pod served.*IP 10\.244\..*1 container/],
  ['stopped', /sent main SIGTERM, and it exited with code 0/],
  ['removed', /^The runtime removed pod served/],
  ['in its hook', /^The kubelet began to stop.*began its preStop hook\.$/],
  ['forced', /deleted by force.*killed with SIGKILL/],
  ['after force', /The Pod object was gone before that/],
  ['sick', /container main of pod sick, because its liveness probe failed/],
  ['the steps of a liveness kill', /^kubelet: Container shutdown$/m],
  ['evicted', /^The kubelet stopped pod hog, because it was evicted\. .*ephemeral local storage/],
  ['deleted after its end', /^The kubelet removed pod hog, because it was deleted\.$/],
  ['the step of a kill', /^Container killed$/],
  ['stopped by crictl', /^The runtime killed container main in pod calm.*SIGKILL followed/],
  ['started again', /^The runtime restarted container main in pod calm/],
  ['restarted', /^The kubelet restarted container main of pod calm, which had exited with code 137/],
  ['held', /waiting for the kubelet, which was held/],
])('wording: %s', (name, words) => {
  expect(captions[name]).toMatch(words)
})
