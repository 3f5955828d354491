import { expect, test } from 'vitest'
import { builtInIds, builtInLesson } from './catalogue.ts'
import { topicTitles } from './curriculum.ts'

test('every competency has a task or repair', () => {
  const lessons = builtInIds().map((id) => builtInLesson(id))
  const covered = new Set<string>(lessons.filter(({ kind }) => kind !== 'tour').flatMap(({ topics }) => topics))
  expect(Object.keys(topicTitles).filter((topic) => !covered.has(topic))).toEqual([])
})
