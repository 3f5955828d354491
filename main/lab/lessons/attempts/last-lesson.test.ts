import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { LessonState } from '../../../../preload/contract/lessons.ts'
import { lastLesson, lastLessonRecorder } from './last-lesson.ts'

const state = (id: string, more: Partial<LessonState> = {}): LessonState =>
  ({ id, phase: 'ready', saved: true, ...more }) as LessonState

test('the open lesson is recorded until it is left or completed, and a launch without one changes nothing', () => {
  const home = mkdtempSync(join(tmpdir(), 'orrery-last-lesson-'))
  onTestFinished(() => rmSync(home, { recursive: true }))
  const record = lastLessonRecorder(home)
  const after = (lesson: LessonState | null): string | undefined => (record(lesson), lastLesson(home))
  expect(after(state('tasks/a', { phase: 'starting' }))).toBeUndefined()
  expect(after(state('tasks/a'))).toBe('tasks/a')
  lastLessonRecorder(home)(null)
  expect(lastLesson(home)).toBe('tasks/a')
  expect(after(null)).toBeUndefined()
  expect(after(state('tasks/b'))).toBe('tasks/b')
  expect(after(state('tasks/b', { phase: 'starting' }))).toBe('tasks/b')
  expect(after(null)).toBeUndefined()
  expect(after(state('tasks/b'))).toBe('tasks/b')
  expect(after(state('tasks/b', { saved: false, completed: true }))).toBeUndefined()
})
