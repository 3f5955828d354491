import { afterEach, expect, it } from 'vitest'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { eventually, show, withLab } from '../../testing/mount.ts'
import Controllers from './Controllers.vue'
import { mostRecentlyActive } from './controller-view.ts'

afterEach(() => (document.body.innerHTML = ''))

it('picks the controller that reconciled last, then most often, and none if none has reconciled', () => {
  const loop = (topic: string, runs: number, lastRunAt: number) => ({ topic, runs, lastRunAt })
  expect(mostRecentlyActive([loop('a', 0, -1), loop('b', 9, 5), loop('c', 2, 7), loop('d', 3, 7)])).toBe('d')
  expect(mostRecentlyActive([loop('a', 0, -1)])).toBeUndefined()
})

it('selects one controller by default', async () => {
  withLab()
  useNavigation().open({ view: 'controllers', path: [], tab: 'controllers' })
  const view = show(Controllers)
  await eventually(() => expect(view.findAll('button.row.chosen')).toHaveLength(1))
  view.unmount()
})
