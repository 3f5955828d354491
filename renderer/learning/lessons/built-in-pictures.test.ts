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

/** A new object of the inspected kind. Admission gives every pod an account, and lessons inspect TLS Secrets. */
function objectOf(inspect: string) {
  const { group, kind, name } = parseInspected(inspect)
  const spec = kind === 'Pod' ? { serviceAccountName: 'default' } : {}
  const data = kind === 'Secret' ? { 'tls.crt': '' } : {}
  const apiVersion = group ? `${group}/v1` : 'v1'
  return { apiVersion, kind, metadata: { name }, spec, data, status: { phase: 'Pending' } }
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
