import { existsSync, mkdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { trashLimits, type BroughtBack, type TrashList } from '../../../preload/contract/trash.ts'
import { runInSequence } from '../../support/sequence.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'

describe('Recently deleted, with a running lab', { timeout: 180_000 }, () => {
  let lab: LabProcess
  let bridge: Bridge
  const patient = { timeout: 60_000, interval: 500 }
  const path = (...parts: string[]) => join(lab.home, 'labs', ...parts)
  const cli = (line: string) => orrery(['lab', ...line.split(' ')], { ORRERY_HOME: lab.home })
  const json = async <T>(line: string) => JSON.parse((await cli(`${line} --json`)).stdout) as T
  const newest = async () => (await bridge.call('trash.list', null)).entries[0]!
  const shell = async (line: string, node = 'controlplane') =>
    (await orrery(['ssh', node, line], { ORRERY_CONSOLE: path('a', 'console.json') })).stdout
  const secrets = () => shell('kubectl get secrets -o name')

  runInSequence()
  beforeAll(async () => {
    lab = await startLab(['--lab', 'a', '--nodes', '1', '--no-open'])
    bridge = await connectBridge(lab.facts.window!)
    await shell('kubectl create secret generic mine')
  })
  afterAll(() => lab?.stop())

  test('the command undoes a reset, and the window undoes that', async () => {
    await bridge.call('lab.reset', null)
    await shell('kubectl create secret generic later; echo later > ~/workspace/notes')
    const { entries } = await json<TrashList>('deleted')
    expect(entries).toMatchObject([{ kind: 'lab-state', title: 'Lab "a" before its reset' }])
    const { undo } = await json<BroughtBack>(`bring-back ${entries[0]!.id}`)
    expect([await secrets(), readFileSync(path('a/workspace/notes'), 'utf8')]).toEqual(['secret/mine\n', 'later\n'])
    await bridge.call('trash.bringBack', { id: undo! })
    expect(await secrets()).toBe('secret/later\n')
  })

  test('a removed worker comes back with its pod and its files, once for a double click', async () => {
    await shell('echo kept > /srv/file', 'worker-1')
    await shell(`kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}'`)
    await bridge.call('lab.removeWorker', { node: 'worker-1' })
    await expect.poll(() => shell('kubectl get nodes,pods -o name'), patient).toBe('node/controlplane\n')
    const { id, title } = await newest()
    expect(title).toBe('Lab "a" before node "worker-1" was removed')
    const clicks = await Promise.allSettled([1, 2].map(() => bridge.call('trash.bringBack', { id })))
    expect(clicks.map(({ status }) => status)).toEqual(['fulfilled', 'rejected'])
    expect(await shell('cat /srv/file', 'worker-1')).toBe('kept\n')
    await expect.poll(() => shell('kubectl get pod web'), patient).toContain('Running')
  })

  test('a deletion asks nothing, and the command that it prints undoes it', async () => {
    await cli('create b --spec single')
    const { code, stdout } = await cli('delete b')
    expect([code, existsSync(path('b'))]).toEqual([0, false])
    expect(await cli(/to undo: orrery lab (.*)/.exec(stdout)![1]!)).toMatchObject({ stdout: 'lab "b" is back\n' })
    expect(await cli('bring-back 0')).toMatchObject({ code: 2, stderr: expect.stringContaining('has no entry "0"') })
  })

  test('the command reports an entry that the running lab removed to make room', async () => {
    await cli('save a first')
    for (const folder of ['b/workspace', 'a/checkpoints/first/workspace']) {
      mkdirSync(path(folder), { recursive: true })
      writeFileSync(path(`${folder}/sparse`), '')
      truncateSync(path(`${folder}/sparse`), trashLimits.bytes + 1)
    }
    await cli('delete b')
    const removed = 'removed for good: Lab "b"'
    expect(await cli('checkpoints a --delete first')).toMatchObject({ stderr: expect.stringContaining(removed) })
    expect([lab.stderr(), (await cli('deleted')).stdout]).toEqual([1, 2].map(() => expect.stringContaining(removed)))
  })
})
