import { createHash, randomBytes } from 'node:crypto'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { ConsoleBridge } from '../../../main/cluster/console/console-services.ts'
import type { StorageBridge } from '../../../main/cluster-thread/storage-layout.ts'
import { type branchLab, currentMoment, keepBranch, momentBefore } from '../../../main/lab/branches/branch.ts'
import { Checkpoints } from '../../../main/lab/checkpoints/checkpoints.ts'
import type { Lab } from '../../../main/lab/lifecycle/lab.ts'
import { until } from '../../support/until.ts'
import { advance, kubectl, mirror, output, shell, testBranch, testLab } from './branching.ts'

function first<T>(listen: (emit: (event: T) => void) => () => void): Promise<T> {
  let stop = (): void => {}
  return new Promise<T>((resolve) => (stop = listen(resolve))).finally(() => stop())
}

/** The root spans of the user's requests that contain `text`. */
async function requests(lab: Lab, text: string): Promise<number[]> {
  const traces = await first<readonly { root: { id: number } }[]>((emit) =>
    lab.bridge!.listen('observe.traces', { limit: 400, userOnly: true }, emit, () => {}),
  )
  return traces.filter(({ root }) => JSON.stringify(root).includes(text)).map(({ root }) => root.id)
}

test('a branch from before a command lacks its effect, keeps the timeline marks, serves kubectl, and can be kept', async () => {
  const lab = await testLab()
  await lab.bridge!.call('faults.powerOff', { machine: 'worker-1' })
  // Waits for the fault, which a command at full speed could overtake.
  await currentMoment(lab)
  await output(lab, 'echo kept > workspace/note; kubectl create cm one; kubectl create secret generic two')
  const between = await testBranch(lab, await momentBefore(lab, await requests(lab, 'secrets')))
  await advance(between, 5_000)
  expect((await kubectl(between, 'get cm,secrets -o name')).stdout).toBe('configmap/kube-root-ca.crt\nconfigmap/one\n')
  const { marks } = await first<{ marks: readonly { type: string }[] }>((emit) =>
    between.bridge!.listen('time.timeline', null, emit, () => {}),
  )
  expect(marks.map(({ type }) => type)).toEqual(['fault', 'command'])

  await output(between, 'kubectl create cm branch; echo branch >> workspace/note; echo node > /root/file')
  expect(readFileSync(join(lab.workspace, 'note'), 'utf8')).toBe('kept\n')
  expect((await kubectl(lab, 'get cm branch')).code).toBe(1)
  await keepBranch(between, 'kept')
  await expect(keepBranch(between, 'kept')).rejects.toThrow('already exists')
  await between.dispose()
  const kept = await testLab({ name: 'kept', home: lab.options.home, ephemeral: false })
  expect(await output(kept, 'kubectl get cm branch -o name; cat workspace/note file')).toBe(
    'configmap/branch\nkept\nbranch\nnode\n',
  )
  await kept.dispose()

  await lab.bridge!.call('time.pause', null)
  await output(lab, 'touch earlier', false)
  await output(lab, 'touch later; kubectl get services', false)
  const paused = await testBranch(lab, await momentBefore(lab, await requests(lab, '/services')), { paused: true })
  expect((await shell(paused, 'ls earlier later', false)).output).toMatch(/cannot access 'later'[^]*^earlier$/m)
})

test('a large download is replayed without its server, and open terminals end', async () => {
  const body = randomBytes(50 * 1_048_576)
  let served = 0
  const lab = await testLab({ downloads: await mirror(() => (served++, body)) })
  await output(lab, 'curl -so big https://example.org/big')
  let text = ''
  ;(lab.bridge as unknown as ConsoleBridge).listen(
    'console.login',
    { type: 'open', id: 1, machine: '', command: 'echo open; sleep 3000; touch late', tty: true, stdin: true },
    (event) => (text += event.type),
    () => {},
  )
  await until('the terminal', 60_000, () => text !== '')
  const branch = await testBranch(lab, await currentMoment(lab))
  expect(await output(branch, 'tail -c 1000 big | sha256sum')).toContain(
    createHash('sha256').update(body.subarray(-1_000)).digest('hex'),
  )
  expect(served).toBe(1)
  expect(await output(lab, 'ps aux')).toContain('sleep 3000')
  expect(await output(branch, 'ps aux')).not.toContain('sleep 3000')
})

test('a run that cannot be reproduced is refused with the reason and the nearest checkpoint', async () => {
  const downloads = await mirror(() => randomBytes(3 * 1_048_576))
  const lab = await testLab({ ephemeral: false, downloads, recordingBytesMax: 2 * 1_048_576 })
  const refusal = (...args: [Parameters<typeof branchLab>[1], Parameters<typeof branchLab>[2]?]): Promise<unknown> =>
    testBranch(lab, ...args).catch((error: unknown) => error)
  const start = await currentMoment(lab)
  for (const moment of [{ time: 1 }, { time: start.time + 1e9 }, { time: NaN }, { ...start, events: 1e12 }])
    expect(await refusal(moment)).toMatchObject({ reason: 'out-of-range', checkpoint: undefined })
  await expect(momentBefore(lab, [-1])).rejects.toMatchObject({ reason: 'out-of-range' })

  await new Checkpoints(lab.folder, {
    copyDisks: (from, to) => (lab.bridge as unknown as StorageBridge).call('storage.copyDisks', { from, to }),
    whileStopped: (work) => work(),
  }).save('safe')
  const saved = await currentMoment(lab)
  await output(lab, 'kubectl create cm c --from-literal=a=original')
  const changed = await currentMoment(lab)
  await output(lab, 'curl -so big https://example.org/big')
  const overLimit = await refusal(await currentMoment(lab))
  expect(overLimit).toMatchObject({ reason: 'recording-limit', checkpoint: 'safe' })
  expect(String(overLimit)).toMatch(/limit of 2 MiB\. The nearest checkpoint is "safe"/)

  const inputs = join(lab.folder, 'recording', 'inputs')
  writeFileSync(inputs, readFileSync(inputs, 'latin1').replace('a=original', 'a=tampered'), 'latin1')
  expect(await refusal(changed)).toMatchObject({ reason: 'diverged', checkpoint: 'safe' })

  const controller = new AbortController()
  const onProgress = (): void => controller.abort()
  expect(await refusal(saved, { signal: controller.signal, onProgress })).toMatchObject({ reason: 'cancelled' })
  expect((await testBranch(lab, saved)).state.phase).toBe('ready')

  rmSync(inputs)
  expect(String(await refusal(saved))).toMatch(/the recording in .* was deleted or damaged; restart the lab/)

  await lab.stop()
  expect(await refusal(saved)).toMatchObject({ reason: 'not-running' })
  expect(existsSync(inputs)).toBe(false)
})
