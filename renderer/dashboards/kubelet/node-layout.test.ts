import { expect, it } from 'vitest'
import { layOutNodes } from './node-layout.ts'

it('drops details before it drops a node', () => {
  expect(layOutNodes(4, 1_300, 560, true)).toMatchObject({ shownCount: 4, columns: 4, isBrief: false, hasTrend: true })
  expect(layOutNodes(4, 670, 290, true)).toMatchObject({ shownCount: 4, columns: 2, hasCounts: false, hasTrend: false })
})

it('fills whole rows in a lab of 100 nodes', () => {
  expect(layOutNodes(100, 1_300, 600, true)).toMatchObject({ shownCount: 20, columns: 5, podCount: 0 })
})
