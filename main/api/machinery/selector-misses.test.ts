import { expect, test } from 'vitest'
import { parseSelector } from './labels.ts'
import { labelMisses, missDistance, missText } from './selector-misses.ts'

const missesOf = (selector: string) => labelMisses(parseSelector(selector), { app: 'web', version: 'v1' })

test.each([
  ['app=wbe', 'app=wbe, not app=web', 'web'],
  ['ap=web', 'ap=web, not app=web', 'app'],
  ['app in (api,wbe)', 'app in (api,wbe), not app=web', 'web'],
  ['ap=api', 'ap=api, not app=web', undefined],
  ['run=web', 'run=web, not app=web', undefined],
  ['version=v2', 'version=v2, not version=v1', undefined],
  ['app notin (web,webs)', 'app notin (web,webs), not app=web', undefined],
  ['tier=front', 'tier=front, which is missing', undefined],
  ['constructor=x', 'constructor=x, which is missing', undefined],
])('%s', (selector, text, meant) => {
  expect(missesOf(selector).map((miss) => [missText(miss), miss.typo?.meant])).toEqual([[text, meant]])
})

test.each([
  ['app=wbe', 'typo'],
  ['ap=web', 'typo'],
  ['run=web', 'other-key'],
  ['ap=api', 'different'],
  ['app notin (web)', 'different'],
  ['tier=front', 'missing'],
])('the kind of miss of %s is %s', (selector, kind) => {
  expect(missesOf(selector)).toMatchObject([{ kind }])
})

test('a typo is nearer than another value, which is nearer than two misses', () => {
  const distances = ['app=web', 'app=wbe', 'app=api', 'app=wbe,version=v2'].map((each) => missDistance(missesOf(each)))
  expect(distances).toEqual([...new Set(distances)].sort((a, b) => a - b))
})
