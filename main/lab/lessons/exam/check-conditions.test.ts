import { expect, test } from 'vitest'
import { builtInLesson, examTaskIds } from '../format/catalogue.ts'
import { atLevel } from '../format/exam-levels.ts'
import { variantsOf } from '../format/parameters.ts'
import { faultyConditions } from './testing/check-conditions.ts'

test.each(examTaskIds())('%s has one sentence for each condition, at both levels and in each variant', (id) => {
  const tasks = (['standard', 'hard'] as const).flatMap((level) => variantsOf(atLevel(builtInLesson(id), level)))
  expect([...new Set(tasks.flatMap(({ steps }) => faultyConditions(steps[0].verify)))]).toEqual([])
})

test.each([
  ['ready pod/a && test -f b', 'no sentence: test -f b'],
  ['grep -q a b || return; ready pod/a', 'no sentence: grep -q a b'],
  ['a=$(cat b) && ready pod/a', 'no sentence: cat b'],
  ['for a in b c; do [[ -f $a ]] || return; done', 'no sentence: [[ -f $a ]]'],
  ['if ready pod/a; then return 1; fi', 'no sentence: return 1'],
  ['! ready pod/a', 'no sentence: ! ready pod/a'],
  ['not ready pod/a', 'no sentence: not ready pod/a'],
  ['field pod/a .spec | grep b', 'no sentence: grep b'],
  ['test -f a && test -f b || found Wrong', 'one sentence for 2 conditions: test -f a && test -f b || found Wrong'],
  ['saying Wrong both', 'one sentence for 2 conditions: saying Wrong both'],
  ['test -f a || found Wrong || return; both', undefined],
  ['test -f a || test -f b || found Wrong', undefined],
  ['saying Wrong not ready pod/a && a=$(field pod/a .spec)', undefined],
])('%s', (body, fault) => {
  const script = `show_expected\nboth() { ready pod/a && ready pod/b; }\nwork() { ${body}; }\ncheck 'It works' work`
  expect(faultyConditions(script)).toEqual(fault ? [fault] : [])
})

test('a script whose lines cannot be followed is refused', () => {
  expect(faultyConditions("ready pod/a && check 'It works' false")).toEqual([
    'a check or guard is not a line of its own',
    'show_expected is not called',
  ])
})
