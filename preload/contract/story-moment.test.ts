import { expect, test } from 'vitest'
import { momentAfter } from './story-moment.ts'
import type { Chapter } from './story.ts'

const pod = 'Pod/default/web'
function chapter(type: string, variant: string, until = 0): Chapter {
  const step = { type, variant, until, about: [pod] }
  return { ...step, steps: [step] } as unknown as Chapter
}
const exit = chapter('exited', 'Completed')
const start = chapter('called', 'StartContainer')
const ready = chapter('phase', 'Ready')

test.each([
  { when: 'before its start', chapters: [exit, start, ready], index: 0, started: [] },
  { when: 'between its start and its report', chapters: [exit, start, ready], index: 1, started: [pod] },
  { when: 'after its report', chapters: [exit, start, ready], index: 2, started: [] },
  { when: 'in a crash loop', chapters: [exit, start, chapter('exited', 'Error')], index: 1, started: [] },
])('$when, the pods ahead of their status are $started', ({ chapters, index, started }) => {
  expect(momentAfter(chapters, index).started).toEqual(started)
})

test('the clock waits at a chapter that ended before the one that was told first', () => {
  const chapters = [chapter('deleted', '', 830), chapter('bound', '', 7), chapter('phase', 'Ready', 1_100)]
  const moments = chapters.map((_, index) => momentAfter(chapters, index))
  expect(moments.map(({ at }) => Math.floor(at))).toEqual([830, 7, 1_100])
  expect(moments.map(({ reached }) => Math.floor(reached))).toEqual([830, 830, 1_100])
})
