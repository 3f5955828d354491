import { expect, test } from 'vitest'
import { terminalPlace } from './arrangement.ts'

const laptop = { isShown: true, isMaximised: false, isBeside: true, isFilled: false, width: 688, room: 1366 - 100 }

test.each([
  [{}, 'beside'],
  [{ room: laptop.room - 360 }, 'below'],
  [{ width: 1008 }, 'below'],
  [{ isFilled: true }, 'below'],
  [{ isFilled: true, room: 1920 - 100 }, 'beside'],
  [{ isBeside: false }, 'below'],
  [{ isMaximised: true }, 'maximised'],
  [{ isShown: false, isMaximised: true }, 'away'],
])('on a laptop, with %j, the terminal is %s', (change, place) => {
  expect(terminalPlace({ ...laptop, ...change })).toBe(place)
})
