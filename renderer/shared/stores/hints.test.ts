import { expect, test, vi } from 'vitest'
import type { HintState } from '../../../preload/contract/hints.ts'
import { withLab } from '../../testing/mount.ts'
import { bridge } from '../bridge/bridge.ts'
import { useDiagnosisVisibility } from './diagnosis-visibility.ts'
import { useHints } from './hints.ts'
import { useLab } from './lab.ts'
import { useLesson } from './lessons.ts'
import { useSettings } from './settings.ts'
import { useTerminals } from './terminals.ts'

const state: HintState = {
  recent: [
    { id: 0, commandId: 'c', machine: 'controlplane', topic: 'effect', text: 'A taint.' },
    { id: 1, commandId: 'a', machine: 'controlplane', topic: 'syntax', text: 'A flag.' },
    { id: 2, commandId: 'b', machine: 'controlplane', topic: 'cluster', text: 'A name.', correction: 'kubectl get po' },
  ],
  currentId: 2,
}

async function hintsInLab(): Promise<ReturnType<typeof useHints>> {
  withLab()
  const lab = useLab()
  useTerminals()
  await vi.waitFor(() => expect(lab.state).toBeDefined())
  vi.spyOn(bridge(), 'listen').mockImplementationOnce((_name, _argument, emit) => {
    emit(state)
    return () => {}
  })
  return useHints()
}

test('a lesson that hides diagnoses leaves only the hints about syntax', async () => {
  const hints = await hintsInLab()
  expect(hints.current?.text).toBe('A name.')
  useDiagnosisVisibility().setMode('on-request')
  expect([hints.current, hints.hintOf('b'), hints.hintOf('a')?.text]).toEqual([undefined, undefined, 'A flag.'])
})

test.each([
  [false, 'A taint.'],
  [true, undefined],
])('only a lesson hides the effect of a correct command (%s)', async (isPractising, text) => {
  const hints = await hintsInLab()
  vi.spyOn(useLesson(), 'isPractising', 'get').mockReturnValue(isPractising)
  expect([hints.hintOf('c')?.text, hints.current?.text]).toEqual([text, 'A name.'])
})

test('the setting turns every hint off', async () => {
  const hints = await hintsInLab()
  useSettings().set({ terminalHints: false })
  expect([hints.current, hints.hintOf('a')]).toEqual([undefined, undefined])
  const call = vi.spyOn(bridge(), 'call')
  await vi.waitFor(() => expect(call).toHaveBeenCalledWith('settings.set', { terminalHints: false }))
})

test("a correction goes to a node, never to the user's own shell, and without Enter", async () => {
  const hints = await hintsInLab()
  const terminals = useTerminals()
  const own = await terminals.open({ kind: 'shell' })
  const call = vi.spyOn(bridge(), 'call')
  await hints.typeCorrection()
  const writes = call.mock.calls.filter(([name]) => name === 'terminal.enter').map(([, argument]) => argument)
  expect(writes).toMatchObject([{ text: 'kubectl get po', runs: false }])
  expect(terminals.activeId).not.toBe(own?.id)
})
