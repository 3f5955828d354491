import { expect, it } from 'vitest'
import { randomObject } from '../../../main/api/kinds/testing/random-object.ts'
import { mustSchemaOf } from '../../../main/api/machinery/schema.ts'
import { randomOf } from '../../../main/api/machinery/testing/sample.ts'
import { objectOf } from '../../testing/object-reader.ts'
import { sampleOf, served, stored } from '../../testing/sample-objects.ts'
import { purposeOf } from './purposes.ts'

it('words every served kind as whole sentences, whichever fields it has', () => {
  const sentences = served.flatMap((kind) => {
    const filled = stored(kind, randomObject(mustSchemaOf(kind.schema), randomOf(1), { fill: 0.5, depthMax: 5 }))
    return [sampleOf(kind), filled].flatMap((object) => purposeOf(object) ?? [])
  })
  expect(sentences.length).toBeGreaterThan(30)
  expect(sentences.filter((each) => !/^It.*\.$/s.test(each) || /undefined|NaN|\[object/.test(each))).toEqual([])
})

it.each([
  [
    { selector: { app: 'web' }, ports: [{ port: 80 }] },
    /connection for `web:80` to one of the ready pods that have `app=web`/,
  ],
  [{ ports: [{ port: 80 }] }, /one of the addresses in its EndpointSlices/],
  [{ clusterIP: 'None', selector: { app: 'web' } }, /no cluster IP/],
])('says where a Service leads: %j', (spec, sentence) => {
  expect(purposeOf(objectOf('Service', 'web', { spec }))).toMatch(sentence)
})

it('does not say that a suspended CronJob creates Jobs', () => {
  expect(purposeOf(objectOf('CronJob.batch', 'report', { spec: { suspend: true } }))).toBeUndefined()
})
