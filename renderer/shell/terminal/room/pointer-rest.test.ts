import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { effectScope, type EffectScope } from 'vue'
import { usePointerRest } from './pointer-rest.ts'

let scope: EffectScope
let whenAtRest: ReturnType<typeof usePointerRest>
const point = (type: string, selector: string, buttons = 0) =>
  document.querySelector(selector)!.dispatchEvent(new PointerEvent(type, { bubbles: true, buttons }))

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
  document.body.innerHTML = '<nav></nav><main></main>'
  scope = effectScope()
  whenAtRest = scope.run(usePointerRest)!
})
afterEach(() => {
  scope.stop()
  vi.useRealTimers()
})

test('a pointer outside the picture and the terminal holds nothing up', () => {
  const move = vi.fn()
  point('pointermove', 'nav')
  point('pointerdown', 'nav', 1)
  whenAtRest(move, false)
  expect(move).toHaveBeenCalledOnce()
})

test('only the newest move is made, once the pointer has stopped', () => {
  const [first, second] = [vi.fn(), vi.fn()]
  point('pointermove', 'main')
  whenAtRest(first, false)
  vi.advanceTimersByTime(300)
  point('pointermove', 'main')
  whenAtRest(second, false)
  vi.advanceTimersByTime(300)
  expect(second).not.toHaveBeenCalled()
  vi.advanceTimersByTime(100)
  expect([first.mock.calls.length, second.mock.calls.length]).toEqual([0, 1])
})

test('a drag and a double click end before the edge moves', () => {
  const move = vi.fn()
  point('pointerdown', 'main', 1)
  whenAtRest(move, true)
  vi.advanceTimersByTime(5_000)
  point('pointerup', 'main')
  vi.advanceTimersByTime(200)
  point('pointerdown', 'main', 1)
  vi.advanceTimersByTime(200)
  point('pointerup', 'main')
  expect(move).not.toHaveBeenCalled()
  vi.advanceTimersByTime(300)
  point('pointermove', 'main')
  vi.advanceTimersByTime(50)
  expect(move).toHaveBeenCalledOnce()
})
