import { expect, onTestFinished, test, vi } from 'vitest'
import { defineComponent, h, nextTick, shallowRef, type Ref } from 'vue'
import type { LessonPage, LessonState } from '../../../preload/contract/lessons.ts'
import { show, withLab } from '../../testing/mount.ts'
import { useFittingWidth } from './fitting-width.ts'

/** A panel whose text fits from `text.neededPx` on, and its line of YAML from `text.linePx` on. */
async function open(fields: Partial<LessonPage>) {
  withLab()
  vi.useFakeTimers({ toFake: ['requestAnimationFrame', 'cancelAnimationFrame'] })
  onTestFinished(() => void vi.useRealTimers())
  const page = { label: '', text: '', hints: [], check: 'live', ...fields }
  const state = shallowRef({ id: 'a', kind: 'task', phase: 'starting', pageIndex: 1, page } as LessonState)
  const root = shallowRef<HTMLElement | null>(null)
  let width: Ref<number>
  const line = () => h('span', { class: 'indented', style: { lineHeight: '20px' } })
  const panel = show(
    defineComponent(() => {
      width = useFittingWidth(root, () => state.value)
      return () => h('aside', { ref: root }, h('div', { class: 'body' }, h('pre', h('code', line()))))
    }),
  )
  const text = { neededPx: 400, linePx: 0 }
  Object.defineProperty(panel.get('.indented').element, 'offsetHeight', {
    get: () => (parseInt(root.value!.style.width) >= text.linePx ? 20 : 40),
  })
  Object.defineProperty(panel.get('.body').element, 'scrollHeight', {
    get: () => (parseInt(root.value!.style.width) >= text.neededPx ? 0 : 100),
  })
  async function widthAfter(change: object): Promise<number> {
    state.value = { ...state.value, ...change }
    await nextTick()
    vi.advanceTimersToNextFrame()
    return width.value
  }
  return { page, text, widthAfter }
}

test('a step keeps its first width while it is set up and checked, and the next step gets its own', async () => {
  const { page, text, widthAfter } = await open({})
  expect(await widthAfter({})).toBe(400)
  text.neededPx = 440
  expect(await widthAfter({ phase: 'ready' })).toBe(400)
  expect(await widthAfter({ page: { ...page, result: { passed: false, checks: [], output: '' } } })).toBe(400)
  expect(await widthAfter({ pageIndex: 2 })).toBe(440)
})

test('a step is wide enough for its YAML not to wrap, up to the widest panel', async () => {
  const { text, widthAfter } = await open({})
  text.linePx = 420
  expect(await widthAfter({})).toBe(440)
  text.linePx = 900
  expect(await widthAfter({ pageIndex: 2 })).toBe(480)
})

test.each([{ prediction: {} }, { explanations: [{}] }])('a step has room from its start for %o', async (fields) => {
  const { widthAfter } = await open(fields as Partial<LessonPage>)
  expect(await widthAfter({})).toBe(480)
})
