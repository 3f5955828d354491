import { expect, onTestFinished, test, vi } from 'vitest'
import type { LessonPage, LessonState } from '../../../preload/contract/lessons.ts'
import { viewedAt } from '../../shared/bridge/past.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePictureParts } from '../../shared/stores/picture-parts.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useTimeline } from '../../shell/timeline/store.ts'
import { eventually, show, withLab } from '../../testing/mount.ts'
import { timeBeforeWork } from './before-work.ts'
import PictureControls from './PictureControls.vue'

function stateOf(fields: Partial<LessonPage>, pageIndex = 0): LessonState {
  const page = { label: '', text: '', hints: [], check: 'none', ...fields } as const
  return { id: 'a', title: 'A', kind: 'repair', phase: 'ready', pageIndex, pageCount: 3, page, completed: false }
}

/** Lets every throttled update run. */
const passTime = () => vi.dynamicImportSettled().then(() => vi.advanceTimersByTimeAsync(1_000))

function open(fields: Partial<LessonPage>) {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const { cluster } = withLab()
  const navigation = useNavigation()
  const panel = show(PictureControls, { props: { state: stateOf(fields) } })
  const add = (name: string, phase = 'Running'): void => {
    cluster.now += 1_000
    const spec = { containers: [{ name: 'app', image: 'nginx' }] }
    cluster.put({ apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace: 'default' }, spec, status: { phase } })
  }
  const shown = (): string => {
    const { selection, filled, question } = navigation
    return [selection?.type === 'object' && selection.reference.name, filled, question].filter(Boolean).join(' ')
  }
  const shows = (text: string) => eventually(() => expect(shown()).toBe(text))
  const click = (text: string) =>
    eventually(() => {
      const [button] = panel.findAll('button').filter((each) => each.text() === text)
      return button.trigger('click')
    })
  return { navigation, panel, add, shown, shows, click }
}

test('the picture opens when its object appears, and closes with its page', async () => {
  const { navigation, panel, add, shown, shows } = open({ inspect: 'Pod/default/late' })
  await passTime()
  expect([shown(), panel.text()]).toEqual(['', ''])
  add('late')
  await shows('late picture')
  expect(navigation.following.follow).toBeUndefined()
  await panel.setProps({ state: stateOf({ inspect: 'Pod/default/later' }, 1) })
  await shows('')
})

test('the picture returns from the Editor when the step passes', async () => {
  const page = { inspect: 'Pod/default/web' }
  const { navigation, panel, add, shown, shows } = open(page)
  add('web')
  await shows('web picture')
  navigation.clear()
  navigation.go('editor')
  await panel.setProps({ state: stateOf({ ...page, result: { passed: false, checks: [] } }) })
  expect(shown()).toBe('')
  await panel.setProps({ state: stateOf({ ...page, result: { passed: true, checks: [] } }) })
  await shows('web picture')
})

test('it follows the newest match, but not once the learner has looked elsewhere', async () => {
  const { navigation, add, shown, shows, click } = open({ inspect: 'Pod/default/app-*' })
  add('app-b')
  await shows('app-b picture')
  add('app-a')
  await shows('app-a picture')
  navigation.selectObject({ group: '', kind: 'Namespace', namespace: '', name: 'default' })
  add('app-c')
  await passTime()
  expect(shown()).toBe('default picture')
  navigation.go('storage')
  await click('Show the picture')
  await shows('app-c picture')
})

test('an answer that no longer applies gives way to the picture', async () => {
  const { add, shows } = open({ inspect: 'Pod/default/app', ask: 'pending' })
  add('app', 'Pending')
  await shows('app inspector pending')
  add('app')
  await shows('app picture')
})

test("a drill's summary shows each step's picture before its repair, and leaving it returns to the present", async () => {
  const { navigation, panel, add, shows, click } = open({})
  add('app')
  await passTime()
  const setUpAt = useTimeline().from
  const pictures = [
    { inspect: 'Pod/default/app', caption: 'First fault.', setUpAt },
    { view: 'storage', caption: 'Second fault.' },
  ]
  await panel.setProps({ state: stateOf({ pictures }, 2) })
  await shows('app picture')
  await click('Step 2')
  await shows('')
  expect(navigation.place.view).toBe('storage')
  expect(panel.text()).toMatch(/Second fault\..*no longer reaches/)
  await click('Step 1')
  await click('Before the repair')
  expect(viewedAt.value).toBeGreaterThanOrEqual(setUpAt)
  await panel.setProps({ state: stateOf({}, 1) })
  expect(viewedAt.value).toBeUndefined()
})

test("the time before the work lets a fault show, and ends before the learner's first command", () => {
  expect(timeBeforeWork(1_000, [500, 90_000], 100_000)).toBe(16_000)
  expect(timeBeforeWork(1_000, [9_000, 5_000], 100_000)).toBe(4_999)
  expect(timeBeforeWork(1_000, [], 3_000)).toBe(2_999)
})

test("a page's parts limit its own picture, and no other", async () => {
  const { navigation, panel, add, shows } = open({ inspect: 'Pod/default/web', parts: 'containers image' })
  const parts = usePictureParts()
  add('web')
  await shows('web picture')
  expect(parts.shown).toBe('containers image')
  parts.showsWhole = true
  expect([parts.shown, parts.explained]).toEqual([undefined, 'containers image'])
  navigation.clear()
  await eventually(() => expect(parts.explained).toBeUndefined())
  panel.unmount()
  expect(parts.showsWhole).toBe(false)
})

test.each([
  ['the learner closes', () => useNavigation().go('map')],
  ['the next command closes', () => useSubject().release()],
])('the picture returns when %s a story that took its place', async (_, close) => {
  const { add, shows } = open({ inspect: 'Pod/default/web' })
  add('web')
  await shows('web picture')
  await passTime()
  usePlayer().open('Pod/default/web')
  await shows('web')
  close()
  await shows('web picture')
})

test('a dashboard returns after a story too, but not over a view that the learner chose', async () => {
  const { navigation } = open({ view: 'scheduler' })
  navigation.go('scheduler')
  await passTime()
  for (const [chosen, shown] of [
    ['map', 'scheduler'],
    ['storage', 'storage'],
  ] as const) {
    usePlayer().open('Pod/default/web')
    await passTime()
    navigation.go(chosen)
    await passTime()
    expect(navigation.place.view).toBe(shown)
  }
})

test('a picture that the learner has closed stays closed after a story', async () => {
  const { navigation, add, shown, shows } = open({ inspect: 'Pod/default/web' })
  add('web')
  await shows('web picture')
  navigation.clear()
  await passTime()
  usePlayer().open('Pod/default/web')
  await passTime()
  navigation.go('map')
  await passTime()
  expect(shown()).toBe('')
})
