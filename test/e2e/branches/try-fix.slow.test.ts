import { readdirSync } from 'node:fs'
import { expect, onTestFinished, test, vi } from 'vitest'
import { singleSpec } from '../../../main/cluster/spec/spec.ts'
import { BranchController } from '../../../main/lab/branches/controller.ts'
import { CurrentLab } from '../../../main/lab/lifecycle/current-lab.ts'
import type { Lab } from '../../../main/lab/lifecycle/lab.ts'
import { fixServices } from '../../../main/lab/problems/fix-services.ts'
import { labProblems } from '../../../main/lab/problems/lab-problems.ts'
import type { BisectResult } from '../../../preload/contract/bisect.ts'
import type { TrialResult } from '../../../preload/contract/fixes.ts'
import { kubectl, output, testLab } from './branching.ts'

vi.setConfig({ testTimeout: 300_000 })

function fixesOf(lab: Lab, hidesDiagnosis = false) {
  const current = new CurrentLab(lab, () => {})
  const branches = new BranchController(current)
  const fixes = fixServices(current, branches, () => hidesDiagnosis)
  onTestFinished(() => fixes.cancel())
  const tryFix = (findingId: string, ...commands: string[]): Promise<TrialResult> =>
    new Promise((resolve) => {
      let last
      fixes.streams['fix.try'](
        { findingId, commands },
        (event) => (last = event),
        () => resolve(last),
      )
    })
  const bisect = (findingId: string): Promise<BisectResult> =>
    new Promise((resolve) => {
      let last
      fixes.streams['fix.bisect'](
        { findingId },
        (event) => (last = event),
        () => resolve(last),
      )
    })
  return { ...fixes, branches, tryFix, bisect }
}

const smallLab = () => testLab({ spec: singleSpec('lab', 1) })
const problemsOf = async (lab: Lab) => (await labProblems(lab)).problems
const broken = `kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80
  kubectl create deployment cart --image=nginx; kubectl rollout status deployment/web; sleep 90
  kubectl set selector service web app=wbe; sleep 70`
const repair = 'kubectl set selector service web app=web'

test('a trial says whether the problem ends and what else breaks, and changes nothing until it is applied', async () => {
  const lab = await smallLab()
  const { tryFix, calls, branches } = fixesOf(lab)
  await output(lab, broken)
  const [{ id, fix }] = await problemsOf(lab)
  expect(fix.type).toBe('undo')
  const state = async () => [
    await output(lab, 'kubectl get service,deployment,configmap -o yaml; ls /root'),
    readdirSync(lab.workspace),
    branches.state,
    await problemsOf(lab),
  ]
  const before = await state()

  const files = 'touch /root/tried /root/workspace/tried; kubectl create configmap tried'
  expect(await tryFix(id, ...fix.commands, files)).toMatchObject({ state: 'ended', newProblems: [] })
  expect(await tryFix(id, 'kubectl rollout restart deployment web')).toMatchObject({
    state: 'remains',
    newProblems: [],
  })
  expect(await tryFix(id, 'kubectl set selector service web app=wbb')).toMatchObject({
    state: 'remains',
    newProblems: [],
  })
  expect(await tryFix(id, repair, 'kubectl set image deployment/cart nginx=ngnix:nope')).toMatchObject({
    state: 'ended',
    newProblems: [expect.stringContaining('ngnix:nope')],
  })
  expect(await tryFix(id, 'kubectl delete service gone', repair)).toEqual({
    state: 'failed',
    exitCode: 1,
    output: 'Error from server (NotFound): services "gone" not found',
  })
  expect(await tryFix(id, 'sleep 9999')).toMatchObject({ state: 'failed', exitCode: undefined })
  expect(await tryFix('another', repair)).toMatchObject({ state: 'refused' })
  expect(await state()).toEqual(before)

  expect(await calls['fix.apply']({ commands: fix.commands })).toBeNull()
  await output(lab, 'sleep 5')
  expect(await problemsOf(lab)).toEqual([])
})

