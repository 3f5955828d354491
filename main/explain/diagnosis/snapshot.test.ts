import fc from 'fast-check'
import { expect, test, vi } from 'vitest'
import { referenceTo, type ApiObject } from '../objects/object.ts'
import { Snapshot } from './snapshot.ts'

const pod = (name: string, app: string, namespace = 'a'): ApiObject => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace, labels: { app } },
})
const pods = [pod('one', 'web'), pod('two', 'db'), pod('one', 'web', 'b')]
const snapshot = new Snapshot(
  (kind) => (kind === 'Pod' ? pods : []),
  () => 0,
)

test('a memoized judge gives what the judge gives, after any change', () => {
  const [name, app] = [fc.constantFrom('one', 'two', 'three'), fc.constantFrom('web', 'db')]
  const judges: ((each: Snapshot) => unknown)[] = [
    (each) => each.list('Pod'),
    (each) => each.list('Pod', 'a'),
    (each) => each.names('Pod', 'a').toSorted(),
    (each) => each.get('Pod', 'three', 'a'),
    (each) => each.withLabels('Pod', 'a', { app: 'web' }),
  ]
  fc.assert(
    fc.property(fc.tuple(name, app, fc.constantFrom('a', 'b')), fc.boolean(), (fields, isGone) => {
      const changed = pod(...fields)
      const other = snapshot.with(referenceTo(changed), isGone ? undefined : changed)
      for (const judge of judges) expect(snapshot.memoized(judge)(other)).toEqual(judge(other))
    }),
  )
})

test('it does not run again for a change that it never looked at', () => {
  const judge = vi.fn((each: Snapshot) => [each.withLabels('Pod', 'a', { app: 'web' }), each.names('Pod', 'a')])
  const memoized = snapshot.memoized(judge)
  for (const app of ['cache', 'queue']) memoized(snapshot.with(referenceTo(pods[1]!), pod('two', app)))
  expect(judge).toHaveBeenCalledTimes(1)
})
