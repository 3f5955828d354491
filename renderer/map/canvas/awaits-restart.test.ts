import { expect, test } from 'vitest'
import type { Chapter } from '../../../preload/contract/story.ts'
import { awaitsRestart } from './awaits-restart.ts'

const pod = 'Pod/default/web'
const step = (type: string, variant: string): object => ({ type, variant, failed: false, about: [pod] })
const [exit, pull, start] = [step('exited', 'Completed'), step('called', 'PullImage'), step('called', 'StartContainer')]
const chapter = (failed: boolean, ...steps: object[]): Chapter => ({ failed, steps }) as unknown as Chapter

test('a pod stays down from its exit until its restart', () => {
  const chapters = [chapter(false), chapter(true, exit), chapter(false, pull), chapter(false, start)]
  expect(chapters.map((_, index) => awaitsRestart(pod, chapters, index))).toEqual([false, true, true, false])
  expect(awaitsRestart('Pod/default/other', chapters, 1)).toBe(false)
})

test('a chapter that tells the exit and the restart ends with the restart', () => {
  const both = chapter(true, exit, pull, start)
  expect(awaitsRestart(pod, [both], 0)).toBe(false)
  expect(both.steps.map((inner) => awaitsRestart(pod, [both], 0, inner))).toEqual([true, true, false])
})
