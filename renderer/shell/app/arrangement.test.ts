import { expect, test } from 'vitest'
import { besideWidth, terminalPlace } from './arrangement.ts'

const laptop = { isShown: true, isMaximised: false, isBeside: true, width: besideWidth(13), room: 1366 - 100 }

test.each([
  [{}, 'beside'],
  [{ room: laptop.room - 360 }, 'below'],
  [{ width: besideWidth(20) }, 'below'],
  [{ isBeside: false }, 'below'],
  [{ isMaximised: true }, 'maximised'],
  [{ isShown: false, isMaximised: true }, 'away'],
])('on a laptop, with %j, the terminal is %s', (change, place) => {
  expect(terminalPlace({ ...laptop, ...change })).toBe(place)
})
