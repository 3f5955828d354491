import { expect, test } from 'vitest'
import type { PagePicture } from '../../../preload/contract/lessons.ts'
import { answers } from '../../objects/answers/answers.ts'
import { pictureOf } from '../../objects/pictures/pictures.ts'
import { parseInspected } from './inspected-name.ts'

interface Details {
  readonly intro?: PagePicture
  readonly steps?: readonly PagePicture[]
  readonly finish?: PagePicture
}

const lessons = import.meta.glob<Details>('../../../resources/lessons/*/*/index.json', {
  eager: true,
  import: 'details',
})
const pages = Object.entries(lessons).flatMap(([file, { intro, steps = [], finish }]) =>
  [intro, ...steps, finish].flatMap((page) => (page?.inspect || page?.ask ? { file, ...page } : [])),
)

/** A new object of the inspected kind. */
function objectOf(inspect: string) {
  const { group, kind, name } = parseInspected(inspect)
  return { apiVersion: group ? `${group}/v1` : 'v1', kind, metadata: { name }, spec: {}, status: { phase: 'Pending' } }
}

test('each built-in page inspects a kind that has a picture, or asks a question that fits its kind', () => {
  expect(pages.filter(({ ask }) => ask)).not.toEqual([])
  const faults = pages.filter(({ inspect = '', ask }) => {
    const object = objectOf(inspect)
    if (ask === 'files') return object.kind !== 'Pod'
    if (!ask) return !pictureOf(object)
    // A page may ask about a pod before it has a node, or after.
    const states = object.kind === 'Pod' ? [object, { ...object, spec: { nodeName: 'node01' } }] : [object]
    return !states.some((each) => answers.find(({ id }) => id === ask)?.appliesTo(each))
  })
  expect(faults.map(({ file }) => file)).toEqual([])
})
