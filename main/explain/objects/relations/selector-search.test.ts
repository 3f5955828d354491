import { expect, test } from 'vitest'
import { parseSelector } from '../../../api/machinery/labels.ts'
import { nearestMiss, nearMisses, selectedBy } from './selector-search.ts'

const pods = Array.from({ length: 400 }, (_, index) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: {
    name: `p${index}`,
    labels: { app: `shop${index}`, tier: index % 2 ? 'front' : 'back', zone: index < 399 ? 'east' : 'west' },
  },
}))

test.each([
  ['app=shp123', 'p123', 'app=shop123'],
  ['app=shopp12', 'p12', 'app=shop12'],
  ['ap=shop77', 'p77', 'app=shop77'],
  ['tier=front,app=shp301', 'p301', 'app=shop301'],
  ['tier=frnot,zone=west', 'p399', 'tier=front'],
  ['app=shop8,tier=middle', 'p8', 'tier=back'],
])('among many pods, the index finds the nearest miss of %s', (text, name, found) => {
  const selector = parseSelector(text)
  expect(nearestMiss(selector, pods)).toMatchObject({ object: { metadata: { name } }, differences: [{ found }] })
  expect(nearestMiss(selector, pods)).toEqual(nearMisses(selector, pods)[0])
})

test.each([
  ['app=shop3,tier=front', 1],
  ['tier=east', 0],
  ['tier!=front', 200],
  ['app in (shop1,shop2)', 2],
  ['', 400],
])('%j selects %i pods', (text, count) => expect(selectedBy(parseSelector(text), pods)).toHaveLength(count))