test('a fault that was about to show is not blamed on the fix, and a paused lab stays paused', async () => {
  const lab = await smallLab()
  await output(lab, `${broken}; kubectl run late --image=busybox -- sh -c '[ -e /x ] || sleep 45; exit 1'`)
  const { now } = await lab.bridge!.call('time.pause', null)
  const [{ id }] = await problemsOf(lab)
  const { tryFix } = fixesOf(lab)
  expect(await lab.bridge!.call('nodeFile.read', { machine: 'controlplane', path: '/etc/hostname' })).toBe(
    'controlplane\n',
  )
  expect(await tryFix(id, repair)).toMatchObject({ state: 'ended', newProblems: [] })
  expect((await lab.bridge!.call('time.range', null)).now).toBeCloseTo(now, -1)
})

test('the undo of a deleted manifest brings the API server back, as a command and as an edit', async () => {
  const lab = await smallLab()
  const { tryFix } = fixesOf(lab)
  const file = { machine: 'controlplane', path: '/etc/kubernetes/manifests/kube-apiserver.yaml' }
  const text = await lab.bridge!.call('nodeFile.read', file)
  await output(lab, `sleep 60; rm ${file.path}; sleep 60`)
  const [{ id, fix }] = await problemsOf(lab)
  expect(await tryFix(id, ...fix.commands)).toMatchObject({ state: 'ended', newProblems: [] })
  await expect(lab.bridge!.call('nodeFile.write', { ...file, text, base: 'stale' })).rejects.toThrow('was deleted')
  await expect(lab.bridge!.call('nodeFile.read', { ...file, machine: 'nope' })).rejects.toMatchObject({
    code: 'invalid',
  })
  await lab.bridge!.call('nodeFile.write', { ...file, text, base: '' })
  await output(lab, 'sleep 90; kubectl get nodes')
})

test('a fix that only changes how a call fails does not end the problem', async () => {
  const lab = await smallLab()
  await output(
    lab,
    `kubectl create deployment client --image=busybox -- sh -c 'while true; do wget -qO- -T 2 web; sleep 5; done'; ${broken}`,
  )
  const [{ id }] = await problemsOf(lab)
  expect(await fixesOf(lab).tryFix(id, 'kubectl delete service web')).toMatchObject({ state: 'remains' })
})

test('a search finds a change by the real kubectl, with its story, and leaves the lab as it is', async () => {
  const lab = await smallLab()
  await output(lab, 'kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80; sleep 60')
  for (const command of ['label service web team=a', 'set selector service web app=wbe', 'create configmap later'])
    expect(await kubectl(lab, command)).toMatchObject({ code: 0 })
  await output(lab, 'sleep 70')
  const before = await problemsOf(lab)
  expect(await fixesOf(lab).bisect(before[0].id)).toMatchObject({
    state: 'found',
    change: { title: expect.stringContaining('kubectl set selector'), story: expect.any(String) },
  })
  expect(await problemsOf(lab)).toEqual(before)
})

test('a task that hides the diagnosis, and an exam, refuse the search', async () => {
  for (const options of [{ lesson: true }, { exam: true }])
    expect(await fixesOf(await testLab(options), true).bisect('any')).toEqual({
      state: 'refused',
      message: expect.stringMatching(/task|exam/),
    })
})

test('a trial can be cancelled, and a new one replaces it', async () => {
  const lab = await smallLab()
  const { tryFix, streams } = fixesOf(lab)
  await output(lab, broken)
  const [{ id }] = await problemsOf(lab)
  for (const stage of ['replaying', 'settling']) {
    const result = await new Promise((resolve) => {
      const stop = streams['fix.try'](
        { findingId: id, commands: ['true'] },
        (event) => (event.state === stage ? stop() : event.state === 'refused' && resolve(event)),
        () => resolve(undefined),
      )
    })
    expect(result).toEqual({ state: 'refused', message: 'It was cancelled.' })
  }
  expect(await Promise.all([tryFix(id, 'true'), tryFix(id, repair)])).toMatchObject([
    { state: 'refused' },
    { state: 'ended' },
  ])
})

test.each([
  [{ recordingBytesMax: 0 }, /^No branch could run it: .*record/],
  [{ exam: true }, /^An exam cannot be branched/],
])('a lab with %j says why it cannot try', async (options, message) => {
  const { tryFix } = fixesOf(await testLab(options))
  expect(await tryFix('any', 'true')).toEqual({ state: 'refused', message: expect.stringMatching(message) })
})
