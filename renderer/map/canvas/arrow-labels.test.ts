import { expect, test } from 'vitest'
import { overlap, placeLabels } from './arrow-labels.ts'
import { polyline, reversed } from './route.ts'

const room = { width: 400, height: 200 }
const route = polyline({ x: 50, y: 100 }, { x: 350, y: 100 })
const watch = { route, text: 'watch Pod', width: 70 }

test('two arrows on one wire get a side each', () => {
  const [first, second] = placeLabels(
    [watch, { route: reversed(route), text: 'create binding', width: 90 }],
    [],
    [],
    room,
  )
  expect(first!.y + first!.height).toBeLessThan(100)
  expect(second!.y).toBeGreaterThan(100)
})

test('a label keeps clear of other words, and is left out where there is no room', () => {
  const words = { x: 140, y: 0, width: 120, height: 200 }
  const [label] = placeLabels([watch], [], [words], room)
  expect(overlap(label!, words)).toBe(false)
  expect(placeLabels([watch], [], [{ x: 0, y: 0, ...room }], room)).toEqual([])
})

test('a label covers no other wire, and its stem starts on its own', () => {
  const above = polyline({ x: 0, y: 84 }, { x: 400, y: 84 })
  const below = polyline({ x: 0, y: 116 }, { x: 400, y: 116 })
  const [beside] = placeLabels([watch], [route, above], [], room)
  expect(beside!.y).toBeGreaterThan(100)
  const [between] = placeLabels([watch], [route, above, below], [], room)
  expect(between!.stem[0].y).toBe(100)
  for (const y of [84, 100, 116]) expect(overlap(between!, { x: 50, y, width: 300, height: 0 })).toBe(false)
})

test('like arrows share one label', () => {
  const other = polyline({ x: 50, y: 20 }, { x: 350, y: 20 })
  expect(placeLabels([watch, { ...watch, route: other }], [], [], room)).toHaveLength(1)
})
