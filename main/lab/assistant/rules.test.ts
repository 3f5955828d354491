import { expect, test } from 'vitest'
import type { LessonPage, LessonState } from '../../../preload/contract/lessons.ts'
import { refusalOf } from './rules.ts'
import { tools, type ToolName } from './tools.ts'

const lesson = (state: Partial<LessonState>, page: Partial<LessonPage> = {}): LessonState => ({
  id: 'a',
  title: 'A',
  phase: 'ready',
  pageIndex: 0,
  pageCount: 2,
  completed: false,
  page: { label: 'Step 1 of 1', text: '', hints: [], check: 'manual', ...page },
  ...state,
})
const causes = ['story', 'problems', 'try_commands']

test.each([
  ['command cards', null, causes],
  ['a lesson from a folder', lesson({}), causes],
  ['a task that opens Problems', lesson({ kind: 'task' }, { view: 'problems' }), ['try_commands']],
  ['a completed task', lesson({ kind: 'task', completed: true }), []],
  ['a tour', lesson({ kind: 'tour' }), []],
  ['a tour that is being set up', lesson({ kind: 'tour', phase: 'preparing' }), causes],
  ['a tour with a step to solve', lesson({ kind: 'tour' }, { solution: 'true' }), ['try_commands']],
  ['an open prediction', lesson({ kind: 'tour' }, { prediction: { question: '?', choices: [] } }), causes],
])('the tools that are refused in %s', (_, state, refused) => {
  const situation = { access: 'try', options: { lesson: true }, lesson: state, showsRealCluster: false } as const
  expect(Object.keys(tools).filter((tool) => refusalOf(tool as ToolName, situation))).toEqual(refused)
})
