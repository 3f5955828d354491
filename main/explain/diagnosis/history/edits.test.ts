import fc from 'fast-check'
import { expect, test } from 'vitest'
import { applyJsonPatch } from '../../../api/machinery/json-patch.ts'
import { editsBetween, reversalOf } from './edits.ts'

const { tree } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom('a', 'b', 1, true),
    fc.array(tie('value'), { maxLength: 3 }),
    tie('tree'),
  ),
  tree: fc.dictionary(fc.constantFrom('x', 'a/b', 'c~d', 'e.f'), tie('value'), { noNullPrototype: true }),
}))

test('the reversal of any change restores the object, unless it would repeat a list item', () => {
  fc.assert(
    fc.property(tree, tree, (before, after) => {
      const patch = reversalOf(editsBetween(before, after), after)
      fc.pre(patch !== undefined)
      expect(applyJsonPatch(JSON.parse(JSON.stringify(after)), patch)).toEqual(before)
    }),
  )
})

test('a later change to another field is kept, and one to the same field ends the undo', () => {
  const edits = editsBetween({ ports: [80, 443], name: 'a' }, { ports: [443], name: 'a' })
  expect(applyJsonPatch({ ports: [443], name: 'b' }, reversalOf(edits, { ports: [443], name: 'b' }))).toEqual({
    ports: [80, 443],
    name: 'b',
  })
  expect(reversalOf(editsBetween({ port: 80 }, { port: 81 }), { port: 82 })).toBeUndefined()
})
