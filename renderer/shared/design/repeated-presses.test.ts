import { beforeAll, beforeEach, expect, test } from 'vitest'
import { ignoreRepeatedPresses } from './repeated-presses.ts'

let clicked: string[] = []

beforeAll(() => {
  ignoreRepeatedPresses()
  document.addEventListener('click', ({ target }) => clicked.push((target as Element).id))
})
beforeEach(() => {
  clicked = []
  document.body.innerHTML = `<button id="off"></button><button id="on"></button><div id="item" role="menuitem"></div>
    <button id="next" data-repeats></button><p id="text"></p>`
})

function press(id: string, detail: number): void {
  for (const type of ['pointerdown', 'mousedown', 'click'])
    document.getElementById(id)!.dispatchEvent(new MouseEvent(type, { bubbles: true, cancelable: true, detail }))
}

test.each([
  ['off off off', 'off'],
  ['off on', 'off'],
  ['item text', 'item'],
  ['item next', 'item'],
  ['text off', 'text'],
  ['next next next', 'next next next'],
  ['next next off off', 'next next'],
  ['text text text', 'text text text'],
])('fast clicks on %s reach %s', (pressed, reached) => {
  pressed.split(' ').forEach((id, index) => press(id, index + 1))
  expect(clicked.join(' ')).toBe(reached)
})

test('single clicks all count', () => {
  for (const id of ['off', 'off', 'on']) press(id, 1)
  expect(clicked).toEqual(['off', 'off', 'on'])
})

test('a held Enter repeats only on a stepper and in text', () => {
  const repeats = (id: string): boolean =>
    document
      .getElementById(id)!
      .dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', repeat: true, bubbles: true, cancelable: true }))
  expect(['off', 'item', 'next', 'text'].filter(repeats)).toEqual(['next', 'text'])
})
