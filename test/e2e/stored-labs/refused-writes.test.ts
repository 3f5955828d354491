import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { has } from '../../support/host.ts'
import { runInSequence } from '../../support/sequence.ts'
import { until } from '../../support/until.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'

/** A limit on the size of files refuses writes as a full disk does, and needs no mount. */
describe.runIf(has('linux', 'prlimit'))('a lab that waits for its disk', { timeout: 60_000 }, () => {
  const reason = /waiting for this computer's disk.*EFBIG/
  let lab: LabProcess
  let bridge: Bridge
  const limitFiles = (bytes: string) => execFileSync('prlimit', [`--pid=${lab.child.pid}`, `--fsize=${bytes}:`])
  const cli = (...args: string[]) => orrery(args, { ORRERY_HOME: lab.home, KUBECONFIG: lab.facts.kubeconfig })

  runInSequence()
  beforeAll(async () => {
    lab = await startLab(['--lab', 'a', '--nodes', '1', '--no-open'])
    bridge = await connectBridge(lab.facts.window!)
    await bridge.call('checkpoint.save', { name: 'old' })
    limitFiles('0')
    bridge
      .call('api.request', { method: 'DELETE', path: '/api/v1/namespaces/default/serviceaccounts/default' })
      .catch(() => {})
    await until('the lab waits', 30_000, () => reason.test(lab.stderr()))
  })
  afterAll(() => lab?.stop())

  test('commands fail, and say why', async () => {
    const commands = [
      ['lab', 'save', 'a', 'new'],
      ['lab', 'export', 'a', join(lab.home, 'a.orrery')],
      ['problems', 'a'],
    ]
    for (const { code, stderr } of await Promise.all(commands.map((words) => cli(...words)))) {
      expect(stderr).toMatch(reason)
      expect(code).not.toBe(0)
    }
  })

  test("the window's operations fail, and say why", async () => {
    await expect(bridge.call('checkpoint.save', { name: 'new' })).rejects.toThrow(reason)
    await expect(bridge.call('lab.removeWorker', { node: 'worker-1' })).rejects.toThrow(reason)
    await expect(bridge.call('checkpoint.restore', { name: 'old' })).rejects.toThrow('EFBIG')
  })

  test('a checkpoint can only be deleted permanently, and one is saved once the disk takes writes', async () => {
    await expect(bridge.call('checkpoint.delete', { name: 'old' })).rejects.toThrow('EFBIG')
    await bridge.call('checkpoint.delete', { name: 'old', permanently: true })
    limitFiles('unlimited')
    await expect.poll(() => bridge.call('checkpoint.save', { name: 'new' }), { timeout: 30_000 }).toBeDefined()
    expect(await bridge.call('checkpoint.list', null)).toMatchObject([{ name: 'new' }])
  })
})
