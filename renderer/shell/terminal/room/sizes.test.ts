import { expect, test } from 'vitest'
import { isWide, rowsIn, terminalHeight, terminalWidth, type HeightInput } from './sizes.ts'

const laptop: HeightInput = {
  windowHeight: 716,
  rowPx: 17,
  barPx: 26,
  dragged: 0,
  isTyping: false,
  isTour: false,
  isEditing: false,
}

test.each<[Partial<HeightInput>, number, number]>([
  [{}, 0, 8],
  [{ rowPx: 26 }, 0, 8],
  [{ barPx: 0, rowPx: 23 }, 0, 8],
  [{ isTyping: true }, 0, 11],
  [{}, 14, 14],
  [{}, Infinity, 23],
  [{ rowPx: 18 }, Infinity, 22],
  [{ isEditing: true }, 0, 23],
  [{ isTour: true }, Infinity, 14],
  [{ isTour: true, isEditing: true }, 0, 23],
  [{ windowHeight: 1080 }, Infinity, 24],
  [{ windowHeight: 400 }, 0, 3],
  [{ dragged: 121 }, Infinity, 5],
  [{ dragged: 121, isEditing: true }, 0, 23],
])('with %j and a claim of %d rows, the terminal has %d', (change, rows, expected) => {
  const input = { ...laptop, ...change }
  expect(rowsIn(terminalHeight(input, { rows, columns: 0 }), input)).toBe(expected)
})

const desktop = { windowWidth: 1920, room: 1828, fontSize: 13, dragged: 0 }

test.each([
  [{}, true],
  [{ room: 1498 }, true],
  [{ windowWidth: 1728 }, false],
  [{ fontSize: 18 }, false],
])('whether a window with %j is wide', (change, expected) => {
  expect(isWide({ ...desktop, ...change })).toBe(expected)
})

test.each([
  [{}, 0, 80],
  [{}, 130, 130],
  [{}, 300, 148],
  [{ room: 1498 }, 130, 106],
  [{ windowWidth: 2560, room: 2468 }, 0, 130],
  [{ dragged: 524 }, 130, 60],
])('with %j and a claim of %d columns, the terminal has %d', (change, columns, expected) => {
  expect(Math.floor((terminalWidth({ ...desktop, ...change }, { rows: 0, columns }) - 44) / 8)).toBe(expected)
})
