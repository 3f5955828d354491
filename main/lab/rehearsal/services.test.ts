import { join } from 'node:path'
import { expect, test } from 'vitest'
import { BranchController } from '../branches/controller.ts'
import { CurrentLab } from '../lifecycle/current-lab.ts'
import { readReplayFile } from './replay-file.ts'
import { rehearsalServices } from './services.ts'

const stoppedLab = (options = {}) => ({ options, state: { phase: 'stopped' }, onChange: () => () => {} })
const target = { type: 'namespace', namespace: 'default' }

async function windowShowing(options) {
  const current = new CurrentLab(stoppedLab(), () => {})
  await current.showHeld(stoppedLab(options), async () => {})
  const services = rehearsalServices(current, new BranchController(current))
  const replayStates = []
  services.streams['replay.state'](null, (state) => replayStates.push(state))
  return { ...services, replayStates }
}

test('an exam has no rehearsals', async () => {
  const { calls } = await windowShowing({ exam: true })
  await expect(calls['rehearsal.preview'](target)).rejects.toThrow('not available during an exam')
  await expect(calls['rehearsal.start']({ target, seedCount: 1 })).rejects.toThrow('not available during an exam')
})

test.each([{ exam: true }, {}])('a replay does not replace the lab of an exam or a lesson: %j', async (options) => {
  const { openFile, replayStates } = await windowShowing(options)
  expect(await openFile(readReplayFile(join(import.meta.dirname, 'testing/format-1.orrery-replay')))).toBe(false)
  expect(replayStates.at(-1)).toEqual({ failure: 'replays are not available in a lesson or an exam' })
})
