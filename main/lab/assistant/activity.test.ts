import { expect, test, vi } from 'vitest'
import { AssistantActivity } from './activity.ts'

test('a call that has ended does not reach the window', async () => {
  const activity = new AssistantActivity()
  const window = vi.fn()
  activity.addWindow(window)
  await expect(activity.askWindow({ type: 'describe' }, AbortSignal.abort('Off.'))).rejects.toThrow('Off.')
  expect(window).not.toHaveBeenCalled()
})
