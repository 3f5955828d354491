import { expect, onTestFinished, test } from 'vitest'
import { SlotOwner } from '../../../main/kernel/memory-slots.node.ts'
import { desktopMemoriesMax } from '../../../main/kernel/wasm-memory.ts'
import { currentMoment } from '../../../main/lab/branches/branch.ts'
import { TrailingReplay } from '../../../main/lab/branches/trailing-replay.ts'
import { desktopBudget } from '../../../main/lab/lifecycle/heap-budget.ts'
import type { RecordingBridge, ReplayPlan } from '../../../main/experiments/replay/recording.ts'
import { until } from '../../support/until.ts'
import { output, testBranch, testLab } from '../branches/branching.ts'

const { memories } = desktopBudget

test("a lab, its trailing replay and its branch share the desktop app's WebAssembly memories", async () => {
  const other = memories.addOwner(false)
  onTestFinished(() => memories.removeOwner(other))
  const owner = new SlotOwner(other)
  for (let left = desktopMemoriesMax; left > 2; left--) await owner.take()
  const lab = await testLab({ host: 'desktop' })
  const logOfNew = async (name: string): Promise<string> => {
    const pod = '--image=node:24 --restart=Never'
    await output(lab, `kubectl run ${name} ${pod} -- node -e 'console.log("up"); setInterval(() => {}, 1e6)'`)
    await output(lab, `until kubectl logs ${name} | grep -q .; do sleep 3; done`)
    return output(lab, `kubectl logs ${name}`)
  }
  expect(await logOfNew('first')).toBe('up\n')
  const plan = await (lab.bridge as unknown as RecordingBridge).call('recording.plan', await currentMoment(lab))
  const trail = new TrailingReplay(lab, {}, { plan: plan as ReplayPlan, memoryMiB: 100 })
  onTestFinished(() => trail.discard())
  const failure = trail.started.catch(String)
  await until('the replay to run the pod', 120_000, () => memories.used === desktopMemoriesMax)

  expect(await logOfNew('second')).toBe('up\n')
  expect(await failure).toContain('another cluster needs the memory')
  expect(await logOfNew('third')).toMatch(/^orrery: .* is not simulated: .* about 120 /)

  const moment = await currentMoment(lab)
  await expect(testBranch(lab, moment)).rejects.toThrow('WebAssembly memories')
  memories.removeOwner(other)
  const branch = await testBranch(lab, moment)
  expect(await output(branch, 'kubectl logs third')).toContain('is not simulated')
  await branch.dispose()
  await lab.stop()
  await until('the threads to end', 30_000, () => memories.used === 0)
}, 240_000)
