import { flushPromises } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { eventually, withLab } from '../../testing/mount.ts'
import { bridge, call } from '../bridge/bridge.ts'
import { useCards } from './cards.ts'
import { askFirst, newConfirmed, openQuestion } from './confirmation.ts'
import { useLesson } from './lessons.ts'
import { leaveQuestion } from './unsaved-lesson.ts'
import { useToasts } from './toasts.ts'

/** Opens an unsaved lesson with these changes, and returns the names of the calls that reach the lab. */
async function inLesson(changes = {}) {
  withLab()
  const state = { id: 'retry', phase: 'ready', pageIndex: 0, pageCount: 1, page: {}, completed: false, ...changes }
  const { listen } = bridge()
  vi.spyOn(bridge(), 'listen').mockImplementation((name, argument, emit, end) =>
    name === 'lesson.state' ? (emit(state), () => {}) : listen(name, argument, emit, end),
  )
  const lesson = useLesson()
  await eventually(() => expect(lesson.state?.id).toBe('retry'))
  await flushPromises()
  const sent = []
  vi.spyOn(bridge(), 'call').mockImplementation((name) => (sent.push(name), Promise.resolve({ entries: [] })))
  return sent
}

test.each([
  ['lesson.open', () => useLesson().open('tasks/other')],
  ['lesson.continue', () => useLesson().resume('tasks/other')],
  ['lesson.openSubject', () => useLesson().openSubject('helm-rollback')],
  ['lesson.openDrill', () => useLesson().openDrill()],
  ['lesson.close', () => useLesson().leave()],
  [
    'remote.disconnect',
    () => call('remote.disconnect', { lab: 'copy' }).catch((error) => useToasts().failure('It failed', error)),
  ],
  ['cards.start', () => useCards().start('due')],
  ...['exam.start', 'exam.resume', 'exam.retry', 'quiz.show', 'files.openLesson', 'lab.switch', 'lab.create'].map(
    (name) => [name, () => call(name, {}).catch((error) => useToasts().failure('It failed', error))],
  ),
])('%s replaces an unsaved lesson only after one question', async (name, act) => {
  const sent = await inLesson()
  const cancelled = act()
  expect(openQuestion.value?.question).toBe(leaveQuestion)
  openQuestion.value.answer()
  await cancelled
  expect([sent, useToasts().toasts]).toEqual([[], []])

  const confirmed = act()
  openQuestion.value.answer(newConfirmed())
  await confirmed
  expect([sent, openQuestion.value]).toEqual([[name], undefined])
})

test.each([
  { saved: true },
  { completed: true },
  { phase: 'starting' },
  { phase: 'failed' },
  { presentation: 'demonstration' },
  { exam: {} },
])('nothing is asked about a lesson with %o', async (changes) => {
  const sent = await inLesson(changes)
  void useLesson().open('tasks/other')
  expect([sent, openQuestion.value]).toEqual([['lesson.open'], undefined])
})

test('a call that keeps the lesson, or that the user has confirmed, is not asked about', async () => {
  const sent = await inLesson()
  await useLesson().check()
  const asked = askFirst({ title: 'Discard the current lab?', action: 'Discard and open', text: '' })
  openQuestion.value.answer(newConfirmed())
  await (await asked).call('lab.switch', { name: 'other' })
  expect(sent.filter((name) => name !== 'trash.list')).toEqual(['lesson.check', 'lab.switch'])
})
