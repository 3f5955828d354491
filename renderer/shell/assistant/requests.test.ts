import { expect, test, vi } from 'vitest'
import { bridge } from '../../shared/bridge/bridge.ts'
import { useShells } from '../../shared/stores/shells.ts'
import { defaultTarget, useTerminals } from '../../shared/stores/terminals.ts'
import { withLab } from '../../testing/mount.ts'
import { perform } from './requests.ts'

const request = { type: 'command', line: 'kubectl delete pod web' } as const

async function start() {
  withLab()
  const terminals = useTerminals()
  const { id } = (await terminals.open(defaultTarget))!
  const { mock } = vi.spyOn(bridge(), 'call')
  const entries = () => mock.calls.filter(([name]) => name === 'terminal.enter').map(([, argument]) => argument)
  return { terminals, id, entries }
}

test('a suggestion needs its permission', async () => {
  const { entries } = await start()
  await expect(perform(request, () => false)).rejects.toThrow('off')
  expect(entries()).toEqual([])
})

test('a waiting suggestion is taken back when its permission ends', async () => {
  const { terminals, id } = await start()
  const write = vi.spyOn(terminals, 'write')
  let isAllowed = true
  const answer = perform(request, () => isAllowed)
  isAllowed = false
  await expect(answer).rejects.toThrow('off')
  expect(write.mock.calls).toEqual([[id, '\x15']])
})

test('a suggestion names its machine, does not run, and takes no focus', async () => {
  const { terminals, id, entries } = await start()
  terminals.focus()
  expect(await perform(request, () => true)).toMatchObject({ machine: 'controlplane' })
  expect(entries()).toMatchObject([{ text: request.line, runs: false, activeId: id }])
  expect(terminals.focusRequests).toBe(0)
})

test('a suggestion does not take the user away from a line', async () => {
  const { terminals, id } = await start()
  await terminals.write(id, 'ls')
  useShells().take(id, { type: 'prompt', shell: 'a', machine: 'controlplane', isContinued: false }, false)
  useShells().take(id, { type: 'line', text: 'ls', cursor: 2 }, false)
  await expect(perform(request, () => true)).rejects.toThrow('empty prompt')
  expect(terminals.sessions).toHaveLength(1)
})
