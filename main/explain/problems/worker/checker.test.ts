import fc from 'fast-check'
import { expect, test } from 'vitest'
import { marksOf } from '../../diagnosis/marks.ts'
import type { ApiObject } from '../../objects/object.ts'
import { reportOf } from '../report.ts'
import { Snapshot } from '../../diagnosis/snapshot.ts'
import { Checker } from './checker.ts'
import { Feed } from './feed.ts'
import type { Result } from './messages.ts'

const none: ApiObject[] = []
const objectOf = (kind: string, name: string, fields: object, labels = {}): ApiObject => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace: 'default', uid: `${kind}/${name}`, labels, creationTimestamp: '1970-01-01T00:00:00Z' },
  ...fields,
})
const service = (name: string, app: string) => objectOf('Service', name, { spec: { selector: { app } } })
const pod = (name: string, app: string) =>
  objectOf('Pod', name, { spec: { containers: [] }, status: { phase: 'Pending' } }, { app })

/** A feed and a checker, with copies of the messages between them. */
function connect() {
  const [feed, checker] = [new Feed(), new Checker(() => 0)]
  let result: Result | undefined
  return function check(lists: Record<string, readonly ApiObject[]>, now = 60_000) {
    const snapshot = new Snapshot(
      (kind) => lists[kind] ?? none,
      () => now,
    )
    const values = { ...snapshot.sources, now: snapshot.now, outage: () => undefined, expectedDenials: () => [] }
    const sizes: number[] = []
    for (;;) {
      const updates = feed.updates(snapshot, values)
      sizes.push(...updates.map(({ objects }) => objects.length))
      const answer = updates.map((update) => structuredClone(checker.receive(structuredClone(update)))).at(-1)!
      if (answer.type === 'failed') throw answer.error
      if (answer.type === 'lacks') for (const input of answer.inputs) feed.inputs.add(input)
      if (answer.type !== 'checked') continue
      if (answer.result) result = feed.resultOf(answer.result)
      return { snapshot, result: result!, isNew: answer.result !== undefined, sizes }
    }
  }
}

test('after any changes, the result is that of a pass in the same thread', () => {
  const word = fc.constantFrom('web', 'wob', 'db')
  const step = fc.tuple(fc.constantFrom('Service', 'Pod', 'time'), word, fc.option(word))
  fc.assert(
    fc.property(fc.array(step, { minLength: 4, maxLength: 12 }), (steps) => {
      const check = connect()
      const lists: Record<string, ApiObject[]> = {}
      let now = 0
      for (const [kind, name, app] of steps) {
        const added = app ? [(kind === 'Pod' ? pod : service)(name, app)] : []
        if (kind === 'time') now += 20_000
        else lists[kind] = [...(lists[kind] ?? []).filter(({ metadata }) => metadata.name !== name), ...added]
        const { snapshot, result } = check(lists, now)
        const report = reportOf(snapshot)
        expect(result).toEqual({ ...report, marks: marksOf(report.problems, snapshot) })
        for (const [index, { culprit }] of report.problems.entries())
          expect(result.problems[index]!.culprit).toBe(culprit)
      }
    }),
    { numRuns: 40 },
  )
})

test('each version of an object is sent once, in small updates, and an equal result is not sent again', () => {
  const check = connect()
  const maps = Array.from({ length: 250 }, (_, index) => objectOf('ConfigMap', `c${index}`, {}))
  const Service = [service('web', 'web')]
  const first = check({ ConfigMap: maps, Service })
  expect(first.sizes.filter(Boolean)).toEqual([100, 100, 51])
  expect(first.result.problems).toHaveLength(1)
  const changed = maps.with(7, objectOf('ConfigMap', 'c7', { data: { a: 'b' } }))
  expect(check({ ConfigMap: changed, Service })).toMatchObject({ sizes: [1], isNew: false })
})
