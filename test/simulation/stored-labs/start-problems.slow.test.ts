import { afterEach, beforeEach, expect, test } from 'vitest'
import { listProblems } from '../../../main/cluster/lab-problems.ts'
import { entropyOf } from '../../../main/kernel/entropy.node.ts'
import { adminShell } from '../support/admin-shell.ts'
import { createLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { StoredLab } from '../support/stored-lab.ts'

const stored = new StoredLab()
const { ok } = adminShell(() => stored.lab)
beforeEach(() => stored.create({ workers: 1 }))
afterEach(() => stored.remove())

const listOf = ({ cluster }: SimulatedLab) => listProblems(cluster, { expectedDenials: [] })!

/** Reopens the lab. Returns every cause that Problems lists in its first 40 seconds. */
async function causesOnReopening(options: { closedMs?: number; withoutSignals?: boolean } = {}): Promise<string[]> {
  const causes = new Set<string>()
  await stored.reopen({
    ...options,
    randomness: { entropy: entropyOf(String(stored.lab.cluster.kernel.now())), isRestart: true },
    async boot(labOptions) {
      const lab = createLab(labOptions)
      lab.cluster.boot()
      for (let ms = 0; ms < 40_000; ms += ms < 4_000 ? 100 : 1_000) {
        await lab.cluster.kernel.runUntil(lab.cluster.options.epoch + ms)
        for (const { cause } of listOf(lab).problems) causes.add(cause)
      }
      return lab
    },
  })
  return [...causes]
}

test('a new lab has no errors while it starts, and does not count as checked', async () => {
  const lab = createLab({ workers: 1 })
  const { cluster } = lab
  cluster.boot()
  while (!cluster.hasBeenReady) {
    expect(listOf(lab)).toMatchObject({
      problems: [],
      incomplete: true,
      unchecked: [{ message: 'the lab is starting' }],
    })
    await cluster.kernel.runUntil(cluster.kernel.now() + 50)
  }
  expect(listOf(lab)).toMatchObject({ problems: [], unchecked: [] })
})

test('a sound lab reopens without a problem', async () => {
  await ok('kubectl create deploy web --image nginx; kubectl expose deploy web --port 80; sleep 20')
  expect(await causesOnReopening()).toEqual([])
  expect(await causesOnReopening({ closedMs: 86_400_000, withoutSignals: true })).toEqual([])
})

test('a broken component and a crashing container are still listed', async () => {
  await ok('kubectl run bad --image busybox -- false; sleep 20; rm /etc/kubernetes/manifests/kube-scheduler.yaml')
  const causes = (await causesOnReopening()).join('\n')
  expect(causes).toContain('kube-scheduler')
  expect(causes).toContain('`bad` keeps exiting')
})

test('the restart is the cause of the pods that it failed, and of no other, even after the next one', async () => {
  await ok(`kubectl create job work --image busybox -- sleep 999
kubectl run once --restart Never --image busybox -- sleep 999
kubectl run own --restart Never --image busybox -- false; sleep 20`)
  for (const withoutSignals of [false, true]) {
    await causesOnReopening({ withoutSignals })
    const { problems } = listOf(stored.lab)
    const of = (name: string) => problems.find(({ object }) => object?.name.startsWith(name))!
    const restart = { cause: expect.stringContaining('The lab restarted') as string, checked: undefined }
    expect(of('work')).toMatchObject({ ...restart, severity: 'warning' })
    expect(of('once')).toMatchObject({ ...restart, severity: 'error' })
    expect(of('own').cause).toContain('exited with code 1')
  }
})
