import { afterEach, expect, test, vi } from 'vitest'
import { effectScope, nextTick, shallowRef } from 'vue'
import type { LessonState } from '../../../preload/contract/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { withLab } from '../../testing/mount.ts'
import { useLessonLayout } from './layout.ts'

let scope = effectScope()
afterEach(() => scope.stop())

function open(kind: LessonState['kind']) {
  const at = (pageIndex: number, text: string, view?: string): LessonState => {
    const page = { label: '', text, view, hints: [], check: 'none' } as const
    return { id: 'a', title: 'A', kind, phase: 'ready', pageIndex, pageCount: 4, page, completed: false }
  }
  const state = shallowRef(at(0, ''))
  scope = effectScope()
  const layout = scope.run(() => useLessonLayout(() => state.value))!
  const turn = (...page: Parameters<typeof at>) => ((state.value = at(...page)), nextTick())
  return { ...layout, turn }
}

test.each(['tour', 'task', 'repair', 'incident'] as const)('a lesson of kind %s opens with the map in view', (kind) => {
  withLab()
  useNavigation().go('lessons')
  useTerminals().setMaximised(true)
  open(kind)
  expect([useTerminals().maximised, useNavigation().place.view]).toEqual([false, 'map'])
})

test('a terminal that the user maximised stays so until a page shows a view', async () => {
  withLab()
  const { turn } = open('task')
  useTerminals().setMaximised(true)
  await turn(1, '')
  expect(useTerminals().maximised).toBe(true)
  await turn(2, '', 'storage')
  expect([useTerminals().maximised, useNavigation().place.view]).toEqual([false, 'storage'])
})

test('a page that shows a table is not limited to the terminal’s namespace', async () => {
  withLab()
  const { turn } = open('tour')
  useNavigation().shellNamespace = 'default'
  await turn(1, '', 'storage')
  expect(useNavigation().namespaces).toEqual(['default'])
  await turn(2, '', 'objects/configmaps')
  expect(useNavigation().namespaces).toEqual([])
})

test("a task and its debrief do not change the user's saved layout", async () => {
  withLab()
  const settings = useSettings()
  settings.terminalOpen = false
  await vi.waitFor(() => expect(settings.loaded).toBe(true))
  const { turn, width } = open('task')
  useTerminals().focus()
  expect(settings.terminalOpen).toBe(true)
  await turn(3, '## Solution')
  expect(width.value).toBeGreaterThan(settings.lessonWidth)
  expect(settings.all.layout).toEqual({ terminalOpen: false })
  width.value = 400
  expect(width.value).toBe(400)
})

test('a debrief keeps its width when the inspector opens', async () => {
  withLab()
  const { turn, width } = open('task')
  await turn(3, '## Solution')
  expect(width.value).toBe(540)
  useNavigation().selectObject({ group: '', kind: 'Pod', namespace: 'default', name: 'web' })
  expect(width.value).toBe(540)
})

test('the comparison stays open when the window switches between a branch and its original', () => {
  withLab()
  open('tour')
  useNavigation().go('compare')
  scope.stop()
  open('tour')
  expect(useNavigation().place.view).toBe('compare')
})
