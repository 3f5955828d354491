import { mount } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import ScrollRow from './ScrollRow.vue'

test.each([
  [20, []],
  [380, [[{ left: 220 }]]],
  [-100, [[{ left: -260 }]]],
])('revealing an item at %i px scrolls only if it is out of sight', (left, scrolls) => {
  const row = mount(ScrollRow)
  const scrollBy = vi.fn()
  Object.assign(row.get('.viewport').element, { scrollBy, getBoundingClientRect: () => ({ left: 0, right: 400 }) })
  row.vm.reveal({ getBoundingClientRect: () => ({ left, right: left + 80 }) })
  expect(scrollBy.mock.calls).toEqual(scrolls)
})

test('the neighbours of a revealed item come along as far as they fit between the faded ends', () => {
  const row = mount(ScrollRow)
  const scrollBy = vi.fn()
  Object.assign(row.get('.viewport').element, { scrollBy, getBoundingClientRect: () => ({ left: 0, right: 400 }) })
  row.vm.reveal(...[200, 350, 500].map((left) => ({ getBoundingClientRect: () => ({ left, right: left + 140 }) })))
  expect(scrollBy.mock.calls).toEqual([[{ left: 145 }]])
})
