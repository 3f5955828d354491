import { expect, test, vi } from 'vitest'
import { bridge } from '../../shared/bridge/bridge.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { withLab } from '../../testing/mount.ts'
import { markdownOf } from '../../../main/explain/story/share/markdown.ts'
import { maskedStory } from './masked-story.ts'
import { sharedStory } from '../../../main/explain/story/share/shared-story.ts'

const sentence = 'The tag has a typo.'
const told = {
  chapters: [{ key: 'a', title: 'Pull fails', sentence, isDiagnosis: true, steps: [] }],
  outcome: { title: 'Failing', sentence, isDiagnosis: true },
}

test.each([
  ['shown', {}],
  ['on-request', { diagnoses: false }],
] as const)('while diagnoses are %s, a file says what the window does', async (mode, query) => {
  withLab()
  const lab = useLab()
  useCommands()
  await vi.waitFor(() => expect(lab.state).toBeDefined())
  useDiagnosisVisibility().setMode(mode)
  const stop = vi.fn()
  const listen = vi.spyOn(bridge(), 'listen').mockImplementationOnce((_name, _argument, emit) => {
    emit(told)
    return stop
  })
  const file = markdownOf(sharedStory(await maskedStory('id'), 'kubectl run'))
  expect(file.includes(sentence)).toBe(mode === 'shown')
  expect(listen.mock.calls[0]![1]).toEqual({
    subject: { type: 'command', id: 'id' },
    deltas: false,
    board: true,
    ...query,
  })
  expect(stop).toHaveBeenCalled()
})
