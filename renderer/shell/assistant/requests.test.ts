import { expect, test, vi } from 'vitest'
import { bridge } from '../../shared/bridge/bridge.ts'
import { defaultTarget, useTerminals } from '../../shared/stores/terminals.ts'
import { withLab } from '../../testing/mount.ts'
import { perform } from './requests.ts'

const request = { type: 'command', line: 'kubectl delete pod web' } as const

async function start() {
  withLab()
  const terminals = useTerminals()
  const { id } = (await terminals.open(defaultTarget))!
  const { mock } = vi.spyOn(bridge(), 'call')
  const writes = () => mock.calls.filter(([name]) => name === 'terminal.write').map(([, argument]) => argument)
  return { terminals, id, writes }
}

test('a waiting suggestion ends with its permission', async () => {
  const { terminals, id, writes } = await start()
  let isAllowed = true
  const answer = perform(request, () => isAllowed)
  isAllowed = false
  terminals.emptyNodePrompts.set(id, () => 'controlplane')
  await expect(answer).rejects.toThrow('off')
  expect(writes()).toEqual([])
})

test('a waiting suggestion does not follow the user to another tab', async () => {
  const { terminals, writes } = await start()
  const answer = perform(request, () => true)
  terminals.activeId = 'other'
  terminals.emptyNodePrompts.set('other', () => 'worker-1')
  await expect(answer).rejects.toThrow('empty prompt')
  expect(writes()).toEqual([])
})

test('a suggestion names its machine, and a clicked command drops it', async () => {
  const { terminals, id, writes } = await start()
  terminals.emptyNodePrompts.set(id, () => 'worker-1')
  expect(await perform(request, () => true)).toMatchObject({ machine: 'worker-1' })
  await terminals.run('ls', false)
  await terminals.run('pwd', false)
  expect(writes()).toMatchObject([request.line, '\x03', 'ls\r', 'pwd\r'].map((data) => ({ data })))
})
